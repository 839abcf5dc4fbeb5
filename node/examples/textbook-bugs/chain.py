"""Chain replication (van Renesse and Schneider, 2004) over a fixed chain that waits for a crashed server to return.

The head numbers the updates. Each server logs them in order and passes them on. The tail answers reads, and its
acknowledgement travels back to the head, which answers the update.
"""

from typing import Any

from store import Request, Values, execute

from omerta import sim

HEAD = 0
RESEND_S = 0.2

Update = dict[str, Any]  # number and request


class Link(sim.Node):
    messages = ("forward", "update", "ack")

    def start(self) -> None:
        self.bug = self.settings["bug"]
        self.tail = len(self.nodes) - 1
        self.values: Values = {}
        self.unacknowledged: dict[int, tuple[Update, object]] = {}  # by number, with the result
        self.acknowledged = 0

        log = self.storage.records("log")
        if sim.TORN in log:
            log = log[: log.index(sim.TORN)]
            self.storage.truncate("log", len(log))
        self.last = log[-1]["number"] if log else 0
        self.seen = {update["request"]["id"] for update in log}
        if self.bug == "forgets-requests":
            self.seen = set()
        self.recovered = False
        self.storage.flush(self.recover, log)

    def recover(self, log: list[Update]) -> None:
        for update in log:
            self.apply(update)
        self.recovered = True
        self.resend()

    def receive(self, sender: int, type: str, body: Any) -> None:
        if not self.recovered:
            return
        if type == "update":
            self.on_update(body)
        elif type == "ack":
            self.on_ack(body)
        else:
            self.on_request(body)

    def on_request(self, request: Request) -> None:
        server = self.tail if request["op"] == "read" else HEAD
        if server != self.id:
            self.send(server, "forward", request)
        elif request["op"] == "read":
            self.reply(request, execute(self.values, request))
        elif request["id"] not in self.seen:
            self.seen.add(request["id"])
            self.log({"number": self.last + 1, "request": request})

    def on_update(self, update: Update) -> None:
        if update["number"] <= self.last:
            self.send(self.id - 1, "ack", self.acknowledged)
        elif update["number"] == self.last + 1 or self.bug == "skips-gaps":
            self.log(update)

    def log(self, update: Update) -> None:
        self.last = update["number"]
        self.storage.append("log", update)
        if self.bug == "sends-before-flush" and self.id != self.tail:
            self.storage.flush()
            self.pass_on(update)
        else:
            self.storage.flush(self.pass_on, update)

    def apply(self, update: Update) -> None:
        self.decide(f"update {update['number']}", update["request"])
        result = execute(self.values, update["request"])
        if self.id == self.tail:
            self.acknowledged = update["number"]
        else:
            self.unacknowledged[update["number"]] = (update, result)

    def pass_on(self, update: Update) -> None:
        self.apply(update)
        if self.id == self.tail:
            self.send(self.id - 1, "ack", self.acknowledged)
        else:
            self.send(self.id + 1, "update", update)

    def on_ack(self, number: int) -> None:
        self.acknowledged = max(self.acknowledged, number)
        for done in [each for each in self.unacknowledged if each <= number]:
            update, result = self.unacknowledged.pop(done)
            if self.id == HEAD:
                self.reply(update["request"], result)
        if self.id != HEAD:
            self.send(self.id - 1, "ack", self.acknowledged)

    def resend(self) -> None:
        if self.id != self.tail:
            for update, _ in self.unacknowledged.values():
                self.send(self.id + 1, "update", update)
            self.after(RESEND_S, self.resend)


sim.serve(Link)
