"""The modules select, selectors and asyncio. asyncio keeps its own event loop, and only waits in another way."""

import asyncio
import select
import selectors
import threading
from collections.abc import Callable, Iterable
from typing import Any

from . import wire
from .replacing import nothing, refusal, refuse_if_ours, replace
from .scheduler import scheduler
from .threads import serial_hash


def _descriptor(file: Any) -> int:
    descriptor = int(file if isinstance(file, int) else file.fileno())
    if descriptor > 2:
        wire.refuse("waits for a file other than standard input", "use queue.Queue or threading.Event")
    return descriptor


def _select(
    readers: Iterable[Any], writers: Iterable[Any], _: object, timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    inputs = [file for file in readers if _descriptor(file) == 0]
    outputs = [file for file in writers if _descriptor(file) != 0]
    scheduler.wait(lambda: inputs and scheduler.input, 0 if outputs or (inputs and scheduler.input) else timeout)
    return inputs if scheduler.input else [], outputs, []


class _Poll:
    def __init__(self) -> None:
        self._masks: dict[int, int] = {}

    def register(self, file: Any, eventmask: int = select.POLLIN | select.POLLOUT) -> None:
        self._masks[_descriptor(file)] = eventmask

    modify = register

    def unregister(self, file: Any) -> None:
        del self._masks[_descriptor(file)]

    def poll(self, timeout_ms: float | None = None) -> list[tuple[int, int]]:
        events = (select.POLLIN, select.POLLOUT)
        readers, writers = ([file for file, mask in self._masks.items() if mask & event] for event in events)
        ready = _select(readers, writers, (), None if timeout_ms is None or timeout_ms < 0 else timeout_ms / 1000)
        return [(file, events[kind]) for kind in (0, 1) for file in ready[kind]]


class _Selector(selectors._BaseSelectorImpl):
    is_woken = False

    def __init__(self) -> None:
        super().__init__()
        self._keys: dict[int, selectors.SelectorKey] = vars(self)["_fd_to_key"]

    def _ready(self) -> list[tuple[selectors.SelectorKey, int]]:
        possible = (selectors.EVENT_READ if scheduler.input else 0, selectors.EVENT_WRITE, selectors.EVENT_WRITE)
        return [(key, events) for key in self._keys.values() if (events := key.events & possible[_descriptor(key.fd)])]

    def _has_work(self) -> object:
        return self.is_woken or (self._keys and self._ready())

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        scheduler.wait(self._has_work, 0 if self._has_work() else timeout)
        self.is_woken = False
        return self._ready() if self._keys else []


class _Future(asyncio.Future):  # type: ignore[type-arg]
    __hash__ = serial_hash


class _Task(asyncio.Task):  # type: ignore[type-arg]
    __hash__ = serial_hash


def _wake(loop: Any) -> None:
    if loop._selector is not None:
        loop._selector.is_woken = True


_real_run_in_executor = asyncio.SelectorEventLoop.run_in_executor

# The lists of jobs of those threads that have none.
_idle_threads: list[list[Callable[[], None]]] = []


def _work(jobs: list[Callable[[], None]]) -> None:
    thread = threading.current_thread()
    while True:
        replace(thread, _daemonic=False)  # a job keeps the process alive
        jobs.pop()()
        replace(thread, _daemonic=True)
        _idle_threads.append(jobs)
        scheduler.wait(jobs.__len__)


def _run_in_executor(loop: Any, executor: Any, function: Any, *arguments: object) -> object:
    """Nodes use it for each line that they read or write, and the default pool adds half to the cost of a message."""
    if executor or loop._default_executor:
        return _real_run_in_executor(loop, executor, function, *arguments)
    future = loop.create_future()

    def job() -> None:
        try:
            settle, outcome = future.set_result, function(*arguments)
        except BaseException as error:
            settle, outcome = future.set_exception, error
        if not loop.is_closed():
            loop.call_soon_threadsafe(lambda: future.cancelled() or settle(outcome))

    if _idle_threads:
        _idle_threads.pop().append(job)
    else:
        threading.Thread(target=_work, args=([job],)).start()
    return future


def _report(loop: Any, context: dict[str, Any]) -> None:
    asyncio.BaseEventLoop.default_exception_handler(loop, context)
    refuse_if_ours(context.get("exception"))


def install() -> None:
    other = refusal("uses epoll or kqueue", "use selectors, select.select or asyncio")
    replace(select, select=_select, poll=_Poll, epoll=other, kqueue=other)
    for kind in ("Default", "Select", "Poll", "Epoll", "Kqueue"):
        replace(selectors, **{kind + "Selector": _Selector})
    replace(
        asyncio.SelectorEventLoop,
        time=lambda _: scheduler.now_ns / 1e9,
        create_future=lambda loop: _Future(loop=loop),
        _make_self_pipe=nothing,
        _close_self_pipe=nothing,
        _write_to_self=_wake,
        run_in_executor=_run_in_executor,
        default_exception_handler=_report,
        add_signal_handler=nothing,
    )

    # wait and as_completed put their arguments in sets.
    as_completed = asyncio.as_completed

    def as_completed_in_order(awaitables: Iterable[Any], **options: Any) -> object:
        return as_completed([asyncio.ensure_future(each) for each in dict.fromkeys(awaitables)], **options)

    replace(asyncio, as_completed=as_completed_in_order)
    replace(asyncio.tasks, Task=_Task)
    for module in (asyncio, asyncio.tasks):
        replace(module, eager_task_factory=asyncio.create_eager_task_factory(_Task))
    replace(vars(asyncio.tasks)["_GatheringFuture"], __hash__=serial_hash)
