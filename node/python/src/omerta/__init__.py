"""Rent VMs through the Omerta node on this computer. `omerta.dask` runs Dask on them; `omerta.sim` simulates."""

from omerta._connection import NodeUnavailableError, OmertaError, VMLostError
from omerta._job import Job, JobOptions, JobStatus, ProviderSummary, TaskResult
from omerta._node import Complaint, Node, Offer, Rental
from omerta._options import Credits, VMOptions
from omerta._pool import Pool, PoolStatus
from omerta._traffic import Destination, Traffic
from omerta._vm import VM, CommandError, Result

__version__ = "0.5.0"

__all__ = [
    "VM",
    "CommandError",
    "Complaint",
    "Credits",
    "Destination",
    "Job",
    "JobOptions",
    "JobStatus",
    "Node",
    "NodeUnavailableError",
    "Offer",
    "OmertaError",
    "Pool",
    "PoolStatus",
    "ProviderSummary",
    "Rental",
    "Result",
    "TaskResult",
    "Traffic",
    "VMLostError",
    "VMOptions",
]
