"""The JSON in which bodies and stored values travel."""

import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Any


def _plain(value: Any) -> Any:
    if hasattr(value, "tolist"):  # NumPy's numbers and arrays
        return value.tolist()
    if isinstance(value, Mapping):  # such as Node.disk
        return dict(value)
    raise TypeError(f"{type(value).__name__} is not JSON; use dict, list, str, numbers, bool or None")


encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False, check_circular=False, default=_plain).encode
encode_name = lru_cache(maxsize=4096)(encode)
