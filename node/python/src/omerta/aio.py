"""The client for asyncio: the same methods, awaited. Cancelling a call ends its request, as Ctrl-C does."""

import asyncio
import contextvars
import functools
import os
import threading
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from concurrent.futures import Future
from typing import Any, Concatenate, Self

from omerta._connection import Cancellation, cancellation
from omerta._job import Job
from omerta._node import Node
from omerta._vm import VM, Process

__all__ = ["AsyncJob", "AsyncNode", "AsyncProcess", "AsyncVM"]


async def _call[R](work: Callable[[], R]) -> R:
    """Each call has a thread of its own: in the loop's small pool, long commands would hold up all others."""
    call = Cancellation()
    context = contextvars.copy_context()
    context.run(cancellation.set, call)
    result: Future[R] = Future()
    result.set_running_or_notify_cancel()

    def run() -> None:
        try:
            result.set_result(context.run(work))
        except BaseException as error:
            result.set_exception(error)

    threading.Thread(target=run, name="omerta", daemon=True).start()
    try:
        return await asyncio.wrap_future(result)
    except asyncio.CancelledError:
        call.cancel()
        raise


class _Wrapper[S]:
    def __init__(self, sync: S) -> None:
        self.sync = sync

    def __repr__(self) -> str:
        return f"Async{self.sync!r}"


type _Method[S, **P, R] = Callable[Concatenate[_Wrapper[S], P], Coroutine[Any, Any, R]]


def _converted[S, **P, R, T](method: Callable[Concatenate[S, P], R], convert: Callable[[R], T]) -> _Method[S, P, T]:
    async def awaited(self: _Wrapper[S], /, *args: P.args, **kwargs: P.kwargs) -> T:
        return convert(await _call(lambda: method(self.sync, *args, **kwargs)))

    functools.update_wrapper(awaited, method)
    return awaited


def _awaited[S, **P, R](method: Callable[Concatenate[S, P], R]) -> _Method[S, P, R]:
    return _converted(method, lambda result: result)


def _iterated[S, **P, R](
    method: Callable[Concatenate[S, P], Iterator[R]],
) -> Callable[Concatenate[_Wrapper[S], P], AsyncIterator[R]]:
    async def iterated(self: _Wrapper[S], /, *args: P.args, **kwargs: P.kwargs) -> AsyncIterator[R]:
        items = method(self.sync, *args, **kwargs)
        while (item := await _call(lambda: next(items, None))) is not None:
            yield item

    functools.update_wrapper(iterated, method)
    return iterated


class AsyncProcess(_Wrapper[Process]):
    """See `omerta.Process`."""

    @property
    def id(self) -> str:
        return self.sync.id

    poll = _awaited(Process.poll)
    logs = _iterated(Process.logs)
    wait = _awaited(Process.wait)
    kill = _awaited(Process.kill)


class AsyncVM(_Wrapper[VM]):
    """See `omerta.VM`. Leaving an `async with` block releases it."""

    @property
    def id(self) -> str:
        return self.sync.id

    @property
    def provider(self) -> str:
        return self.sync.provider

    run = _awaited(VM.run)
    start = _converted(VM.start, AsyncProcess)
    process = _converted(VM.process, AsyncProcess)
    read_bytes = _awaited(VM.read_bytes)
    read_text = _awaited(VM.read_text)
    write = _awaited(VM.write)
    upload = _awaited(VM.upload)
    download = _awaited(VM.download)
    save = _awaited(VM.save)
    forward = _awaited(VM.forward)
    extend = _awaited(VM.extend)
    notice = _awaited(VM.notice)
    keep = _awaited(VM.keep)
    release = _awaited(VM.release)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.release()


class AsyncJob(_Wrapper[Job]):
    """See `omerta.Job`."""

    @property
    def id(self) -> str:
        return self.sync.id

    @property
    def left_out(self) -> list[str]:
        return self.sync.left_out

    status = _awaited(Job.status)
    wait = _awaited(Job.wait)
    table = _awaited(Job.table)
    logs = _iterated(Job.logs)
    download = _awaited(Job.download)
    retry = _awaited(Job.retry)
    end = _awaited(Job.end)


class AsyncNode(_Wrapper[Node]):
    """See `omerta.Node`. Get one with `await AsyncNode.connect()`."""

    @classmethod
    async def connect(cls, data: str | os.PathLike[str] | None = None) -> Self:
        return cls(await _call(lambda: Node(data)))

    status = _awaited(Node.status)
    wallet = _awaited(Node.wallet)
    history = _iterated(Node.history)
    pay = _awaited(Node.pay)
    offers = _awaited(Node.offers)
    images = _awaited(Node.images)
    image = _awaited(Node.image)
    remove_image = _awaited(Node.remove_image)
    rentals = _awaited(Node.rentals)
    rent = _converted(Node.rent, AsyncVM)
    vm = _converted(Node.vm, AsyncVM)
    submit = _converted(Node.submit, AsyncJob)
    job = _converted(Node.job, AsyncJob)
    jobs = _converted(Node.jobs, lambda jobs: [AsyncJob(each) for each in jobs])
