"""The JSON in which bodies and stored values travel."""

from _json import encode_basestring_ascii, make_encoder
from collections.abc import Mapping
from functools import lru_cache
from typing import Any


def _plain(value: Any) -> Any:
    if hasattr(value, "tolist"):  # NumPy's numbers and arrays
        return value.tolist()
    if isinstance(value, Mapping):  # such as Node.disk
        return dict(value)
    raise TypeError(f"{type(value).__name__} is not JSON; use dict, list, str, numbers, bool or None")


# What json.JSONEncoder(separators=(",", ":"), allow_nan=False, check_circular=False) makes anew for each value.
_chunks = make_encoder(None, _plain, encode_basestring_ascii, None, ":", ",", False, False, False)


def encode(value: Any) -> str:
    return "".join(_chunks(value, 0))


encode_name = lru_cache(maxsize=4096)(encode)
