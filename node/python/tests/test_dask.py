"""Real Dask workers in this process, with a fake node. dask_on_guests.py has real VMs."""

import multiprocessing
import os
import socket
import subprocess
import sys
import time
from concurrent.futures import CancelledError
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from conftest import until
from distributed import Client, KilledWorker, Worker, get_worker

from omerta import Node, OmertaError, _dask_worker
from omerta._dask_tls import new_identity
from omerta.dask import OmertaCluster


@pytest.fixture
def cluster(fake):
    fake.workers = {"0": "vm0", "1": "vm1"}
    fake.ended = ""

    def pool(request):
        while not fake.ended:
            yield {"pool": {"id": "p", "credits": "0.5", "waiting_for": "", "workers": dict(fake.workers)}}
            time.sleep(0.1)
        yield {"error": fake.ended}

    fake.answers.update(
        pool=pool,
        pool_scale=lambda request: [{"done": {}}],
        find=lambda request: [{"done": {"id": request["id"], "provider": "ann"}}],
        forward=lambda request: [{"done": {"port": request["machine_port"]}}],
    )
    with OmertaCluster(2, budget=3, node=Node(fake.folder), image="dask", providers=["ann"]) as cluster:
        yield cluster


@pytest.fixture
def client(cluster):
    async def start(name):
        options = {"host": "127.0.0.1", "protocol": "tls", "nthreads": 1, "dashboard_address": "127.0.0.1:0"}
        return await Worker(cluster.scheduler_address, name=name, security=cluster.security, **options)

    workers = [cluster.sync(start, name) for name in "01"]
    with Client(cluster) as client:
        client.wait_for_workers(2)
        yield client
    for worker in workers:
        cluster.sync(worker.close)


def test_results_come_through_forwarded_ports_and_survive_scaling_down(fake, cluster, client):
    assert fake.requests["pool"]["micros_max"] == 3_000_000
    assert fake.requests["pool"]["machine"]["allow"] == [f"local:{cluster.scheduler.port}"]
    data = [client.scatter(f"on {name}", workers=[name]) for name in "01"]
    assert fake.requests["forward"]["id"] == "vm1"
    cluster.scale(1)
    (left,) = cluster.scheduler.workers.values()
    assert fake.requests["pool_scale"]["keep"] == [f"vm{left.name}"]
    assert client.gather(data) == ["on 0", "on 1"]


def test_another_program_reaches_neither_the_scheduler_nor_its_pages(cluster):
    address = f"127.0.0.1:{cluster.scheduler.port}"
    with pytest.raises(OSError, match=r"Timed out|closed"):
        Client(f"tcp://{address}", timeout=1)
    stranger = _dask_worker.tls(new_identity())
    stranger.tls_ca_file = cluster.security.tls_ca_file
    with pytest.raises(OSError, match=r"(?i)timed out|tls|ssl"):
        Client(f"tls://{address}", security=stranger, timeout=1)
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", cluster.scheduler.http_server.port))


def test_the_worker_of_a_lost_vm_is_removed(fake, cluster, client):
    del fake.workers["0"]
    until(lambda: cluster.observed == {"1"})


def test_adapt_follows_the_load(fake, cluster, client):
    cluster.adapt(maximum=1, interval="100ms")
    until(lambda: fake.requests["pool_scale"]["size"] == 0)
    future = client.submit(abs, -1)
    until(lambda: fake.requests["pool_scale"]["size"] == 1)
    future.cancel()


def test_nothing_waits_forever_when_the_budget_is_spent(fake, cluster):
    with Client(cluster) as client:
        future = client.submit(abs, -1)
        fake.ended = "the limit is reached"
        with pytest.raises(OmertaError, match="limit is reached"):
            cluster.wait_for_workers(1)
        with pytest.raises(CancelledError):
            future.result(timeout=60)


def test_a_refused_pool_fails_the_start(fake):
    fake.answers["pool"] = lambda request: [{"error": "no image"}]
    with pytest.raises(OmertaError, match="no image"):
        OmertaCluster(budget=1, node=Node(fake.folder), image="dask", providers=["ann"])


def test_providers_must_be_named():
    with pytest.raises(ValueError, match="can run code"):
        OmertaCluster(budget=1, image="dask")


def test_cores_and_memory_are_converted_to_workers(fake, cluster):
    for arguments, size in [({"cores": 3}, 3), ({"memory": "2.1GiB"}, 5), ({"n": 4, "cores": 1}, 4)]:
        cluster.scale(**arguments)
        assert fake.requests["pool_scale"]["size"] == size
    cluster.scale_up(6)
    assert fake.requests["pool_scale"]["size"] == 6
    adaptive = cluster.adapt(minimum_memory="1GiB", maximum_cores=7)
    assert (adaptive.minimum, adaptive.maximum) == (2, 7)


def test_only_a_disk_is_used_for_spilling():
    mounts = "system / overlay rw 0 0\n/dev/vdb /scratch ext4 rw 0 0\n"
    assert _dask_worker.is_in_memory(Path("/tmp/scratch"), mounts)
    assert not _dask_worker.is_in_memory(Path("/scratch/work"), mounts)


@pytest.mark.skipif(sys.platform != "linux", reason="runs the script of a Linux VM")
def test_a_task_that_kills_its_worker_fails_alone(fake, cluster):
    source = Path(_dask_worker.__file__).read_text().replace(_dask_worker.CONSUMER, "127.0.0.1")
    source = source.replace("10_000", "0").replace("20_000", "0")  # any free ports
    # The task is to strike before the nanny has noticed that its worker runs.
    source = "import distributed; distributed.nanny.WorkerProcess._init_msg_interval = 3\n" + source
    cluster.scheduler.allowed_failures = 0
    options = '{"nthreads": 1, "dashboard_address": "127.0.0.1:0"}'
    with TemporaryDirectory(dir="/dev/shm") as folder, Client(cluster) as client:
        variables = {**os.environ, "OMERTA_TASK": "0", "OMERTA_TASK_DIR": folder}
        variables["OMERTA_DASK_IDENTITY"] = fake.requests["pool"]["plan"]["env"]["OMERTA_DASK_IDENTITY"]
        variables.pop("PYTHONHASHSEED", None)
        script = subprocess.Popen([sys.executable, "-c", source, str(cluster.scheduler.port), options], env=variables)
        try:
            with pytest.raises(KilledWorker):
                client.submit(os._exit, 1).result(timeout=300)
            assert client.submit(os.getenv, "PYTHONHASHSEED").result(timeout=300) == "6640"
            assert client.submit(lambda: type(get_worker().data)).result(timeout=300) is dict
            assert not client.submit(lambda: multiprocessing.current_process().daemon).result(timeout=300)
            (worker,) = cluster.scheduler.workers.values()
            client.restart(timeout=300)
            assert worker.nanny.endswith(f":{fake.requests['forward']['machine_port']}")
            assert client.submit(abs, -7).result(timeout=300) == 7
        finally:
            script.kill()
            script.wait()
