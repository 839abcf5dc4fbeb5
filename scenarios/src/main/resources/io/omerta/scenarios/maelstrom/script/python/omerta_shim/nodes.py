"""Forks each node from a process that has loaded the library but none of the user's code, so no state is shared."""

import contextlib
import gc
import importlib
import os
import signal
import sys
import traceback
import types
from importlib.machinery import ModuleSpec, PathFinder
from os import _exit
from select import POLLHUP, poll
from typing import NoReturn

from . import clocks, entropy, streams, threads, wire
from .replacing import refuse_if_ours, replace
from .scheduler import scheduler

_COMMON_MODULES = ("concurrent.futures.thread", "copy", "dataclasses", "json", "logging", "typing")


def serve(arguments: list[str]) -> NoReturn:
    # Ctrl-C reaches us too, and must not look like a failure of the node. The simulator ends us.
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.SIG_IGN)
    replace(signal, signal=lambda *_: signal.SIG_DFL)
    clocks.install()
    threads.install()
    entropy.install()
    streams.install()
    from . import guard, polling  # asyncio must find the replaced locks

    polling.install()
    for name in _COMMON_MODULES:
        importlib.import_module(name)
    folder = os.path.dirname(os.path.realpath(arguments[0]))
    _enter_folder(folder)
    sys.meta_path.insert(sys.meta_path.index(PathFinder), _OwnPackage(folder))
    sys.argv = arguments
    sys.dont_write_bytecode = True
    while True:
        gc.freeze()
        end, alive = os.pipe()
        child = os.fork()
        if child == 0:
            seed, process_id = wire.greet()
            entropy.start(seed, process_id)
            threads.start()
            streams.start()
            guard.start()
            scheduler.start(seed)
            gc.collect()  # so that later collections come at the same points in each run
            _run(arguments[0])
        os.close(alive)
        _await(child, end)
        os.close(end)


def _enter_folder(folder: str) -> None:
    """The script's own modules come first, also those that are named like a loaded one."""
    sys.path[0] = folder
    own = {name[:-3] for name in os.listdir(folder) if name.endswith(".py")}
    for name in [name for name in sys.modules if name.partition(".")[0] in own - {"__main__"}]:
        del sys.modules[name]


class _OwnPackage:
    """Finds the script's package where the script lies, not where it is installed, so that a replay runs the copy."""

    def __init__(self, folder: str) -> None:
        self._name = ""
        root = folder
        while os.path.isfile(os.path.join(root, "__init__.py")) and os.path.basename(root).isidentifier():
            root, self._name = os.path.split(root)
        self._places = [folder, os.path.dirname(os.__file__), root]  # it hides no module of the standard library

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        return PathFinder.find_spec(name, self._places) if name == self._name else None


def _await(child: int, end: int) -> None:
    """Returns when the simulator has dismissed the node. If the simulator has gone, a busy node would not notice."""
    pipes = poll()
    pipes.register(end, POLLHUP)
    pipes.register(wire.requests, POLLHUP)
    if end not in dict(pipes.poll()):
        os.kill(child, signal.SIGKILL)
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    if status != 0:
        _exit(status if status > 0 else 128 - status)


def _exited(status: object) -> NoReturn:
    wire.fail("EXITED", f"exited with status {status}")


def _run(script: str) -> NoReturn:
    replace(os, _exit=_exited)
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    main.__file__ = script
    status = 0
    try:
        with open(script, "rb") as source:
            code = compile(source.read(), script, "exec", dont_inherit=True)
        exec(code, vars(main))
    except SystemExit as request:
        if request.code is None or isinstance(request.code, int):
            status = request.code or 0
        else:
            status = 1
            print(request.code, file=sys.stderr)
    except BaseException as error:
        traceback.print_exception(type(error), error, error.__traceback__ and error.__traceback__.tb_next)
        status = 1
        refuse_if_ours(error)
    with contextlib.suppress(Exception):
        threads.finish()
    _exited(status)
