# SPDX-License-Identifier: Apache-2.0
"""A client for a running server, with the same functions as the package.

    from image_cluster_ai.client import Client

    ica = Client("http://nas:8001")
    result = ica.cluster("photos/", min_cluster_size=3)
"""

import base64
import json
import os
import pathlib
from collections.abc import Iterable
from contextlib import closing
from functools import cached_property, partial
from typing import Any, Literal

import numpy as np
import numpy.typing as npt

from .errors import Error, InvalidInputError, make_error
from .images import Image
from .options import Option, as_one_value
from .output_file import files_among
from .result import Origin, Result
from .searching import Hits, hits_of
from .served_collection import Collection
from .transport import EXIT_CODES, Transport, error_of
from .watching import Bar, in_notebook


class ServedResult(Result):
    """A result built from the server's JSON response."""

    def __init__(self, document: dict[str, Any], names: Iterable[str], inputs: tuple[bytes, ...] = (), origin: Origin | None = None) -> None:
        self._inputs = inputs
        self._origin = origin or Origin()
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

    def sheets(self) -> bytes:
        """The server keeps no images, so cluster() must have asked for them."""
        if "sheets" not in self.document:
            raise InvalidInputError("A result from a server has contact sheets only after cluster(..., sheets=True).")
        return base64.b64decode(self.document["sheets"].partition(",")[2])

    @cached_property
    def _classifier(self) -> bytes:
        if "classifier" not in self.document:
            raise InvalidInputError("A result from a server has a classifier only after cluster(..., save_classifier=True).")
        return json.dumps(self.document["classifier"]).encode()

    def _readable_embeddings(self) -> npt.NDArray[np.float32]:
        raise InvalidInputError("A result from a server has no embeddings. Call embed(), or cluster() without a server.")

    def _thumbnail(self, number: int) -> bytes:
        return base64.b64decode(self.document["images"][number].get("thumbnail", "").partition(",")[2])


class Client(Transport):
    """Connects to a server started with `image-cluster-ai serve`. `key` is an API key from `image-cluster-ai keys create`."""

    def cluster(self, images: Image | Iterable[Image], *, thumbnails: bool | None = None, progress: bool = True,
                like: Collection | Result | str | os.PathLike[str] | None = None,
                save_classifier: bool | str | os.PathLike[str] = False, **options: Option) -> Result:
        """Group images; options are the fields of `POST /v1/cluster`. `like` sorts them into the groups of a collection of
        this server, an earlier result or a saved classifier. `save_classifier` is a file, or True to keep it in the result."""
        path = "/v1/cluster"
        fields = {**options, "save_classifier": "true" if save_classifier else None}
        if isinstance(like, Collection):
            path = f"{like._path}/classify?grouping={like._grouping}"
        elif isinstance(like, Result):
            fields["like"] = like.classifier().decode()
        elif isinstance(like, (str, os.PathLike)) and os.path.isfile(like):
            fields["like"] = pathlib.Path(like).read_text(encoding="utf-8-sig")
        elif like is not None:
            raise InvalidInputError(f"On a server, `like` must be one of its collections, a result or a saved classifier, not {like}.")
        shows = in_notebook() if thumbnails is None else thumbnails
        form = self.form(images, {**fields, "thumbnails": "all" if shows else None})
        headers = {**form.headers, "Accept": "text/event-stream"}
        with self.request("POST", path, body=form, headers=headers) as response, closing(Bar(progress)) as bar:
            events = self.events(response)
            event, data = next(events)
            while event not in ("result", "error"):
                if event == "progress":
                    bar.show(data["stage"], data["done"], data["total"])
                event, data = next(events)
        if event == "error":
            raise error_of(data)
        result = ServedResult(data, form.names, files_among(options.values()), Origin(sort=partial(self.cluster, model=options.get("model"))))
        if not isinstance(save_classifier, bool):
            result.save_classifier(save_classifier)
        return result

    def embed(self, images: Image | Iterable[Image], *, errors: Literal["raise", "nan"] = "raise",
              model: str | None = None) -> npt.NDArray[np.float32]:
        """Return one embedding per image. With `errors="nan"`, an unreadable image gets a row of NaN."""
        form = self.form(images, {"model": model})
        found = self.read("POST", "/v1/embed", body=form, headers=form.headers)["images"]
        failures = [f"{image['id']}: {image['error']}" for image in found if "error" in image]
        if failures and errors == "raise":
            raise make_error(failures[0], EXIT_CODES[400])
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
