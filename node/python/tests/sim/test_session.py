"""Needs the omerta command."""

import math
import os
import pickle
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from omerta import sim

GROUP = {"name": "members", "count": 6, "buys": {"per_day": 1}, "sells": {"available": 0.7}}
MARKET = {"replications": 2, "economy": {"type": "nodes", "days": 10, "groups": [GROUP]}}
AVAILABLE = "economy.groups[0].sells.available"

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")


@pytest.fixture(scope="module")
def session(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch, sim.Session(quiet=True) as shared:
        patch.chdir(tmp_path_factory.mktemp("session"))
        yield shared


def processes(session):
    return [worker._process.pid for worker in session._idle]


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except FileNotFoundError, ProcessLookupError:
        return False


def test_a_session_that_keeps_rentals_still_sweeps(tmp_path):
    with sim.Session(rentals=True, quiet=True, out=tmp_path) as keeping:
        sweep = keeping.sweep(MARKET | {"sweep": {"axes": [{"key": AVAILABLE, "values": [0.5, 0.9]}]}})
        run = keeping.run(MARKET)

    assert len(sweep.table("members")) == 2 * len(run.table("members")) > 0
    assert len(run.table("rentals")) > 0


def test_one_process_gives_the_results_of_separate_runs_and_outlives_a_failing_trial(session):
    session.trial(MARKET, set={AVAILABLE: 0.2})
    first = processes(session)
    with pytest.raises(sim.SimulationError, match=r"available must be"):
        session.trial(MARKET, set={AVAILABLE: 7})
    trial = session.trial(MARKET)
    assert not Path("out").exists()
    written = session.run(MARKET)

    assert processes(session) == first
    alone = sim.run(MARKET, quiet=True)
    for key in ("trace_sha256", "metrics", "verdicts", "warnings"):
        assert trial.summary[key] == written.summary[key] == alone.summary[key]
    assert math.isfinite(trial.mean("trade.served"))
    with pytest.raises(KeyError, match=r"try one of \['trade.served'"):
        trial.mean("trade.servd")


def test_a_sweep_has_its_differences_indices_and_all_metrics_as_tables(session):
    factors = [{"key": AVAILABLE, "from": 0.3, "to": 1}, {"key": "economy.supply.grant", "values": ["1 cr", "99 cr"]}]
    variants = [{"name": "plain"}, {"name": "busy", "set": {"economy.groups[0].buys.per_day": 3}}]
    sweep = {"method": "latin-hypercube", "points": 6, "factors": factors, "metrics": ["trade.served"]}

    result = session.sweep(MARKET | {"variants": variants, "compare": {"metrics": ["trade.served"]}, "sweep": sweep})

    means = result.outputs.groupby(["variant", "point"])["trade.served"].mean()
    assert list(result.differences["value"]) == pytest.approx(list(means["busy"] - means["plain"]))
    assert list(result.table("differences")["value"]) == pytest.approx(list(result.differences["value"]))
    assert list(result.points.query("metric == 'trade.served' and variant == 'busy'")["value"]) == pytest.approx(
        list(means["busy"])
    )
    assert len(result.indices.query("metric == 'trade.served'")) == 3 * 2
    assert "trade.served_hours" in result.outputs
    assert len(result.impossible) == 0


def test_a_session_sees_a_module_of_its_model_change(session):
    Path("model.py").write_text("""
import size
from omerta import sim

class Node(sim.Node):
    metrics = {"size": ""}

    def start(self):
        self.sample("size", size.VALUE)

sim.serve(Node)
""")
    workload = {"type": "program", "command": ["python3", "model.py"]}
    scenario = {"replications": 1, "duration": "1 s", "network": {"preset": "omerta", "nodes": 2}, "workload": workload}

    for value in (1, 22):
        Path("size.py").write_text(f"VALUE = {value}")
        assert session.trial(scenario).mean("program.size") == value


def test_threads_and_a_dead_process_change_no_result(session):
    def trace(available):
        return session.trial(MARKET, set={AVAILABLE: available}).summary["trace_sha256"]

    expected = [trace(0.3), trace(0.9)]
    (pid,) = processes(session)
    os.kill(pid, signal.SIGKILL)
    os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)

    with ThreadPoolExecutor(2) as threads:
        assert list(threads.map(trace, [0.3, 0.9] * 2)) == expected * 2
    assert expected[0] != expected[1]
    started = processes(session)
    assert not processes(pickle.loads(pickle.dumps(session)))
    session.close()
    assert not any(map(is_running, started))


def test_the_process_ends_when_python_is_killed_during_a_run(tmp_path):
    script = f"""
from omerta import sim
session = sim.Session(threads=1)
session.trial({MARKET})
print(session._idle[0]._process.pid, flush=True)
session.run({MARKET}, replications=100_000, set={{"economy.days": 1000}})
"""
    environment = {**os.environ, "PYTHONPATH": str(Path(sim.__file__).parents[2])}
    with subprocess.Popen(
        [sys.executable, "-c", script], stdout=subprocess.PIPE, cwd=tmp_path, env=environment
    ) as user:
        pid = int(user.stdout.readline())
        while user.poll() is None and not list(tmp_path.glob("out/scenario/.seed-*")):
            time.sleep(0.05)
        assert is_running(pid)
        user.kill()

    deadline = time.monotonic() + 60
    while is_running(pid) and time.monotonic() < deadline:
        time.sleep(0.05)
    assert not is_running(pid)
