"""A Dask cluster whose scheduler runs in this process and whose workers run on rented VMs."""

import asyncio
import json
import math
from collections.abc import Callable, Collection, Mapping
from importlib.resources import files
from typing import Any, Unpack

from dask.utils import parse_bytes
from distributed import Scheduler, SpecCluster
from distributed.comm import get_address_host_port
from distributed.core import ConnectionPool, Status
from distributed.utils import NoOpAwaitable

from omerta import Credits, Node, OmertaError, Pool, VMOptions, _options
from omerta._connection import log
from omerta._dask_tls import new_identity
from omerta._dask_worker import tls

__all__ = ["OmertaCluster"]

_WATCH_SECONDS = 0.5


class _ForwardedConnections(ConnectionPool):
    """The scheduler's connections to workers, whose addresses are valid only among the VMs."""

    def __init__(self, forward: Callable[[str], str], **options: Any) -> None:
        super().__init__(**options)
        self._forward = forward
        self._local: dict[str, str] = {}

    async def local_address(self, addr: str) -> str:
        if addr in self._local.values():
            return addr
        if addr not in self._local:
            self._local.setdefault(addr, await asyncio.to_thread(self._forward, addr))
        return self._local[addr]

    async def connect(self, addr: str, timeout: float | None = None) -> Any:
        return await super().connect(await self.local_address(addr), timeout)

    def reuse(self, addr: str, comm: Any) -> None:
        super().reuse(self._local.get(addr, addr), comm)

    def remove(self, addr: str, **options: Any) -> None:
        super().remove(self._local.get(addr, addr), **options)


class _Scheduler(Scheduler):
    async def restart_workers(self, *arguments: Any, **options: Any) -> Any:
        """Dask calls nannies past its connection pool here, so they get their forwarded addresses first."""
        for worker in list(self.workers.values()):
            if worker.nanny and isinstance(self.rpc, _ForwardedConnections):
                worker.nanny = await self.rpc.local_address(worker.nanny)
        return await super().restart_workers(*arguments, **options)


