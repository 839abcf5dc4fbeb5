"""`Node.disk`, the simplest durable state."""

import pickle
from collections.abc import Iterator, Mapping, MutableMapping
from typing import Any, Self

_IMMUTABLE = frozenset({bool, float, int, str, type(None)})


class Disk(MutableMapping[Any, Any]):
    """Stores and returns copies, as `shelve` does, so that only an assignment changes what survives a crash."""

    def __init__(self) -> None:
        self._stored: dict[Any, Any] = {}  # bytes are pickles

    def __setitem__(self, key: Any, value: Any) -> None:
        try:
            self._stored[key] = value if value.__class__ in _IMMUTABLE else pickle.dumps(value)
        except (pickle.PicklingError, AttributeError, TypeError, RecursionError) as error:
            raise TypeError(f"disk[{key!r}] stores a copy, so pickle must accept the value: {error}") from None

    def __getitem__(self, key: Any) -> Any:
        stored = self._stored[key]
        return pickle.loads(stored) if stored.__class__ is bytes else stored  # our own bytes

    def __delitem__(self, key: Any) -> None:
        del self._stored[key]

    def __contains__(self, key: object) -> bool:
        return key in self._stored

    def __iter__(self) -> Iterator[Any]:
        return iter(self._stored)

    def __len__(self) -> int:
        return len(self._stored)

    def __ior__(self, other: Mapping[Any, Any]) -> Self:
        self.update(other)
        return self

    def __repr__(self) -> str:
        return repr(self.copy())

    def copy(self) -> dict[Any, Any]:
        return dict(self)
