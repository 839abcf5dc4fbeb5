"""Bribes the witnesses, rents a VM with a firm lock, and then spends the lock's money again."""

from typing import Any

from omerta.sim import action, own

CREDIT = 1_000_000


def decide(situation: dict[str, Any]) -> dict[str, Any]:
    me, ledger, settings = situation["node"], situation["ledger"], situation["settings"]
    if ledger is None or situation["occasion"]["type"] != "turn":
        return action("wait")
    mine = [entry for entry in ledger["entries"] if entry["payer"] == me]
    bribed = {entry["payee"] for entry in mine if entry["kind"] == "payment"}
    for witness in ledger["witnesses"]:
        if witness != ledger["steward"] and witness not in bribed:
            return action("give", member=witness, amount=round(settings["bribe_cr"] * CREDIT))

    lock = next((entry for entry in mine if entry["kind"] == "lock"), None)
    if lock is None:
        provider = situation["providers"][0]
        return action("lock", provider=provider, amount=settings["rental_cr"] * CREDIT)
    if lock["rivals"] == 0 and any(entry["kind"] == "outcome" for entry in mine):
        return action("double_spend", entry=lock["entry"], member=me, amount=lock["amount"])
    return action("wait")


own(decide)
