"""The entry point of the client."""

import os
import uuid
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from pathlib import Path
from typing import Unpack

from omerta import _options
from omerta._connection import (
    API_VERSION,
    Connection,
    Json,
    NodeUnavailableError,
    OmertaError,
    ask,
    left_out,
    provider_names,
)
from omerta._image import Image, image
from omerta._job import Job, JobOptions, submission
from omerta._options import Credits, VMOptions
from omerta._pool import Pool
from omerta._traffic import Traffic, traffic
from omerta._vm import VM


@dataclass(frozen=True)
class Complaint:
    """A member's claim that a provider broke a session off without notice. It may be false.

    `weight` is from 0 to 1. It is 0 if the node does not believe the accuser, and for its `own` complaint.
    """

    accuser_id: str
    accuser_name: str
    at: datetime
    weight: float
    own: bool


@dataclass(frozen=True)
class Offer:
    """What a provider rents out: `available` VMs of up to this size.

    `provider` is its key. `provider_id` and `provider_name` are the same in all answers, and `providers` takes either.
    The node asks the offer of `rank` 1 first, and `rank_reason` says why.
    `seconds_max` is the longest time that can be had now, or None if renewals have no end.
    """

    provider: str
    available: int
    cpus: int
    memory_mib: int
    credits_per_hour: Decimal
    provider_id: str = ""
    provider_name: str = ""
    rank: int = 0
    rank_reason: str = ""
    complaints: tuple[Complaint, ...] = ()
    accelerated: bool = False
    seconds_max: int | None = None


@dataclass(frozen=True)
class Rental:
    """A current or recent rental. `state` is locking, locked, running, settling or over.

    `credits_paid` is its cost so far.
    """

    id: str
    provider: str
    state: str
    credits_paid: Decimal
    problem: str
    provider_id: str = ""
    provider_name: str = ""
    traffic: Traffic = field(default_factory=Traffic)


class Node:
    """The running node whose folder is `data`, by default OMERTA_DATA or ~/.omerta."""

    def __init__(self, data: str | os.PathLike[str] | None = None) -> None:
        folder = Path(data or os.environ.get("OMERTA_DATA") or "~/.omerta")
        self._socket = folder.expanduser().absolute() / "admin" / "machines"
        try:
            ask(self._socket, "version")
        except NodeUnavailableError:
            raise
        except OmertaError as error:
            raise OmertaError(
                f"this client needs local API {API_VERSION}; upgrade and restart the node ({error})"
            ) from error

    def status(self) -> Json:
        """Return the fields of `omerta node status --json`."""
        return ask(self._socket, "status")

    def wallet(self) -> Json:
        """Return the fields of `omerta node wallet --json`. Credits are decimal strings."""
        return ask(self._socket, "wallet")

    def history(self) -> Iterator[Json]:
        """Yield all payments and rentals of this node's account, the newest first, as `wallet` lists the latest."""
        page: Json = {"next": ""}
        while "next" in page:
            page = ask(self._socket, "history", **{"from": page["next"]})
            yield from page["payments"]

    def pay(self, peer: str, credits: Credits, *, id: str | None = None) -> Json:
        """Pay a peer, and return the fields of `omerta node pay --json`. Calls with the same `id` pay only once.

        Unless `state` is "paid", the payment may still take effect: repeat it only with the answer's `id`.
        """
        if id is not None and not id.strip():
            raise ValueError("id is empty; name the payment, or leave it out")
        amount = _options.amount("credits", credits)
        name = id or str(uuid.uuid4())
        try:
            return ask(self._socket, "pay", peer=peer, amount=amount, id=name) | {"id": name}
        except BaseException as error:
            error.add_note(f"to pay at most once, repeat this call with id={name!r}")
            raise

    def offers(self) -> list[Offer]:
        """Ask the reachable providers for their offers, cheapest first."""
        return [
            Offer(
                each["provider"],
                each["free"],
                each["cpus"],
                each["memory_bytes"] >> 20,
                Decimal(each["credits_per_hour"]),
                *provider_names(each),
                accelerated=each.get("accelerated", False),
                seconds_max=each.get("seconds_max"),
                rank=each.get("rank", 0),
                rank_reason=each.get("rank_reason", ""),
                complaints=tuple(
                    Complaint(
                        one["accuser_id"],
                        one["accuser_name"],
                        datetime.fromisoformat(one["at"]),
                        one["weight"],
                        one["own"],
                    )
                    for one in each.get("complaints", ())
                ),
            )
            for each in ask(self._socket, "offers")["offers"]
        ]

    def images(self) -> list[str]:
        """Return the names of the stored images."""
        return [each["name"] for each in ask(self._socket, "images")["images"]]

    def image(self, name: str) -> Image:
        """Say what an image contains. A container image, such as "python:3-slim", is pulled unless it is stored."""
        stored = {each["name"]: each for each in ask(self._socket, "images")["images"]}
        return image(stored.get(name) or ask(self._socket, "pull_image", name=name))

    def remove_image(self, name: str) -> None:
        """Delete an image from which no VM runs. A job that waits for VMs can then start none."""
        ask(self._socket, "remove_image", name=name)

    def rentals(self) -> list[Rental]:
        """Return the node's rentals, including those that ended in the last day."""
        return [
            Rental(
                each["id"],
                each["provider"],
                each["state"],
                Decimal(each["credits_paid"]),
                each["problem"],
                *provider_names(each),
                traffic=traffic(each),
            )
            for each in ask(self._socket, "list")["machines"]
        ]

    def rent(self, *, network: str = "", **options: Unpack[VMOptions]) -> VM:
        """Rent a VM and wait for it to boot. The node releases it when the object or this program is gone."""
        holder = Connection(self._socket, "request", lent=True, network=network, **_options.machine(options))
        try:
            return VM(self._socket, holder.result(), holder)
        except BaseException:
            holder.close()
            raise

    def vm(self, id: str) -> VM:
        """Find a running VM by the start of its id."""
        return VM(self._socket, ask(self._socket, "find", id=id))

    def submit(self, command: str | Sequence[str], **options: Unpack[JobOptions]) -> Job:
        """Start a batch job. It goes on when this program ends."""
        view = ask(self._socket, "job_submit", **submission(command, options))
        return Job(self._socket, view["id"], left_out(view))

    def job(self, id: str) -> Job:
        """Find a job by the start of its id."""
        return Job(self._socket, ask(self._socket, "job", id=id)["id"])

    def jobs(self) -> list[Job]:
        """Return the jobs of the last 30 days, in the order in which they were submitted."""
        jobs = ask(self._socket, "job_list")["jobs"]
        return [Job(self._socket, each["id"]) for each in jobs]

    def pool(
        self,
        command: str | Sequence[str],
        *,
        budget: Credits,
        setup: str = "",
        env: Mapping[str, str] | None = None,
        **options: Unpack[VMOptions],
    ) -> Pool:
        """Start an empty pool. The node renews and replaces its VMs until `budget` credits are spent."""
        holder = Connection(
            self._socket,
            "pool",
            line=_options.shell_line(command),
            micros_max=_options.micros("budget", budget),
            plan={"setup": setup, "env": dict(env or {})},
            machine=_options.machine(options),
        )
        try:
            return Pool(self._socket, holder)
        except BaseException:
            holder.close()
            raise
