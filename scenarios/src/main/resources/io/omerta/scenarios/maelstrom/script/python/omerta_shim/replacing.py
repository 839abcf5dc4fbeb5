"""How the other modules change the standard library."""

import os
import traceback
from collections.abc import Callable
from typing import NoReturn

from . import wire


def replace(owner: object, **attributes: object) -> None:
    """Sets those attributes that the owner has on this system."""
    for name, value in attributes.items():
        if hasattr(owner, name):
            setattr(owner, name, value)


def nothing(*_: object, **__: object) -> None:
    pass


def refusal(deed: str, way_out: str) -> Callable[..., NoReturn]:
    return lambda *_, **__: wire.refuse(deed, way_out)


def refuse_if_ours(error: BaseException | None) -> None:
    """An uncaught error is no fault of the node if this computer or a replacement lacks something."""
    if isinstance(error, MemoryError):
        wire.fail("UNSUPPORTED", "needs more memory than this computer gives it; look for a leak, or shorten the run")
    if isinstance(error, AttributeError):
        is_ours = type(getattr(error, "obj", None)).__module__.startswith("omerta_shim")
    else:
        frames = traceback.extract_tb(error.__traceback__) if isinstance(error, TypeError) else []
        is_ours = any(frame.filename.startswith(os.path.dirname(__file__)) for frame in frames[-1:])
    if is_ours:
        wire.refuse("makes a call", "see the end of standard error, and use a more common form of that call")
