"""The program's side of the protocol in docs/programs.md."""

import inspect
import io
import json
import os
import random
import signal
import sys
from collections.abc import Callable, Coroutine, Generator, Iterator, Mapping, MutableMapping
from typing import Any

from omerta.sim._disk import Disk
from omerta.sim._inputs import INPUTS
from omerta.sim._json import encode
from omerta.sim._node import Node, Replication
from omerta.sim._storage import Storage

VERSION = 1
WARNINGS_MAX = 5
STEPS = frozenset({"message", "wake", "flushed", "disconnect"})


class Settings(Mapping[str, Any]):
    """Remembers which settings were read, since a misspelt one would otherwise be swept without effect."""

    def __init__(self, values: dict[str, Any]) -> None:
        self._values = values
        self.unread = set(values)

    def __getitem__(self, name: str) -> Any:
        self.unread.discard(name)
        try:
            return self._values[name]
        except KeyError:
            raise KeyError(f"workload.settings has no {name!r}, only {list(self._values)}") from None

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)

    def __repr__(self) -> str:
        return repr(self._values)


def require_finished(result: object) -> None:
    """The body of a generator or coroutine would never run."""
    if isinstance(result, Generator | Coroutine):
        raise TypeError(f"{getattr(result, '__qualname__', result)} cannot be async or yield; wait with self.after")


def call(method: Callable[[], object]) -> None:
    require_finished(method())


def listens(node_class: type[Node]) -> bool | None:
    """Whether a model wants to hear of broken connections; None if it has a `disconnected` with other parameters."""
    method = inspect.getattr_static(node_class, "disconnected")
    if method is Node.disconnected or not inspect.isfunction(method):
        return False
    try:
        inspect.signature(method).bind("self", "peer", "reason")
    except TypeError:
        return None
    return True


class Host:
    """Holds the nodes, and turns each event into an array of effects."""

    def __init__(self, node_class: type[Node], batches: bool = False) -> None:
        self.node_class = node_class
        self.batches = batches
        self.listens = listens(node_class)
        self.replication = Replication()
        self.settings = Settings({})
        self.nodes: list[Node] = []
        self.warned: set[str] = set()

    def answer(self, event: dict[str, Any]) -> str:
        kind = event["event"]
        if kind == "batch":
            return f"[{self.steps(event['events'])}]"
        if kind in STEPS:
            return self.steps([event])
        self.replication.event = event
        {"reset": self.reset, "start": self.start, "crash": self.crash, "end": self.end}[kind](event)
        effects = self.replication.effects
        answer = f"[{','.join(effects)}]"
        effects.clear()
        return answer

    def steps(self, events: list[dict[str, Any]]) -> str:
        """Answers events up to the first that an earlier answer may have delayed, overtaken or cancelled."""
        replication, nodes, effects = self.replication, self.nodes, self.replication.effects
        replication.horizon_ns = events[-1]["now"] + 1
        answers: list[str] = []
        for event in events:
            kind, node, now = event["event"], nodes[event["node"]], event["now"]
            if now >= replication.horizon_ns:
                break
            if "id" in event and event["id"] not in node._sim_timers:
                if answers:
                    break
                sys.exit(f"node {node.id} has no timer {event['id']}; if the model has changed, save its events again")
            replication.acting, node.now_ns = node, now
            replication.event = node._sim_event = event
            if kind == "message":
                result: object = node.receive(event["from"], event["type"], event["body"])
            elif kind == "disconnect":
                result = node.disconnected(event["peer"], event["reason"])
            else:
                callback, arguments = node._sim_timers.pop(event["id"])
                result = callback(*arguments)
            if result is not None:
                require_finished(result)
            answers.append(",".join(effects))
            effects.clear()
        return f"[{'],['.join(answers)}]"

    def reset(self, event: dict[str, Any]) -> None:
        if event["version"] != VERSION:
            sys.exit(f"omerta.sim speaks protocol {VERSION}, not {event['version']}; install this Omerta's package")
        seed = event["seed"]
        random.seed(seed)
        self.replication = Replication()
        self.settings = Settings(event["settings"])
        self.nodes = []
        self.warned.clear()
        self.nodes.extend(self.create(id, random.Random(f"{seed} {id}"), Disk()) for id in range(event["nodes"]))
        cls = self.node_class
        wanted = {"storage": True, "clocks": True, "disconnect": self.listens, "batches": self.batches}
        uses = [part for part, is_wanted in wanted.items() if is_wanted]
        self.emit(do="declare", messages=list(cls.messages), metrics=cls.metrics, checks=cls.checks, uses=uses)

    def create(self, id: int, stream: random.Random, disk: MutableMapping[Any, Any]) -> Node:
        """`__init__` runs at the start, so that it can use all attributes and methods."""
        node = self.node_class.__new__(self.node_class)
        node._sim_id, node.random, node.disk, node._sim_up = id, stream, disk, True
        node._sim_nodes, node.settings = self.nodes, self.settings
        node._sim, node._sim_timers, node._sim_event = self.replication, {}, {"now": 0}
        node._sim_storage, node._sim_liar = Storage(node._sim_act, node._sim_wait, node._sim_flush), False
        return node

    def start(self, event: dict[str, Any]) -> None:
        node = self.nodes[event["node"]]
        if not node._sim_up:
            node = self.nodes[event["node"]] = self.create(event["node"], node.random, node.disk)
        node.name, node.now_ns = event["name"], event["now"]
        node._sim_event, node._sim_liar = event, "liar" in event
        node._sim_storage._recover(event.get("storage", {}))
        if "neighbours" in event:
            node.neighbours = event["neighbours"]
        self.replication.acting = node
        self.node_class.__init__(node)
        call(node.start)

    def crash(self, event: dict[str, Any]) -> None:
        node = self.nodes[event["node"]]
        node._sim_up = False
        node._sim_timers.clear()
        node._sim_storage._recover(event.get("storage", {}))
        if event["disk_lost"]:
            node.disk = Disk()

    def end(self, event: dict[str, Any]) -> None:
        self.replication.acting = None
        for node in self.nodes:
            last = node._sim_event
            monotonic = last.get("monotonic", last["now"]) + event["now"] - last.get("true_time", last["now"])
            node._sim_event, node.now_ns = {**event, "monotonic": monotonic}, event["now"]
            call(node.end)
        if self.listens is None:
            self.warn_once("broken connections are not reported: disconnected must take (self, peer, reason) for that")
        for name in sorted(self.settings.unread):
            self.emit(do="warn", text=f"workload.settings.{name} has no effect: no node read it", unanimous=True)
        for name in INPUTS.unlisted() if INPUTS else ():
            self.emit(
                do="warn", text=f"replays and sweeps miss a file that the model reads; add {name} to workload.files"
            )

    def warn_once(self, text: str) -> None:
        if text not in self.warned and len(self.warned) < WARNINGS_MAX:
            self.warned.add(text)
            self.emit(do="warn", text=text)

    def emit(self, **effect: object) -> None:
        self.replication.effects.append(encode(effect))


