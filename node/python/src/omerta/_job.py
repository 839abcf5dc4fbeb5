"""Batch jobs, which belong to the node and outlive this program."""

import os
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from pathlib import Path
from typing import Literal, Unpack, cast

from omerta import _options, _results
from omerta._advice import reworded
from omerta._connection import Json, ask, left_out, log, provider_names
from omerta._options import Credits, VMOptions
from omerta._streams import Output, pieces

_POLL_SECONDS = 0.5
_NO_LISTS = {"ends": 2**31 - 1, "lines": 2**63 - 1}
_VM_FIELDS = {
    "memory_mib": "memory_bytes",
    "disk_mib": "scratch_bytes",
    "minutes": "seconds",
    "price_max": "micros_per_hour_max",
    "providers": "from",
}


class JobOptions(VMOptions, total=False):
    """The options of `omerta swarm run`, with the same defaults. `budget` is its `--sum`.

    `.git`, `.env`, `.env.*` and what Git ignores are sent only if they are themselves in `inputs`.
    """

    count: int
    args: Sequence[str]
    budget: Credits
    machines: int
    tries: int
    queue: bool
    detach: bool
    verify: float
    repeat: Sequence[Literal["failed", "slow"]]
    inputs: Sequence[str | os.PathLike[str]]
    exclude: Sequence[str]
    cache_inputs: bool
    outputs: Sequence[str]
    output_max_mib: int
    env: Mapping[str, str]
    setup: str
    checkpoint: str
    checkpoint_seconds: float
    task_seconds: float


@dataclass(frozen=True)
class TaskResult:
    """A task that has ended. `exit_code` is None if it brought no result."""

    task: int
    argument: str
    exit_code: int | None
    problem: str
    provider: str
    seconds: float
    provider_id: str = ""
    provider_name: str = ""

    @property
    def succeeded(self) -> bool:
        return self.exit_code == 0 and not self.problem


@dataclass(frozen=True)
class TaskRow:
    """A row of `Job.table`. A stream that is cut begins with "...". `files` has the bytes of up to five outputs."""

    task: int
    argument: str
    exit_code: int | None
    problem: str
    stdout: str
    stderr: str
    files: dict[str, int]


@dataclass(frozen=True)
class ProviderSummary:
    """What one provider did for a job."""

    provider: str
    tasks: int
    failures: int
    wrong: int
    median_seconds: float
    credits: Decimal
    provider_id: str = ""
    provider_name: str = ""
    notices: int = 0


@dataclass(frozen=True)
class JobStatus:
    """`state` is running, done or ended. `results` is in task order; `events` has the latest messages and warnings.

    `stopped_because` says why a job has ended by itself with tasks left, as at its budget.
    """

    state: str
    tasks: int
    credits: Decimal
    waiting_for: str
    results: list[TaskResult]
    providers: list[ProviderSummary]
    events: list[str]
    stopped_because: str = ""

    @property
    def succeeded(self) -> bool:
        return sum(each.succeeded for each in self.results) == self.tasks


class Job:
    """A batch job, from `Node.submit` or `Node.job`.

    `left_out` names the private files that the last `submit` or `retry` of this object has not sent.
    """

    def __init__(self, socket: Path, id: str, left_out: Sequence[str] = ()) -> None:
        self._socket = socket
        self.id = id
        self.left_out = list(left_out)

    def __repr__(self) -> str:
        return f"Job({self.id!r})"

    def status(self) -> JobStatus:
        view = ask(self._socket, "job", id=self.id)
        results = [
            TaskResult(
                each["task"],
                each["argument"],
                None if each["given_up"] else each["exit_code"],
                reworded(each["problem"]),
                each["provider"],
                each["seconds"],
                *provider_names(each),
            )
            for each in sorted(view["ends"], key=lambda each: each["task"])
        ]
        providers = [
            ProviderSummary(
                each["provider"],
                each["tasks"],
                each["failures"],
                each["wrong"],
                each["median_seconds"],
                Decimal(each["credits"]),
                *provider_names(each),
                notices=each.get("notices", 0),
            )
            for each in view["providers"]
        ]
        credits = Decimal(view["credits"])
        state, tasks, why = view["state"], view["tasks"], reworded(view.get("stopped_because", ""))
        events = [reworded(each) for each in view["lines"]]
        return JobStatus(state, tasks, credits, reworded(view["waiting_for"]), results, providers, events, why)

    def wait(self, timeout: float | None = None) -> JobStatus:
        """Wait until the job is over. After `timeout` seconds, raise TimeoutError and leave it running."""
        began = time.monotonic()
        reason = ""
        while (view := ask(self._socket, "job", id=self.id, **_NO_LISTS))["state"] == "running":
            if "waiting_since" in view and view["waiting_for"] != reason:
                reason = view["waiting_for"]
                log.info("job %s: %s", self.id, reworded(reason))
            if timeout is not None and time.monotonic() - began >= timeout:
                raise TimeoutError(f"the job {self.id} still runs after {timeout} s")
            time.sleep(_POLL_SECONDS)
        return self.status()

    def table(self, *, tail_bytes: int = 200, failed_only: bool = False) -> list[TaskRow]:
        """Return a row for each task that has ended, with the end of each stream. `pandas.DataFrame` takes the list."""
        rows: list[TaskRow] = []
        page: Json = {"next": 0}
        while "next" in page:
            fields = {"from": page["next"], "bytes": tail_bytes, "failed_only": failed_only}
            page = ask(self._socket, "job_table", id=self.id, **fields)
            rows += (
                TaskRow(
                    each["task"],
                    each["argument"],
                    each.get("exit_code"),
                    reworded(each["problem"]),
                    each["output"],
                    each["error_output"],
                    each["files"],
                )
                for each in page["rows"]
            )
        return rows

    def logs(self, task: int, *, follow: bool = False) -> Iterator[Output]:
        """Yield what a task has written, or with `follow` all until it ends. A new attempt starts from its start."""

        def read(position: Json, waits: bool) -> Json:
            time.sleep(_POLL_SECONDS if waits else 0)
            return ask(self._socket, "job_log", id=self.id, task=task, **position)

        return pieces(read, follow)

    def download(self, folder: str | os.PathLike[str]) -> list[Path]:
        """Copy TASK.out, TASK.err and the files in TASK/ of every task that has ended, and write tasks.csv.

        A folder with another job's results is refused with FileExistsError. Files that only a task's result from
        before a retry has are moved to earlier/TASK/, and returned.
        """
        return _results.download(ask(self._socket, "job", id=self.id), Path(folder))

    def retry(
        self, command: str | Sequence[str] | None = None, *, stored_inputs: bool = False, **options: Unpack[JobOptions]
    ) -> None:
        """Run the failed and unfinished tasks again. What is left out keeps its value.

        If an input has changed, give `inputs` again, or `stored_inputs=True` to use the job's copies.
        """
        fields = _fields(command, options) | ({"stored_inputs": True} if stored_inputs else {})
        self.left_out = left_out(ask(self._socket, "job_retry", id=self.id, **fields))

    def end(self) -> None:
        """Release the job's VMs. Finished results are kept."""
        ask(self._socket, "job_end", id=self.id)


