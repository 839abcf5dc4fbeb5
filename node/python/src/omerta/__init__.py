"""Rent VMs through the Omerta node on this computer.

`omerta.aio` does the same with asyncio, `omerta.dask` runs Dask on them, and `omerta.sim` simulates.
"""

from omerta._connection import NodeUnavailableError, OmertaError, VMLostError
from omerta._image import Image
from omerta._job import Job, JobOptions, JobStatus, ProviderSummary, TaskResult, TaskRow
from omerta._node import Complaint, Node, Offer, Rental
from omerta._options import Credits, VMOptions
from omerta._pool import Pool, PoolStatus
from omerta._streams import Output
from omerta._traffic import Destination, Traffic
from omerta._vm import VM, CommandError, Process, Result

__version__ = "0.6.0"

__all__ = [
    "VM",
    "CommandError",
    "Complaint",
    "Credits",
    "Destination",
    "Image",
    "Job",
    "JobOptions",
    "JobStatus",
    "Node",
    "NodeUnavailableError",
    "Offer",
    "OmertaError",
    "Output",
    "Pool",
    "PoolStatus",
    "Process",
    "ProviderSummary",
    "Rental",
    "Result",
    "TaskResult",
    "TaskRow",
    "Traffic",
    "VMLostError",
    "VMOptions",
]
