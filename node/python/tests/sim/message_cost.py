"""Measures the CPU time of a message to a Python node, and of the same model in two styles of SimPy. Needs simpy.

100 nodes pass 100 tokens to random peers. Start-up is removed by subtracting a short run from a long one.
"""

import os
import random
import sys
import tempfile
from typing import ClassVar

from omerta import sim

NODES = 100


class Walker(sim.Node):
    messages = ("token",)
    metrics: ClassVar = {"received": ""}

    def start(self):
        self.received = 0
        self.receive(self.id, "token", {"hops": 0})

    def receive(self, sender, type, body):
        self.received += 1
        self.send(self.random.choice(self.neighbours), "token", {"hops": body["hops"] + 1})

    def end(self):
        self.sample("received", self.received)


def in_omerta(seconds):
    scenario = {
        "replications": 1,
        "duration": f"{seconds} s",
        "network": {"preset": "omerta", "nodes": NODES, "loss": "off"},
        "workload": {"type": "program", "command": ["python3", __file__, "serve"]},
    }
    with tempfile.TemporaryDirectory() as out:
        return NODES * sim.run(scenario, out=out, quiet=True).summary["metrics"][0]["value"]


def in_simpy_processes(seconds):
    import simpy

    environment = simpy.Environment()
    inboxes = [simpy.Store(environment) for _ in range(NODES)]
    received = [0] * NODES

    def deliver(to, body):
        yield environment.timeout(random.lognormvariate(-2, 0.3))
        inboxes[to].put(body)

    def walker(id):
        neighbours = [peer for peer in range(NODES) if peer != id]
        body = {"hops": 0}
        while True:
            received[id] += 1
            environment.process(deliver(random.choice(neighbours), {"hops": body["hops"] + 1}))
            body = yield inboxes[id].get()

    for id in range(NODES):
        environment.process(walker(id))
    environment.run(seconds)
    return sum(received)


def in_simpy_callbacks(seconds):
    import simpy

    environment = simpy.Environment()
    neighbours = [[peer for peer in range(NODES) if peer != id] for id in range(NODES)]
    received = [0] * NODES

    def receive(id, body):
        received[id] += 1
        message = random.choice(neighbours[id]), {"hops": body["hops"] + 1}
        environment.timeout(random.lognormvariate(-2, 0.3), message).callbacks.append(arrive)

    def arrive(event):
        receive(*event.value)

    for id in range(NODES):
        receive(id, {"hops": 0})
    environment.run(seconds)
    return sum(received)


def timed(simulate, seconds):
    before = sum(os.times()[:4])
    messages = simulate(seconds)
    return messages, sum(os.times()[:4]) - before


if sys.argv[1:] == ["serve"]:
    sim.serve(Walker)
else:
    for simulate in (in_omerta, in_simpy_processes, in_simpy_callbacks):
        (few, short), (many, long) = timed(simulate, 50), timed(simulate, 750)
        print(
            f"{simulate.__name__}: {1e6 * (long - short) / (many - few):.1f} µs for each of {many - few:,.0f} messages"
        )
