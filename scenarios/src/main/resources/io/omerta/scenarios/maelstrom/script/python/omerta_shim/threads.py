"""The module threading on the scheduler. Its events, conditions, timers and queues are built on Lock and Thread."""

import _thread
import contextvars
import importlib
import itertools
import sys
import threading
import time
from _thread import start_new_thread
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from . import wire
from .replacing import refusal, refuse_if_ours, replace
from .scheduler import Task, scheduler

THREADS_MAX = 2_000

_numbers = itertools.count(2)
_hashes = itertools.count(1)
_running: dict[int, threading.Thread] = vars(threading)["_active"]


class Lock:
    def __init__(self) -> None:
        self._is_locked = False
        self._waiters = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        scheduler.charge()
        if self._is_locked:
            limit = 0 if not blocking else None if timeout < 0 else timeout
            self._waiters += 1
            is_free = scheduler.wait(lambda: not self._is_locked, limit)
            self._waiters -= 1
            if not is_free:
                return False
        self._is_locked = True
        return True

    def release(self) -> None:
        if not self._is_locked:
            raise RuntimeError("release unlocked lock")
        self._is_locked = False
        if self._waiters:
            scheduler.give_way()  # or a loop that takes the lock again would starve them

    def locked(self) -> bool:
        return self._is_locked

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self.release()

    def _at_fork_reinit(self) -> None:
        self._is_locked = False


class _ImportLock:
    """Where a thread waits for a module that another is loading. Only that wait lets others run."""

    _is_locked = False

    def acquire(self, blocking: bool = True) -> bool:
        if self._is_locked and not (blocking and scheduler.wait(lambda: not self._is_locked)):
            return False
        self._is_locked = True
        return True

    def release(self) -> None:
        self._is_locked = False


def serial_hash(self: Any) -> int:
    """In place of the address, which would give each process its own order of a set."""
    if not hasattr(self, "_serial_hash"):
        self._serial_hash = next(_hashes)
    return int(self._serial_hash)


def _run(thread: Any) -> None:
    try:
        thread._context.run(thread.run)
    except BaseException as error:
        thread._invoke_excepthook(thread)
        refuse_if_ours(error)


def _live(task: Task) -> None:
    """Holds no object of the node, whose finalizer would run after the next thread has begun."""
    task.gate.acquire()
    try:
        _run(_running[task.number])
    finally:
        del _running[task.number]
        scheduler.leave()


def _start(self: Any) -> None:
    if self._started.is_set():
        raise RuntimeError("threads can only be started once")
    if self._context is None:
        self._context = contextvars.copy_context() if sys.flags.thread_inherit_context else contextvars.Context()
    task = Task(next(_numbers))
    try:
        if len(_running) >= THREADS_MAX:
            raise RuntimeError("the limit")
        start_new_thread(_live, (task,))
    except RuntimeError:
        wire.refuse(f"has more than {len(_running)} threads", "use a pool of threads, or lower the rate of requests")
    self._ident = self._native_id = task.number
    _running[task.number] = self
    self._started.set()
    scheduler.add(task)


def _is_alive(self: threading.Thread) -> bool:
    return self.ident in _running


def _join(self: threading.Thread, timeout: float | None = None) -> None:
    if self.ident is None:
        raise RuntimeError("cannot join thread before it is started")
    if self.ident == _ident():
        raise RuntimeError("cannot join current thread")
    scheduler.wait(lambda: not _is_alive(self), timeout)


def _start_function(function: Callable[..., object], args: tuple[object, ...], kwargs: Any = None) -> int | None:
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident


def _ident() -> int:
    return scheduler.current.number


def install() -> None:
    replace(threading, Lock=Lock, _allocate_lock=Lock, _CRLock=None, _time=time.monotonic)
    replace(threading.Thread, start=_start, join=_join, is_alive=_is_alive)
    replace(_thread, start_new_thread=_start_function, start_new=_start_function)
    replace(_thread, start_joinable_thread=refusal("calls _thread.start_joinable_thread", "use threading.Thread"))
    replace(vars(importlib)["_bootstrap"], _thread=SimpleNamespace(vars(_thread), allocate_lock=_ImportLock))

    # These modules take their locks and clocks when they are imported.
    import _threading_local
    import concurrent.futures
    import queue

    replace(threading, local=_threading_local.local)
    replace(queue, SimpleQueue=vars(queue)["_PySimpleQueue"], time=time.monotonic)
    replace(concurrent.futures.Future, __hash__=serial_hash)
    replace(concurrent.futures._base, _AcquireFutures=_AcquireFutures)


class _AcquireFutures:
    """The original takes the locks in the order of their addresses."""

    def __init__(self, futures: Any) -> None:
        self._conditions = [future._condition for future in sorted(futures, key=hash)]

    def __enter__(self) -> None:
        for condition in self._conditions:
            condition.acquire()

    def __exit__(self, *_: object) -> None:
        for condition in self._conditions:
            condition.release()


def start() -> None:
    """After the fork, which needs the real identity of the main thread."""
    main = threading.main_thread()
    _running.clear()
    _running[_ident()] = main
    replace(main, _ident=_ident(), _native_id=_ident())
    replace(threading, get_ident=_ident, get_native_id=_ident)
    replace(threading.Thread, __hash__=serial_hash)


def finish() -> None:
    """As the interpreter does after the last line of a script."""
    for callback in reversed(vars(threading)["_threading_atexits"]):
        callback()
    main = _running.pop(_ident())
    scheduler.wait(lambda: all(thread.daemon for thread in _running.values()))
    _running[_ident()] = main
