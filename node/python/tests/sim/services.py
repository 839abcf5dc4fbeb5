"""Every service of the ready-made clients: node 0 applies all operations, and the other servers forward to it."""

from omerta import sim


class Server(sim.Node):
    messages = ("copy",)

    def start(self):
        self.bug = self.settings.get("bug")
        self.copy = {}
        self.data = {} if self.bug == "forgets" else self.disk.get("data", {})

    def receive(self, sender, type, body):
        if type == "copy":
            self.copy = body
        elif self.id == 0:
            if body["id"] not in self.data.get("seen", []):
                self.data["seen"] = [*self.data.get("seen", []), body["id"]]
                self.reply(body, self.apply(body))
                self.disk["data"] = dict(self.data)
                for peer in self.neighbours:
                    self.send(peer, "copy", {key: value for key, value in self.data.items() if key != "seen"})
        elif self.bug == "stale" and body["op"] == "read":
            self.reply(body, self.copy.get(str(body.get("key"))))
        else:
            self.send(0, "request", body)

    def apply(self, request):
        key, op, value = str(request.get("key")), request["op"], request.get("value")
        found = self.data.get(key, self.settings.get("initial"))
        if op == "read":
            return found
        if op == "cas" and found != request["expected"]:
            return False
        if op == "generate":
            self.data[key] = found + 1
            return found
        if op in ("add", "broadcast"):
            value = [*found, value] if isinstance(found, list) else found + value
        self.data[key] = value
        return True


sim.serve(Server)
