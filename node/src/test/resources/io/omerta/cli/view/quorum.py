"""A quorum register with two bugs: late-sync acknowledges before it flushes, and no-write-back ends a read early."""

from omerta import sim

class Replica(sim.Node):
    messages = ("query", "value", "store", "stored")

    def start(self):
        self.bug = self.settings["bug"]
        self.cell = self.storage.read("cell", [[0, 0], None])
        self.ops = {}

    def phase(self, op, type, cell):
        op["answers"], op["waiting"] = {}, type
        for r in range(3):
            self.send(r, type, {"id": op["request"]["id"], "cell": cell})

    def receive(self, sender, type, body):
        if type == "request":
            op = self.ops[body["id"]] = {"request": body}
            self.phase(op, "query", None)
        elif type == "query":
            self.send(sender, "value", {"id": body["id"], "cell": self.cell})
        elif type == "store":
            if body["cell"][0] > self.cell[0]:
                self.cell = body["cell"]
                self.storage.write("cell", self.cell, atomic=True)
                print("holds", self.cell[1])
            if self.bug == "late-sync":
                self.send(sender, "stored", {"id": body["id"], "cell": None})
                self.after(0.3, self.sync)
            else:
                self.storage.flush(self.send, sender, "stored", {"id": body["id"], "cell": None})
        elif (op := self.ops.get(body["id"])) and (type == "value") == (op["waiting"] == "query"):
            op["answers"][sender] = body["cell"]
            if len(op["answers"]) == 2:
                r = op["request"]
                if type == "value":
                    tag, op["value"] = max(op["answers"].values(), key=lambda c: c[0])
                    if r["op"] == "write":
                        return self.phase(op, "store", [[tag[0] + 1, r["id"]], r["value"]])
                    if self.bug != "no-write-back":
                        return self.phase(op, "store", [tag, op["value"]])
                del self.ops[r["id"]]
                self.reply(r, op["value"] if r["op"] == "read" else None)

    def sync(self):
        self.storage.flush(lambda: None)

sim.serve(Replica)
