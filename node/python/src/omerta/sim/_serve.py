"""The program's side of the protocol in scenarios/docs/programs.md."""

import json
import os
import random
import signal
import sys
from collections.abc import Callable, Coroutine, Generator, Iterator, Mapping
from typing import Any

from omerta.sim._inputs import INPUTS
from omerta.sim._node import Node, Replication, encode

VERSION = 1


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


class Host:
    """Holds the nodes, and turns each event into a line of effects."""

    def __init__(self, node_class: type[Node]) -> None:
        self.node_class = node_class
        self.replication = Replication()
        self.settings = Settings({})
        self.nodes: list[Node] = []

    def answer(self, event: dict[str, Any]) -> str:
        kind = event["event"]
        if kind == "message" or kind == "wake":
            node = self.replication.acting = self.nodes[event["node"]]
            node.now_ns = event["now"]
            if kind == "message":
                result: object = node.receive(event["from"], event["type"], event["body"])
            else:
                callback, arguments = node._sim_timers.pop(event["id"])
                result = callback(*arguments)
            if result is not None:
                require_finished(result)
        else:
            {"reset": self.reset, "start": self.start, "crash": self.crash, "end": self.end}[kind](event)
        effects = self.replication.effects
        line = f"[{','.join(effects)}]\n"
        effects.clear()
        return line

    def reset(self, event: dict[str, Any]) -> None:
        if event["version"] != VERSION:
            sys.exit(f"omerta.sim speaks protocol {VERSION}, not {event['version']}; install this Omerta's package")
        seed = event["seed"]
        random.seed(seed)
        self.replication = Replication()
        self.settings = Settings(event["settings"])
        self.nodes = []
        self.nodes.extend(self.create(id, random.Random(f"{seed} {id}"), {}) for id in range(event["nodes"]))
        cls = self.node_class
        self.emit(do="declare", messages=list(cls.messages), metrics=cls.metrics, checks=cls.checks)

    def create(self, id: int, stream: random.Random, disk: dict[Any, Any]) -> Node:
        """`__init__` runs at the start, so that it can use all attributes and methods."""
        node = self.node_class.__new__(self.node_class)
        node._sim_id, node.random, node.disk, node._sim_up = id, stream, disk, True
        node._sim_nodes, node.settings = self.nodes, self.settings
        node._sim, node._sim_timers = self.replication, {}
        return node

    def start(self, event: dict[str, Any]) -> None:
        node = self.nodes[event["node"]]
        if not node._sim_up:
            node = self.nodes[event["node"]] = self.create(event["node"], node.random, node.disk)
        node.name, node.now_ns = event["name"], event["now"]
        if "neighbours" in event:
            node.neighbours = event["neighbours"]
        self.replication.acting = node
        self.node_class.__init__(node)
        call(node.start)

    def crash(self, event: dict[str, Any]) -> None:
        node = self.nodes[event["node"]]
        node._sim_up = False
        node._sim_timers.clear()
        if event["disk_lost"]:
            node.disk = {}

    def end(self, event: dict[str, Any]) -> None:
        self.replication.acting = None
        for node in self.nodes:
            node.now_ns = event["now"]
            call(node.end)
        for name in sorted(self.settings.unread):
            self.emit(do="warn", text=f"workload.settings.{name} has no effect: no node read it", unanimous=True)
        for name in INPUTS.unlisted() if INPUTS else ():
            self.emit(
                do="warn", text=f"replays and sweeps miss a file that the model reads; add {name} to workload.files"
            )

    def emit(self, **effect: object) -> None:
        self.replication.effects.append(encode(effect))


def serve(node_class: type[Node]) -> None:
    """Answers Omerta's events until it closes standard input. From here on, `print` goes to standard error."""
    if sys.stdin.isatty():
        sys.exit("this is a model; name it in a scenario's workload.command, then: omerta run SCENARIO")
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    answer = Host(node_class).answer
    decode = json.JSONDecoder().raw_decode
    with open(os.dup(1), "wb") as answers:
        os.dup2(2, 1)  # also for native libraries and child processes
        sys.stdout.flush()
        sys.stdout = sys.stderr
        for line in sys.stdin.buffer:
            answers.write(answer(decode(line.decode())[0]).encode())
            answers.flush()
