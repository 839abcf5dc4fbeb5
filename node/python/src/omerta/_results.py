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
_JOB_FILE = re.compile(r"[0-9]+\.(out|err)|tasks\.csv")
_MARK = ".omerta-job"
# What a spreadsheet would compute, unless it is a signed quantity such as "-3 dB".
_FORMULA = re.compile(r"(?![+-](Infinity|[0-9.]+([eE][+-]?[0-9]+)?)( ?([^\W\d_]|[%/])+)?\Z)[=+\-@\t\r].", re.DOTALL)


def download(view: Json, target: Path) -> list[Path]:
    """Return the files from before a retry that have moved to `earlier`."""
    _claim(view, target)
    source = Path(view["results"])
    ends = sorted(view["ends"], key=lambda each: each["task"])
    moved = []
    for task in (each["task"] for each in ends if not each["given_up"]):
        moved += _set_aside(source, target, task)
        for path in [*(source / str(task)).rglob("*"), source / f"{task}.err", source / f"{task}.out"]:
            if not path.is_dir():
                with _replacing(target / path.relative_to(source)) as draft:
                    shutil.copy2(path, draft)
    with _replacing(target / "tasks.csv") as draft, draft.open("w", encoding="utf-8", newline="") as table:
        csv.writer(table).writerows([_COLUMNS, *([_field(end, name) for name in _COLUMNS] for end in ends)])
    return moved


def _set_aside(source: Path, target: Path, task: int) -> list[Path]:
    """Move the files that only a task's earlier result has. The time of TASK.out tells it from the present one."""
    old, new = (folder / f"{task}.out" for folder in (target, source))
    if not old.exists() or old.stat().st_mtime_ns // 10**6 == new.stat().st_mtime_ns // 10**6:
        return []
    names = sorted(path.relative_to(target) for path in (target / str(task)).rglob("*") if not path.is_dir())
    moved = []
    for name in (name for name in names if not (source / name).is_file()):
        (aside := target / "earlier" / name).parent.mkdir(parents=True, exist_ok=True)
        moved.append((target / name).replace(aside))
    return moved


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
