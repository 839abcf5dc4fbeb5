"""The modules time and datetime."""

import copyreg
import datetime
import os
import signal
import time
from collections.abc import Callable
from typing import Any

from .replacing import refusal, replace
from .scheduler import never, scheduler

_Date = datetime.date
_Datetime = datetime.datetime
_OWN_TIMERS = "use threading.Timer, asyncio or the timeout of select"


def _unix_ns() -> int:
    return scheduler.charge() + scheduler.unix_offset_ns


def _clock_ns(clock: int) -> int:
    return _unix_ns() if clock == time.CLOCK_REALTIME else scheduler.charge()


def _sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    scheduler.wait(never, seconds)


def _now_by_default(convert: Callable[[float], object]) -> Callable[..., object]:
    return lambda seconds=None: convert(time.time() if seconds is None else seconds)


class _Clock:
    """Unlike a function, and like a built-in, it does not become a method when a class keeps it."""

    def __init__(self, read: Callable[..., object]) -> None:
        self._read = read

    def __call__(self, *arguments: object) -> object:
        return self._read(*arguments)


class _StandIn(type):
    """Values that C code makes, such as datetime.min or the result of date(), still count as instances."""

    def __instancecheck__(cls, value: object) -> bool:
        return isinstance(value, _REAL[cls]) if cls in _REAL else super().__instancecheck__(value)

    def __subclasscheck__(cls, other: type) -> bool:
        return issubclass(other, _REAL[cls]) if cls in _REAL else super().__subclasscheck__(other)


class _VirtualDate(_Date, metaclass=_StandIn):
    """The real today() reads the system's clock itself."""

    __slots__ = ()

    @classmethod
    def today(cls) -> Any:
        return cls.fromtimestamp(time.time())


class _VirtualDatetime(_Datetime, metaclass=_StandIn):
    __slots__ = ()

    @classmethod
    def today(cls) -> Any:
        return cls.now()

    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Any:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def utcnow(cls) -> Any:
        return cls.now(datetime.UTC).replace(tzinfo=None)


_REAL: dict[type, type] = {_VirtualDate: _Date, _VirtualDatetime: _Datetime}


def install() -> None:
    asctime, strftime = time.asctime, time.strftime
    clocks: dict[str, Callable[..., object]] = {
        "time": lambda: _unix_ns() / 1e9,
        "time_ns": _unix_ns,
        "clock_gettime": lambda clock: _clock_ns(clock) / 1e9,
        "clock_gettime_ns": _clock_ns,
        "sleep": _sleep,
        "gmtime": _now_by_default(time.gmtime),
        "localtime": _now_by_default(time.localtime),
        "ctime": _now_by_default(time.ctime),
        "asctime": lambda moment=None: asctime(moment or time.localtime()),
        "strftime": lambda pattern, moment=None: strftime(pattern, moment or time.localtime()),
    }
    for name in ("monotonic", "perf_counter", "process_time", "thread_time"):
        clocks[name] = lambda: scheduler.charge() / 1e9
        clocks[name + "_ns"] = scheduler.charge
    replace(time, **{name: _Clock(read) for name, read in clocks.items()})
    replace(os, times=lambda: os.times_result((time.monotonic(), 0.0, 0.0, 0.0, time.monotonic())))
    for virtual, real in _REAL.items():
        replace(virtual, __name__=real.__name__, __qualname__=real.__name__, __module__="datetime")
        setattr(datetime, real.__name__, virtual)
        # Pickle finds a class by its name, which now leads to the stand-in.
        copyreg.pickle(real, lambda value: (getattr(datetime, type(value).__name__), value.__reduce__()[1]))
    alarm = refusal("sets a timer that sends a signal", _OWN_TIMERS)
    replace(signal, alarm=alarm, setitimer=alarm, sigtimedwait=alarm, pause=lambda: scheduler.wait(never))
    replace(os, timerfd_create=refusal("sets a timer of the system", _OWN_TIMERS))
