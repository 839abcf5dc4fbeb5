"""Arguments as callers write them, converted to the units of the local API."""

import math
import shlex
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal, InvalidOperation
from typing import TypedDict

from omerta._connection import Json

Credits = Decimal | float | str
_NUMBER_MAX = 2_000_000_000


class VMOptions(TypedDict, total=False):
    """The options of `omerta machine request`, with the same defaults."""

    image: str
    cpus: int
    memory_mib: int
    disk_mib: int
    minutes: float
    price_max: Credits
    providers: Sequence[str]
    allow: Sequence[str]
    accelerated: bool


def machine(options: VMOptions) -> Json:
    known = VMOptions.__annotations__
    if unknown := options.keys() - known:
        raise TypeError(f"unknown option {min(unknown)!r}; the options of a VM are {', '.join(known)}")
    fields = {
        "image": options.get("image", "small"),
        "cpus": whole("cpus", options.get("cpus", 1)),
        "memory_bytes": whole("memory_mib", options.get("memory_mib", 512)) << 20,
        "scratch_bytes": whole("disk_mib", options.get("disk_mib", 0)) << 20,
        "seconds": seconds("minutes", options.get("minutes", 60), 60),
        "from": words(options.get("providers", ())),
        "allow": words(options.get("allow", ())),
    }
    if "accelerated" in options:
        fields["accelerated"] = options["accelerated"]
    if "price_max" in options:
        fields["micros_per_hour_max"] = micros("price_max", options["price_max"])
    return fields


def whole(name: str, value: int) -> int:
    if not isinstance(value, int) or not 0 <= value <= _NUMBER_MAX:
        raise ValueError(f"{name} must be an integer from 0 to {_NUMBER_MAX}, not {value!r}")
    return value


def seconds(name: str, value: float, unit_seconds: int = 1) -> int:
    if not isinstance(value, int | float) or not 0 < value <= _NUMBER_MAX:
        raise ValueError(f"{name} must be a number above 0 and up to {_NUMBER_MAX}, not {value!r}")
    return math.ceil(value * unit_seconds)


def micros(name: str, credits: Credits) -> int:
    """Convert a limit, rounding down."""
    with suppress(InvalidOperation):
        if 0 <= (amount := Decimal(str(credits))) <= _NUMBER_MAX:
            return int(amount * 1_000_000)
    raise ValueError(f"{name} must be a number of credits from 0 to {_NUMBER_MAX}, not {credits!r}")


def amount(name: str, credits: Credits) -> str:
    """Convert a payment. The node refuses one that would have to be rounded."""
    micros(name, credits)
    return f"{Decimal(str(credits)):f}"


def words(value: Sequence[str]) -> list[str]:
    return [value] if isinstance(value, str) else list(value)


def shell_line(command: Sequence[str]) -> str:
    return command if isinstance(command, str) else shlex.join(command)
