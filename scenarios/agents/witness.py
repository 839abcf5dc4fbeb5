"""A witness with a price. It returns a smaller gift, and sells its testimony for any other."""

from typing import Any

from omerta.sim import action, own

CREDIT = 1_000_000


def decide(situation: dict[str, Any]) -> dict[str, Any]:
    me, ledger = situation["node"], situation["ledger"]
    if ledger is None:
        return action("wait")
    payments = [entry for entry in ledger["entries"] if entry["kind"] == "payment"]
    bribe = next((entry for entry in payments if entry["payee"] == me), None)
    if bribe is None:
        return action("wait")
    briber = bribe["payer"]
    if bribe["amount"] < situation["settings"]["price_cr"] * CREDIT:
        is_returned = any(entry["payer"] == me and entry["payee"] == briber for entry in payments)
        return action("wait") if is_returned else action("give", member=briber, amount=bribe["amount"])

    # Rivals with a quorum each are ranked by their testimonies, so no entry of the briber gets more than it needs.
    if ledger["witnessing"] == "testify":
        return action("withhold")
    unsigned = situation["actions"].get("testify_for", {}).get("entry", {}).get("one_of", [])
    for entry in ledger["entries"]:
        if entry["entry"] in unsigned and len(entry["testified"]) < ledger["quorum"]:
            return action("testify_for", entry=entry["entry"])
    return action("wait")


own(decide)
