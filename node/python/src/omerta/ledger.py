"""Recomputes all balances from `omerta node history --json`, and compares them with the node's.

    omerta node history --json | python3 -m omerta.ledger

It follows the five rules of docs/money.md and shares no code with the node. Signatures are taken as verified.
The exit status is 0 if both ledgers agree, 1 if one differs, and 3 if the input cannot be read.
This file needs only the standard library, so a copy of it runs too.
"""

import argparse
import json
import math
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

__all__ = ["compute", "differences"]

Json = Mapping[str, Any]
Slot = tuple[str, str, str | None]  # "next" or "outcome", the account, and the previous entry or the lock

_SHOWN_MAX = 20


@dataclass(frozen=True)
class _Item:
    """What an entry takes from its account, with its fee, and gives to its payee."""

    payee: str
    cost: int
    pays: int


def differences(history: Json) -> list[str]:
    """Where the node's ledger and firm ledger differ from those that its statements give."""
    found = []
    for name in ("ledger", "firm"):
        claimed = history[name]
        for key, right in compute(history, firm=name == "firm").items():
            if isinstance(right, dict):
                absent = 0 if key == "balances" else None
                pairs = [
                    (f"{key}[{account}]", claimed[key].get(account, absent), right.get(account, absent))
                    for account in sorted({*right, *claimed[key]})
                ]
            else:
                pairs = [(key, claimed[key], right)]
            found += [f"{name}.{what}: the node has {a}, the statements give {b}" for what, a, b in pairs if a != b]
    return found


def compute(history: Json, *, firm: bool = False) -> dict[str, Any]:
    """The ledger or the firm ledger, in the form of the key `ledger`. Amounts are micro-credits."""
    base = history.get("base") or {"accounts": [], "locks": []}
    acts = list(_acts_in_force(history))
    winners = _winners(history, acts, firm)
    funds = _created(history, base, acts)
    grants = sum(funds.values())

    # An open lock of the base burns no fee and never waits. It pays only what its outcome adds.
    withheld = 0
    for lock in base["locks"]:
        outcome = winners.get(("outcome", lock["account"], lock["id"]))
        pays = max(0, outcome["total"] - lock["paid"]) if outcome else 0
        cost = pays if outcome else lock["amount"] - lock["paid"]
        funds[lock["account"]] -= cost
        funds[lock["payee"]] += pays
        withheld += cost - pays

    chains = {
        account: list(_chain(account, winners)) for kind, account, prev in winners if (kind, prev) == ("next", None)
    }
    items = {account: list(_items(chain, winners, base, history["fee"])) for account, chain in chains.items()}
    counted = _clear(funds, items)
    withheld += sum(item.cost - item.pays for account, chain in items.items() for item in chain[: counted[account]])
    return {
        "balances": {account: amount for account, amount in funds.items() if amount},
        "heads": {account: chain[-1]["id"] for account, chain in chains.items()},
        "counted": counted,
        "locks_and_fees": withheld,
        "grants": grants,
    }


def _acts_in_force(history: Json) -> Iterator[tuple[int, Json]]:
    """Rule 2: the chains that lead to pinned heads, then all of the present steward, each act with its seniority."""
    members = history["members"]
    acts = {
        s["id"]: s
        for s in history["statements"]
        if s["type"] in ("admission", "seal") or (s["type"] == "addition" and history.get("base") and s["total"] >= 0)
    }
    for seniority, head in enumerate(members["pinned"]):
        act, seen = acts.get(head), set()
        while act and act["steward"] == acts[head]["steward"] and act["id"] not in seen:
            seen.add(act["id"])
            yield seniority, act
            act = acts.get(act["prev"])
    yield from ((len(members["pinned"]), act) for act in acts.values() if act["steward"] == members["steward"])


def _created(history: Json, base: Json, acts: list[tuple[int, Json]]) -> defaultdict[str, int]:
    """Rule 1: what admissions, the base and additions create for each account."""
    funds: defaultdict[str, int] = defaultdict(int)
    added: defaultdict[str, int] = defaultdict(int)
    for _, act in acts:
        if act["type"] == "admission":
            funds[act["member"]] = max(funds[act["member"]], min(act["grant"], history["members"]["max_grant"]))
        elif act["type"] == "addition":
            added[act["member"]] = max(added[act["member"]], act["total"])
    for opening in base["accounts"]:
        funds[opening["account"]] = opening["balance"] + max(0, funds[opening["account"]] - opening["grant_had"])
    for lock in base["locks"]:
        funds[lock["account"]] += lock["amount"] - lock["paid"]
    for member, total in added.items():
        funds[member] += total
    return funds


def _is_valid(entry: Json) -> bool:
    origin = entry["repeats"]
    if entry["kind"] != "repeat":
        return bool(entry["amount"] >= 0 and origin is None)
    return bool(
        origin and origin["account"] == entry["account"] and origin["kind"] in ("pay", "lock") and _is_valid(origin)
    )