class OmertaCluster(SpecCluster):
    """One Dask worker on each VM. The node replaces lost VMs and spends at most `budget` credits.

    Dask unpickles what workers send, so a provider can run code in this process. `providers` must therefore name
    those that you trust. `image` needs this program's versions of Python and Dask; the shell line `setup` can install
    packages. `worker_options` (JSON values) and `scheduler_options` go to Dask's `Nanny` and `Scheduler`.
    """

    def __init__(
        self,
        n_workers: int = 0,
        *,
        budget: Credits,
        node: Node | None = None,
        setup: str = "",
        env: Mapping[str, str] | None = None,
        python: str = "python3",
        worker_options: Mapping[str, object] | None = None,
        scheduler_options: Mapping[str, object] | None = None,
        asynchronous: bool = False,
        **options: Unpack[VMOptions],
    ) -> None:
        if not options.get("providers"):
            raise ValueError("name trusted providers=[...]: through Dask, they can run code on this computer")
        if "image" not in options:
            raise ValueError('name an image with Python; "omerta machine image pull python:3-slim" stores one')
        self._node = node or Node()
        self._size = _options.whole("n_workers", n_workers)
        self._pool: Pool | None = None
        self._watcher: asyncio.Task[None] | None = None
        self._scaling = asyncio.Lock()
        self._machine = _options.machine(options)
        self._worker_options: dict[str, Any] = dict(worker_options or {})

        identity = new_identity()
        self._serves_http = "dashboard_address" in (scheduler_options or {})

        def open_pool(port: int) -> Pool:
            source = files("omerta").joinpath("_dask_worker.py").read_text()
            command = [python, "-c", source, str(port), json.dumps(self._worker_options)]
            options["allow"] = [*_options.words(options.get("allow", ())), f"local:{port}"]
            variables = {**(env or {}), "OMERTA_DASK_IDENTITY": identity}
            return self._node.pool(command, budget=budget, setup=setup, env=variables, **options)

        self._open_pool = open_pool
        local = {"host": "127.0.0.1", "port": 0, "dashboard_address": "127.0.0.1:0", **(scheduler_options or {})}
        security = tls(identity)
        scheduler = {"cls": _Scheduler, "options": {**local, "protocol": "tls", "security": security}}
        super().__init__(scheduler=scheduler, security=security, asynchronous=asynchronous)

    @property
    def pool(self) -> Pool:
        """The VMs. `pool.status` has their cost, and the id for `omerta swarm logs`."""
        if self._pool is None:
            raise OmertaError("the cluster has not started; await it first")
        return self._pool

    async def _start(self) -> None:
        await super()._start()
        try:
            if not self._serves_http:  # Dask always opens that port, and shows tasks and logs there to every local user
                self.scheduler.http_server.stop()
                self.scheduler_info["services"].clear()
                self.scheduler.services.clear()
            direct = self.scheduler.rpc
            self.scheduler.rpc = await _ForwardedConnections(
                self._forward,
                deserialize=direct.deserialize,
                connection_args=direct.connection_args,
                server=self.scheduler,
            )
            await direct.close()
            self._pool = await asyncio.to_thread(self._open_pool, self.scheduler.port)
            await self._resize(self._size)
        except BaseException:
            await self._close()
            raise
        self._watcher = asyncio.create_task(self._watch())

    def _forward(self, address: str) -> str:
        workers = list(self.scheduler.workers.values())
        names = {each: worker.name for worker in workers for each in (worker.address, worker.nanny)}
        try:
            vm = self._node.vm(self.pool.status.workers[names[address]])
            return f"tls://127.0.0.1:{vm.forward(get_address_host_port(address)[1])}"
        except (KeyError, OmertaError) as error:
            raise OSError(f"the worker {address} has no VM") from error

    async def _watch(self) -> None:
        """Pass on what the node knows. Dask would wait minutes for a lost worker, and forever for a new one."""
        seen: set[str] = set()
        waiting_for = ""
        while not (status := self.pool.status).ended:
            seen.update(status.workers)
            for worker in list(self.scheduler.workers.values()):
                if worker.name in seen and worker.name not in status.workers:
                    await self.scheduler.remove_worker(worker.address, expected=True, stimulus_id="omerta-vm-lost")
            if status.waiting_for not in ("", waiting_for):
                log.info("waiting for VMs: %s", status.waiting_for)
            waiting_for = status.waiting_for
            await asyncio.sleep(_WATCH_SECONDS)
        log.error("the Dask cluster has ended: %s", status.ended)
        self._watcher = None
        await self._close()

    def _require_pool(self) -> None:
        if self.pool.status.ended:
            raise OmertaError(f"the Dask cluster has ended: {self.pool.status.ended}")

    async def _wait_for_workers(self, n_workers: int = 0, timeout: float | None = None) -> None:
        self._require_pool()
        waiting = asyncio.create_task(super()._wait_for_workers(n_workers, timeout))
        try:
            while not waiting.done():
                await asyncio.wait([waiting], timeout=_WATCH_SECONDS)
                self._require_pool()
            waiting.result()
        finally:
            waiting.cancel()

    def _threads_per_worker(self) -> int:
        return int(self._worker_options.get("nthreads") or self._machine["cpus"])

    def _memory_per_worker(self) -> int:
        total = int(self._machine["memory_bytes"])
        limit = self._worker_options.get("memory_limit", "auto") or total
        if limit == "auto":
            limit = min(1.0, self._threads_per_worker() / self._machine["cpus"])
        return min(total, int(limit * total) if isinstance(limit, float) and limit <= 1 else parse_bytes(limit))

    def scale(self, n: int = 0, memory: str | int | None = None, cores: int | None = None) -> Any:
        """Set the number of workers, or their total memory or cores. Surplus workers hand over their results first."""
        if self.status == Status.closing:
            return NoOpAwaitable()
        self._require_pool()
        size = max(
            _options.whole("n", n),
            math.ceil(parse_bytes(memory or 0) / self._memory_per_worker()),
            math.ceil((cores or 0) / self._threads_per_worker()),
        )
        scaled = self.sync(self._resize, size)
        return asyncio.ensure_future(scaled) if self.asynchronous else scaled

    scale_up = scale

    async def scale_down(self, workers: Collection[str]) -> None:
        """Release the VMs of workers that `adapt` has retired."""
        await self._resize(max(0, self._size - len(workers)))

    async def _resize(self, size: int) -> None:
        async with self._scaling:
            if (surplus := len(self.scheduler.workers) - size) > 0:
                await self.scheduler.retire_workers(n=surplus, close_workers=True)
            vms = self.pool.status.workers
            keep = [vms[worker.name] for worker in self.scheduler.workers.values() if worker.name in vms]
            await asyncio.to_thread(self.pool.scale, size, keep)
            self._size = size

    @property
    def plan(self) -> set[str]:
        """The names of the wanted workers, for `adapt`."""
        connected = sorted(self.observed)[: self._size]
        return {*connected, *(f"pending-{each}" for each in range(len(connected), self._size))}

    requested = plan

    async def _close(self) -> None:
        if self._watcher:
            self._watcher.cancel()
        if self._pool:
            self._pool.close()
        await super()._close()
