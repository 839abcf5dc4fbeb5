"""The node's local API: one JSON request on each connection, answered by JSON lines."""

import json
import logging
import os
import socket
import struct
import tempfile
import threading
import weakref
from collections.abc import Callable
from contextlib import closing, suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Any

from omerta._advice import reworded

API_VERSION = 1
_SOCKET_PATH_BYTES_MAX = 100
_PATIENCE_SECONDS = 20.0
_FROZEN = "the node answers nothing, and may still carry out this request; it is suspended, or its computer overloaded"

Json = dict[str, Any]
log = logging.getLogger("omerta")


class OmertaError(Exception):
    """The node refused a request, or could not complete it."""


class NodeUnavailableError(OmertaError):
    """The node is not running, is starting, busy or frozen, or stopped during a request."""


class VMLostError(OmertaError):
    """The VM is over, or has not answered for 35 s. A silent VM stays rented until it is released."""


_ERRORS: dict[str, type[OmertaError]] = {
    "vm_lost": VMLostError,
    "unavailable": NodeUnavailableError,
    "overdue": NodeUnavailableError,
}


def _connect(client: socket.socket, path: Path) -> None:
    # With a timeout of Python's, a connection would fail at once while the node's backlog is full.
    client.settimeout(None)
    seconds, micros = divmod(int(_PATIENCE_SECONDS * 1e6), 1_000_000)
    client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, struct.pack("ll", seconds, micros))
    if len(bytes(path)) <= _SOCKET_PATH_BYTES_MAX:
        client.connect(bytes(path))
        return
    with tempfile.TemporaryDirectory(dir="/tmp") as short:
        os.symlink(path, f"{short}/socket")
        client.connect(f"{short}/socket")


def _is_frozen(path: Path) -> bool:
    with socket.socket(socket.AF_UNIX) as probe:
        try:
            _connect(probe, path)
            probe.settimeout(_PATIENCE_SECONDS * 3 / 4)
            probe.sendall(b'{"command": "alive"}\n')
            probe.recv(1)
        except OSError as error:  # a node that is gone ends the other connection too
            return isinstance(error, TimeoutError | BlockingIOError)
    return False


class Cancellation:
    """Ends the requests of one call from another thread, and refuses its further ones."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._sockets: weakref.WeakSet[socket.socket] = weakref.WeakSet()
        self._is_cancelled = False

    def watch(self, connected: socket.socket) -> None:
        with self._lock:
            if self._is_cancelled:
                raise ConnectionAbortedError(0, "the call was cancelled")
            self._sockets.add(connected)

    def cancel(self) -> None:
        with self._lock:
            self._is_cancelled = True
            for each in self._sockets:
                with suppress(OSError):
                    each.shutdown(socket.SHUT_RDWR)


cancellation: ContextVar[Cancellation | None] = ContextVar("cancellation", default=None)


class Connection:
    """One request. Closing it cancels the request and releases what it holds."""

    def __init__(self, path: Path, command: str, /, **fields: object) -> None:
        request = json.dumps({"api": API_VERSION, "command": command, **fields}, allow_nan=False)
        self._path = path
        self._socket = socket.socket(socket.AF_UNIX)
        self._received = bytearray()
        self._said = ""
        try:
            _connect(self._socket, path)
            if call := cancellation.get():
                call.watch(self._socket)
            with suppress(BrokenPipeError, ConnectionResetError):  # the node has hung up, and may have said why
                self._socket.sendall(request.encode() + b"\n")
        except OSError as error:
            self.close()
            if isinstance(error, BlockingIOError):
                raise NodeUnavailableError(_FROZEN) from error
            remedy = "run as the node's user" if isinstance(error, PermissionError) else 'run "omerta node start"'
            raise NodeUnavailableError(f"no node answers at {path} ({error.strerror}); {remedy}") from error
        self._socket.settimeout(_PATIENCE_SECONDS / 4)

    def _line(self) -> bytearray:
        """Wait for as long as the node answers anything at all: it keeps the deadline of a request itself."""
        searched = 0
        while (end := self._received.find(b"\n", searched)) < 0:
            searched = len(self._received)
            try:
                piece = self._socket.recv(1 << 16)
            except TimeoutError:
                if _is_frozen(self._path):
                    raise NodeUnavailableError(_FROZEN) from None
                continue
            except OSError:  # reset, or closed by another thread
                piece = b""
            if not piece:
                raise NodeUnavailableError('the node closed the connection; see "omerta node status"')
            self._received += piece
        line = self._received[:end]
        del self._received[: end + 1]
        return line

    def receive(self) -> Json:
        """Return the next message. Progress is logged, and an error is raised."""
        while True:
            message: Json = json.loads(self._line())
            if "error" in message:
                raise _ERRORS.get(message.get("kind", ""), OmertaError)(reworded(_printable(message["error"])))
            if "say" not in message:
                return message
            if message["say"] != self._said:  # the node repeats what it waits for
                self._said = message["say"]
                log.info("%s", reworded(_printable(self._said)))

    def result(self, on_event: Callable[[Json], None] = lambda event: None) -> Json:
        while "done" not in (message := self.receive()):
            on_event(message)
        return dict(message["done"])

    def close(self) -> None:
        with suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)  # also wakes a thread that reads
        self._socket.close()


def ask(path: Path, command: str, /, **fields: object) -> Json:
    with closing(Connection(path, command, **fields)) as connection:
        return connection.result()


def provider_names(answer: Json) -> tuple[str, str]:
    """Return a provider's short id and name, which a node of an earlier release does not send."""
    return answer.get("provider_id", ""), answer.get("provider_name", "")


def _printable(text: str) -> str:
    """Drop control characters: providers write parts of these texts, which reach a terminal."""
    return "".join(each for each in text if each.isprintable() or each in "\n\t")


def left_out(answer: Json) -> list[str]:
    """Log and return the private files that a transfer has not sent; the node lists up to 100."""
    names: list[str] = answer.get("left_out", [])
    if names:
        log.warning("left out as private (%d): %s", answer["left_out_count"], ", ".join(names))
    return names
