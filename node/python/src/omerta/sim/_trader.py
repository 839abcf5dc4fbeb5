"""The program's side of the protocol in docs/traders.md."""

import json
import os
import random
import signal
import sys
from collections.abc import Callable, Mapping
from typing import Any

from omerta.sim._json import encode

VERSION = 1


def steer(decide: Callable[[dict[str, Any]], Mapping[str, Any] | None]) -> None:
    """Answers each of Omerta's questions with `decide(figures)`: the settings to change, and `notes` for the next call.

    From here on, `print` goes to standard error. The module `random` is seeded from the replication and the day.
    """
    if sys.stdin.isatty():
        sys.exit("this is a trader; name it in a group's decides.command, then: omerta run SCENARIO")
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    with open(os.dup(1), "w", encoding="utf-8") as answers:
        os.dup2(2, 1)  # also for native libraries and child processes
        sys.stdout.flush()
        sys.stdout = sys.stderr
        for line in sys.stdin.buffer:
            figures = json.loads(line)
            if figures["version"] != VERSION:
                sys.exit(
                    f"omerta.sim speaks protocol {VERSION}, not {figures['version']}; install this Omerta's package"
                )
            random.seed(f"{figures['seed']} {figures['day']}")
            answer = encode(dict(decide(figures) or {}))
            sys.stderr.flush()
            print(answer, file=answers, flush=True)
