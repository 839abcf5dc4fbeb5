"""A multi-writer ABD register (Attiya, Bar-Noy and Dolev, 1995) with two planted bugs."""
from omerta import sim


class Register(sim.Node):
    messages = ("query", "value", "store", "stored")

    def start(self):
        self.bug = self.settings["bug"]
        self.cell = self.storage.read("cell", [[0, 0], None])
        self.open = {}

    def phase(self, request, type, cell=None):
        self.open[request["id"]] = (request, type, {})
        for node in range(len(self.nodes)):
            self.send(node, type, {"id": request["id"], "cell": cell})

    def receive(self, sender, type, body):
        if type == "request":
            # A request that comes twice must not write twice, also after a restart.
            if self.storage.read(f"seen {body['id']}", None) is None:
                self.storage.write(f"seen {body['id']}", True)
                self.storage.flush(self.phase, body, "query")
        elif type == "query":
            self.send(sender, "value", {"id": body["id"], "cell": self.cell})
        elif type == "store":
            if body["cell"][0] > self.cell[0]:
                self.cell = body["cell"]
                self.storage.write("cell", self.cell)
            if self.bug == "late-sync":
                self.send(sender, "stored", body)
                self.storage.flush(lambda: None)
            else:
                self.storage.flush(self.send, sender, "stored", body)
        elif body["id"] in self.open:
            request, waiting, answers = self.open[body["id"]]
            if (type == "value") == (waiting == "query"):
                answers[sender] = body["cell"]
                if len(answers) > len(self.nodes) // 2:
                    del self.open[body["id"]]
                    self.quorum(request, type, max(answers.values(), key=lambda cell: cell[0]))

    def quorum(self, request, type, cell):
        if type == "stored":
            self.reply(request, cell[1] if request["op"] == "read" else None)
        elif request["op"] == "write":
            self.phase(request, "store", [[cell[0][0] + 1, request["id"]], request["value"]])
        elif self.bug == "no-write-back":
            self.reply(request, cell[1])
        else:
            self.phase(request, "store", cell)


sim.serve(Register)
