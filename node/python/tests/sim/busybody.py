"""For BatchesIT: nodes that use every effect at random, and whose messages show the order of all steps.

The argument is `alone`, `batches`, or one of the effects that the program then forgets to end a batch for.
"""

import os
import random
import sys
import time
from typing import Any, ClassVar

from omerta import sim
from omerta.sim._serve import Host

MODE = sys.argv[1]
batched: list[int] = []
first_of_batch: list[int] = []


class Busybody(sim.Node):
    messages = ("note",)
    metrics: ClassVar = {"steps": ""}
    checks: ClassVar = {"counts": "a node has taken no more steps than all together"}
    steps = 0

    def start(self) -> None:
        self.timers: list[sim.Timer] = []
        self.tick()

    def tick(self) -> None:
        self.after(self.random.randrange(20, 120) / 1000, self.tick)
        self.act()

    def receive(self, sender: int, type: str, body: Any) -> None:
        if type == "request":
            self.reply(body, body["id"])
        self.act()

    def act(self) -> None:
        self.steps += 1
        total = sum(node.steps for node in self.nodes)
        if total == self.settings.get("at"):
            self.fail(self.settings["mishap"], follows=any(first < total for first in first_of_batch))
        self.check("counts", self.steps <= total)
        choice = random.randrange(100)  # one stream for all nodes
        horizon = self._sim.horizon_ns
        if choice < 70:
            body = [total, self.now_ns, self.monotonic_ns, self.true_time_ns]
            self.send(random.randrange(len(self.nodes)), "note", body, bytes=random.choice([0, 50, 50, 3000]))
        elif choice < 82:
            self.timers.append(self.after(random.choice([0, 0.001, 0.005, 0.01, 0.02, 0.02]), self.act))
        elif choice < 92:
            while self.timers:
                self.timers.pop().cancel()
        elif choice < 93:
            self.busy(0.003)
        elif choice < 94:
            self.storage.write("total", total)
            self.storage.flush(self.act)
        elif choice < 95:
            self.storage.sync()
        else:
            self.state("counting", total)
            self.sample("steps", total)
        if choice in {"timer": range(70, 82), "busy": [92], "flush": [93], "sync": [94]}.get(MODE, ()):
            self._sim.horizon_ns = horizon

    def fail(self, mishap: str, follows: bool) -> None:
        """`follows` says whether this step comes after another in a batch."""
        if mishap == "print":
            os.write(2, b"as a native library would\n")
        elif mishap == "exit" or (mishap == "exit-in-batch" and follows):
            os._exit(7)
        elif mishap == "hang" or (mishap == "hang-in-batch" and follows):
            time.sleep(600)
        elif mishap == "invalid":
            self.send(99, "note")

    def end(self) -> None:
        self.sample("steps", self.steps)
        if self.id == 0:
            with open(f"{MODE}.txt", "a") as counts:
                print(sum(batched), sum(node.steps for node in self.nodes), file=counts)
            batched.clear()


def counted(host: Host, events: list[dict[str, Any]], steps: Any = Host.steps) -> Any:
    """Counts the steps that needed no round trip of their own."""
    first_of_batch.append(sum(node.steps for node in host.nodes) + 1)
    answers = steps(host, events)
    batched.append(sum(node.steps for node in host.nodes) - first_of_batch.pop())
    return answers


Host.steps = counted
sim.serve(Busybody, batches=MODE != "alone")
