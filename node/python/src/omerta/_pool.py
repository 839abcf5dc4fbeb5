"""Worker pools, on which cluster managers are built."""

import threading
from collections.abc import Iterable, Mapping
from contextlib import closing
from dataclasses import dataclass, replace
from decimal import Decimal
from pathlib import Path
from typing import Self

from omerta import _options
from omerta._connection import Connection, OmertaError, ask


@dataclass(frozen=True)
class PoolStatus:
    """`workers` maps each worker's OMERTA_TASK to its VM. `ended` says why the pool is over, if it is."""

    id: str
    workers: Mapping[str, str]
    credits: Decimal
    waiting_for: str
    ended: str = ""


class Pool:
    """VMs that each run one command, from `Node.pool`. `status` is updated every second."""

    def __init__(self, socket: Path, connection: Connection) -> None:
        self._socket = socket
        self._connection = connection
        self._closed = False
        self.status = self._receive()
        self._follower = threading.Thread(target=self._follow, name="omerta pool", daemon=True)
        self._follower.start()

    def _receive(self) -> PoolStatus:
        while (status := self._connection.receive().get("pool")) is None:
            pass
        return PoolStatus(status["id"], status["workers"], Decimal(status["credits"]), status["waiting_for"])

    def _follow(self) -> None:
        with closing(self._connection):
            try:
                while True:
                    self.status = self._receive()
            except OmertaError as error:
                self.status = replace(self.status, workers={}, ended="closed" if self._closed else str(error))

    def scale(self, size: int, keep: Iterable[str] = ()) -> None:
        """Set the number of VMs, without waiting for them. The VMs in `keep` are released last."""
        ask(self._socket, "pool_scale", id=self.status.id, size=_options.whole("size", size), keep=list(keep))

    def close(self) -> None:
        """Release all VMs."""
        self._closed = True
        self._connection.close()
        self._follower.join()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()
