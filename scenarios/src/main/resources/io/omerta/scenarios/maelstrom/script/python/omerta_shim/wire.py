"""The pipes to the simulator. Host.java describes what goes through them."""

import os
import sys
from os import _exit, read, write
from types import FrameType
from typing import NoReturn

OUTPUT_BYTES_MAX = 16 << 20
ERROR_BYTES_MAX = 4 << 20

requests = os.dup(0)
_answers = os.dup(1)
_LIBRARY = (os.path.dirname(os.__file__), os.path.dirname(os.path.dirname(__file__)), "<")

_output = bytearray()
_errors = bytearray()
_file_uses = bytearray()


def _send(head: bytes, text: bytes | bytearray) -> None:
    left = memoryview(b"%b %d %d %d\n" % (head, len(text), len(_errors), len(_file_uses)) + text + _errors + _file_uses)
    _output.clear()
    _errors.clear()
    _file_uses.clear()
    while left:
        left = left[write(_answers, left) :]


def _read() -> bytes:
    chunk = read(requests, 1 << 16)
    if not chunk:
        _exit(1)
    return chunk


def _receive() -> tuple[int, int, bytes]:
    data = _read()
    while b"\n" not in data:
        data += _read()
    head, _, lines = data.partition(b"\n")
    if not head:
        _exit(0)
    first, second, size = map(int, head.split())
    while len(lines) < size:
        lines += _read()
    return first, second, lines


def greet() -> tuple[int, int]:
    """Waits until a node is needed, and returns its seed and process id."""
    write(_answers, b"\nomerta-ready\n")
    return _receive()[:2]


def exchange(wake_ns: int | None) -> tuple[int, int, bytes]:
    """Ends a step, and returns the monotonic clock, the wall clock and the input of the next."""
    _send(b"-1" if wake_ns is None else b"%d" % wake_ns, _output)
    return _receive()


def has_output() -> bool:
    return bool(_output)


def put(descriptor: int, data: bytes | bytearray | memoryview) -> int:
    """Writes to the node's standard output (1) or standard error (2)."""
    if descriptor == 1:
        _output.extend(data)
        if len(_output) > OUTPUT_BYTES_MAX:
            fail("NEVER_IDLE", "wrote more than 16 MiB without waiting for input or a timer; look for an endless loop")
    elif len(_errors) < ERROR_BYTES_MAX:
        _errors.extend(data[: ERROR_BYTES_MAX - len(_errors)])
    return len(data)


def fail(kind: str, message: str) -> NoReturn:
    """Ends the node at once, so that it cannot catch the failure."""
    _send(kind.encode(), message.encode(errors="replace"))
    _exit(1)


def _place() -> str:
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_code.co_filename.startswith(_LIBRARY):
        frame = frame.f_back
    return f" at {os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}" if frame else ""


def refuse(deed: str, way_out: str) -> NoReturn:
    fail("UNSUPPORTED", f"{deed}{_place()}, which cannot be simulated; {way_out}")


def report_file(use: str, path: str, name: str) -> None:
    """Leaves it to the simulator, which sees all nodes, to tell a log from state."""
    if len(_file_uses) < ERROR_BYTES_MAX:
        _file_uses.extend(f"{use}\0{path}\0{name}{_place()}\0".encode(errors="replace"))
