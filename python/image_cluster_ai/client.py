# SPDX-License-Identifier: Apache-2.0
"""A client for a running server, with the same functions as the package.

    from image_cluster_ai.client import Client

    ica = Client("http://nas:8001")
    result = ica.cluster("photos/", min_cluster_size=3)
"""

import base64
import json
import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager, suppress
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from itertools import chain
from typing import Any, Literal
from urllib.parse import urlencode, urlsplit

import numpy as np
import numpy.typing as npt

from .errors import NOT_FOUND, ChangedError, Error, make_error
from .form import Form
from .images import Image, split_paths
from .options import Option, as_one_value
from .result import Result
from .searching import Hits, hits_of
from .served_collection import Collection
from .watching import Bar, in_notebook

# The command line's exit code for each HTTP status.
_CODES = {400: 3, 404: NOT_FOUND, 409: 7, 412: 7, 413: 4, 415: 9, 422: 2, 429: 7, 500: 9, 503: 7}
_NO_ANSWER = 5


def _error_of(problem: dict[str, Any]) -> Error:
    sentence, field = problem["detail"], problem.get("field", "")
    code = _CODES.get(problem["status"], _NO_ANSWER)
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


class ServedResult(Result):
    """A result built from the server's JSON response."""

    def __init__(self, document: dict[str, Any], names: Iterable[str]) -> None:
        images = {image["id"]: image for image in document["images"]}
        given = [images.get(name) for name in names]
        is_grouped = [not cluster["unclustered"] for cluster in document["clusters"]]
        self.document = document
        self.labels = np.array([image["cluster"] if image and is_grouped[image["cluster"]] else -1 for image in given],
                               np.int32)
        self.probabilities = np.array([image["probability"] if image else np.nan for image in given])
        self.outlier_scores = np.array([image["outlier_score"] if image else np.nan for image in given])

    def write(self, kind: str) -> str:
        """Only json is supported; the other formats need local access to the images."""
        if kind != "json":
            raise Error(f"A result from a server can only be written as json, not as {kind}.")
        return json.dumps(self.document, ensure_ascii=False)

    def _thumbnail(self, number: int) -> bytes:
        return base64.b64decode(self.document["images"][number].get("thumbnail", "").partition(",")[2])


class Client:
    """Connects to a server started with `image-cluster-ai serve`. `key` is an API key from `image-cluster-ai keys create`."""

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
        raise _error_of(problem)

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

    def cluster(self, images: Image | Iterable[Image], *, thumbnails: bool | None = None, progress: bool = True,
                **options: Option) -> Result:
        """Group images; options are the fields of `POST /v1/cluster`."""
        shows = in_notebook() if thumbnails is None else thumbnails
        form = self.form(images, {**options, "thumbnails": "all" if shows else None})
        headers = {**form.headers, "Accept": "text/event-stream"}
        with self.request("POST", "/v1/cluster", body=form, headers=headers) as response, closing(Bar(progress)) as bar:
            events = self.events(response)
            event, data = next(events)
            while event not in ("result", "error"):
                if event == "progress":
                    bar.show(data["stage"], data["done"], data["total"])
                event, data = next(events)
        if event == "error":
            raise _error_of(data)
        return ServedResult(data, form.names)

    def embed(self, images: Image | Iterable[Image], *, errors: Literal["raise", "nan"] = "raise",
              model: str | None = None) -> npt.NDArray[np.float32]:
        """Return one embedding per image. With `errors="nan"`, an unreadable image gets a row of NaN."""
        form = self.form(images, {"model": model})
        found = self.read("POST", "/v1/embed", body=form, headers=form.headers)["images"]
        failures = [f"{image['id']}: {image['error']}" for image in found if "error" in image]
        if failures and errors == "raise":
            raise make_error(failures[0], _CODES[400])
        dimensions = next(len(image["embedding"]) for image in found if "embedding" in image)
        return np.array([image.get("embedding") or [np.nan] * dimensions for image in found], np.float32)

    def search(self, query: str | os.PathLike[str], *, limit: int = 20, **options: Option) -> Hits:
        """Search the server's library. A str is a text query; to find images similar to one in the library, pass
        Path("mug.jpg"). Options are `threshold` and, for text, `language`, `weaker` and `offset`."""
        path, name = ("/v1/search", "text") if isinstance(query, str) else ("/v1/similar", "image_id")
        return hits_of(self.read("GET", path, query={name: os.fspath(query), "limit": limit, **options}))

    def rotate_key(self, key: str) -> str:
        """Replace the secret of a key, given by name or id, and return the new one. Only admins can rotate other keys."""
        return str(self.read("POST", "/v1/keys/rotate", body={"key": key})["secret"])

    def open_collection(self, name: str, *, folder: str | None = None, **settings: Option) -> Collection:
        """Open the collection with this name, or create it: from `folder` on the server, or else empty, for uploads.
        `settings` are grouping options."""
        listed = self.read("GET", "/v1/collections")["collections"]
        for known in sorted(listed, key=lambda one: one.get("role") != "owner"):  # own collections first
            if known["name"] == name:
                return Collection(self, known["id"])
        settings = {option: as_one_value(option, value) for option, value in settings.items()}
        wanted = {"name": name, "settings": settings, **({"folder": folder} if folder else {})}
        return Collection(self, self.read("POST", "/v1/collections", body=wanted)["id"])
