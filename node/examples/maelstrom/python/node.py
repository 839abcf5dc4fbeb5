"""What the nodes in this folder share: handlers, calls and timers on asyncio. Each has its bug with --bug."""

import asyncio
import itertools
import json
import sys
from collections.abc import Callable, Coroutine
from typing import Any

Body = dict[str, Any]
Handler = Callable[[Body], Coroutine[Any, Any, Body]]

HAS_BUG = "--bug" in sys.argv
TIMEOUT, PRECONDITION_FAILED = 0, 22


class Node:
    def __init__(self) -> None:
        self.id = ""
        self.peers: list[str] = []
        self._handlers: dict[str, Handler] = {"init": self._init}
        self._replies: dict[int, asyncio.Future[Body]] = {}
        self._ids = itertools.count(1)
        self._tasks: set[asyncio.Task[None]] = set()

    def on(self, handler: Handler) -> None:
        """Registers a function under its name. It returns the fields of the reply."""
        self._handlers[handler.__name__] = handler

    def send(self, to: str, body: Body) -> None:
        print(json.dumps({"src": self.id, "dest": to, "body": body}), flush=True)

    async def call(self, to: str, body: Body) -> Body:
        """Returns the reply, or an error after a second."""
        msg_id = next(self._ids)
        self._replies[msg_id] = asyncio.get_running_loop().create_future()
        self.send(to, {**body, "msg_id": msg_id})
        try:
            return await asyncio.wait_for(self._replies[msg_id], 1)
        except TimeoutError:
            return {"type": "error", "code": TIMEOUT}
        finally:
            del self._replies[msg_id]

    def spawn(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def run(self, gossip: Callable[[], Body] | None = None) -> None:
        """Serves requests. Twice a second it sends all peers the message that gossip makes."""
        asyncio.run(self._serve(gossip))

    async def _init(self, body: Body) -> Body:
        self.id = body["node_id"]
        self.peers = [other for other in body["node_ids"] if other != self.id]
        return {}

    async def _gossip(self, gossip: Callable[[], Body]) -> None:
        while True:
            await asyncio.sleep(0.5)
            for peer in self.peers:
                self.send(peer, gossip())

    async def _handle(self, sender: str, body: Body) -> None:
        reply = await self._handlers[body["type"]](body)
        if "msg_id" in body:
            self.send(sender, {"type": body["type"] + "_ok", **reply, "in_reply_to": body["msg_id"]})

    async def _serve(self, gossip: Callable[[], Body] | None) -> None:
        lines = asyncio.StreamReader(limit=1 << 24)
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
        if gossip:
            self.spawn(self._gossip(gossip))
        async for line in lines:
            message = json.loads(line)
            body = message["body"]
            if "in_reply_to" not in body:
                self.spawn(self._handle(message["src"], body))
            elif (reply := self._replies.get(body["in_reply_to"])) and not reply.done():
                reply.set_result(body)
