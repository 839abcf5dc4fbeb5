"""The base class of a model's nodes. Its methods collect the effects that answer the present event."""

import itertools
from collections.abc import Callable, Iterator, Mapping, MutableMapping, Sequence
from functools import cached_property
from random import Random
from typing import Any, ClassVar, Literal, Self

from omerta.sim._json import encode, encode_name
from omerta.sim._storage import Storage

Callbacks = dict[int, tuple[Callable[..., object], tuple[Any, ...]]]


class derived[Value]:  # a decorator, like property
    """A property that gives way to a model's own attribute of the same name."""

    def __init__(self, getter: Callable[[Any], Value]) -> None:
        self._getter = getter
        self.__doc__ = getter.__doc__

    def __get__(self, node: object, owner: object = None) -> Value:
        return self if node is None else self._getter(node)  # type: ignore[return-value]


class Replication:
    """What the nodes of one replication share."""

    def __init__(self) -> None:
        self.effects: list[str] = []
        self.timer_ids: Iterator[int] = itertools.count()
        self.operation_ids: Iterator[int] = itertools.count(1)
        self.acting: Node | None = None
        self.event: dict[str, Any] = {}
        self.horizon_ns = 0
        """From this time on, the effects so far may have changed the events of the present batch."""


class Timer:
    """A callback that `Node.after` has scheduled."""

    __slots__ = ("_id", "_node")

    def __init__(self, node: Node, id: int) -> None:
        self._node = node
        self._id = id

    def cancel(self) -> None:
        """Does nothing if the timer has fired or was cancelled."""
        if self._node._sim_timers.pop(self._id, None):
            self._node._sim_act(f'{{"do":"cancel","id":{self._id}}}')


