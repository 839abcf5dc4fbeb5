"""Caches with leases (Gray and Cheriton, 1989).

The origin stores the data. A cache answers reads alone while it has a lease. Before the origin writes, it recalls
all leases, and waits until each is released or has expired.
"""

from typing import Any

from store import Request, Values, execute

from omerta import sim

ORIGIN = 0
TERM_S = 0.5
MARGIN_S = 0.01  # a cache gives up its lease this much earlier
POLL_S = 0.05


class Server(sim.Node):
    messages = ("forward", "fetch", "grant", "recall", "release")

    def start(self) -> None:
        self.bug = self.settings["bug"]
        data = self.storage.read("data", {"values": {}, "executed": []})
        self.values: Values = data["values"]

        # The origin. A lease has a random number, which no restart repeats.
        self.executed: list[int] = data["executed"]
        self.granted: dict[int, tuple[int, float]] = {}  # cache and expiry, by lease
        self.updates: list[Request] = []
        self.held_back: list[tuple[int, str, Any]] = []  # reads and fetches that wait for the updates
        self.flushing = False
        self.poll: sim.Timer | None = None
        # It does not store its leases, so after a restart it waits until all that it may have granted are over.
        restarted = self.storage.read("started", False)
        self.no_writes_until = self.clock() + (TERM_S if restarted and self.bug != "forgets-leases" else 0)
        self.ready = False
        self.storage.write("started", True)
        self.storage.flush(setattr, self, "ready", True)

        # A cache.
        self.asked: dict[int, tuple[Request, float]] = {}  # read and time, by lease
        self.lease: int | None = None
        self.expiry = 0.0

    def clock(self) -> float:
        return self.now if self.bug == "wall-clock" else self.monotonic

    def receive(self, sender: int, type: str, body: Any) -> None:
        if self.id != ORIGIN:
            self.as_cache(type, body)
        elif self.ready:
            self.as_origin(sender, type, body)

    def as_cache(self, type: str, body: Any) -> None:
        if type == "grant":
            self.on_grant(body["lease"], body["values"])
        elif type == "recall":
            if body == self.lease:
                self.lease = None
            if body in self.asked:  # the recall has overtaken the grant
                self.fetch(self.asked.pop(body)[0])
            self.send(ORIGIN, "release", body)
        elif body["op"] != "read":
            self.send(ORIGIN, "forward", body)
        elif self.lease is not None and self.clock() < self.expiry:
            self.reply(body, execute(self.values, body))
        else:
            self.fetch(body)

    def fetch(self, read: Request) -> None:
        lease = self.random.getrandbits(48)
        self.asked[lease] = (read, self.clock())
        self.send(ORIGIN, "fetch", lease)

    def on_grant(self, lease: int, values: Values) -> None:
        if lease in self.asked:
            read, asked_at = self.asked.pop(lease)
            began = self.clock() if self.bug == "term-from-arrival" else asked_at
            self.lease, self.values, self.expiry = lease, values, began + TERM_S - MARGIN_S
            self.reply(read, execute(values, read))

    def as_origin(self, sender: int, type: str, body: Any) -> None:
        if type == "release":
            self.granted.pop(body, None)
            self.write()
        elif type != "fetch" and body["op"] != "read":
            self.updates.append(body)
            self.write()
        elif self.updates or self.flushing:
            self.held_back.append((sender, type, body))
        else:
            self.read(sender, type, body)

    def read(self, sender: int, type: str, body: Any) -> None:
        if type == "fetch":
            self.granted[body] = (sender, self.clock() + TERM_S)
            self.send(sender, "grant", {"lease": body, "values": self.values})
        else:
            self.reply(body, execute(self.values, body))

    def recall(self) -> None:
        for lease, (cache, _) in self.granted.items():
            self.send(cache, "recall", lease)
        self.poll = self.after(POLL_S, self.write_or_recall)

    def write_or_recall(self) -> None:
        self.poll = None
        self.write()

    def write(self) -> None:
        if self.flushing or not self.updates:
            return
        self.granted = {lease: held for lease, held in self.granted.items() if self.clock() < held[1]}
        if self.granted or self.clock() < self.no_writes_until:
            if self.poll is None:
                self.recall()
            return
        results = []
        for request in self.updates:
            if request["id"] not in self.executed:
                self.executed.append(request["id"])
                results.append((request, execute(self.values, request)))
        self.updates, self.flushing = [], True
        self.storage.write("data", {"values": self.values, "executed": self.executed})
        self.storage.flush(self.written, results)

    def written(self, results: list[tuple[Request, Any]]) -> None:
        for request, result in results:
            self.reply(request, result)
        for held_back in self.held_back:
            self.read(*held_back)
        self.held_back, self.flushing = [], False
        self.write()


sim.serve(Server)
