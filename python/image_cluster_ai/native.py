# SPDX-License-Identifier: Apache-2.0
"""The C library, as include/image_cluster_ai.h declares it."""

import ctypes
import os
from ctypes import (
    POINTER,
    c_char_p,
    c_double,
    c_float,
    c_int,
    c_int32,
    c_int64,
    c_size_t,
    c_uint,
    c_uint8,
    c_uint32,
    c_uint64,
    c_void_p,
)

from .errors import program_error
from .home import HOME

STEP = ctypes.CFUNCTYPE(c_int, c_void_p, c_char_p, c_size_t, c_size_t)


class Monitor(ctypes.Structure):
    _fields_ = (("step", STEP), ("context", c_void_p))


class Failure(ctypes.Structure):
    _fields_ = (("code", c_int), ("text", ctypes.c_char * 512))


class Bytes(ctypes.Structure):
    _fields_ = (("data", c_void_p), ("size", c_size_t))


QUALITY_SCORES = ("blurred", "dark", "overexposed", "blank", "tiny", "odd_aspect_ratio")


class Features(ctypes.Structure):
    _fields_ = (("error", c_char_p), ("embedding", c_void_p), ("dim", c_size_t), ("details", Bytes), ("miniature", Bytes),
                ("sha256", c_char_p), ("format", c_char_p), ("file_bytes", c_uint64), ("width", c_uint32),
                ("height", c_uint32), ("quality", c_double * len(QUALITY_SCORES)), ("flags", c_uint))


VISIT = ctypes.CFUNCTYPE(c_int, c_void_p, c_size_t, POINTER(Features))

_TEXTS = POINTER(c_char_p)
_OUT = POINTER(c_void_p)

# Return and parameter types. Functions that can fail return an int and take a Failure last.
_DECLARATIONS = {
    "icai_engine_open": (c_int, _OUT, _TEXTS),
    "icai_engine_close": (None, c_void_p),
    "icai_run_open": (c_int, _OUT, c_void_p, c_int, _TEXTS, POINTER(Monitor)),
    "icai_run_add_paths": (c_int, c_void_p, _TEXTS, c_size_t),
    "icai_run_add_image": (c_int, c_void_p, c_char_p, c_char_p, c_size_t),
    "icai_run_add_result": (c_int, c_void_p, c_void_p),
    "icai_run_size": (c_size_t, c_void_p),
    "icai_run_dimensions": (c_size_t, c_void_p),
    "icai_run_embed": (c_int, c_void_p, POINTER(c_float), POINTER(c_size_t)),
    "icai_run_cluster": (c_int, c_void_p, _OUT),
    "icai_run_describe": (c_int, c_void_p, POINTER(c_int32), c_size_t, _OUT),
    "icai_run_features": (c_int, c_void_p, VISIT, c_void_p),
    "icai_run_add_features": (c_int, c_void_p, c_char_p, POINTER(Features)),
    "icai_run_siglip_budget": (c_size_t, c_void_p),
    "icai_run_set_siglip": (c_int, c_void_p, POINTER(c_void_p), c_size_t),
    "icai_near_duplicates": (c_int, POINTER(c_float), c_size_t, c_size_t, POINTER(Bytes), _TEXTS, POINTER(Monitor),
                             POINTER(c_int32)),
    "icai_run_close": (None, c_void_p),
    "icai_cluster_vectors": (c_int, POINTER(c_float), c_size_t, c_size_t, _TEXTS, POINTER(Monitor), _OUT),
    "icai_neighbours": (c_int, POINTER(c_float), c_size_t, c_size_t, POINTER(c_float), c_size_t, c_size_t,
                        POINTER(c_int64), POINTER(c_double)),
    "icai_map": (c_int, POINTER(c_float), c_size_t, c_size_t, POINTER(Monitor), POINTER(c_double)),
    "icai_embed_texts": (c_int, c_void_p, c_char_p, _TEXTS, c_size_t, _OUT, POINTER(c_size_t)),
    "icai_result_size": (c_size_t, c_void_p),
    "icai_result_labels": (None, c_void_p, POINTER(c_int32), POINTER(c_double), POINTER(c_double)),
    "icai_result_thumbnail": (c_void_p, c_void_p, c_size_t, POINTER(c_size_t)),
    "icai_result_pixels": (c_int, c_void_p, c_size_t, c_uint32, POINTER(c_uint8), POINTER(c_uint32), POINTER(c_uint32)),
    "icai_result_embeddings": (c_void_p, c_void_p, POINTER(c_size_t)),
    "icai_result_classifier": (c_int, c_void_p, _OUT, POINTER(c_size_t)),
    "icai_result_write": (c_int, c_void_p, c_char_p, _OUT, POINTER(c_size_t)),
    "icai_output_check": (c_int, c_char_p, c_char_p, _TEXTS, c_size_t),
    "icai_free": (None, c_void_p),
    "icai_result_sheets": (c_int, c_void_p, _OUT, POINTER(c_size_t)),
    "icai_result_close": (None, c_void_p),
}


def _load() -> ctypes.CDLL:
    loaded = ctypes.CDLL(os.fspath(HOME / "lib" / "libimage_cluster_ai.so.1"))
    for name, (result, *parameters) in _DECLARATIONS.items():
        function = getattr(loaded, name)
        function.restype = result
        function.argtypes = [*parameters, POINTER(Failure)] if result is c_int else parameters
    return loaded


library = _load()


def call(name: str, *arguments: object) -> str:
    """Call a function that can fail. On success, returns its message, if any."""
    failure = Failure()
    code = getattr(library, name)(*arguments, ctypes.byref(failure))
    sentence = str(failure.text, errors="replace")
    if code:
        raise program_error(sentence, code)
    return sentence


def texts(values: list[bytes]) -> ctypes.Array[c_char_p]:
    """A NULL-terminated array of strings."""
    return (c_char_p * (len(values) + 1))(*values)
