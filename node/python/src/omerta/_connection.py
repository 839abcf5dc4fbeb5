"""The node's local API: one JSON request on each connection, answered by JSON lines."""

import json
import logging
import os
import socket
import tempfile
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

API_VERSION = 1
_SOCKET_PATH_BYTES_MAX = 100

Json = dict[str, Any]
log = logging.getLogger("omerta")


class OmertaError(Exception):
    """The node refused a request, or could not complete it."""


class NodeUnavailableError(OmertaError):
    """The node is not running, or stopped during a request."""


class VMLostError(OmertaError):
    """The VM is over, or has not answered for 35 s. A silent VM stays rented until it is released."""


class Connection:
    """One request. Closing it cancels the request and releases what it holds."""

    def __init__(self, path: Path, command: str, /, **fields: object) -> None:
        request = json.dumps({"api": API_VERSION, "command": command, **fields}, allow_nan=False)
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.settimeout(None)
        self._lines = self._socket.makefile("rb")
        self._said = ""
        try:
            self._connect(path)
            self._socket.sendall(request.encode() + b"\n")
        except OSError as error:
            self.close()
            remedy = "run as the node's user" if isinstance(error, PermissionError) else 'run "omerta node start"'
            raise NodeUnavailableError(f"no node answers at {path} ({error.strerror}); {remedy}") from error

    def _connect(self, path: Path) -> None:
        if len(bytes(path)) <= _SOCKET_PATH_BYTES_MAX:
            self._socket.connect(bytes(path))
            return
        with tempfile.TemporaryDirectory(dir="/tmp") as short:
            os.symlink(path, f"{short}/socket")
            self._socket.connect(f"{short}/socket")

    def receive(self) -> Json:
        """Return the next message. Progress is logged, and an error is raised."""
        while True:
            line = b""
            with suppress(OSError, ValueError):  # reset, or closed by another thread
                line = self._lines.readline()
            if not line.endswith(b"\n"):
                raise NodeUnavailableError('the node closed the connection; see "omerta node status"')
            message: Json = json.loads(line)
            if "error" in message:
                kind = VMLostError if message.get("kind") == "vm_lost" else OmertaError
                raise kind(_printable(message["error"]))
            if "say" not in message:
                return message
            if message["say"] != self._said:  # the node repeats what it waits for
                self._said = message["say"]
                log.info("%s", _printable(self._said))

    def result(self, on_event: Callable[[Json], None] = lambda event: None) -> Json:
        while "done" not in (message := self.receive()):
            on_event(message)
        return dict(message["done"])

    def close(self) -> None:
        with suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)  # also wakes a thread that reads
        self._lines.close()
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
