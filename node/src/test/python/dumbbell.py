#!/usr/bin/env python3
"""Measures Linux Reno on the dumbbell that DumbbellTest simulates.

A bulk flow fills each of several links for about 200 s. From 10 s on,
a new connection sends 100 kB every 5 s. The script needs root, GCC 16 and iproute2,
takes four minutes, and runs in two network namespaces without a way out.
Run it on an idle computer: a stalled emulator adds delay and overflows short queues.
"""

import ctypes
import os
import socket
import statistics
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# Mbit/s, round trip in ms, buffer in ms
LINKS = ((10, 20, 30), (10, 20, 120), (10, 20, 1200), (2, 100, 150))
PROBES = 40
PROBE_BYTES = 100_000
CLONE_NEWNET = 0x40000000
libc = ctypes.CDLL(None)


def new_namespace():
    if libc.unshare(CLONE_NEWNET):
        raise SystemExit("creating a network namespace needs root")
    Path("/proc/sys/net/ipv4/tcp_no_metrics_save").write_text("1")
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


def enter(namespace):
    if libc.setns(namespace, CLONE_NEWNET):
        raise SystemExit("cannot enter the network namespace")


def ip(command):
    subprocess.run(["ip", *command.split()], check=True)


def transfer(left, right, link, size, at):
    """Seconds from connecting to the last byte received."""
    enter(right)
    server = socket.create_server((f"198.18.{link}.2", 0))
    enter(left)
    client = socket.socket()
    client.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, b"reno")
    client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    time.sleep(max(0, at - time.monotonic()))
    with server, client, ThreadPoolExecutor(1) as sender:
        start = time.monotonic()
        client.connect(server.getsockname())
        sender.submit(client.sendall, bytes(size))
        with server.accept()[0] as receiver:
            while size:
                size -= len(receiver.recv(min(size, 1 << 18), socket.MSG_WAITALL))
        return time.monotonic() - start


def measure(left, right, link):
    alone = statistics.median(transfer(left, right, link, PROBE_BYTES, 0) for _ in range(9))
    start = time.monotonic()
    with ThreadPoolExecutor(8) as pool:
        bulk = pool.submit(transfer, left, right, link, LINKS[link][0] * 25_000_000, start)
        times = [start + 10 + 5 * i for i in range(PROBES)]
        probes = list(pool.map(lambda at: transfer(left, right, link, PROBE_BYTES, at), times))
    low, median, high = statistics.quantiles(probes)
    return (
        f"{LINKS[link]}: alone {alone:.3f} s, bulk {bulk.result():.1f} s,"
        f" beside it {median:.3f} s (quartiles {low:.3f}, {high:.3f})"
    )


def main():
    right, left = new_namespace(), new_namespace()
    links = range(len(LINKS))
    with tempfile.TemporaryDirectory() as folder:
        program = f"{folder}/link"
        source = Path(__file__).resolve().parents[1] / "c/link.c"
        subprocess.run(["gcc", "-std=c23", "-O2", "-o", program, source], check=True)
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        with subprocess.Popen([program, str(len(links))], **pipes) as emulator:
            for link in links:
                print("set", link, *LINKS[link], 0, 0, 0, file=emulator.stdin, flush=True)
                emulator.stdout.readline()
                enter(left)
                ip(f"link set b{link} netns /proc/{os.getpid()}/fd/{right}")
                for namespace, device, host in ((left, "a", 1), (right, "b", 2)):
                    enter(namespace)
                    ip(f"address add 198.18.{link}.{host}/24 dev {device}{link}")
                    ip(f"link set {device}{link} up")
            with ThreadPoolExecutor(len(links)) as pool:
                print(*pool.map(lambda link: measure(left, right, link), links), sep="\n")


if __name__ == "__main__":
    main()
