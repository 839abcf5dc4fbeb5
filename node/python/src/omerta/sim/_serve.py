"""The program's side of the protocol in scenarios/docs/programs.md."""

import inspect
import json
import os
import random
import signal
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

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


class Host:
    """Holds the nodes, and turns each event into a line of effects."""

    def __init__(self, node_class: type[Node], unlisted: list[str]) -> None:
        self.node_class = node_class
        self.unlisted = unlisted
        self.replication = Replication()
        self.settings = Settings({})
        self.nodes: list[Node] = []

    def answer(self, event: dict[str, Any]) -> str:
        kind = event["event"]
        if kind == "message" or kind == "wake":
            node = self.replication.acting = self.nodes[event["node"]]
            node.now_ns = event["now"]
            if kind == "message":
                node.receive(event["from"], event["type"], event["body"])
            else:
                callback, arguments = node._sim_timers.pop(event["id"])
                callback(*arguments)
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
        node.id, node.random, node.disk, node.up = id, stream, disk, True
        node.nodes, node.settings = self.nodes, self.settings
        node._sim, node._sim_timers = self.replication, {}
        return node

    def start(self, event: dict[str, Any]) -> None:
        node = self.nodes[event["node"]]
        if not node.up:
            node = self.nodes[node.id] = self.create(node.id, node.random, node.disk)
        node.name, node.now_ns = event["name"], event["now"]
        if "neighbours" in event:
            node.neighbours = event["neighbours"]
        self.replication.acting = node
        self.node_class.__init__(node)
        node.start()

    def crash(self, event: dict[str, Any]) -> None:
        node = self.nodes[event["node"]]
        node.up = False
        node._sim_timers.clear()
        if event["disk_lost"]:
            node.disk = {}

    def end(self, event: dict[str, Any]) -> None:
        self.replication.acting = None
        for node in self.nodes:
            node.now_ns = event["now"]
            node.end()
        for name in sorted(self.settings.unread):
            self.emit(do="warn", text=f"workload.settings.{name} has no effect: no node read it", unanimous=True)
        if self.unlisted:
            names = ", ".join(self.unlisted)
            self.emit(do="warn", text=f"replays and sweeps miss modules that are not in workload.files; add {names}")

    def emit(self, **effect: object) -> None:
        self.replication.effects.append(encode(effect))


def unlisted_modules() -> list[str]:
    """The imported files of the working directory that Omerta has not recorded."""
    here = Path.cwd()
    known = [(here / name).resolve() for name in os.environ.get("OMERTA_PROGRAM_FILES", "").splitlines()]
    known += [Path(__file__).parents[1], Path(os.__file__).parent]
    names = {str(getattr(module, "__dict__", {}).get("__file__")) for module in list(sys.modules.values())}
    files = [Path(name) for name in names if name.startswith(os.path.join(here, "")) and "-packages/" not in name]
    return sorted(str(file.relative_to(here)) for file in files if not any(map(file.resolve().is_relative_to, known)))


def serve(node_class: type[Node]) -> None:
    """Answers Omerta's events until it closes standard input. From here on, `print` goes to standard error."""
    for method in (node_class.start, node_class.receive, node_class.end):
        if inspect.isgeneratorfunction(method) or inspect.iscoroutinefunction(method):
            raise TypeError(f"{method.__qualname__} cannot be async or yield; wait with self.after")
    if sys.stdin.isatty():
        sys.exit("this is a model; name it in a scenario's workload.command, then: omerta run SCENARIO")
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    answer = Host(node_class, unlisted_modules()).answer
    decode = json.JSONDecoder().raw_decode
    with open(os.dup(1), "wb") as answers:
        os.dup2(2, 1)  # also for native libraries and child processes
        sys.stdout.flush()
        sys.stdout = sys.stderr
        for line in sys.stdin.buffer:
            answers.write(answer(decode(line.decode())[0]).encode())
            answers.flush()
