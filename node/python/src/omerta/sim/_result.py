"""Reads a summary or a run folder; see docs/results.md."""

import csv
import difflib
import gzip
import importlib
import json
import math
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
    "baseline",
    "factor",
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


class Trial:
    """The summary of a run. Tables are data frames if pandas is installed, and otherwise lists of dictionaries."""

    def __init__(self, summary: dict[str, Any]) -> None:
        self.summary = summary
        self.outcome: Literal["held", "violated", "inconclusive"] = summary["outcome"].lower()

    def __repr__(self) -> str:
        return f"<Trial {self.outcome}: {self.summary['scenario']}>"

    def mean(self, metric: str) -> float:
        """The mean of a metric over the replications, or NaN if none observed it. A variant's is `variant/metric`."""
        means = {row["name"]: row["value"] for row in self.summary["metrics"]}
        if metric not in means:
            near = difflib.get_close_matches(metric, means) or sorted(means)
            hint = f"try one of {near}" if near else "a sweep has them in `points` and `outputs`"
            raise KeyError(f"the run has no metric {metric!r}; {hint}")
        return math.nan if means[metric] is None else float(means[metric])

    @cached_property
    def estimates(self) -> Any:
        """A row per metric: its mean over replications as `value`, and the confidence interval `low` to `high`."""
        return _frame(self.summary["metrics"])

    @cached_property
    def verdicts(self) -> Any:
        """A row per property and expectation."""
        return _frame(self.summary["verdicts"])

    @cached_property
    def differences(self) -> Any:
        """With `compare`: a row per variant and metric, and per point of a sweep, with the paired difference."""
        return self._summarised("differences")

    @cached_property
    def warnings(self) -> list[str]:
        """Its warnings, such as a setting without effect."""
        return [warning["message"] for warning in self.summary["warnings"]]

    @cached_property
    def warnings_by_id(self) -> dict[str, list[str]]:
        """The messages of all warnings by their stable ids, such as `unused_setting`; see docs/results.md."""
        if "warnings" not in self.summary:  # a run of release 0.4 or earlier
            return {"unclassified": self.warnings} if self.warnings else {}
        by_id: dict[str, list[str]] = {}
        for warning in self.summary["warnings"]:
            by_id.setdefault(warning["id"], []).append(warning["message"])
        return by_id

    def _summarised(self, name: str) -> Any:
        return _frame(self.summary.get("tables", {}).get(name, []))


class Result(Trial):
    """A run folder. A table that the run has no use for, such as `indices` of a grid, is empty."""

    def __init__(self, folder: str | os.PathLike[str]) -> None:
        self.folder = Path(folder).resolve()
        super().__init__(json.loads((self.folder / "summary.json").read_bytes()))

    def __repr__(self) -> str:
        return f"<Result {self.outcome}: {self.folder}>"

    @cached_property
    def metrics(self) -> Any:
        """A row per metric and replication, with a column for each swept key."""
        return self.table("metrics")

    @cached_property
    def points(self) -> Any:
        """Of a grid or Latin hypercube: a row per point, variant and leading metric, with its mean and interval."""
        return self._summarised("points")

    @cached_property
    def outputs(self) -> Any:
        """Of a sweep: a row per point, variant and replication, with a column for every metric."""
        return self.table("outputs")

    @cached_property
    def indices(self) -> Any:
        """Of a sweep with a `method`: a row per metric, variant, factor and index."""
        return self._summarised("indices")

    @cached_property
    def impossible(self) -> Any:
        """Of a sweep: the points that were left out, each with the reason."""
        return self._summarised("impossible")

    @cached_property
    def warnings(self) -> list[str]:
        """The warnings of the report, such as a setting without effect."""
        notes = json.loads((self.folder / "result.json").read_bytes())["result"]["notes"]
        return [note.removeprefix("Warning: ") for note in notes if note.startswith("Warning: ")]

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
