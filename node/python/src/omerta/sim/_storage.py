"""A node's side of the simulated disk: its effects, and a copy of what the node reads."""

import json
from collections.abc import Callable
from enum import Enum
from typing import Any, Final

from omerta.sim._json import encode


class Damage(Enum):
    TORN = "torn"

    def __repr__(self) -> str:
        return "sim.TORN"


TORN: Final = Damage.TORN
"""Is read in place of a value or record that a crash has damaged, as a checksum would show."""


def _decode(stored: str | Damage) -> Any:
    return stored if stored is TORN else json.loads(stored)


def _key(key: str) -> str:
    if not isinstance(key, str):
        raise TypeError(f"a key of storage must be a string; this is {key!r}")
    return encode(key)


class Storage:
    """Values and logs by key, stored as JSON.

    The node reads its writes at once; a crash may undo those that no flush has covered.
    """

    def __init__(
        self,
        act: Callable[[str], None],
        wait: Callable[[str], None],
        await_flush: Callable[[Callable[..., object], tuple[Any, ...]], None],
    ) -> None:
        self._act = act
        self._wait = wait
        self._await_flush = await_flush
        self._values: dict[str, str | Damage] = {}
        self._logs: dict[str, list[str | Damage]] = {}

    def write(self, key: str, value: Any, *, atomic: bool = True) -> None:
        """Stores a copy. A crash leaves the old value or the new one, or, unless `atomic`, `TORN`."""
        body = encode(value)
        self._act(f'{{"do":"write","key":{_key(key)},"body":{body},"atomic":{encode(bool(atomic))}}}')
        self._values[key] = body

    def append(self, key: str, record: Any) -> None:
        """Adds a copy to a log. A crash may tear it, and leaves `TORN` for a lost record before one that it keeps."""
        body = encode(record)
        self._act(f'{{"do":"append","key":{_key(key)},"body":{body}}}')
        self._logs.setdefault(key, []).append(body)

    def truncate(self, key: str, length: int) -> None:
        """Keeps the first records of a log. Flush before appending again, or a crash may mix old and new records."""
        self._act(f'{{"do":"truncate","key":{_key(key)},"length":{encode(length)}}}')
        del self._logs.get(key, [])[length:]

    def delete(self, key: str) -> None:
        """Removes the value and the log of a key."""
        self._act(f'{{"do":"delete","key":{_key(key)}}}')
        self._values.pop(key, None)
        self._logs.pop(key, None)

    def flush[*Arguments](self, callback: Callable[[*Arguments], object] | None = None, *arguments: *Arguments) -> None:
        """Makes the writes so far durable, and then calls `callback(*arguments)`. The node goes on meanwhile."""
        self._await_flush(callback or (lambda: None), arguments)

    def sync(self) -> None:
        """A flush that blocks: later effects and the node's next events wait for it, as after `busy`."""
        self._wait('{"do":"sync"}')

    def read(self, key: str, default: Any = None) -> Any:
        """A copy of the value."""
        return _decode(self._values[key]) if key in self._values else default

    def records(self, key: str) -> list[Any]:
        """A copy of the log; empty if there is none."""
        return [_decode(record) for record in self._logs.get(key, ())]

    def keys(self) -> list[str]:
        """Those that have a value or a log, sorted."""
        return sorted({*self._values, *(key for key, log in self._logs.items() if log)})

    def _recover(self, left: dict[str, Any]) -> None:
        """Takes the field `storage` of an event."""
        self._values = {key: encode(value) for key, value in left.get("values", {}).items()}
        self._logs = {key: [encode(record) for record in log] for key, log in left.get("logs", {}).items()}
        for torn in left.get("torn", ()):
            if "index" in torn:
                self._logs[torn["key"]][torn["index"]] = TORN
            else:
                self._values[torn["key"]] = TORN
