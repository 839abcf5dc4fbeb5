"""The state machine that all four protocols replicate."""

from typing import Any

Request = dict[str, Any]
Values = dict[str, int]


def execute(values: Values, request: Request) -> int | bool | None:
    """Applies a read, write or compare-and-set of the ready-made clients to `values`, and returns its result."""
    key = str(request.get("key"))
    if request["op"] == "read":
        return values.get(key)
    if request["op"] == "cas" and values.get(key) != request.get("expected"):
        return False
    values[key] = request["value"]
    return True if request["op"] == "cas" else None
