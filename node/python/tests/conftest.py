import json
import socketserver
import tempfile
import threading
import time
from contextlib import suppress
from pathlib import Path

import pytest


class FakeNode(socketserver.ThreadingUnixStreamServer):
    """Records requests, and answers each with the messages that `answers[command](request)` yields."""

    daemon_threads = True
    request_queue_size = 64

    def __init__(self, folder):
        self.folder = folder
        self.requests = {}
        self.answers = {"version": lambda request: [{"done": {"api": 1}}]}
        (folder / "admin").mkdir()
        super().__init__(str(folder / "admin/machines"), None)

    def finish_request(self, connection, address):
        with suppress(OSError), connection.makefile() as lines:
            request = json.loads(lines.readline())
            self.requests[request["command"]] = request
            for message in self.answers[request["command"]](request):
                connection.sendall(json.dumps(message).encode() + b"\n")


@pytest.fixture
def fake():
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, FakeNode(Path(folder)) as node:
        threading.Thread(target=node.serve_forever, args=[0.01]).start()
        yield node
        node.shutdown()


def until(condition, seconds=120):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.2)