class Unattended(io.StringIO):
    """Standard input during a run. A debugger that asks is told to go on, and the user how to get one."""

    def __init__(self, host: Host) -> None:
        super().__init__()
        self._host = host

    def readline(self, size: int | None = -1, /) -> str:  # type: ignore[override]
        self.skip_breakpoint()
        return "continue\n"

    def skip_breakpoint(self, *arguments: object, **named: object) -> None:
        self._host.warn_once(
            'a breakpoint was skipped, since a run has no terminal; "omerta events SCENARIO" saves the events and'
            " shows how to feed them to the model under a debugger"
        )


def debug(host: Host, path: str) -> None:
    """Feeds saved events to the nodes, and leaves the terminal to a debugger."""
    if sys.flags.hash_randomization:
        print("set PYTHONHASHSEED=0, or sets may have another order than in the run", file=sys.stderr)
    if not os.path.isfile(path):
        sys.exit(f"OMERTA_EVENTS names {path}, which is not a file; write one with: omerta events SCENARIO")
    with open(path, encoding="utf-8") as events:
        for line in events:
            for effect in json.loads(host.answer(json.loads(line))):
                if effect["do"] == "check" and not effect["ok"]:
                    print(f"violated {effect['id']}: {effect['detail']}", file=sys.stderr)


def serve(node_class: type[Node], *, batches: bool = False) -> None:
    """Answers Omerta's events until it closes standard input, or those in the file `OMERTA_EVENTS`.

    From here on, `print` goes to standard error. With `batches`, events come several at a time, which is faster and
    gives the same results. But a replication that prints, raises or hangs then runs again, with its side effects.
    """
    sys.set_int_max_str_digits(0)
    host = Host(node_class, batches)
    if INPUTS is None and "OMERTA_EVENTS" in os.environ:
        return debug(host, os.environ["OMERTA_EVENTS"])
    if sys.stdin.isatty():
        sys.exit("this is a model; name it in a scenario's workload.command, then: omerta run SCENARIO")
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    answer = host.answer
    decode = json.JSONDecoder().raw_decode
    events, errors = sys.stdin, sys.stderr
    sys.stdin = unattended = Unattended(host)
    sys.breakpointhook = unattended.skip_breakpoint
    with open(os.dup(1), "wb") as answers:
        os.dup2(2, 1)  # also for native libraries and child processes
        sys.stdout.flush()
        sys.stdout = errors
        if INPUTS is not None:
            answers.write(b"\n")  # ends a line that was printed before
        for line in events.buffer:
            effects = answer(decode(line.decode())[0])
            errors.flush()  # a line without an end belongs to this step too
            answers.write(f"{effects}\n".encode())
            answers.flush()
