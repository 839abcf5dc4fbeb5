"""One `omerta worker` process, which runs commands in turn and ends with its standard input."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import uuid
from collections import deque
from contextlib import suppress
from pathlib import Path

from omerta._connection import OmertaError

_INTERNAL_ERROR = 4


class SimulationError(OmertaError):
    """The command gave no result, as for an invalid scenario. A violated property is a result, not an error."""


def _surroundings() -> tuple[int, str, dict[str, str]]:
    """What a process inherits when it starts, and from whom."""
    return os.getpid(), os.getcwd(), dict(os.environ)


def _executable() -> list[str]:
    if command := os.environ.get("OMERTA_COMMAND"):
        return shlex.split(command)
    beside = (
        shutil.which(Path(__file__, "../../../../../../omerta").resolve()) if "/node/python/src/" in __file__ else None
    )
    if found := beside or shutil.which("omerta"):
        return [str(found)]
    raise SimulationError("the omerta command was not found; add its folder to PATH, or set OMERTA_COMMAND to its path")


class Worker:
    """For one thread at a time."""

    def __init__(self) -> None:
        self._surroundings = _surroundings()
        # Notes and answers share a pipe, which keeps their order. Whatever a model prints, it is not this.
        self._mark = uuid.uuid4().hex
        words = [*_executable(), "worker", f"--mark={self._mark}"]
        # A model's "python3" is then this interpreter, with its packages, even in a notebook.
        path = os.pathsep.join([os.path.dirname(sys.executable), *os.get_exec_path()])
        try:
            self._process = subprocess.Popen(
                words,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                env={**os.environ, "PATH": path},
                encoding="utf-8",
                errors="replace",
                start_new_session=True,  # Ctrl-C is for Python, which may go on after it
            )
        except OSError as error:
            raise SimulationError(f"cannot start {words[0]}: {error.strerror}; check OMERTA_COMMAND") from error

    def is_usable(self) -> bool:
        """Whether it would run a command as a new process would."""
        return self._surroundings == _surroundings() and self._process.poll() is None

    def execute(self, arguments: list[str], quiet: bool) -> str:
        """Returns what the command has printed as its result."""
        notes: deque[str] = deque(maxlen=60)
        try:
            status, results = self._exchange(arguments, notes, quiet)
        except BaseException:
            self.close()
            raise
        if status is None or status >= _INTERNAL_ERROR:
            self.close()  # it may have run out of memory, or left threads behind
        if status is None:
            notes.append(f"omerta ended with status {self._process.returncode}; the next call starts it again")
        if status not in (0, 1, 2) or not results:
            raise SimulationError("".join(notes).strip() or f"omerta exited with status {status}")
        return results

    def _exchange(self, arguments: list[str], notes: deque[str], quiet: bool) -> tuple[int | None, str]:
        assert self._process.stdin
        assert self._process.stdout
        with suppress(BrokenPipeError):  # its output says why
            print(json.dumps(arguments), file=self._process.stdin, flush=True)
        for line in self._process.stdout:
            note, mark, answer = line.partition(self._mark + "{")
            notes.append(note)
            if not quiet:
                sys.stderr.write(note)
            if mark:
                fields = json.loads("{" + answer)
                return fields["exit"], fields["results"]
        return None, ""

    def close(self) -> None:
        """Waits while it ends its programs and writes what has finished. A forked child leaves it to its parent."""
        if self._surroundings[0] == os.getpid() and self._process.stdout and not self._process.stdout.closed:
            self._process.terminate()  # a forked child may hold its input open
            self._process.communicate()
