"""Recomputes all balances from `omerta node history --json`, and compares them with the node's.

    omerta node history --json | python3 -m omerta.ledger

It follows the five rules of docs/ledger.md and shares no code with the node. Signatures are taken as verified,
and so is the choice among terms that have begun, since that depends on whom the owner follows.
The exit status is 0 if both ledgers agree, 1 if one differs, and 3 if the input cannot be read.
This file needs only the standard library, so a copy of it runs too.
"""

import argparse
import itertools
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
_TYPES = {
    *("entry", "outcome", "testimony", "admission", "addition", "removal", "key-change", "seal"),
    *("member-list", "term", "sign-off", "opening", "batch", "follow"),
}


@dataclass(frozen=True)
class _Item:
    """What an entry takes from its account, with its fee, and gives to its payee."""

    payee: str
    cost: int
    pays: int


class _Witnesses:
    """Who has testified for what, and in which term. An export of release 0.5 has only the first term."""

    def __init__(self, history: Json) -> None:
        statements = {s["id"]: s for s in history["statements"] if _is_known(s)}
        self.terms: list[Json] = history.get("terms") or [{"prev": None, "witnesses": history["members"]["witnesses"]}]
        self._votes: defaultdict[str, set[tuple[str, str | None]]] = defaultdict(set)
        self._signed_off: defaultdict[str, set[str]] = defaultdict(set)
        for s in _complete(statements):
            term = s.get("term")
            if s["type"] == "sign-off":
                self._signed_off[s["term"]].update([s["witness"]] if s["whole"] else [])
                left = statements[statements[s["term"]]["prev"]]
                term = left["id"] if left["type"] == "term" else None
            for named in s["ids"] if s["type"] in ("testimony", "sign-off") else ():
                self._votes[named].add((s["witness"], term))

    def unbegun(self) -> list[Json]:
        return [
            term
            for before, term in itertools.pairwise(self.terms)
            if not term["forced"] and not _is_quorum(before, self._signed_off[term["id"]])
        ]

    def last_quorum(self, statement: str) -> int:
        """The place of the last term that has decided for it, or -1."""
        votes = self._votes.get(statement, set())
        for place, term in reversed(list(enumerate(self.terms))):
            name = term["id"] if term["prev"] else None
            if _is_quorum(term, {witness for witness, named in votes if named == name}):
                return place
        return -1

    def supporters(self, statement: str) -> int:
        """The present witnesses that have testified for it as a witness of any term on the path."""
        seats = {(each, term["id"] if term["prev"] else None) for term in self.terms for each in term["witnesses"]}
        voters = {witness for witness, _ in self._votes.get(statement, set()) & seats}
        return len(voters.intersection(self.terms[-1]["witnesses"]))


def _is_known(statement: Json) -> bool:
    if statement["type"] not in _TYPES:
        raise ValueError(f"statements of the type {statement['type']!r} need a newer checker")
    return True


def _is_quorum(term: Json, signers: set[str]) -> bool:
    return 3 * len(signers.intersection(term["witnesses"])) > 2 * len(term["witnesses"])


def _complete(statements: Mapping[str, Json]) -> Iterator[Json]:
    """A statement of office counts only with all that it needs."""
    lacking = {
        s["id"]: {*s.get("needs", ()), *(s["ids"] if s["type"] == "sign-off" else ())} for s in statements.values()
    }
    needed_by = defaultdict(list)
    for waiting, needs in lacking.items():
        for need in needs:
            needed_by[need].append(waiting)
    ready = [each for each, needs in lacking.items() if not needs]
    while ready:
        yield statements[done := ready.pop()]
        for waiting in needed_by[done]:
            lacking[waiting].remove(done)
            if not lacking[waiting]:
                ready.append(waiting)


def differences(history: Json) -> list[str]:
    """Where the node's ledger and firm ledger differ from those that its statements give."""
    found = [f"terms: {term['id']} lacks its sign-offs" for term in _Witnesses(history).unbegun()]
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
    witnesses = _Witnesses(history)
    sealed: dict[str, int] = {}
    for seniority, act in acts:
        for named in act["ids"] if act["type"] == "seal" else ():
            sealed.setdefault(named, seniority)

    def counts(s: Json) -> bool:
        return not firm or s["id"] in sealed or witnesses.last_quorum(s["id"]) == len(witnesses.terms) - 1

    winners = {slot: s for slot, s in _winners(history, witnesses, sealed).items() if counts(s)}
    funds = _created(history, base, [act for _, act in acts if not act.get("witnessed") or counts(act)])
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
        if s["type"] in ("admission", "removal", "key-change", "seal")
        or (s["type"] == "addition" and history.get("base") and s["total"] >= 0)
    }
    for seniority, head in enumerate(members["pinned"]):
        act, seen = acts.get(head), set()
        while act and act["steward"] == acts[head]["steward"] and act["id"] not in seen:
            seen.add(act["id"])
            yield seniority, act
            act = acts.get(act["prev"])
    yield from ((len(members["pinned"]), act) for act in acts.values() if act["steward"] == members["steward"])


def _created(history: Json, base: Json, acts: list[Json]) -> defaultdict[str, int]:
    """Rule 1: what admissions, the base and additions create for each account."""
    funds: defaultdict[str, int] = defaultdict(int)
    added: defaultdict[str, int] = defaultdict(int)
    for act in acts:
        if act["type"] == "admission":
            grant = act["grant"] if act.get("witnessed") else min(act["grant"], history["members"]["max_grant"])
            funds[act["member"]] = max(funds[act["member"]], grant)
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


def _winners(history: Json, witnesses: _Witnesses, sealed: Mapping[str, int]) -> dict[Slot, Json]:
    """Rule 3: a seal wins, then the latest quorum, then most of the present witnesses."""
    slots: defaultdict[Slot, list[Json]] = defaultdict(list)
    for s in history["statements"]:
        if s["type"] == "entry" and _is_valid(s):
            slots["next", s["account"], s["prev"]].append(s)
        elif s["type"] == "outcome":
            lock = s["lock"]
            if lock["kind"] == "lock" and _is_valid(lock) and 0 <= s["total"] <= lock["amount"]:
                slots["outcome", lock["account"], lock["id"]].append(s)

    def rank(s: Json) -> tuple[float, int, int, int, str]:
        tie = -s.get("total", 0), s["id"]
        if s["id"] in sealed:
            return sealed[s["id"]], 0, 0, *tie
        return math.inf, -witnesses.last_quorum(s["id"]), -witnesses.supporters(s["id"]), *tie

    return {slot: min(rivals, key=rank) for slot, rivals in slots.items()}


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
    requests: set[str] = set()  # the owner's ids that the chain has paid
    closed: dict[str, tuple[Json, int]] = {}  # each lock with an outcome, and what it has paid so far
    for lock in base["locks"]:
        if outcome := winners.get(("outcome", account, lock["id"])):
            closed[lock["id"]] = lock, max(lock["paid"], outcome["total"])
    for link in chain:
        entry = link["repeats"] or link
        payee, cost, pays = entry["payee"], 0, 0
        if entry["id"] in placed or entry.get("request") in requests:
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
        requests.update([entry["request"]] if entry.get("request") else [])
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
