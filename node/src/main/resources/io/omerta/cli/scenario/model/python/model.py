"""Quorum writes: each node writes once a second, and a write is done when enough other nodes have stored it."""

from typing import ClassVar

from omerta import sim


class Replica(sim.Node):
    messages = ("write", "ack")
    metrics: ClassVar = {"latency": "ms"}
    checks: ClassVar = {"durable": "a finished write is on a quorum of disks"}

    def start(self) -> None:
        self.began: dict[str, float] = {}
        self.acks: dict[str, list[int]] = {}
        self.after(self.random.random(), self.write)

    def write(self) -> None:
        self.disk["writes"] = self.disk.get("writes", 0) + 1
        key = f"{self.name}/{self.disk['writes']}"
        self.began[key], self.acks[key] = self.now, []
        self.state("writing", key)
        for peer in self.neighbours:
            self.send(peer, "write", key, bytes=1000)
        self.after(1, self.write)

    def receive(self, sender: int, type: str, key: str) -> None:
        if type == "write":
            self.disk[key] = True
            self.busy(0.002)
            self.send(sender, "ack", key)
        elif key in self.began:
            self.acks[key].append(sender)
            if len(self.acks[key]) >= self.settings["quorum"]:  # has a bug for "omerta hunt" to find
                self.finish(key)

    def finish(self, key: str) -> None:
        self.state("done", key)
        self.sample("latency", 1000 * (self.now - self.began.pop(key)))
        copies = sum(key in node.disk for node in self.nodes)
        self.check("durable", copies >= self.settings["quorum"], f"{key} is on {copies} disks")


if __name__ == "__main__":
    sim.serve(Replica)
