"""Measures the CPU time of a message to a Python node, and of the same nodes in two styles of SimPy. Needs simpy.

100 nodes pass 100 tokens to random peers, or spread rumours. Start-up is removed by subtracting a short run from a long
one. The optional argument is the seed.
"""

import os
import random
import sys
import tempfile
from typing import ClassVar

from omerta import sim

NODES = 100


class Tokens:
    seconds = (100, 1100)

    def start(self):
        self.received = 0
        self.receive(self.id, "message", {"hops": 0})

    def receive(self, sender, type, body):
        self.received += 1
        self.send(self.random.choice(self.neighbours), "message", {"hops": body["hops"] + 1})


class Gossip:
    """Each node starts a rumour every 10 s on average, and tells four random peers of each that is new to it."""

    seconds = (15, 215)

    def start(self):
        self.received = 0
        self.seen = set()
        self.after(self.random.expovariate(0.1), self.publish)

    def publish(self):
        self.spread(self.random.getrandbits(40), 0)
        self.after(self.random.expovariate(0.1), self.publish)

    def spread(self, rumour, hops):
        self.seen.add(rumour)
        for peer in self.random.sample(self.neighbours, 4):
            self.send(peer, "message", {"rumour": rumour, "hops": hops})

    def receive(self, sender, type, body):
        self.received += 1
        if body["rumour"] not in self.seen:
            self.spread(body["rumour"], body["hops"] + 1)


class Omerta(sim.Node):
    messages = ("message",)
    metrics: ClassVar = {"received": ""}

    def end(self):
        self.sample("received", self.received)

    @staticmethod
    def simulate(model, seconds, seed):
        scenario = {
            "seed": seed,
            "replications": 1,
            "duration": f"{seconds} s",
            "network": {"preset": "omerta", "nodes": NODES, "loss": "off"},
            "workload": {"type": "program", "command": ["python3", __file__, model.__name__]},
        }
        with tempfile.TemporaryDirectory() as out:
            return NODES * sim.run(scenario, out=out, quiet=True).summary["metrics"][0]["value"]


class SimPyCallbacks:
    """Plain timeouts with callbacks."""

    random = random

    def __init__(self, id, environment, nodes):
        self.id, self.environment, self.nodes = id, environment, nodes
        self.neighbours = [peer for peer in range(NODES) if peer != id]

    def after(self, seconds, callback):
        self.environment.timeout(seconds).callbacks.append(lambda event: callback())

    def send(self, to, type, body):
        arrival = self.environment.timeout(random.lognormvariate(-2, 0.3), (self.id, type, body))
        arrival.callbacks.append(self.nodes[to].arrive)

    def arrive(self, event):
        self.receive(*event.value)

    @classmethod
    def simulate(cls, model, seconds, seed):
        import simpy

        random.seed(seed)
        environment, nodes, node_class = simpy.Environment(), [], type("Node", (model, cls), {})
        nodes.extend(node_class(id, environment, nodes) for id in range(NODES))
        for node in nodes:
            node.start()
        environment.run(seconds)
        return sum(node.received for node in nodes)


class SimPyProcesses(SimPyCallbacks):
    """A process for each node and each message, and a Store between them."""

    def __init__(self, id, environment, nodes):
        import simpy

        super().__init__(id, environment, nodes)
        self.inbox = simpy.Store(environment)
        environment.process(self.listen())

    def listen(self):
        while True:
            self.receive(*(yield self.inbox.get()))

    def send(self, to, type, body):
        self.environment.process(self.deliver(to, (self.id, type, body)))

    def deliver(self, to, message):
        yield self.environment.timeout(random.lognormvariate(-2, 0.3))
        self.nodes[to].inbox.put(message)


def timed(simulator, model, seconds, seed):
    before = sum(os.times()[:4])
    messages = simulator.simulate(model, seconds, seed)
    return messages, sum(os.times()[:4]) - before


def compare(seed):
    for model in MODELS.values():
        for simulator in (Omerta, SimPyProcesses, SimPyCallbacks):
            (few, short), (many, long) = (timed(simulator, model, seconds, seed) for seconds in model.seconds)
            cost = 1e6 * (long - short) / (many - few)
            print(f"{model.__name__} in {simulator.__name__}: {cost:.1f} µs for each of {many - few:,.0f} messages")


MODELS = {"Tokens": Tokens, "Gossip": Gossip}

if __name__ == "__main__":
    argument = sys.argv[1] if sys.argv[1:] else "1"
    if argument in MODELS:
        sim.serve(type("Node", (MODELS[argument], Omerta), {}), batches=True)
    else:
        compare(int(argument))