def submission(command: str | Sequence[str], options: JobOptions) -> Json:
    fields: Json = {"count": 1, "machines": 20, "tries": 3, **_fields(command, options)}
    fields["machine"] = _options.machine({}) | fields.get("machine", {})
    fields["policy"] = {"default_tries": True} | fields.get("policy", {})
    return fields


def _fields(command: str | Sequence[str] | None, options: JobOptions) -> Json:
    """Convert the options that were given, and no others."""
    known = JobOptions.__annotations__
    if unknown := options.keys() - known:
        raise TypeError(f"unknown option {min(unknown)!r}; the options of a job are {', '.join(known)}")
    given: Json = dict(options)
    parts = {"machine": _machine(given), "plan": _plan(given), "policy": _policy(given)}
    fields: Json = {name: part for name, part in parts.items() if part}
    if command is not None:
        fields["line"] = _options.shell_line(command)
    if "args" in given:
        fields["count"] = len(fields["plan"]["arguments"])
    fields |= {name: _options.whole(name, given[name]) for name in ("count", "machines", "tries") if name in given}
    if "budget" in given:
        fields["micros_max"] = _options.micros("budget", given["budget"])
    if "detach" in given:
        fields["away"] = bool(given["detach"])
    if inputs := given.get("inputs"):
        paths = [os.fspath(each) for each in ([inputs] if isinstance(inputs, str | os.PathLike) else inputs)]
        fields["files"] = {"local": os.getcwd(), "paths": paths}
    if "exclude" in given:
        if "files" not in fields:
            raise ValueError("exclude applies to inputs, and there are none")
        fields["files"]["exclude"] = _options.words(given["exclude"])
    return fields


def _machine(given: Json) -> Json:
    options = {name: given[name] for name in VMOptions.__annotations__ if name in given}
    wanted = {_VM_FIELDS.get(name, name) for name in options}
    return {name: value for name, value in _options.machine(cast(VMOptions, options)).items() if name in wanted}


def _plan(given: Json) -> Json:
    plan: Json = {name: given[name] for name in ("setup", "checkpoint") if name in given}
    for name in given.keys() & {"checkpoint_seconds", "task_seconds"}:
        plan[name] = _options.seconds(name, given[name])
    for name, field in (("args", "arguments"), ("outputs", "outputs")):
        if name in given:
            plan[field] = [str(each) for each in _options.words(given[name])]
    if "cache_inputs" in given:
        plan["cache_inputs"] = bool(given["cache_inputs"])
    if "env" in given:
        plan["env"] = dict(given["env"])
    if "output_max_mib" in given:
        plan["output_bytes_max"] = _options.whole("output_max_mib", given["output_max_mib"]) << 20
    if given.get("inputs"):
        plan["own_folder"] = True
    return plan


def _policy(given: Json) -> Json:
    policy: Json = {name: given[name] for name in ("queue", "verify") if name in given}
    if not isinstance(share := given.get("verify", 0), int | float) or not 0 <= share <= 1:
        raise ValueError(f"verify must be a share from 0 to 1, not {share!r}")
    if "tries" in given:
        policy["default_tries"] = False
    if "repeat" in given:
        kinds = set(_options.words(given["repeat"]))
        if not kinds <= {"failed", "slow"}:
            raise ValueError(f'repeat takes "failed" and "slow", not {given["repeat"]!r}')
        policy |= {"repeat_failed": "failed" in kinds, "repeat_slow": "slow" in kinds}
    return policy
