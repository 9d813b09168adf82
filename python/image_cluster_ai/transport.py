# SPDX-License-Identifier: Apache-2.0
"""HTTP requests to a running server: authentication, errors, uploads and server-sent events."""

import json
import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from itertools import chain
from typing import Any
from urllib.parse import urlencode, urlsplit

from .errors import NOT_FOUND, ChangedError, Error, make_error
from .form import Form
from .images import Image, split_paths
from .options import Option

# The command line's exit code for each HTTP status.
EXIT_CODES = {400: 3, 404: NOT_FOUND, 409: 7, 412: 7, 413: 4, 415: 9, 422: 2, 429: 7, 500: 9, 503: 7}
_NO_ANSWER = 5


def error_of(problem: dict[str, Any]) -> Error:
    sentence, field = problem["detail"], problem.get("field", "")
    code = EXIT_CODES.get(problem["status"], _NO_ANSWER)
    if problem["status"] == HTTPStatus.PRECONDITION_FAILED:
        return ChangedError(sentence, code)
    return make_error(sentence if field in sentence else f"{field}: {sentence}", code)


@contextmanager
def _connected(url: str) -> Iterator[None]:
    """Turn connection failures into Error."""
    try:
        yield
    except (ConnectionError, HTTPException) as failure:
        raise make_error(f"Cannot reach {url}: {failure}", _NO_ANSWER) from failure


class Transport:
    """Sends each request to the server at `url` on a new connection."""

    def __init__(self, url: str = "http://127.0.0.1:8001", *, key: str | None = None) -> None:
        self.url = url.rstrip("/")
        self._headers = {"Connection": "close", **({"Authorization": f"Bearer {key}"} if key else {})}

    def _send(self, method: str, path: str, body: Any, headers: dict[str, str]) -> HTTPResponse:
        address = urlsplit(self.url)
        connect = HTTPSConnection if address.scheme == "https" else HTTPConnection
        connection = connect(address.netloc)
        try:
            connection.connect()
        except OSError as failure:  # Other OSErrors come from reading the uploaded files.
            raise ConnectionError(failure) from failure
        with ExitStack() as after_failure:
            after_failure.callback(connection.close)
            with suppress(BrokenPipeError, ConnectionResetError):  # The server may refuse before the upload ends.
                connection.request(method, address.path + path, body, headers)
            response = connection.getresponse()
            after_failure.pop_all()
        return response

    def request(self, method: str, path: str, *, query: Mapping[str, object] | None = None, body: Any = None,
                headers: Mapping[str, str] | None = None) -> HTTPResponse:
        """Send any API request. A dict body is sent as JSON. Raises Error if the server returns an error status."""
        given = {name: json.dumps(value) if isinstance(value, bool) else value
                 for name, value in (query or {}).items() if value is not None}
        headers = {**self._headers, **(headers or {})}
        if isinstance(body, dict):
            body, headers = json.dumps(body), {"Content-Type": "application/json", **headers}
        with _connected(self.url):
            response = self._send(method, f"{path}?{urlencode(given)}" if given else path, body, headers)
            if response.status < 400:
                return response
            text = response.read()
        try:
            problem = json.loads(text)
        except ValueError:  # A proxy's error page is not JSON.
            problem = {"status": response.status, "detail": f"{self.url} returned {response.status} {response.reason}."}
        raise error_of(problem)

    def read(self, method: str, path: str, **request: Any) -> Any:
        """Send a request and return its parsed JSON response."""
        with self.request(method, path, **request) as response, _connected(self.url):
            return json.load(response)

    def download(self, path: str, **query: object) -> bytes:
        """Send a GET request and return the body of its response."""
        with self.request("GET", path, query=query) as response, _connected(self.url):
            return response.read()

    def events(self, response: HTTPResponse) -> Iterator[tuple[str, Any]]:
        """Yield the name and data of each server-sent event. Stop at the final event: the end of the stream raises Error."""
        event = ""
        with _connected(self.url):
            for line in response:
                name, _, value = line.rstrip().partition(b": ")
                if name == b"event":
                    event = value.decode()
                elif name == b"data":
                    yield event, json.loads(value)
            raise ConnectionError("the response ended early")

    def _suffixes(self) -> tuple[str, ...]:
        """The file extensions that the server supports."""
        types = self.read("GET", "/v1/info")["file_types"]
        return tuple(f".{suffix}" for one in types if one["read"] for suffix in one["suffixes"])

    def form(self, images: Image | Iterable[Image], fields: Mapping[str, Option]) -> Form:
        """Build an upload form. A folder is expanded to its images."""
        paths, others = split_paths(images)
        files: list[str] = []
        for path in map(os.fsdecode, paths):
            if os.path.isdir(path):
                suffixes = self._suffixes()
                files += (os.path.join(path, name) for name in sorted(os.listdir(path)) if name.lower().endswith(suffixes))
            else:
                files.append(path)
        return Form(chain(files, others), fields)
