"""What differs between two real processes: random bytes and the process id."""

import os
import platform
import random
import socket
import uuid
from typing import Any

from .replacing import replace

_source = random.Random(0)


def _random_bytes(size: int, flags: int = 0) -> bytes:
    return _source.randbytes(size)


def install() -> None:
    given_seed = random.Random.seed

    def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
        given_seed(self, _source.getrandbits(128) if a is None else a, version)

    replace(random.Random, seed=seed)
    replace(random, seed=vars(random)["_inst"].seed, _urandom=_random_bytes)
    replace(os, urandom=_random_bytes, getrandom=_random_bytes, cpu_count=lambda: 4, process_cpu_count=lambda: 4)
    # As under Maelstrom, all nodes have the name and address of one computer. With ours, no run would replay elsewhere.
    system = os.uname()
    replace(os, uname=lambda: os.uname_result((system.sysname, "localhost", *system[2:])))
    replace(platform, _uname_cache=None)
    replace(socket, gethostname=lambda: "localhost")
    replace(uuid, _generate_time_safe=None, _node=0x020000000001)


def start(seed: int, process_id: int) -> None:
    _source.seed(f"bytes {seed}")
    random.seed()
    replace(os, getpid=lambda: process_id, getppid=lambda: 1)