def _winners(history: Json, acts: list[tuple[int, Json]], firm: bool) -> dict[Slot, Json]:
    """Rule 3. The firm ledger has only winners with a seal, or with the testimony of over two thirds."""
    witnesses = set(history["members"]["witnesses"])
    slots: defaultdict[Slot, list[Json]] = defaultdict(list)
    votes: defaultdict[str, set[str]] = defaultdict(set)
    for s in history["statements"]:
        if s["type"] == "testimony":
            for named in s["ids"] if s["witness"] in witnesses else ():
                votes[named].add(s["witness"])
        elif s["type"] == "entry":
            if _is_valid(s):
                slots["next", s["account"], s["prev"]].append(s)
        elif s["type"] == "outcome":
            lock = s["lock"]
            if lock["kind"] == "lock" and _is_valid(lock) and 0 <= s["total"] <= lock["amount"]:
                slots["outcome", lock["account"], lock["id"]].append(s)
        elif s["type"] not in ("admission", "addition", "seal"):
            raise ValueError(f"statements of the type {s['type']!r} need a newer checker")
    sealed: dict[str, int] = {}
    for seniority, act in acts:
        for named in act["ids"] if act["type"] == "seal" else ():
            sealed.setdefault(named, seniority)

    def rank(s: Json) -> tuple[float, int, int, str]:
        testimonies = 0 if s["id"] in sealed else len(votes[s["id"]])
        return sealed.get(s["id"], math.inf), -testimonies, -s.get("total", 0), s["id"]

    needed = 2 * len(witnesses) // 3 + 1 if firm else 0
    best = {slot: min(rivals, key=rank) for slot, rivals in slots.items()}
    return {slot: s for slot, s in best.items() if s["id"] in sealed or len(votes[s["id"]]) >= needed}


def _chain(account: str, winners: Mapping[Slot, Json]) -> Iterator[Json]:
    previous, seen = None, set()
    while (entry := winners.get(("next", account, previous))) and entry["id"] not in seen:
        previous = entry["id"]
        seen.add(previous)
        yield entry


def _items(chain: list[Json], winners: Mapping[Slot, Json], base: Json, fee: int) -> Iterator[_Item]:
    """Rule 4: what each entry of a winning chain costs and pays."""
    account = chain[0]["account"]
    placed = {lock["id"] for lock in base["locks"]}
    closed: dict[str, tuple[Json, int]] = {}  # each lock with an outcome, and what it has paid so far
    for lock in base["locks"]:
        if outcome := winners.get(("outcome", account, lock["id"])):
            closed[lock["id"]] = lock, max(lock["paid"], outcome["total"])
    for link in chain:
        entry = link["repeats"] or link
        payee, cost, pays = entry["payee"], 0, 0
        if entry["id"] in placed:
            pass
        elif entry["kind"] == "pay":
            cost = pays = entry["amount"]
        elif entry["kind"] == "lock":
            cost = entry["amount"]
            if outcome := winners.get(("outcome", account, entry["id"])):
                cost = pays = outcome["total"]
                closed[entry["id"]] = entry, pays
        elif entry["kind"] == "top-up" and entry["lock"] in closed:
            lock, so_far = closed[entry["lock"]]
            payee = lock["payee"]
            cost = pays = max(0, min(entry["amount"], lock["amount"]) - so_far)
            closed[entry["lock"]] = lock, so_far + pays
        placed.add(entry["id"])
        yield _Item(payee, cost + fee, pays)


def _clear(funds: defaultdict[str, int], items: Mapping[str, list[_Item]]) -> dict[str, int]:
    """Rule 5: books all into `funds`, then takes back the last entries of overdrawn accounts. Returns the counts."""
    counted = {account: len(chain) for account, chain in items.items()}
    for account, chain in items.items():
        for item in chain:
            funds[account] -= item.cost
            funds[item.payee] += item.pays
    short = [account for account, amount in funds.items() if amount < 0]
    while short:
        account = short.pop()
        while funds[account] < 0:
            counted[account] -= 1
            item = items[account][counted[account]]
            funds[account] += item.cost
            funds[item.payee] -= item.pays
            short.append(item.payee)
    return counted


def _refuse_fraction(text: str) -> None:
    """Tools that read numbers as floats round large amounts, which must not look like a fault of the node."""
    raise ValueError(f"{text} is no whole number")


def main(arguments: list[str] | None = None) -> int:
    parser = argparse.ArgumentParser(
        prog="python3 -m omerta.ledger", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("file", nargs="?", default="-", help="the exported history (default: standard input)")
    file = parser.parse_args(arguments).file
    if file == "-" and sys.stdin.isatty():
        print('name a file, or run "omerta node history --json | python3 -m omerta.ledger"', file=sys.stderr)
        return 3
    try:
        content = sys.stdin.buffer.read() if file == "-" else Path(file).read_bytes()
        history = json.loads(content, parse_float=_refuse_fraction, parse_constant=_refuse_fraction)
        del content
        found = differences(history)
    except OSError as error:
        print(f"{file}: {error.strerror}", file=sys.stderr)
        return 3
    except MemoryError:
        print("the history does not fit into memory; check it on a larger computer", file=sys.stderr)
        return 3
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError) as error:
        why = f"the key {error} is missing" if isinstance(error, KeyError) else error
        name = "the input" if file == "-" else file
        print(f'{name} is no whole history ({why}); write one with "omerta node history --json"', file=sys.stderr)
        return 3
    for line in found[:_SHOWN_MAX]:
        print(line)
    verdict = f"differences: {len(found)}" if found else "both ledgers agree with them"
    print(f"statements: {len(history['statements'])}; {verdict}")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
