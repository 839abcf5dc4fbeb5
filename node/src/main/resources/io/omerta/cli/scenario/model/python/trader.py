"""Wins customers with the lowest price, then breaks their sessions off."""

from typing import Any

from omerta.sim import steer


def decide(figures: dict[str, Any]) -> dict[str, Any]:
    """Called every 30 days. Returns the settings to change; print(figures) shows what the group knows."""
    best_hours = max(float(figures["notes"] or 0), figures["sold_hours"])
    strikes = figures["day"] >= figures["settings"]["patience_days"]
    has_lost_customers = figures["sold_hours"] < best_hours / 2
    return {
        "price_basis": "lowest",
        "price_percent": 50 if has_lost_customers else 90,
        "failing_percent": 100 if strikes else 0,
        "extra_rentals": 1,
        "notes": str(best_hours),
    }


steer(decide)
