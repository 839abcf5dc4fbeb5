"""What VMs boot from."""

from dataclasses import dataclass

from omerta._connection import Json


@dataclass(frozen=True)
class Image:
    """`contents` names its system and well-known programs. An image from `VM.save` adds files to `saved_from`."""

    name: str
    contents: str
    architecture: str
    saved_from: str = ""
    saved_bytes: int = 0
    note: str = ""


def image(answer: Json) -> Image:
    return Image(**{name: answer[name] for name in Image.__dataclass_fields__ if name in answer})
