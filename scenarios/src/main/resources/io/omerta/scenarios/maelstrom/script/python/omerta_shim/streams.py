"""Standard input, output and error, in each way that a script can reach them."""

import codecs
import io
import os
import sys
from collections.abc import Callable
from typing import Any

from . import wire
from .replacing import refusal, replace
from .scheduler import scheduler

_input = scheduler.input
_originals: list[object] = []


def _await(is_enough: Callable[[], object]) -> None:
    if not is_enough():
        scheduler.wait(is_enough, None if os.get_blocking(0) else 0)


def _take(size: int) -> bytes:
    data = bytes(_input[:size])
    del _input[:size]
    if data:
        scheduler.note_input()
    return data


class _Bytes(io.BufferedIOBase):
    """It has no buffer of its own, so select sees all that is unread. The input never ends."""

    def __init__(self, descriptor: int) -> None:
        self.name = descriptor

    def fileno(self) -> int:
        return self.name

    def readable(self) -> bool:
        return self.name == 0

    def writable(self) -> bool:
        return self.name != 0

    def write(self, data: Any) -> int:
        return wire.put(self.name, data)

    def peek(self, size: int = 0) -> bytes:
        _await(_input.__len__)
        return bytes(_input)

    def read1(self, size: int = -1) -> bytes:
        _await(lambda: _input or size == 0)
        return _take(len(_input) if size < 0 else size)

    def read(self, size: int | None = -1) -> bytes:
        wanted = sys.maxsize if size is None or size < 0 else size
        _await(lambda: len(_input) >= wanted)
        return _take(wanted)

    def readline(self, size: int | None = -1) -> bytes:
        _await(_input.__len__)  # input arrives in whole lines
        end = _input.find(b"\n") + 1
        return _take(end if size is None or size < 0 else min(size, end))


class _Unbuffered(_Bytes):
    def read(self, size: int | None = -1) -> bytes:
        return super().read() if size is None or size < 0 else self.read1(size)


class _TextInput(io.TextIOBase):
    """TextIOWrapper would read ahead, and hide lines from select and from other threads."""

    name = "<stdin>"
    encoding = "utf-8"

    def __init__(self) -> None:
        self.buffer = _bytes(0)
        self._decode = codecs.getincrementaldecoder("utf-8")().decode

    def fileno(self) -> int:
        return 0

    def readable(self) -> bool:
        return True

    def reconfigure(self, **_: object) -> None:
        pass

    def detach(self) -> Any:
        return self.buffer

    def read(self, size: int | None = -1) -> str:
        if size is None or size < 0:
            return self._decode(self.buffer.read())
        text = ""
        while len(text) < size and (data := self.buffer.read(size - len(text))):
            text += self._decode(data)
        return text

    def readline(self, size: int = -1) -> str:  # type: ignore[override]
        return self._decode(self.buffer.readline(size))


def _bytes(descriptor: int) -> Any:
    if descriptor == 1:
        return io.BufferedWriter(_Unbuffered(1))  # as on Maelstrom's pipe, a message leaves only with a flush
    stream: Any = _Bytes(descriptor)
    stream.raw = _Unbuffered(descriptor)
    return stream


def standard(descriptor: int, mode: str = "", buffering: int = -1) -> Any:
    """A new file object for a standard stream."""
    if "b" in mode:
        return _Unbuffered(descriptor) if buffering == 0 else _bytes(descriptor)
    if descriptor == 0:
        return _TextInput()
    if descriptor == 2:
        return io.TextIOWrapper(_bytes(2), "utf-8", "backslashreplace", write_through=True)
    output = standard(1, "wb", buffering)
    return io.TextIOWrapper(output, "utf-8", line_buffering=buffering == 1, write_through=buffering == 0)


def install() -> None:
    read, readinto, write, dup, fstat = os.read, os.readinto, os.write, os.dup, os.fstat

    def virtual_read(descriptor: int, size: int) -> bytes:
        if descriptor != 0:
            return read(descriptor, size)
        data = _Bytes(0).read1(size)
        if size and not data:
            raise BlockingIOError(11, "Resource temporarily unavailable")
        return data

    def virtual_readinto(descriptor: int, buffer: Any) -> int:
        if descriptor != 0:
            return readinto(descriptor, buffer)
        target = memoryview(buffer).cast("B")
        data = virtual_read(0, len(target))
        target[: len(data)] = data
        return len(data)

    def virtual_write(descriptor: int, data: bytes) -> int:
        return wire.put(descriptor, data) if descriptor in (1, 2) else write(descriptor, data)

    copy = refusal("duplicates a standard stream", "use sys.stdin and sys.stdout")
    replace(
        os,
        read=virtual_read,
        readinto=virtual_readinto,
        write=virtual_write,
        fstat=lambda descriptor: fstat(1 if descriptor == 2 else descriptor),
        writev=lambda descriptor, parts: virtual_write(descriptor, b"".join(parts)),
        dup=lambda descriptor: copy() if descriptor < 2 else dup(descriptor),
    )


def start() -> None:
    # asyncio wants to see pipes. Nothing goes through these, and their flags end with the node. Descriptor 2 stays
    # real, for the interpreter's last words.
    for descriptor, end in enumerate(os.pipe()):
        os.dup2(end, descriptor)
    replace(os, dup2=refusal("redirects a file descriptor", "assign to sys.stdout or sys.stderr"))
    is_unbuffered = getattr(sys.stdout, "write_through", False)  # by the interpreter's option -u
    for descriptor, name in enumerate(("stdin", "stdout", "stderr")):
        stream = standard(descriptor, buffering=0 if is_unbuffered else -1)
        _originals.append(getattr(sys, name))
        replace(sys, **{name: stream, f"__{name}__": stream})
