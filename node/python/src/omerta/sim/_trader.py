"""The program's side of the protocols in docs/language-models.md."""

import json
import os
import random
import signal
import sys
from collections.abc import Callable, Mapping
from typing import Any

from omerta.sim._json import encode

VERSION = 1

Decide = Callable[[dict[str, Any]], Mapping[str, Any] | None]


def steer(decide: Decide) -> None:
    """Answers each of Omerta's questions with `decide(figures)`: the settings to change, and `notes` for the next call.

    From here on, `print` goes to standard error. The module `random` is seeded from the replication and the day.
    """
    _answer(decide, "day", "this is a trader; name it in a group's decides.command")


def own(decide: Decide) -> None:
    """Owns a full node: `decide(situation)` returns one of `situation["actions"]`, as `action` builds it.

    From here on, `print` goes to standard error. The module `random` is seeded from the replication, the agent and
    the number of the decision.
    """
    _answer(decide, "decision", "this is an agent; name it in decides.command of agents.members")


def action(name: str, /, *, after_seconds: float = 0, notes: str | None = None, **arguments: Any) -> dict[str, Any]:
    """An answer for `own`, such as `action("give", member="node_1", amount=2_000_000)` or `action("wait")`."""
    answer = {"do": name, "with": arguments, "after_seconds": after_seconds}
    return answer if notes is None else {**answer, "notes": notes}


def _answer(decide: Decide, moment: str, use: str) -> None:
    if sys.stdin.isatty():
        sys.exit(f"{use}, then: omerta run SCENARIO")
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    with open(os.dup(1), "w", encoding="utf-8") as answers:
        os.dup2(2, 1)  # also for native libraries and child processes
        sys.stdout.flush()
        sys.stdout = sys.stderr
        for line in sys.stdin.buffer:
            question = json.loads(line)
            if question["version"] != VERSION:
                sys.exit(
                    f"omerta.sim speaks protocol {VERSION}, not {question['version']}; install this Omerta's package"
                )
            if moment not in question:
                sys.exit(use)
            random.seed(f"{question['seed']} {question[moment]}")
            answer = encode(dict(decide(question) or {}))
            sys.stderr.flush()
            print(answer, file=answers, flush=True)
