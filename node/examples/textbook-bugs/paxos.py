"""A replicated log with one instance of Paxos (Lamport, 1998) for each slot, and no leader.

A server proposes its oldest request for the first slot that it does not know, until the request is in the log.
"""

from dataclasses import dataclass, field
from typing import Any

from store import Request, Values, execute

from omerta import sim

RETRY_S = (0.1, 0.2)

Message = dict[str, Any]


@dataclass
class Attempt:
    slot: int
    ballot: int
    request: Request
    promises: dict[int, Message] = field(default_factory=dict)
    accepts: list[int] = field(default_factory=list)
    proposed: bool = False


class Server(sim.Node):
    messages = ("prepare", "promise", "accept", "accepted", "chosen")

    def start(self) -> None:
        self.bug = self.settings["bug"]
        self.majority = len(self.nodes) // 2 + 1
        self.round: int = self.storage.read("round", 0)
        self.queue: dict[int, Request] = {}
        self.attempt: Attempt | None = None
        self.timer: sim.Timer | None = None
        self.values: Values = {}
        self.executed: set[int] = set()
        self.chosen: list[Request] = []  # learnt again after a restart

    def receive(self, sender: int, type: str, body: Any) -> None:
        if type == "request":
            self.on_request(body)
        elif type in ("prepare", "accept"):
            self.as_acceptor(sender, type, body)
        elif type == "chosen":
            self.learn(body["slot"], body["requests"])
        elif self.attempt and self.attempt.slot == body["slot"]:
            if type == "promise":
                self.on_promise(self.attempt, sender, body)
            else:
                self.on_accepted(self.attempt, sender, body)

    def broadcast(self, type: str, body: Message) -> None:
        for server in range(len(self.nodes)):
            self.send(server, type, body)

    def on_request(self, request: Request) -> None:
        if request["id"] not in self.executed:
            self.queue[request["id"]] = request
            if self.attempt is None:
                self.propose()

    def propose(self) -> None:
        if self.timer:
            self.timer.cancel()
        self.attempt = None
        if self.queue:
            self.round += 1
            ballot = self.round * len(self.nodes) + self.id
            self.attempt = Attempt(len(self.chosen), ballot, next(iter(self.queue.values())))
            self.storage.write("round", self.round)  # so that it uses no ballot twice
            self.storage.flush(self.broadcast, "prepare", {"slot": self.attempt.slot, "ballot": ballot})
            self.timer = self.after(self.random.uniform(*RETRY_S), self.propose)

    def as_acceptor(self, sender: int, type: str, body: Message) -> None:
        slot, ballot = body["slot"], body["ballot"]
        self.round = max(self.round, ballot // len(self.nodes))
        if slot < len(self.chosen):
            self.send(sender, "chosen", {"slot": slot, "requests": self.chosen[slot:]})
            return
        record = self.storage.read(f"slot {slot}")
        if record is None or record is sim.TORN:
            record = {"promised": 0, "accepted": 0, "request": None}
        if ballot < record["promised"]:
            return
        record["promised"] = ballot
        if type == "accept":
            record.update(accepted=ballot, request=body["request"])
        self.storage.write(f"slot {slot}", record, atomic=self.bug != "overwrites-in-place")
        answer = "promise" if type == "prepare" else "accepted"
        self.storage.flush(self.send, sender, answer, {"slot": slot, "ballot": ballot, **record})

    def on_promise(self, attempt: Attempt, sender: int, promise: Message) -> None:
        if attempt.proposed or (promise["ballot"] != attempt.ballot and self.bug != "counts-old-promises"):
            return
        attempt.promises[sender] = promise
        if len(attempt.promises) == self.majority:
            newest = max(attempt.promises.values(), key=lambda each: each["accepted"])
            attempt.request, attempt.proposed = newest["request"] or attempt.request, True
            self.broadcast("accept", {"slot": attempt.slot, "ballot": attempt.ballot, "request": attempt.request})

    def on_accepted(self, attempt: Attempt, sender: int, answer: Message) -> None:
        if answer["ballot"] == attempt.ballot and (sender not in attempt.accepts or self.bug == "counts-twice"):
            attempt.accepts.append(sender)
            if len(attempt.accepts) == self.majority:
                self.decide(f"slot {attempt.slot}", attempt.request)
                self.broadcast("chosen", {"slot": attempt.slot, "requests": [attempt.request]})

    def learn(self, slot: int, requests: list[Request]) -> None:
        if not slot <= len(self.chosen) < slot + len(requests):
            return
        for request in requests[len(self.chosen) - slot :]:
            self.chosen.append(request)
            if request["id"] not in self.executed:
                self.executed.add(request["id"])
                result = execute(self.values, request)
                if self.queue.pop(request["id"], None):
                    self.reply(request, result)
        self.propose()


sim.serve(Server)
