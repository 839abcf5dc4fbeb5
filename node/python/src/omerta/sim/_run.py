"""Calls `omerta run` and `omerta sweep`."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import warnings
from collections import deque
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TypedDict, Unpack

from omerta._connection import OmertaError
from omerta.sim._result import Result
from omerta.sim._scenario import to_yaml

Scenario = str | os.PathLike[str] | Mapping[str, Any]


class SimulationError(OmertaError):
    """The command gave no result, as for an invalid scenario. A violated property is a result, not an error."""


class Options(TypedDict, total=False):
    """The options of the command with the same names."""

    set: Mapping[str, Any]
    """Dotted keys to values."""
    seed: int
    replications: int
    variant: str
    threads: int
    out: str | os.PathLike[str]
    pictures: bool
    """Whether to draw the report's charts; off by default."""
    rentals: bool
    """Whether `run` writes the table `rentals` of an economy."""
    quiet: bool
    """Hides progress and what the model prints."""


def run(scenario: Scenario, **options: Unpack[Options]) -> Result:
    """Runs a scenario, given as a path or a dictionary. Paths in a dictionary start from the current folder.

    A networkx graph or a data frame may stand wherever a scenario names a data file.
    """
    return _call("run", scenario, options)


def sweep(scenario: Scenario, **options: Unpack[Options]) -> Result:
    """Like `run`, at every point of the scenario's `sweep`."""
    return _call("sweep", scenario, options)


def _call(command: str, scenario: Scenario, options: Options) -> Result:
    if unknown := options.keys() - Options.__optional_keys__:
        raise TypeError(f"unknown options {sorted(unknown)}; allowed: {sorted(Options.__optional_keys__)}")
    out = Path(options.get("out", "out")).absolute()
    data = out / "python-data"
    words = [*_executable(), command, "--json", f"--out={out}"]
    words += [
        f"--{key}={value}" for key, value in options.items() if key in ("seed", "replications", "variant", "threads")
    ]
    words += [f"--set={key}={to_yaml(value, data)}" for key, value in options.get("set", {}).items()]
    if not options.get("pictures"):
        words.append("--no-pictures")
    if options.get("rentals"):
        words.append("--rentals")
    with _as_file(scenario, data) as file:
        result = Result(_execute([*words, os.path.abspath(file)], options.get("quiet", False)))
    for warning in result.warnings:
        warnings.warn(warning, stacklevel=3)
    for verdict in result.summary["verdicts"]:
        if verdict["outcome"].lower() == "violated":
            warnings.warn(f"violated: {verdict['statement']}: {verdict['measured']}", stacklevel=3)
    return result


def _executable() -> list[str]:
    if command := os.environ.get("OMERTA_COMMAND"):
        return shlex.split(command)
    beside = (
        shutil.which(Path(__file__, "../../../../../../omerta").resolve()) if "/node/python/src/" in __file__ else None
    )
    if found := beside or shutil.which("omerta"):
        return [str(found)]
    raise SimulationError("the omerta command was not found; add its folder to PATH, or set OMERTA_COMMAND to its path")


@contextmanager
def _as_file(scenario: Scenario, data: Path) -> Iterator[str]:
    if not isinstance(scenario, Mapping):
        yield os.fspath(scenario)
        return
    # In the current folder, since paths in a scenario start from its file.
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=".", prefix=".omerta-", suffix=".yaml") as file:
        file.write(to_yaml({"schema_version": 3, "name": "scenario", **scenario}, data, lines=True))
        file.flush()
        yield file.name


def _execute(words: list[str], quiet: bool) -> str:
    """Returns the run folder."""
    # A model's "python3" is then this interpreter, with its packages, even in a notebook.
    environment = {**os.environ, "PATH": os.pathsep.join([os.path.dirname(sys.executable), *os.get_exec_path()])}
    errors: deque[str] = deque(maxlen=60)
    with tempfile.TemporaryFile() as output:
        try:
            process = subprocess.Popen(
                words, stdout=output, stderr=subprocess.PIPE, env=environment, encoding="utf-8", errors="replace"
            )
        except OSError as error:
            raise SimulationError(f"cannot start {words[0]}: {error.strerror}; check OMERTA_COMMAND") from error
        with process:
            try:
                for line in process.stderr or ():
                    errors.append(line)
                    if not quiet:
                        sys.stderr.write(line)
            except BaseException:
                process.terminate()  # it ends its programs and writes what has finished
                process.communicate()
                raise
        output.seek(0)
        summary = output.read()
    # A plug-in may have printed before the summary.
    _, brace, rest = (b"\n" + summary).rpartition(b"\n{\n")
    if process.returncode not in (0, 1, 2) or not brace:
        raise SimulationError("".join(errors).strip() or f"omerta exited with status {process.returncode}")
    return str(json.loads(brace + rest)["run_directory"])
