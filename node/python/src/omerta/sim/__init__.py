"""Write the nodes of a simulation in Python, run scenarios and sweeps, and read their tables.

A model subclasses `Node` and ends with `serve`; a trader is a function for `steer`, and an agent one for `own`.
A script or notebook calls `run` or `sweep`; an optimiser keeps a `Session`.
"""

from omerta.sim._node import Node, Timer
from omerta.sim._result import Result, Trial
from omerta.sim._run import Session, run, sweep
from omerta.sim._serve import serve
from omerta.sim._storage import TORN, Storage
from omerta.sim._trader import action, own, steer
from omerta.sim._worker import SimulationError

__all__ = [
    "TORN",
    "Node",
    "Result",
    "Session",
    "SimulationError",
    "Storage",
    "Timer",
    "Trial",
    "action",
    "own",
    "run",
    "serve",
    "steer",
    "sweep",
]
