"""Reads a run folder; see docs/results.md."""

import csv
import gzip
import importlib
import json
import os
from functools import cached_property
from pathlib import Path
from typing import Any, Literal

_TEXT_COLUMNS = (
    "metric",
    "quantity",
    "label",
    "unit",
    "scenario",
    "variant",
    "chart",
    "series",
    "x_unit",
    "y_unit",
    "group",
)


def _pandas() -> Any:
    try:
        return importlib.import_module("pandas")
    except ImportError:
        return None


def _cell(column: str, text: str) -> str | float | None:
    if text and column not in _TEXT_COLUMNS:
        for number in (int, float):
            try:
                return number(text)
            except ValueError:
                continue
    return text or None


def _frame(rows: list[dict[str, Any]]) -> Any:
    pandas = _pandas()
    return pandas.DataFrame(rows) if pandas else rows


class Result:
    """A run folder. Tables are data frames if pandas is installed, and otherwise lists of dictionaries."""

    def __init__(self, folder: str | os.PathLike[str]) -> None:
        self.folder = Path(folder).resolve()
        self.summary: dict[str, Any] = json.loads((self.folder / "summary.json").read_bytes())
        self.outcome: Literal["held", "violated", "inconclusive"] = self.summary["outcome"].lower()

    def __repr__(self) -> str:
        return f"<Result {self.outcome}: {self.folder}>"

    @cached_property
    def metrics(self) -> Any:
        """A row per metric and replication, with a column for each swept key."""
        return self.table("metrics")

    @cached_property
    def estimates(self) -> Any:
        """A row per metric: its mean over replications as `value`, and the confidence interval `low` to `high`."""
        return _frame(self.summary["metrics"])

    @cached_property
    def verdicts(self) -> Any:
        """A row per property and expectation."""
        return _frame(self.summary["verdicts"])

    @cached_property
    def warnings(self) -> list[str]:
        """The warnings of the report, such as a setting without effect."""
        notes = json.loads((self.folder / "result.json").read_bytes())["result"]["notes"]
        return [note.removeprefix("Warning: ") for note in notes if note.startswith("Warning: ")]

    @cached_property
    def warnings_by_id(self) -> dict[str, list[str]]:
        """The messages of all warnings by their stable ids, such as `unused_setting`; see docs/results.md."""
        if "warnings" not in self.summary:  # a run of release 0.4 or earlier
            return {"unclassified": self.warnings} if self.warnings else {}
        by_id: dict[str, list[str]] = {}
        for warning in self.summary["warnings"]:
            by_id.setdefault(warning["id"], []).append(warning["message"])
        return by_id

    def table(self, name: str) -> Any:
        """A table by its file name without extensions, such as `series` or `samples-latency`.

        A sweep has those of its points, with a column for `point` and for each axis.
        """
        files = {file.name.partition(".csv")[0]: file for file in self.folder.glob("*.csv*")}
        if name not in files:
            raise KeyError(f"{self.folder} has no table {name!r}, only {sorted(files)}")
        file = files[name]
        if pandas := _pandas():
            texts = dict.fromkeys(_TEXT_COLUMNS, str)
            return pandas.read_csv(file, dtype=texts, keep_default_na=False, na_values="")
        with (gzip.open if file.suffix == ".gz" else open)(file, "rt", encoding="utf-8", newline="") as lines:
            return [{column: _cell(column, text) for column, text in row.items()} for row in csv.DictReader(lines)]