class Node:
    """One simulated node. Override `start` and `receive`.

    A restart creates a new object; only `storage` and `disk` survive.
    """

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
    disk: MutableMapping[Any, Any]
    """Stores a copy of each assigned value, which is durable at once. `storage` is closer to a real disk."""
    now_ns: int
    """Its wall clock in nanoseconds."""

    _sim: Replication
    _sim_id: int
    _sim_up: bool
    _sim_nodes: Sequence[Self]
    _sim_timers: Callbacks
    _sim_storage: Storage
    _sim_liar: bool
    _sim_event: dict[str, Any]

    def start(self) -> None:
        """Called at time 0 and after each crash."""

    def receive(self, sender: int, type: str, body: Any, /) -> None:
        """Called for each message that arrives."""
        raise NotImplementedError(f"{self.__class__.__name__} needs a method receive(self, sender, type, body)")

    def disconnected(self, peer: int, reason: str, /) -> None:
        """Called when a reliable connection has failed: "reset", "refused", "timed_out" or "overflow"."""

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
        """Its wall clock in seconds. It may jump, also to below 0."""
        return self.now_ns / 1e9

    @derived
    def monotonic_ns(self) -> int:
        """Nanoseconds since its last start, by a clock that drifts but never jumps."""
        event = self._sim_event
        return int(event.get("monotonic", event["now"]) + self.now_ns - event["now"])

    @derived
    def monotonic(self) -> float:
        """The same in seconds."""
        return self.monotonic_ns / 1e9

    @derived
    def true_time_ns(self) -> int:
        """The simulator's time of the present event. Read it in checks and metrics; no real node knows it."""
        event = self._sim.event
        return int(event.get("true_time", event["now"]))

    @derived
    def true_time(self) -> float:
        """The same in seconds."""
        return self.true_time_ns / 1e9

    @derived
    def storage(self) -> Storage:
        """Its disk, with writes and flushes."""
        return self._sim_storage

    @derived
    def liar(self) -> bool:
        """Whether `workload.liars` tampers with its messages. Read it in checks."""
        return self._sim_liar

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
        self._sim_act(f'{{"do":"send","to":{receiver},"type":{encode_name(type)},"body":{encode(body)}{size}}}')

    def after[*Arguments](
        self, seconds: float, callback: Callable[[*Arguments], object], *arguments: *Arguments
    ) -> Timer:
        """Calls `callback(*arguments)` later. Any number of timers may run; a crash cancels them."""
        timer = next(self._sim.timer_ids)
        name = encode_name(getattr(getattr(callback, "func", callback), "__name__", "wake"))  # also of a partial
        nanoseconds = round(seconds * 1e9)
        self._sim_act(f'{{"do":"wake","after":{nanoseconds},"id":{timer},"name":{name}}}')
        self._sim.horizon_ns = min(self._sim.horizon_ns, self._sim_event["now"] + nanoseconds)
        self._sim_timers[timer] = (callback, arguments)
        return Timer(self, timer)

    def busy(self, seconds: float) -> None:
        """Charges processing time: later messages, timers, samples and states, and the node's next events, wait."""
        nanoseconds = round(seconds * 1e9)
        self._sim_wait(f'{{"do":"busy","for":{nanoseconds}}}')
        self.now_ns += nanoseconds

    def state(self, name: str, detail: object = "") -> None:
        """Reports one of a few states. `omerta view` shows it, and `omerta hunt` aims faults at its changes."""
        self._sim_act(f'{{"do":"state","name":{encode_name(name)},"detail":{encode(str(detail))}}}')

    def sample(self, name: str, value: float) -> None:
        """Adds a finite value to the metric `program.NAME`."""
        number = float(value)
        if number - number != 0:
            raise ValueError(f"a sample of {name} must be finite; this is {number}")
        self._sim.effects.append(f'{{"do":"sample","name":{encode_name(name)},"value":{number}}}')

    def check(self, id: str, ok: object, detail: object = "") -> None:
        """Violates the property `id` unless `ok` is true. The run goes on."""
        outcome = "true" if ok else f'false,"detail":{encode(str(detail))}'
        self._sim.effects.append(f'{{"do":"check","id":{encode_name(id)},"ok":{outcome}}}')

    def decide(self, key: Any, value: Any) -> None:
        """States its final decision for a key. Another value for it, at any node and time, violates `agreement`."""
        self._sim_act(f'{{"do":"decide","key":{encode(key)},"value":{encode(value)}}}')

    def _sim_flush(self, callback: Callable[..., object], arguments: tuple[Any, ...]) -> None:
        flush = next(self._sim.timer_ids)
        self._sim_wait(f'{{"do":"flush","id":{flush}}}')
        self._sim_timers[flush] = (callback, arguments)

    def reply(self, request: Mapping[str, Any], value: Any = None) -> None:
        """Tells a ready-made client that its request, the body of a message `request`, took effect with this result."""
        self.send(request["client"], "reply", {"id": request["id"], "value": value})

    def refuse(self, request: Mapping[str, Any]) -> None:
        """Tells a ready-made client that its request took no effect, and never will."""
        self.send(request["client"], "reply", {"id": request["id"], "outcome": "failed"})

    def call(self, op: str, value: Any = None, *, key: Any = None, expected: Any = None, final: bool = False) -> int:
        """Records that one of the model's own clients begins an operation. Returns the id for `result`."""
        id = next(self._sim.operation_ids)
        self._sim_act(
            encode({"do": "call", "id": id, "op": op, "key": key, "value": value, "expected": expected, "final": final})
        )
        return id

    def result(self, id: int, value: Any = None, *, outcome: Literal["ok", "failed", "unknown"] = "ok") -> None:
        """Records how an operation ended. Without a result, its outcome is unknown."""
        self._sim_act(encode({"do": "result", "id": id, "outcome": outcome, "value": value}))

    def _sim_wait(self, effect: str) -> None:
        """For an effect that takes time, and so ends a batch."""
        self._sim_act(effect)
        self._sim.horizon_ns = 0

    def _sim_act(self, effect: str) -> None:
        if self._sim.acting is not self:
            raise RuntimeError(f"node {self.id} can act only in its own start, receive and timers")
        self._sim.effects.append(effect)
