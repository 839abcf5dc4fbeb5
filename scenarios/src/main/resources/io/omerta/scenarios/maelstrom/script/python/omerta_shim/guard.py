"""Refuses what would reach past the shim, or from one node to another. It is no sandbox."""

import _interpreters
import _posixsubprocess
import builtins
import io
import multiprocessing.util
import os
import sys
from collections.abc import Callable
from functools import partial
from multiprocessing.process import BaseProcess
from typing import Any

from . import streams, wire
from .replacing import refusal, replace

_PROCESS = ("starts a process", "do that work in the node itself")
_SOCKET = ("uses the network", "send messages through standard output")
_FILES = "keep state in memory or in the service lin-kv, and log to standard error"
_REFUSED = {
    **dict.fromkeys(("subprocess.Popen", "os.system", "os.fork", "os.forkpty", "os.exec", "os.posix_spawn"), _PROCESS),
    **dict.fromkeys(("socket.__new__", "socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr"), _SOCKET),
    **dict.fromkeys(("os.kill", "os.killpg", "signal.pthread_kill"), ("sends a signal", "call sys.exit to end a node")),
    **dict.fromkeys(
        ("os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.link", "os.symlink"), ("changes files", _FILES)
    ),
    "ctypes.dlsym": ("calls C through ctypes", "use Python's own modules"),
}
_EVENT_LOOPS = ("uvloop", "gevent", "eventlet")
_STANDARD = {0: 0, 1: 1, 2: 2, "/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2}
_REAL_WORLD = ("/dev/random", "/dev/urandom", "/dev/std", "/dev/fd/", "/proc/")
_WRITES = os.O_WRONLY | os.O_RDWR | os.O_CREAT

_reported: set[tuple[str, str]] = set()


def _note(file: Any, use: str, *, is_listing: bool = False) -> None:
    if not isinstance(file, int):
        path = os.path.abspath(os.fsdecode(file))
        path = os.path.join(path, "") if is_listing else path
        if (use, path) not in _reported and "\0" not in path:
            _reported.add((use, path))
            wire.report_file(use, path, os.fsdecode(file))


def _check_open(file: Any, flags: int) -> None:
    name = file if isinstance(file, int) else os.fsdecode(file)
    if name in (0, 1) or str(name).startswith(_REAL_WORLD):
        wire.refuse(f"opens {name} directly", "use sys.stdin, sys.stdout and os.urandom")
    if flags & _WRITES and isinstance(name, str) and name != os.devnull:
        wire.refuse(f"keeps state in the file {name}", _FILES)
    _note(file, "examine")


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event in _REFUSED:
        wire.refuse(*_REFUSED[event])
    elif event == "open":
        _check_open(arguments[0], arguments[2])
    elif event == "import" and arguments[0] in _EVENT_LOOPS:
        wire.refuse(f"imports {arguments[0]}", "use asyncio's own event loop")
    elif event == "sqlite3.connect" and arguments[0] not in (":memory:", b":memory:"):
        wire.refuse(f"keeps state in the file {os.fsdecode(arguments[0])}", _FILES)


def _examine(real: Callable[..., Any], path: Any, *others: Any, **options: Any) -> Any:
    _note(path, "examine")
    return real(path, *others, **options)


def _list(real: Callable[..., Any], path: Any = None) -> Any:
    """A search for modules does not count, or no log could lie beside a script."""
    if not sys._getframe(1).f_globals.get("__name__", "").startswith(("importlib", "pkgutil", "omerta_shim")):
        _note("." if path is None else path, "examine", is_listing=True)
    return real(path)


def start() -> None:
    real_open = open

    def virtual_open(file: Any, mode: str = "r", buffering: int = -1, *others: Any, **options: Any) -> Any:
        name = file if isinstance(file, int) else os.fsdecode(file)
        if name in _STANDARD:
            return streams.standard(_STANDARD[name], mode, buffering)
        if isinstance(name, str) and name != os.devnull and set(mode) & {"w", "a"} and "+" not in mode:
            _note(name, "write")
            return streams.standard(2, mode)
        return real_open(file, mode, buffering, *others, **options)

    replace(builtins, open=virtual_open)
    replace(io, open=virtual_open)
    replace(os, stat=partial(_examine, os.stat), access=partial(_examine, os.access))
    replace(os, statx=partial(_examine, getattr(os, "statx", os.stat)))
    replace(os, listdir=partial(_list, os.listdir), scandir=partial(_list, os.scandir))
    replace(_posixsubprocess, fork_exec=refusal(*_PROCESS))
    # Without these two, the files of multiprocessing's fork server would get the blame.
    replace(BaseProcess, start=refusal(*_PROCESS))
    replace(multiprocessing.util, _has_writeable_tempdir=lambda: False)
    replace(_interpreters, create=refusal("starts another interpreter", "use threads or asyncio"))
    sys.addaudithook(_audit)
