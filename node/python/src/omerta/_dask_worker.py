"""Runs on a VM as `python -c SOURCE SCHEDULER_PORT WORKER_OPTIONS`, so images need Dask but not this package."""

import asyncio
import json
import os
import socket
import sys

from distributed import Worker

CONSUMER = "10.0.2.4"
FIRST_PORT = 20_000


async def main() -> None:
    scheduler_port = int(sys.argv[1])
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        probe.connect((CONSUMER, scheduler_port))
        address = probe.getsockname()[0]
    name = os.environ["OMERTA_TASK"]
    port = FIRST_PORT + int(name)  # a replacement VM may get the IP address of a lost one
    options = {"death_timeout": 300, "local_directory": os.environ["OMERTA_TASK_DIR"], **json.loads(sys.argv[2])}
    async with Worker(
        f"tcp://{CONSUMER}:{scheduler_port}",
        name=name,
        host=address,
        port=port,
        **options,
    ) as worker:
        await worker.finished()


if __name__ == "__main__":
    asyncio.run(main())
