"""`Node.disk`, which holds references, and so lets changes survive a crash that the model never stored."""

import io
import pickle
from typing import Any, Self

_IMMUTABLE = frozenset({bool, bytes, float, int, str, type(None)})

# Storing a growing list again and again must not take quadratic time, so copies are paid from a credit in bytes.
_CREDIT_AT_FIRST = 256 << 10
_CREDIT_PER_WRITE = 1024


class _Bounded(io.BytesIO):
    """Ends a copy early: without a memo, a graph whose parts are shared can have exponentially many bytes."""

    def write(self, data: Any, /) -> int:
        if self.tell() + len(data) > _CREDIT_AT_FIRST:
            raise OverflowError
        return super().write(data)


def _fingerprint(value: object) -> bytes:
    buffer = _Bounded()
    pickler = pickle.Pickler(buffer)
    pickler.fast = True  # without a memo, the bytes do not depend on which parts are shared
    pickler.dump(value)
    return buffer.getvalue()


class Disk(dict[Any, Any]):
    """A dictionary that remembers what each value was when it was last assigned."""

    def __init__(self) -> None:
        super().__init__()
        self._stored: dict[Any, bytes] = {}
        self._unwatched: set[Any] = set()
        self._credit = _CREDIT_AT_FIRST

    def __setitem__(self, key: Any, value: Any) -> None:
        super().__setitem__(key, value)
        self._stored.pop(key, None)
        self._credit += _CREDIT_PER_WRITE
        if value.__class__ not in _IMMUTABLE and self._credit > 0 and key not in self._unwatched:
            try:
                self._stored[key] = _fingerprint(value)
                self._credit -= len(self._stored[key])
            except OverflowError:
                self._credit -= _CREDIT_AT_FIRST
            except Exception:  # a cycle, a lambda, or whatever an object's own __reduce__ raises
                self._unwatched.add(key)

    def setdefault(self, key: Any, default: Any = None, /) -> Any:
        if key not in self:
            self[key] = default
        return self[key]

    def update(self, *others: Any, **named: Any) -> None:
        for key, value in dict(*others, **named).items():
            self[key] = value

    def __ior__(self, other: Any) -> Self:  # type: ignore[misc]
        self.update(other)
        return self

    def __reduce__(self) -> tuple[Any, ...]:
        """A copy is an ordinary dictionary."""
        return dict, (), None, None, iter(self.items())

    def changed_in_place(self) -> list[Any]:
        """The keys whose values are no longer what was assigned."""
        return [key for key, stored in self._stored.items() if key in self and not _is_still(self[key], stored)]


def _is_still(value: object, stored: bytes) -> bool:
    try:
        return _fingerprint(value) == stored or bool(pickle.loads(stored) == value)  # our own bytes
    except Exception:  # as above; it could be copied before, so it has changed
        return False
