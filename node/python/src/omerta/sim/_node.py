"""The base class of a model's nodes. Its methods collect the effects that answer the present event."""

import itertools
import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from random import Random
from typing import Any, ClassVar, Self, TypeVarTuple

Arguments = TypeVarTuple("Arguments")
Callbacks = dict[int, tuple[Callable[..., object], tuple[Any, ...]]]


def _plain(value: Any) -> Any:
    if hasattr(value, "tolist"):  # NumPy's numbers and arrays
        return value.tolist()
    raise TypeError(f"{type(value).__name__} is not JSON; use dict, list, str, numbers, bool or None")


encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False, check_circular=False, default=_plain).encode
_encode_name = lru_cache(maxsize=4096)(encode)


class Replication:
    """What the nodes of one replication share."""

    def __init__(self) -> None:
        self.effects: list[str] = []
        self.timer_ids: Iterator[int] = itertools.count()
        self.acting: Node | None = None


class Timer:
    """A callback that `Node.after` has scheduled."""

    __slots__ = ("_id", "_node")

    def __init__(self, node: "Node", id: int) -> None:
        self._node = node
        self._id = id

    def cancel(self) -> None:
        """Does nothing if the timer has fired or was cancelled."""
        if self._node._sim_timers.pop(self._id, None):
            self._node._sim_act(f'{{"do":"cancel","id":{self._id}}}')


class Node:
    """One simulated node. Override `start` and `receive`. A restart creates a new object; only `disk` survives."""

    messages: ClassVar[Sequence[str]] = ()
    """The types of message that it sends."""
    metrics: ClassVar[Mapping[str, str]] = {}
    """Name to unit, for `sample`."""
    checks: ClassVar[Mapping[str, str]] = {}
    """Id to statement, for `check`."""

    name: str
    """Its name in the scenario."""
    settings: Mapping[str, Any]
    """`workload.settings` of the scenario."""
    random: Random
    """Seeded by the replication and the node."""
    disk: dict[Any, Any]
    """Survives a crash, unless the disk is lost."""
    now_ns: int
    """Its own clock in nanoseconds."""

    _sim: Replication
    _sim_id: int
    _sim_up: bool
    _sim_nodes: Sequence[Self]
    _sim_timers: Callbacks

    def start(self) -> None:
        """Called at time 0 and after each crash."""

    def receive(self, sender: int, type: str, body: Any, /) -> None:
        """Called for each message that arrives."""
        raise NotImplementedError(f"{self.__class__.__name__} needs a method receive(self, sender, type, body)")

    def end(self) -> None:
        """Called for every node, crashed or not, when the run ends. It may `sample` and `check`."""

    @property
    def id(self) -> int:
        """Its number, from 0."""
        return self._sim_id

    @property
    def up(self) -> bool:
        """False while it is crashed."""
        return self._sim_up

    @property
    def nodes(self) -> Sequence[Self]:
        """All nodes by id. Read them in checks and metrics; the protocol itself should use messages."""
        return self._sim_nodes

    @property
    def now(self) -> float:
        """Its own clock in seconds."""
        return self.now_ns / 1e9

    @cached_property
    def neighbours(self) -> list[int]:
        """Its neighbours in `network.overlay`; all other nodes by default."""
        return [*range(self.id), *range(self.id + 1, len(self.nodes))]

    def send(self, to: int, type: str, body: Any = None, *, bytes: int | None = None) -> None:
        """Sends a copy of `body` as JSON, so tuples arrive as lists and keys as strings.

        `bytes` is the size on the wire, by default that of the JSON.
        """
        receiver = to if to.__class__ is int else encode(to)
        size = "" if bytes is None else f',"bytes":{bytes}'
        self._sim_act(f'{{"do":"send","to":{receiver},"type":{_encode_name(type)},"body":{encode(body)}{size}}}')

    def after(self, seconds: float, callback: Callable[[*Arguments], object], *arguments: *Arguments) -> Timer:
        """Calls `callback(*arguments)` later. Any number of timers may run; a crash cancels them."""
        timer = next(self._sim.timer_ids)
        self._sim_act(f'{{"do":"wake","after":{round(seconds * 1e9)},"id":{timer}}}')
        self._sim_timers[timer] = (callback, arguments)
        return Timer(self, timer)

    def busy(self, seconds: float) -> None:
        """Charges processing time: later messages, timers, samples and states, and the node's next events, wait."""
        nanoseconds = round(seconds * 1e9)
        self._sim_act(f'{{"do":"busy","for":{nanoseconds}}}')
        self.now_ns += nanoseconds

    def state(self, name: str, detail: object = "") -> None:
        """Reports one of a few states. `omerta view` shows it, and `omerta hunt` aims faults at its changes."""
        self._sim_act(f'{{"do":"state","name":{_encode_name(name)},"detail":{encode(str(detail))}}}')

    def sample(self, name: str, value: float) -> None:
        """Adds a finite value to the metric `program.NAME`."""
        number = float(value)
        if number - number != 0:
            raise ValueError(f"a sample of {name} must be finite; this is {number}")
        self._sim.effects.append(f'{{"do":"sample","name":{_encode_name(name)},"value":{number}}}')

    def check(self, id: str, ok: object, detail: object = "") -> None:
        """Violates the property `id` unless `ok` is true. The run goes on."""
        outcome = "true" if ok else f'false,"detail":{encode(str(detail))}'
        self._sim.effects.append(f'{{"do":"check","id":{_encode_name(id)},"ok":{outcome}}}')

    def _sim_act(self, effect: str) -> None:
        if self._sim.acting is not self:
            raise RuntimeError(f"node {self.id} can act only in its own start, receive and timers")
        self._sim.effects.append(effect)
