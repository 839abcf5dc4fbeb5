"""Primary and backups with view changes, after Viewstamped Replication (Oki and Liskov, 1988).

The primary executes each request, sends its whole state, and answers when a majority has stored it. A server that
hears nothing starts a view of its own, from the newest state of a majority.
"""

from typing import Any

from store import Request, execute

from omerta import sim

HEARTBEAT_S = 0.15
SILENCE_S = (0.3, 0.6)

# view: whose primary made it; count: of requests in all views; values; executed: the ids of those requests
State = dict[str, Any]


def version(state: State) -> tuple[int, int]:
    return state["view"], state["count"]


class Replica(sim.Node):
    messages = ("forward", "update", "stored", "view_change", "vote")

    def start(self) -> None:
        self.bug = self.settings["bug"]
        self.majority = len(self.nodes) // 2 + 1
        self.view: int = self.storage.read("view", 0)
        self.copy: State = self.storage.read("copy", {"view": 0, "count": 0, "values": {}, "executed": []})
        self.votes: dict[int, State] | None = None  # while it asks for them
        self.primary = False
        self.stored: dict[int, int] = {}  # as primary: the count that each server has stored
        self.waiting: list[tuple[int, Request, object]] = []  # as primary: count, request and result
        self.committed: State | None = None  # as primary: its newest state that a majority has
        self.sent: dict[int, State] = {}  # as primary: its states that no majority has yet, by count
        self.timer = self.after(0 if self.view == self.id == 0 else self.random.uniform(*SILENCE_S), self.on_timer)

    def receive(self, sender: int, type: str, body: Any) -> None:
        if type == "update":
            self.on_update(sender, body)
        elif type == "stored":
            self.on_stored(sender, body["view"], body["count"])
        elif type == "view_change":
            self.on_view_change(sender, body)
        elif type == "vote":
            self.on_vote(sender, body["view"], body["copy"])
        elif self.primary:
            self.on_request(body)
        elif type == "request":
            self.send(self.view % len(self.nodes), "forward", body)

    def restart_timer(self) -> None:
        self.timer.cancel()
        self.timer = self.after(HEARTBEAT_S if self.primary else self.random.uniform(*SILENCE_S), self.on_timer)

    def on_timer(self) -> None:
        if self.primary:
            self.replicate()
            return
        servers = len(self.nodes)
        self.enter((self.view // servers + 1) * servers + self.id)
        self.votes = {}
        self.storage.flush(self.broadcast, "view_change", self.view)

    def broadcast(self, type: str, body: object) -> None:
        for server in range(len(self.nodes)):
            self.send(server, type, body)

    def enter(self, view: int) -> None:
        if view > self.view:
            self.view, self.primary, self.votes = view, False, None
            self.storage.write("view", view)
            self.state("backup", f"view {view}")
        if not self.primary:
            self.restart_timer()

    def on_view_change(self, sender: int, view: int) -> None:
        if view >= self.view:
            self.enter(view)
            self.storage.flush(self.send, sender, "vote", {"view": view, "copy": self.copy})

    def on_vote(self, sender: int, view: int, copy: State) -> None:
        if view != self.view or self.votes is None:
            return
        self.votes[sender] = copy
        if len(self.votes) < self.majority:
            return
        if self.bug == "longest-history":
            newest = max(self.votes.values(), key=lambda state: state["count"])
        else:
            newest = max(self.votes.values(), key=version)
        self.votes, self.primary = None, True
        self.stored, self.waiting, self.committed, self.sent = {}, [], None, {}
        self.state("primary", f"view {view}")
        self.advance({**newest, "view": view})

    def on_request(self, request: Request) -> None:
        if self.bug == "reads-alone" and request["op"] == "read" and self.committed is not None:
            self.reply(request, execute(self.committed["values"], request))
        elif request["id"] not in self.copy["executed"]:
            values, count = dict(self.copy["values"]), self.copy["count"] + 1
            self.waiting.append((count, request, execute(values, request)))
            executed = [*self.copy["executed"], request["id"]]
            self.advance({"view": self.view, "count": count, "values": values, "executed": executed})

    def advance(self, state: State) -> None:
        self.sent[state["count"]] = state
        self.store(state)
        self.storage.flush(self.on_stored, self.id, *version(state))
        self.replicate()

    def store(self, state: State) -> None:
        self.copy = state
        self.storage.write("copy", state)

    def replicate(self) -> None:
        for server in range(len(self.nodes)):
            if server != self.id:
                self.send(server, "update", self.copy)
        self.restart_timer()

    def on_update(self, sender: int, state: State) -> None:
        # A vote is a promise to ignore older views, also before the new primary's first state has arrived.
        oldest = self.copy["view"] if self.bug == "obeys-old-primary" else self.view
        if state["view"] < oldest:
            return
        self.enter(state["view"])
        if version(state) > version(self.copy):
            self.store(state)
        self.storage.flush(self.send, sender, "stored", {"view": state["view"], "count": state["count"]})

    def on_stored(self, sender: int, view: int, count: int) -> None:
        if not self.primary or view != self.view:
            return
        self.stored[sender] = max(count, self.stored.get(sender, 0))
        if len(self.stored) < self.majority:
            return
        safe = sorted(self.stored.values())[-self.majority]
        for index in range(self.committed["count"] if self.committed else 0, safe):
            self.decide(f"request number {index + 1}", self.copy["executed"][index])
        self.committed = self.sent.get(safe, self.committed)
        self.sent = {count: state for count, state in self.sent.items() if count > safe}
        while self.waiting and self.waiting[0][0] <= safe:
            _, request, result = self.waiting.pop(0)
            self.reply(request, result)


sim.serve(Replica)
