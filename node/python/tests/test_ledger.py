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


def payment(name, prev, payee, request=None):
    fields = {"account": "ann", "kind": "pay", "amount": 30, "due": 0, "lock": "", "repeats": None}
    return {"type": "entry", "id": name, "prev": prev, "payee": payee, "request": request} | fields


def two_terms(*statements):
    """Ann was the only witness, and has handed over to four."""
    first = {"id": "list", "prev": None, "forced": False, "witnesses": ["ann"]}
    second = {"id": "second", "prev": "list", "forced": False, "witnesses": ["ann", "b", "c", "d"]}
    grant = {"type": "admission", "id": "grant", "steward": "ann", "prev": None, "member": "ann", "grant": 100}
    return {
        "fee": 0,
        "members": {"steward": "ann", "witnesses": second["witnesses"], "max_grant": 100, "pinned": []},
        "terms": [first, second],
        "statements": [
            {"type": "member-list"} | first,
            {"type": "term", "needs": ["list"]} | second,
            grant,
            *statements,
        ],
    }


def sign_off(*ids):
    return {"type": "sign-off", "id": "off", "witness": "ann", "term": "second", "whole": True, "ids": ids}


def vote(witness, named):
    return {"type": "testimony", "id": f"{witness} {named}", "witness": witness, "term": "second", "ids": [named]}


def test_a_former_quorum_wins_a_slot_but_only_the_present_one_makes_it_firm():
    rivals = payment("old", None, "b"), payment("new", None, "c"), vote("b", "new"), vote("c", "new")
    history = two_terms(*rivals, sign_off("old"))
    assert ledger.compute(history)["balances"] == {"ann": 70, "b": 30}
    assert ledger.compute(history, firm=True)["balances"] == {"ann": 100}
    history["statements"].append(vote("d", "new"))
    assert ledger.compute(history, firm=True)["balances"] == {"ann": 70, "c": 30}


@pytest.mark.parametrize(("ids", "found"), [((), []), (("withheld",), ["terms: second lacks its sign-offs"])])
def test_a_term_needs_sign_offs_with_all_that_they_name(ids, found):
    history = two_terms(sign_off(*ids))
    history |= {"ledger": ledger.compute(history), "firm": ledger.compute(history, firm=True)}
    assert ledger.differences(history) == found


def test_a_witnessed_admission_is_not_capped_and_is_firm_only_with_a_quorum():
    fields = {"id": "late", "steward": "ann", "prev": None, "member": "eve", "grant": 500, "witnessed": True}
    history = two_terms(sign_off(), {"type": "admission"} | fields, vote("b", "late"), vote("c", "late"))
    assert ledger.compute(history)["grants"] == 600
    assert ledger.compute(history, firm=True)["grants"] == 100
    history["statements"].append(vote("d", "late"))
    assert ledger.compute(history, firm=True)["grants"] == 600


def test_an_id_is_paid_once():
    history = two_terms(payment("1", None, "b", "invoice"), payment("2", "1", "c", "invoice"), payment("3", "2", "d"))
    assert ledger.compute(history)["balances"] == {"ann": 40, "b": 30, "d": 30}
