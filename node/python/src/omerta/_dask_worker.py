"""Runs on a VM as `python -c SOURCE SCHEDULER_PORT WORKER_OPTIONS`, so images need Dask but not this package."""

import asyncio
import json
import os
import socket
import sys
from pathlib import Path
from typing import Any

import dask
from distributed import Nanny, Security

CONSUMER = "10.0.2.4"
FIRST_NANNY_PORT = 10_000
FIRST_WORKER_PORT = 20_000
IN_MEMORY = ("rootfs", "tmpfs", "ramfs", "overlay")


def is_in_memory(folder: Path, mounts: str) -> bool:
    """Whether files in a folder take the VM's memory, by the text of /proc/mounts."""
    kinds = {Path(words[1]): words[2] for words in map(str.split, mounts.splitlines())}
    return next((kinds[each] for each in (folder, *folder.parents) if each in kinds), "rootfs") in IN_MEMORY


def tls(identity: str) -> Security:
    """Admit only those who have a key and its certificate, given as one PEM text."""
    parts = {f"tls_{role}_{part}": identity for role in ("client", "scheduler", "worker") for part in ("key", "cert")}
    return Security(require_encryption=True, tls_ca_file=identity[identity.index("-----BEGIN CERT") :], **parts)


async def supervise(scheduler: str, **options: Any) -> None:
    """Run a nanny. A waiting task can kill its first worker so soon that the nanny takes that for a failed start."""
    ready = Path(os.environ["OMERTA_TASK_DIR"], "worker-ready")
    given = options.pop("preload", None) or dask.config.get("distributed.worker.preload")
    mark = f"def dask_setup(worker):\n    open({str(ready)!r}, 'w').close()\n"
    preload = [*([given] if isinstance(given, str) else given), mark]
    if (arguments := options.get("preload_argv")) and isinstance(arguments[0], list):
        arguments.append([])
    while True:
        ready.unlink(missing_ok=True)
        try:
            async with Nanny(scheduler, preload=preload, **options) as nanny:
                await nanny.finished()
            return
        except RuntimeError as error:
            if not ready.exists() or "failed to start worker process" not in str(error.__cause__):
                raise


async def main() -> None:
    scheduler_port = int(sys.argv[1])
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.connect((CONSUMER, scheduler_port))
        address = probe.getsockname()[0]
    name = os.environ["OMERTA_TASK"]
    options = {"death_timeout": 300, "local_directory": os.environ["OMERTA_TASK_DIR"], **json.loads(sys.argv[2])}
    if is_in_memory(Path(options["local_directory"]).resolve(), Path("/proc/mounts").read_text()):
        # Spilling would free nothing, and so a worker that paused would never resume.
        dask.config.set({f"distributed.worker.memory.{step}": False for step in ("target", "spill", "pause")})
    if "DASK_DISTRIBUTED__WORKER__DAEMON" not in os.environ:
        dask.config.set({"distributed.worker.daemon": False})  # or tasks cannot use multiprocessing
    # A replacement VM may get the IP address of a lost one, so it has other ports.
    ports = {"port": FIRST_NANNY_PORT + int(name), "worker_port": FIRST_WORKER_PORT + int(name)}
    security = tls(os.environ.pop("OMERTA_DASK_IDENTITY"))
    scheduler = f"tls://{CONSUMER}:{scheduler_port}"
    await supervise(scheduler, name=name, host=address, protocol="tls", security=security, **ports, **options)


if __name__ == "__main__":
    asyncio.run(main())
