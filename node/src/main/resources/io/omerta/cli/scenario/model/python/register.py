"""A replicated register (Attiya, Bar-Noy and Dolev, 1995). It has one bug for "omerta hunt" to find.

The server that a client asks runs two rounds, each with a majority. It queries their cells, and then stores a cell:
the newest one for a read, or a newer one for a write.

When you have fixed that bug, plant another:
- Let a read reply after its first round. That is the textbook bug of this protocol, and needs no crash.
- Break ties between versions by the server's id instead of the request's. `decide` shows that at once.
- Remove the test of the id in `accept`, and add a fault that duplicates requests. One of them then writes twice:
  {type: duplicate-message, messages: [request], probability: 0.2, max_delay: 3 s, duration: 10 s}
"""

from typing import Any

from omerta import sim

Json = dict[str, Any]


class Replica(sim.Node):
    messages = ("query", "value", "store", "stored")

    def start(self) -> None:
        """Runs again after each crash, when only `storage` is left."""
        self.cell: Json = self.storage.read("cell", {"version": [0, 0], "value": None})
        self.requests: dict[int, Json] = {}
        self.answers: dict[tuple[int, str], dict[int, Json]] = {}
        print("starts with", self.cell["value"])

    def receive(self, sender: int, type: str, body: Json) -> None:
        if type == "request":
            self.accept(body)
        elif type == "query":
            self.send(sender, "value", {"id": body["id"], "cell": self.cell})
        elif type == "store":
            self.store(sender, body)
        else:
            self.collect(sender, type, body)

    def accept(self, request: Json) -> None:
        """A fault may deliver a request twice, but a write must not happen twice."""
        last = f"last id of client {request['client']}"
        if request["id"] > self.storage.read(last, 0):
            self.storage.write(last, request["id"])
            self.requests[request["id"]] = request
            self.storage.flush(self.ask_all, "query", {"id": request["id"]}, "value")

    def store(self, sender: int, body: Json) -> None:
        self.decide(body["cell"]["version"], body["cell"]["value"])  # a version stands for one value everywhere
        if body["cell"]["version"] > self.cell["version"]:
            self.cell = body["cell"]
            self.storage.write("cell", self.cell)
        self.send(sender, "stored", body)

    def ask_all(self, type: str, body: Json, answer: str) -> None:
        self.answers[body["id"], answer] = {}
        for server in range(len(self.nodes)):
            self.send(server, type, body)

    def collect(self, sender: int, type: str, body: Json) -> None:
        id = body["id"]
        cells = self.answers.get((id, type))
        if cells is None:  # the round is over
            return
        cells[sender] = body["cell"]
        if len(cells) <= len(self.nodes) // 2:
            return
        del self.answers[id, type]
        request = self.requests[id]
        cell = max(cells.values(), key=lambda each: each["version"])
        if type == "stored":
            self.reply(self.requests.pop(id), cell["value"] if request["op"] == "read" else None)
            return
        if request["op"] == "write":
            cell = {"version": [cell["version"][0] + 1, id], "value": request["value"]}
        self.ask_all("store", {"id": id, "cell": cell}, "stored")


if __name__ == "__main__":
    sim.serve(Replica)
