"""Writes Python values as scenario text. Graphs and data frames become files."""

import hashlib
import json
import numbers
import os
import uuid
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, SubElement, indent, tostring


def to_yaml(value: object, data: Path, *, lines: bool = False) -> str:
    """JSON, which is also YAML. A graph or data frame is replaced by the path of a file in the folder `data`."""

    def plain(part: Any) -> Any:
        if hasattr(part, "is_directed") and hasattr(part, "edges"):
            return _save(_graphml(part), ".graphml", data)
        if hasattr(part, "to_csv") and hasattr(part, "columns"):
            return _save(_csv(part), ".csv", data)
        if isinstance(part, os.PathLike):
            return os.fspath(part)
        if isinstance(part, Mapping):
            return dict(part)
        if isinstance(part, range):
            return list(part)
        if hasattr(part, "tolist"):
            return part.tolist()
        raise TypeError(
            f"a scenario cannot hold a {type(part).__name__}; use JSON values, paths, graphs or data frames"
        )

    return json.dumps(value, default=plain, ensure_ascii=False, allow_nan=False, indent=1 if lines else None)


def _save(text: str, suffix: str, folder: Path) -> str:
    """The name follows from the content, so that a repeated sweep finds its finished points."""
    content = text.encode()
    folder.mkdir(parents=True, exist_ok=True)
    draft = folder / f".{uuid.uuid4().hex}"
    draft.write_bytes(content)
    return str(draft.replace(folder / (hashlib.sha256(content).hexdigest()[:16] + suffix)))


def _csv(frame: Any) -> str:
    """Keeps the index unless it only numbers the rows of a table."""
    is_matrix = set(map(str, frame.index)) == set(map(str, frame.columns))
    numbers_rows = frame.index.name is None and frame.index.dtype.kind in "iu" and not is_matrix
    return str(frame.to_csv(index=not numbers_rows))


def _graphml(graph: Any) -> str:
    """Unlike an edge list, GraphML keeps isolated vertices, directions and the order of vertices."""
    root = Element("graphml", xmlns="http://graphml.graphdrawing.org/xmlns")
    body = Element("graph", edgedefault="directed" if graph.is_directed() else "undirected")
    keys: dict[tuple[str, str], str] = {}

    def add(tag: str, ends: dict[str, str], attributes: Mapping[object, object]) -> None:
        element = SubElement(body, tag, ends)
        for name, value in attributes.items():
            if isinstance(value, str | numbers.Real):
                SubElement(element, "data", key=keys.setdefault((tag, str(name)), f"d{len(keys)}")).text = str(value)

    vertices = list(graph.nodes)
    if all(isinstance(vertex, numbers.Integral) for vertex in vertices):
        vertices.sort()  # vertex 3 is node 3, whichever edge named it first
    for vertex in vertices:
        add("node", {"id": str(vertex)}, graph.nodes[vertex])
    for source, target, attributes in graph.edges(data=True):
        add("edge", {"source": str(source), "target": str(target)}, attributes)
    for (tag, name), key in keys.items():
        SubElement(root, "key", {"id": key, "for": tag, "attr.name": name, "attr.type": "string"})
    root.append(body)
    indent(root)
    return tostring(root, encoding="unicode")
