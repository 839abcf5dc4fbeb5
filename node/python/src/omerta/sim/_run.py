"""Calls `omerta run` and `omerta sweep`."""

import json
import os
import tempfile
import warnings
import weakref
from collections import deque
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, Self, TypedDict, Unpack

from omerta.sim._result import Result, Trial
from omerta.sim._scenario import to_yaml
from omerta.sim._worker import Worker

Scenario = str | os.PathLike[str] | Mapping[str, Any]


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


class Session:
    """Keeps one simulator process for many runs, which give the same results as separate ones.

    Its options apply to every call that does not give them; the keys of `set` are joined. Threads that call at the same
    time get a process each. A process is replaced after an internal error, and when the current folder or the
    environment has changed. It ends with `close`, with the `with` block, or with Python.
    """

    def __init__(self, **options: Unpack[Options]) -> None:
        self._options = _checked(options)
        self._idle: deque[Worker] = deque()
        weakref.finalize(self, _close, self._idle)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def __reduce__(self) -> tuple[Any, ...]:
        """A copy in another process, as `multiprocessing` makes it, starts its own simulator."""
        return partial(Session, **self._options), ()

    def close(self) -> None:
        """Ends its processes. A later call starts another."""
        _close(self._idle)

    def run(self, scenario: Scenario, **options: Unpack[Options]) -> Result:
        """Like `sim.run`."""
        return _warned(self._written("run", scenario, options))

    def sweep(self, scenario: Scenario, **options: Unpack[Options]) -> Result:
        """Like `sim.sweep`."""
        return _warned(self._written("sweep", scenario, options))

    def trial(self, scenario: Scenario, **options: Unpack[Options]) -> Trial:
        """Like `run`, but writes no folder: for the loop of an optimiser."""
        return _warned(Trial(self._call(["run", "--summary-only"], scenario, options)))

    def _written(self, command: str, scenario: Scenario, options: Options) -> Result:
        return Result(self._call([command, "--json"], scenario, options)["run_directory"])

    def _call(self, command: list[str], scenario: Scenario, own: Options) -> Any:
        options = self._options | _checked(own)
        out = Path(options.get("out", "out")).absolute()
        data = out / "python-data"
        flags = ("seed", "replications", "variant", "threads")
        changes = {**self._options.get("set", {}), **own.get("set", {})}
        words = [*command, f"--out={out}"]
        words += [f"--{key}={value}" for key, value in options.items() if key in flags]
        words += [f"--set={key}={to_yaml(value, data)}" for key, value in changes.items()]
        if not options.get("pictures"):
            words.append("--no-pictures")
        if options.get("rentals") and command[0] == "run":
            words.append("--rentals")
        with _as_file(scenario, data) as file:
            worker = self._worker()
            try:
                return json.loads(worker.execute([*words, os.path.abspath(file)], options.get("quiet", False)))
            finally:
                self._idle.append(worker)

    def _worker(self) -> Worker:
        for worker in _taken(self._idle):
            if worker.is_usable():
                return worker
            worker.close()
        return Worker()


def run(scenario: Scenario, **options: Unpack[Options]) -> Result:
    """Runs a scenario, given as a path or a dictionary. Paths in a dictionary start from the current folder.

    A networkx graph or a data frame may stand wherever a scenario names a data file. Each call starts the simulator;
    for many, use a `Session`.
    """
    with Session() as session:
        return _warned(session._written("run", scenario, options))


def sweep(scenario: Scenario, **options: Unpack[Options]) -> Result:
    """Like `run`, at every point of the scenario's `sweep`."""
    with Session() as session:
        return _warned(session._written("sweep", scenario, options))


def _taken(idle: deque[Worker]) -> Iterator[Worker]:
    """Each goes to one thread alone."""
    while True:
        try:
            yield idle.pop()
        except IndexError:
            return


def _close(idle: deque[Worker]) -> None:
    for worker in _taken(idle):
        worker.close()


def _checked(options: Options) -> Options:
    if unknown := options.keys() - Options.__optional_keys__:
        raise TypeError(f"unknown options {sorted(unknown)}; allowed: {sorted(Options.__optional_keys__)}")
    return options


def _warned[T: Trial](result: T) -> T:
    for warning in result.warnings:
        warnings.warn(warning, stacklevel=3)
    for verdict in result.summary["verdicts"]:
        if verdict["outcome"].lower() == "violated":
            warnings.warn(f"violated: {verdict['statement']}: {verdict['measured']}", stacklevel=3)
    return result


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
