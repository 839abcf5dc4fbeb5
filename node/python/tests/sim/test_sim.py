"""Needs requirements.txt of this folder, and the omerta command."""

import sys
from pathlib import Path

import networkx as nx
import pandas as pd
import pytest

from omerta import sim
from omerta.sim._serve import Host

MODEL = """
import helper
from omerta import sim

print("imported")

class Node(sim.Node):
    messages = ("hi",)
    metrics = {"degree": "", "delay": "ms"}

    def start(self):
        open("data.txt").close()
        print("hello from", self.id)
        self.sample("degree", len(self.neighbours) * self.settings["scale"])
        for peer in self.neighbours:
            self.send(peer, "hi", bytes=0)

    def receive(self, sender, type, body):
        self.sample("delay", self.now * 1000)

sim.serve(Node)
"""


@pytest.fixture
def scenario(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("PYTHONUNBUFFERED", raising=False)
    Path("model.py").write_text(MODEL)
    Path("helper.py").touch()
    Path("data.txt").touch()
    workload = {"type": "program", "command": ["python3", Path("model.py")], "settings": {"scale": 1}}
    return {"replications": 1, "duration": "1 s", "workload": workload}


def test_a_graph_and_a_data_frame_define_the_network(scenario, capsys, monkeypatch):
    graph = nx.Graph([(3, 0), (3, 2)])
    graph.add_node(1, pos=(0, 1))
    delays = pd.DataFrame([[20, 20], [20, 20]], index=["oslo", "lima"], columns=["oslo", "lima"])
    preset = {"delays": delays, "measured": "one-way", "unit": "ms"}
    scenario["network"] = {"preset": preset, "nodes": 4, "overlay": {"type": "file", "path": graph}}

    with pytest.warns(UserWarning, match="scael|workload.files|disconnected"):
        result = sim.run(scenario, set={"workload.settings.scael": 2})

    assert result.outcome == "held"
    assert list(result.table("samples-degree")["value"]) == [1, 0, 1, 2]
    assert result.estimates.set_index("name")["value"]["program.delay"] == 20
    assert result.estimates.set_index("name")["value"]["network.sent"] == 4
    assert "scael has no effect" in str(result.warnings)
    assert "disconnected" in result.warnings_by_id["disconnected_overlay"][0]
    assert "scael has no effect" in str(result.warnings_by_id["model"])
    assert "add data.txt" in str(result.warnings)
    assert "add helper.py" in str(result.warnings)
    assert capsys.readouterr().err.count("hello from 3") == 1
    assert not list(result.folder.glob("charts/*.png"))
    assert not list(Path().glob(".omerta-*"))
    monkeypatch.setitem(sys.modules, "pandas", None)
    assert [row["value"] for row in result.table("samples-degree")] == [1, 0, 1, 2]


@pytest.mark.filterwarnings("error::UserWarning")
def test_a_sweep_on_a_topology_has_a_column_for_its_axis(scenario):
    line = nx.Graph([("a & b", "c", {"latency": "10 ms"}), ("c", "é", {"latency": "30 ms"})])
    scenario["network"] = {"preset": {"topology": line}, "nodes": "measured"}
    scenario["workload"]["files"] = ["helper.py", "data.txt"]
    axis = {"key": "workload.settings.scale", "values": range(1, 3)}
    scenario["sweep"] = {"axes": [axis], "metrics": ["program.degree", "program.delay.max"]}

    table = sim.sweep(scenario).metrics.pivot(index="workload.settings.scale", columns="quantity", values="value")

    assert table["program.degree"].to_dict() == {1: 2, 2: 4}
    assert table["program.delay.max"][1] == 40


def test_a_dictionary_without_a_version_runs_protocol_v3(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    lock = {"at": "2 min", "consumer": "node_0", "provider": "node_1", "amount": "1 cr"}
    workload = {"type": "sessions", "session_duration": "1 min", "locks": [lock]}
    network = {"preset": "omerta", "nodes": 4, "loss": "off"}

    result = sim.run({"duration": "2 h", "network": network, "workload": workload}, replications=1)

    assert result.metrics.set_index("quantity")["value"]["books.firm"] == 100  # only v3 makes payments firm


def test_an_economy_has_its_rentals_and_its_sweep_the_tables_of_its_points(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    group = {"name": "inf", "count": 4, "buys": {"per_day": 1}, "sells": {}}
    economy = {"replications": 1, "economy": {"type": "nodes", "days": 5, "groups": [group]}}

    run = sim.run(economy, rentals=True)
    sweep = sim.sweep(economy | {"sweep": {"axes": [{"key": "economy.groups[0].count", "values": [3, 5]}]}})

    assert len(run.table("rentals")) == run.table("members")["wanted"].sum() > 0
    assert set(run.table("rentals")["group"]) == {"inf"}
    assert sweep.table("members").groupby(["point", "economy.groups[0].count"]).size().to_dict() == {
        (0, 3): 3,
        (1, 5): 5,
    }
    assert sweep.table("series")["x"].min() == 0


def test_errors_name_their_cause(scenario, monkeypatch):
    with pytest.raises(sim.SimulationError, match="network"):
        sim.run(scenario)
    with pytest.raises(TypeError, match="seeds"):
        sim.run(scenario, seeds=3)
    monkeypatch.setenv("OMERTA_COMMAND", "./missing")
    with pytest.raises(sim.SimulationError, match="OMERTA_COMMAND"):
        sim.run(scenario)


def process(*arguments):
    yield


@pytest.mark.parametrize(
    ("start", "message"),
    [
        (process, "process cannot be async or yield"),
        (lambda node: node.after(1, process), "process cannot be async or yield"),
        (lambda node: setattr(node, "id", 7), "'id' .* has no setter"),
        (lambda node: node.nodes[1].send(0, "hi"), "node 1 can act only in its own"),
    ],
)
def test_a_mistake_that_would_give_a_wrong_result_is_refused(start, message):
    host = Host(type("Model", (sim.Node,), {"start": start}))
    fields = {"version": 1, "seed": 1, "nodes": 2, "settings": {}, "node": 0, "name": "a", "now": 0, "id": 0}

    with pytest.raises((TypeError, AttributeError, RuntimeError), match=message):
        [host.answer({"event": event, **fields}) for event in ("reset", "start", "wake")]
