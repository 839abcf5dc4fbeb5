import copy
import gzip
import json
import math
import subprocess
import sys
from pathlib import Path

import pytest

from omerta import ledger

# The histories that the node's own ledger is tested with.
VECTORS = Path(__file__).parents[3] / "protocol/ledger/src/test/resources/io/omerta/protocol/v3/ledger"
HISTORIES = [json.loads(line) for file in sorted(VECTORS.glob("*.jsonl.gz")) for line in gzip.open(file)]  # noqa: SIM115
# Without a base, all its money comes from admissions.
RICH = next(each for each in HISTORIES if not each.get("base") and each["firm"]["balances"] and each["firm"]["heads"])


def check(tmp_path, content):
    file = tmp_path / "history.json"
    file.write_bytes(content)
    return subprocess.run([sys.executable, ledger.__file__, file], capture_output=True, text=True, check=False)


def test_it_gives_the_ledgers_of_all_vectors():
    assert len(HISTORIES) >= 100
    assert [history["seed"] for history in HISTORIES if ledger.differences(history)] == []


@pytest.mark.parametrize("name", ["ledger", "firm"])
@pytest.mark.parametrize("key", ["balances", "heads", "counted", "locks_and_fees", "grants"])
def test_each_wrong_figure_is_named(name, key):
    history = copy.deepcopy(RICH)
    if isinstance(history[name][key], dict):
        history[name][key].popitem()
    else:
        history[name][key] += 1
    [difference] = ledger.differences(history)
    assert difference.startswith(f"{name}.{key}")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_it_exits_with_0_however_the_shell_has_saved_the_file(tmp_path, encoding):
    result = check(tmp_path, json.dumps(RICH).encode(encoding))
    assert result.returncode == 0
    assert "both ledgers agree" in result.stdout


def test_it_exits_with_1_if_the_admissions_are_left_out(tmp_path):
    statements = [statement for statement in RICH["statements"] if statement["type"] != "admission"]
    result = check(tmp_path, json.dumps(RICH | {"statements": statements}).encode())
    assert result.returncode == 1
    assert "ledger.grants: the node has" in result.stdout


@pytest.mark.parametrize(
    "text",
    ["", "[]", "{}", json.dumps(RICH)[:-9]]
    + [json.dumps(RICH | change) for change in ({"statements": [{"type": "gift"}]}, {"fee": 1e17}, {"fee": math.nan})],
    ids=len,
)
def test_it_exits_with_3_for_anything_but_a_whole_history(tmp_path, text):
    result = check(tmp_path, text.encode())
    assert result.returncode == 3
    assert "omerta node history --json" in result.stderr
