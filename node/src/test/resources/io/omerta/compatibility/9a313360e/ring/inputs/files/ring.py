"""Passes a token round a ring. Uses every event and effect of version 1, and fails on an event that lacks a field."""

import json
import sys

for line in sys.stdin:
    event = json.loads(line)
    kind, effects = event["event"], []
    if kind == "reset":
        assert event["version"] == 1
        nodes, seed, hold = event["nodes"], event["seed"], event["settings"]["hold"]
        hops, crashes = 0, []
        effects = [{"do": "declare", "messages": ["token"], "metrics": {"delay": "ms"}, "checks": {"moves": "the token moves"}}]
    elif kind == "start":
        effects = [
            {"do": "state", "name": "up", "detail": event["name"]},
            {"do": "wake", "after": hold + event["node"], "id": 1},
            {"do": "wake", "after": 2 * hold, "id": 2},
            {"do": "cancel", "id": 2},
        ]
    elif kind == "wake":
        assert event["id"] == 1
        body = {"sent": event["now"], "seed": seed}
        effects = [{"do": "send", "to": (event["node"] + 1) % nodes, "type": "token", "body": body, "bytes": 200}]
    elif kind == "message":
        assert event["type"] == "token" and event["node"] == (event["from"] + 1) % nodes
        hops += 1
        effects = [
            {"do": "sample", "name": "delay", "value": (event["now"] - event["body"]["sent"]) / 1e6},
            {"do": "busy", "for": 1000000},
            {"do": "wake", "after": hold, "id": 1},
        ]
    elif kind == "crash":
        crashes.append([event["node"], event["disk_lost"]])
    elif kind == "end":
        effects = [
            {"do": "check", "id": "moves", "ok": hops > nodes, "detail": f"{hops} hops by {event['now']}"},
            {"do": "warn", "text": f"crashes: {json.dumps(crashes)}"},
        ]
    print(json.dumps(effects), flush=True)
