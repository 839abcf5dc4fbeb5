"""Finds the files that a model reads although Omerta has not recorded them."""

import os
import sys
from pathlib import Path
from typing import Any

_SYSTEM = ("/proc/", "/sys/", "/dev/", "/etc/", "/usr/lib/", "/usr/share/", os.path.dirname(os.__file__) + "/")
_PATHS_MAX = 10_000


class Inputs:
    """Watches imports and `open`. It does not see native libraries or child processes."""

    def __init__(self, recorded: list[str]) -> None:
        self._here = Path.cwd()
        self._known = [Path(name).resolve() for name in recorded] + [Path(__file__).resolve().parents[1]]
        self._opened: set[str] = set()
        self._examined: set[str] = set()
        self._unlisted: set[str] = set()
        self._modules = 0
        sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event == "open" and not isinstance(arguments[0], int) and not arguments[2] & os.O_CREAT:
            self._note(os.fsdecode(arguments[0]))

    def _note(self, name: str) -> None:
        is_installed = name.startswith(_SYSTEM) or "-packages/" in name or "/.cache/" in name or name.endswith(".pyc")
        if not is_installed and len(self._opened) < _PATHS_MAX:
            self._opened.add(name)

    def unlisted(self) -> list[str]:
        """Their paths from the working directory."""
        if self._modules != len(sys.modules):
            self._modules = len(sys.modules)
            for module in list(sys.modules.values()):
                self._note(str(getattr(module, "__dict__", {}).get("__file__") or ""))
        for name in self._opened - self._examined:
            self._examined.add(name)
            if os.path.isfile(name) and not any(map(Path(name).resolve().is_relative_to, self._known)):
                self._unlisted.add(os.path.relpath(name, self._here))
        return sorted(self._unlisted)


# From the import on, since models read data before they call serve.
_recorded = os.environ.get("OMERTA_PROGRAM_FILES")
INPUTS = None if _recorded is None else Inputs(_recorded.splitlines())
