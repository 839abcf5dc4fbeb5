"""The twin of Relay.java.txt, for PythonModelIT."""

from typing import ClassVar

from omerta import sim


class Relay(sim.Node):
    messages = ("hop",)
    metrics: ClassVar = {"clock": "s"}
    silence = None

    def start(self):
        self.forward(3)
        self.after(0.5, self.start)

    def forward(self, left):
        turn = self.disk["turn"] = self.disk.get("turn", 0) + 1
        sizes = self.settings["sizes"]
        self.send(self.neighbours[turn % len(self.neighbours)], "hop", left, bytes=sizes[turn % len(sizes)])

    def receive(self, sender, type, left):
        self.sample("clock", self.now)
        self.busy(0.015)
        if self.silence:
            self.silence.cancel()
        self.silence = self.after(0.12, self.forward, 1)
        if left:
            self.forward(left - 1)


sim.serve(Relay)
