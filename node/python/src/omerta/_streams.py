"""The output of a background command or a task, read in pieces."""

import base64
import codecs
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Literal

from omerta._connection import Json


@dataclass(frozen=True)
class Output:
    """A piece of one stream, decoded as UTF-8. It need not end with a line."""

    stream: Literal["stdout", "stderr"]
    text: str


_STREAMS: dict[str, Literal["stdout", "stderr"]] = {"out": "stdout", "err": "stderr"}


def pieces(read: Callable[[Json, bool], Json], follow: bool) -> Iterator[Output]:
    """`read` takes the position, and whether it should first wait a moment for news."""
    decoders = {key: codecs.getincrementaldecoder("utf-8")("replace") for key in _STREAMS}
    position: Json = {}
    is_idle = False
    while True:
        piece = read(position, is_idle)
        is_idle = not piece["more"]
        is_last = is_idle and not (follow and piece["running"])
        for key, stream in _STREAMS.items():
            if text := decoders[key].decode(base64.b64decode(piece[key]), is_last):
                yield Output(stream, text)
        if is_last:
            return
        position = {"offset": piece["next_offset"], "error_offset": piece["next_error_offset"]}
        if "attempt" in piece:
            position["attempt"] = piece["attempt"]
