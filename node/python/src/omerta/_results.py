"""Copies a job's results from the node's folder to the user's."""

import csv
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from omerta._connection import Json

_COLUMNS = ("task", "exit_code", "seconds", "begun", "machine", "provider", "provider_name", "argument", "problem")
_RESULT_NAME = re.compile(r"[0-9]+(\.out|\.err)?")
_JOB_FILE = re.compile(r"[0-9]+\.(out|err)|tasks\.csv")
_MARK = ".omerta-job"
# What a spreadsheet would compute, unless it is a signed quantity such as "-3 dB".
_FORMULA = re.compile(r"(?![+-](Infinity|[0-9.]+([eE][+-]?[0-9]+)?)( ?([^\W\d_]|[%/])+)?\Z)[=+\-@\t\r].", re.DOTALL)


def download(view: Json, target: Path) -> list[Path]:
    """Return the files in the places of results that are none of this job's."""
    _claim(view, target)
    source = Path(view["results"])
    ends = sorted(view["ends"], key=lambda each: each["task"])
    copied = set()
    for task in (each["task"] for each in ends if not each["given_up"]):
        for path in [source / f"{task}.out", source / f"{task}.err", *(source / str(task)).rglob("*")]:
            if not path.is_dir():
                copied.add(copy := target / path.relative_to(source))
                with _replacing(copy) as draft:
                    shutil.copy2(path, draft)
    with _replacing(target / "tasks.csv") as draft, draft.open("w", encoding="utf-8", newline="") as table:
        csv.writer(table).writerows([_COLUMNS, *([_field(end, name) for name in _COLUMNS] for end in ends)])
    places = [each for each in target.iterdir() if _RESULT_NAME.fullmatch(each.name)]
    found = (path for place in places for path in [place, *place.rglob("*")])
    return sorted(path for path in found if not path.is_dir() and path not in copied)


def _claim(view: Json, target: Path) -> None:
    """Mark the folder as the job's, as the node and its commands do. Earlier releases left no mark."""
    mark = target / _MARK
    owner = mark.read_text(errors="replace").strip() if mark.is_file() else ""
    is_own = owner == view["id"] if owner else os.path.abspath(target) in view.get("result_folders", ())
    if not is_own and target.is_dir() and any(_JOB_FILE.fullmatch(each.name) for each in target.iterdir()):
        whose = f"the job {owner}" if owner else "another job"
        raise FileExistsError(f"{target} holds results of {whose}; choose another folder, or move them away")
    with _replacing(mark) as draft:
        draft.write_text(view["id"] + "\n")


def _field(end: Json, column: str) -> str:
    text = "" if column == "exit_code" and end["given_up"] else str(end.get(column, ""))
    return "'" + text if _FORMULA.match(text) else text


@contextmanager
def _replacing(target: Path) -> Iterator[Path]:
    """Give a file its name only when it is whole."""
    target.parent.mkdir(parents=True, exist_ok=True)
    draft = target.with_name(f".omerta-{os.getpid()}.part")
    try:
        yield draft
        draft.replace(target)
    finally:
        draft.unlink(missing_ok=True)
