"""Commands, files and ports of a rented VM."""

import base64
import codecs
import io
import math
import os
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path, PurePosixPath
from typing import IO, Self, cast

from omerta import _options
from omerta._connection import Connection, Json, OmertaError, ask, left_out, log
from omerta._image import Image, image
from omerta._streams import Output, pieces

_INPUT_MIB_MAX = 4
_CAPTURED_MIB_MAX = 256
_WRITTEN_MIB_MAX = 16
_READ_BYTES = 4 << 20
_WAIT_SECONDS = 10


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


def _writer(file: IO[bytes] | IO[str]) -> Callable[[bytes], None]:
    """A text file gets the output decoded as UTF-8."""
    decoder = codecs.getincrementaldecoder("utf-8")("replace")

    def write(data: bytes) -> None:
        if isinstance(file, io.TextIOBase) or hasattr(file, "encoding"):
            cast(IO[str], file).write(decoder.decode(data))
        else:
            cast(IO[bytes], file).write(data)
        file.flush()

    return write


def _require_capturable(size: int, remedy: str) -> None:
    if size > _CAPTURED_MIB_MAX << 20:
        raise OmertaError(f"the output exceeds {_CAPTURED_MIB_MAX} MiB; {remedy}")


def _execution(
    command: str | Sequence[str],
    cwd: str | PurePosixPath,
    env: Mapping[str, str] | None,
    input: str | bytes,
    timeout: float | None,
) -> Json:
    data = input.encode() if isinstance(input, str) else input
    if len(data) > _INPUT_MIB_MAX << 20:
        raise ValueError(f"input can have {_INPUT_MIB_MAX} MiB; send more with upload()")
    return {
        "line": _options.shell_line(command),
        "input": base64.b64encode(data).decode(),
        "seconds": 0 if timeout is None else _options.seconds("timeout", timeout),
    } | ({"cwd": str(cwd), "env": dict(env or {})} if cwd or env else {})


class Process:
    """A command from `VM.start`. It outlives this program, and its output stays in the VM's memory."""

    def __init__(self, socket: Path, vm: str, id: str) -> None:
        self.id = id
        self._socket = socket
        self._vm = vm

    def __repr__(self) -> str:
        return f"Process({self.id!r})"

    def _ask(self, command: str, **fields: object) -> Json:
        return ask(self._socket, command, id=self._vm, process=self.id, **fields)

    def _status(self, seconds: int) -> int | None:
        past_the_end = 2**40
        state = self._ask("process_output", offset=past_the_end, error_offset=past_the_end, wait_seconds=seconds)
        return state.get("exit_code")

    def poll(self) -> int | None:
        """Return the exit status, or None while it runs."""
        return self._status(0)

    def logs(self, *, follow: bool = False) -> Iterator[Output]:
        """Yield its output from the start: what there is now, or with `follow` all until it ends."""
        return pieces(lambda at, waits: self._ask("process_output", wait_seconds=int(waits), **at), follow)

    def wait(self, timeout: float | None = None, *, check: bool = True) -> Result:
        """Wait for its end, as `VM.run` does. After `timeout` seconds, raise TimeoutError and leave it running."""
        until = time.monotonic() + (math.inf if timeout is None else timeout)
        while (status := self._status(math.ceil(min(_WAIT_SECONDS, max(0, until - time.monotonic()))))) is None:
            if time.monotonic() >= until:
                raise TimeoutError(f"the command {self.id} still runs after {timeout} s")
        texts = {"stdout": io.StringIO(), "stderr": io.StringIO()}
        for piece in self.logs():
            texts[piece.stream].write(piece.text)
            _require_capturable(sum(each.tell() for each in texts.values()), "read it with logs()")
        result = Result(status, texts["stdout"].getvalue(), texts["stderr"].getvalue(), False)
        if check and status != 0:
            raise CommandError(result)
        return result

    def kill(self) -> int:
        """Kill it with its children, and return its exit status."""
        return int(self._ask("process_kill")["exit_code"])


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
        cwd: str | PurePosixPath = "",
        env: Mapping[str, str] | None = None,
        input: str | bytes = b"",
        timeout: float | None = None,
        check: bool = True,
        stdout: IO[bytes] | IO[str] | None = None,
        stderr: IO[bytes] | IO[str] | None = None,
    ) -> Result:
        """Run a shell line or a list of arguments. A timeout (seconds) or Ctrl-C kills it with its children.

        Output is captured, or streamed to the binary or text files `stdout` and `stderr`.
        With `check`, a status other than 0 raises `CommandError`. A VM that is over or silent raises `VMLostError`.
        """
        fields = _execution(command, cwd, env, input, timeout)
        captured = io.BytesIO(), io.BytesIO()
        streams = {"out": _writer(stdout or captured[0]), "err": _writer(stderr or captured[1])}

        def write(event: Json) -> None:
            if "notice" in event:
                log.warning("%s", event["notice"]["text"])
            for key in streams.keys() & event:
                streams[key](base64.b64decode(event[key]))
            _require_capturable(sum(each.tell() for each in captured), "pass files as stdout and stderr")

        with closing(Connection(self._socket, "exec", id=self.id, **fields)) as connection:
            end = connection.result(write)
        out, err = (each.getvalue().decode(errors="replace") for each in captured)
        result = Result(end["exit_code"], out, err, end["timed_out"])
        if check and result.exit_code != 0:
            raise CommandError(result)
        return result

    def start(
        self,
        command: str | Sequence[str],
        *,
        cwd: str | PurePosixPath = "",
        env: Mapping[str, str] | None = None,
        input: str | bytes = b"",
        timeout: float | None = None,
    ) -> Process:
        """Start a command in the background. A timeout (seconds) kills it, with the status 137."""
        fields = _execution(command, cwd, env, input, timeout)
        return self.process(self._ask("exec", background=True, **fields)["process"])

    def process(self, id: str) -> Process:
        """Find a background command again by its `id`."""
        return Process(self._socket, self.id, id)

    def read_bytes(self, path: str, *, offset: int = 0, length: int | None = None) -> bytes:
        """Read a file, or `length` bytes of it from `offset` on."""
        content = bytearray()
        while (wanted := _READ_BYTES if length is None else min(_READ_BYTES, length - len(content))) != 0:
            answer = self._ask("read_file", path=path, offset=offset + len(content), length=wanted)
            content += (piece := base64.b64decode(answer["content"]))
            _require_capturable(len(content), "use download()")
            if len(piece) < wanted:
                break
        return bytes(content)

    def read_text(self, path: str) -> str:
        """Read a file as UTF-8."""
        return self.read_bytes(path).decode()

    def write(self, path: str, content: str | bytes) -> None:
        """Write a file, and create its parent folders."""
        data = content.encode() if isinstance(content, str) else content
        if len(data) > _WRITTEN_MIB_MAX << 20:
            raise ValueError(f"content can have {_WRITTEN_MIB_MAX} MiB; send more with upload()")
        self._ask("write_file", path=path, content=base64.b64encode(data).decode())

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

    def save(self, name: str, *, note: str = "") -> Image:
        """Save its files, except /scratch, as an image at this node. `rent` and `submit` take the name as `image`."""
        return image(self._ask("save_image", name=name, note=note))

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
