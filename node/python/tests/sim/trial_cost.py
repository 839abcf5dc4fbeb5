"""Measures what a call on a warm session costs beyond its replications, in CPU time of both processes. Linux only.

A call with n replications costs fixed + n * each; calls with 1 and with 5 give both.
"""

import os
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from omerta import sim

GROUP = {"name": "members", "count": 20, "buys": {"per_day": 0.1, "hours": 20}, "sells": {"price": "1 cr"}}
MARKET = {"economy": {"type": "nodes", "days": 180, "groups": [GROUP]}}
WARM_UP, CALLS = 300, 100


def cpu_ms() -> float:
    (child,) = Path(f"/proc/self/task/{os.getpid()}/children").read_text().split()
    fields = Path(f"/proc/{child}/stat").read_text().rpartition(")")[2].split()
    return 1000 * (time.process_time() + sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK"))


def costs_ms(call: Callable[..., object], calls: int) -> tuple[float, float]:
    """Of one and of five replications. They take turns, so that both see the same compiler."""
    spent = {1: 0.0, 5: 0.0}
    for number in range(calls):
        for replications in spent:
            before = cpu_ms()
            call(MARKET, replications=replications, set={"economy.supply.grant": f"{20 + number} cr"})
            spent[replications] += (cpu_ms() - before) / calls
    return spent[1], spent[5]


with tempfile.TemporaryDirectory() as folder, sim.Session(threads=1, quiet=True) as session:
    os.chdir(folder)
    for number in range(WARM_UP):
        (session.run if number % 3 == 0 else session.trial)(MARKET, replications=1)
    for call in (session.trial, session.run):
        one, five = costs_ms(call, CALLS)
        each = (five - one) / 4
        print(f"{call.__name__}: {one - each:.1f} ms, and {each:.1f} ms for each replication")
