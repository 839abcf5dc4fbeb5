"""`dask_on_guests.py NODE VICTIM SURVIVOR`: DaskOnGuestsIT kills VICTIM when this creates the file "kill"."""

import logging
import sys
import time
from pathlib import Path

from conftest import until
from distributed import Client, wait

from omerta import Node
from omerta.dask import OmertaCluster


def sum_of_squares(part):
    time.sleep(2)
    return sum(each * each for each in range(part * 1000, (part + 1) * 1000))


logging.basicConfig(level=logging.INFO, format="%(asctime)s %(message)s")
node = Node(sys.argv[1])
providers = sys.argv[2:]
# Dask's own monitoring would keep an emulated guest busy.
quiet = {
    "DASK_DISTRIBUTED__WORKER__PROFILE__ENABLED": "False",
    "DASK_DISTRIBUTED__ADMIN__TICK__INTERVAL": "1s",
    "DASK_DISTRIBUTED__ADMIN__SYSTEM_MONITOR__INTERVAL": "10s",
    "DASK_DISTRIBUTED__WORKER__MEMORY__MONITOR_INTERVAL": "10s",
}
with (
    OmertaCluster(budget=4, node=node, image="dask", providers=providers, allow="none", env=quiet) as cluster,
    Client(cluster) as client,
):
    cluster.scale(2)
    client.wait_for_workers(2, timeout=900)
    names = {node.vm(vm).provider: name for name, vm in cluster.pool.status.workers.items()}
    victim, survivor = (names[provider] for provider in providers)
    lost = client.submit(sum_of_squares, 0, workers=[victim], allow_other_workers=True)
    wait(lost)
    total = client.submit(sum, [lost, *client.map(sum_of_squares, range(1, 20))])
    until(lambda: all(client.processing().values()))
    Path("kill").touch()

    assert total.result(timeout=600) == 19_999 * 20_000 * 39_999 // 6
    until(lambda: len(cluster.observed - {victim}) == 2, seconds=900)
    (replacement,) = cluster.observed - {victim, survivor}
    on_survivor = client.scatter(-7, workers=[survivor])
    assert client.submit(abs, on_survivor, workers=[replacement]).result(timeout=120) == 7
    cluster.scale(1)
    until(lambda: sum(each.state == "running" for each in node.rentals()) == 1)
    assert on_survivor.result(timeout=120) == -7
    assert 0 < cluster.pool.status.credits <= 4
    print(total.result(), cluster.pool.status)

until(lambda: all(each.state in ("settling", "over") for each in node.rentals()))
assert len(node.rentals()) == 3
