"""Commands, files and ports of a rented VM."""

import base64
import io
import os
from collections.abc import Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Self

from omerta import _options
from omerta._connection import Connection, Json, OmertaError, ask, left_out, log

_INPUT_MIB_MAX = 4
_CAPTURED_MIB_MAX = 256


@dataclass(frozen=True)
class Result:
    """How a command ended. Its output is decoded as UTF-8, with invalid bytes replaced."""

    exit_code: int
    stdout: str
    stderr: str
    timed_out: bool


class CommandError(OmertaError):
    """A command exited with a status other than 0."""

    def __init__(self, result: Result) -> None:
        super().__init__(result)
        self.result = result

    def __str__(self) -> str:
        cause = "timed out" if self.result.timed_out else f"exited with status {self.result.exit_code}"
        return f"the command {cause}\n{self.result.stderr[-2000:]}".strip()


class VM:
    """A rented VM, from `Node.rent` or `Node.vm`. Leaving a `with` block releases it. Thread-safe."""

    def __init__(self, socket: Path, answer: Json, holder: Connection | None = None) -> None:
        self.id: str = answer["id"]
        self.provider: str = answer["provider"]
        self._socket = socket
        self._holder = holder

    def run(
        self,
        command: str | Sequence[str],
        *,
        input: str | bytes = b"",
        timeout: float | None = None,
        check: bool = True,
        stdout: IO[bytes] | None = None,
        stderr: IO[bytes] | None = None,
    ) -> Result:
        """Run a shell line or a list of arguments. A timeout (seconds) or Ctrl-C kills it with its children.

        Output is captured, or streamed to the binary files `stdout` and `stderr`.
        With `check`, a status other than 0 raises `CommandError`. A VM that is over or silent raises `VMLostError`.
        """
        data = input.encode() if isinstance(input, str) else input
        if len(data) > _INPUT_MIB_MAX << 20:
            raise ValueError(f"input can have {_INPUT_MIB_MAX} MiB; send more with upload()")
        captured = io.BytesIO(), io.BytesIO()
        streams = {"out": stdout or captured[0], "err": stderr or captured[1]}

        def write(event: Json) -> None:
            if "notice" in event:
                log.warning("%s", event["notice"]["text"])
            for key in streams.keys() & event:
                streams[key].write(base64.b64decode(event[key]))
                streams[key].flush()
            if sum(each.tell() for each in captured) > _CAPTURED_MIB_MAX << 20:
                raise OmertaError(f"the output exceeds {_CAPTURED_MIB_MAX} MiB; pass files as stdout and stderr")

        connection = Connection(
            self._socket,
            "exec",
            id=self.id,
            line=_options.shell_line(command),
            input=base64.b64encode(data).decode(),
            seconds=0 if timeout is None else _options.seconds("timeout", timeout),
        )
        with closing(connection):
            end = connection.result(write)
        out, err = (each.getvalue().decode(errors="replace") for each in captured)
        result = Result(end["exit_code"], out, err, end["timed_out"])
        if check and result.exit_code != 0:
            raise CommandError(result)
        return result

    def upload(self, local: str | os.PathLike[str], remote: str) -> list[str]:
        """Copy a file to the path `remote`, or a folder's content into the folder `remote`.

        A folder goes without `.git`, `.env`, `.env.*` and what Git ignores. Return the names that were left out.
        """
        return left_out(self._ask("upload", local=str(Path(local).expanduser().resolve(strict=True)), path=remote))

    def download(self, remote: str, local: str | os.PathLike[str], *, mib_max: int = 1024) -> None:
        """Copy a file or folder to the path `local`, which must not be an existing folder."""
        path = Path(local).expanduser().absolute()
        self._ask("download", path=remote, local=str(path), bytes_max=_options.whole("mib_max", mib_max) << 20)
        if not path.exists():
            raise OmertaError(f"the node has a private {path.parent}; use a folder that both programs see")

    def forward(self, port: int, local_port: int = 0) -> int:
        """Forward a port of 127.0.0.1, by default a free one, to the VM. Return the local port."""
        return int(self._ask("forward", machine_port=port, local_port=local_port)["port"])

    def extend(self, minutes: float) -> bool:
        """Add time at no higher price. Return False if the provider has yet to accept."""
        return not self._ask("extend", seconds=_options.seconds("minutes", minutes, 60))["renewing"]

    def notice(self) -> Json | None:
        """Return the provider's notice that this running VM ends, with `reason`, `seconds`, `until` and `text`."""
        machines = ask(self._socket, "list")["machines"]
        return next((each.get("notice") for each in machines if each["id"] == self.id), None)

    def keep(self) -> None:
        """Let the VM outlive this object and this program, until its time is over or it is released."""
        self._ask("keep")
        self._disconnect()

    def release(self) -> None:
        """Delete the VM and stop paying for it."""
        try:
            self._ask("release")
        finally:
            self._disconnect()

    def _ask(self, command: str, **fields: object) -> Json:
        return ask(self._socket, command, id=self.id, **fields)

    def _disconnect(self) -> None:
        if self._holder:
            self._holder.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.release()

    def __repr__(self) -> str:
        return f"VM({self.id!r})"
