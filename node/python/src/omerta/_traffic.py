"""Where a rented VM has gone."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Destination:
    """A port that a VM has used. `name` is what it looked up for the address, or empty.

    `contacts` counts connection attempts for the `protocol` tcp, and datagrams sent for udp.
    """

    address: str
    port: int
    protocol: str
    name: str
    contacts: int
    sent_bytes: int
    received_bytes: int


@dataclass(frozen=True)
class Traffic:
    """Up to 64 `destinations`, with most bytes first. The two sums also cover those that did not fit.

    `refused` has the addresses and names that were closed to the VM, with the number of attempts.
    """

    destinations: tuple[Destination, ...] = ()
    sent_bytes: int = 0
    received_bytes: int = 0
    refused: Mapping[str, int] = field(default_factory=dict, hash=False)


def traffic(rental: Mapping[str, Any]) -> Traffic:
    """Read one entry of the node's list of rentals."""
    listed = rental.get("destinations", ())
    counts = [*listed, rental.get("other_destinations", {})]
    return Traffic(
        tuple(Destination(*(each[name] for name in Destination.__dataclass_fields__)) for each in listed),
        sum(each.get("sent_bytes", 0) for each in counts),
        sum(each.get("received_bytes", 0) for each in counts),
        rental.get("refused_places", {}),
    )
