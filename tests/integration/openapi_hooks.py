# SPDX-License-Identifier: Apache-2.0
"""What schemathesis cannot read from openapi.json: what images look like, and how to ask for
events."""

import os
import zlib

import schemathesis
from hypothesis import strategies

IMAGES = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "data", "images")
# Too many pixels, a format that is refused, and a file without a picture in it.
NOT_TAKEN = ("60000x60000", "half-floats", "layers-only")
FLAGS = ("preview", "describe_images", "save_classifier")


def images():
    for name in sorted(os.listdir(IMAGES)):
        if not name.startswith(NOT_TAKEN):
            with open(os.path.join(IMAGES, name), "rb") as file:
                yield file.read()


schemathesis.openapi.format("binary", strategies.sampled_from(list(images())))


def is_stream(response):
    return response.headers.get("content-type", [""])[0].startswith("text/event-stream")


def has_list(operation, body):
    """A form has no lists: as an option's value, one of no item is sent as none, and one of a single
    item that can be sent as that item."""
    if "multipart/form-data" not in operation.get_request_payload_content_types():
        return False
    options = body.items() if isinstance(body, dict) else ()
    return any(isinstance(value, (list, dict)) for name, value in options if name != "files")


@schemathesis.hook
def filter_body(context, body):
    return not has_list(context.operation, body)


@schemathesis.hook
def before_call(_context, case, _arguments):
    """Ask for the progress in every third request that can report it."""
    if case.path == "/v1/cluster" and zlib.crc32(repr(case.body).encode()) % 3 == 0:
        case.headers = {**(case.headers or {}), "Accept": "text/event-stream"}


@schemathesis.hook
def filter_failure(_context, failure, case, response):
    """A stream begins with status 200; that it refuses shows in its last event. What is made wrong
    only after filter_body has seen it is looked at here. What is there, and at which revision, only the
    server knows."""
    kind = type(failure).__name__
    if case.path.startswith("/v1/collections") and kind == "RejectedPositiveData":
        return False  # revisions, pages and what makes sense of the groups at hand: no schema says it
    if kind == "RejectedPositiveData" and b'"field":"vocabulary"' in response.content:
        return not case.body.get("vocabulary")  # any vocabulary needs SigLIP, which this server lacks
    if case.path == "/v1/keys/rotate" and kind == "RejectedPositiveData":
        return len(case.body["key"].encode()) <= 63  # the limit is in bytes; a schema counts characters
    if kind == "AcceptedNegativeData" and (response.status_code == 412 or case.path.endswith("/images")):
        return False  # it is refused, for another reason; any bytes may be sent, and are looked at later
    if kind == "AcceptedNegativeData" and isinstance(case.body, dict) and any(str(case.body.get(flag)) in ("0", "1") for flag in FLAGS):
        return False  # a form has only text, and these are spellings of a flag
    refused = is_stream(response) and b"event: error\n" in response.content
    return not ((refused or has_list(case.operation, case.body))
                and kind == "AcceptedNegativeData")
