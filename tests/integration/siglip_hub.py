# SPDX-License-Identifier: Apache-2.0
"""A hub on this machine with a tiny checkpoint under SigLIP's name, and a data folder that points to it."""
import hashlib
import http.server
import json
import pathlib
import threading
import unittest

import server as support
import tiny_checkpoint

SIGLIP = "siglip-base-patch16-224"
DATA = pathlib.Path(support.PROGRAM).parent.parent / "share" / "image-cluster-ai"


class Handler(http.server.BaseHTTPRequestHandler):
    server: Hub

    def do_GET(self) -> None:
        self.server.n_requests += 1
        self.server.answers.wait()
        if self.server.status != http.HTTPStatus.OK:
            self.send_error(self.server.status)
            return
        content = (self.server.checkpoint / self.path.rpartition("/")[2]).read_bytes()
        self.send_response(http.HTTPStatus.OK)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_: object) -> None:
        pass


class Hub(http.server.ThreadingHTTPServer):
    """Serves until the end of `test`. It hangs while `answers` is cleared, and answers with `status`."""

    def __init__(self, test: unittest.TestCase, folder: pathlib.Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.checkpoint = pathlib.Path(tiny_checkpoint.write("siglip", folder / "checkpoint"))
        self.data_dir = folder / "data"
        self.n_requests = 0
        self.status = http.HTTPStatus.OK
        self.answers = threading.Event()
        self.answers.set()
        self._write_data_dir()
        threading.Thread(target=self.serve_forever, daemon=True).start()
        test.addCleanup(self.server_close)
        test.addCleanup(self.shutdown)
        test.addCleanup(self.answers.set)

    def handle_error(self, *_: object) -> None:
        """Clients that have given up are expected."""

    def _write_data_dir(self) -> None:
        (self.data_dir / "models").mkdir(parents=True)
        for name in ("concepts", "weights", "models/efficientnet-lite2.json"):
            (self.data_dir / name).symlink_to(DATA / name)
        manifest = json.loads((DATA / "models" / f"{SIGLIP}.json").read_text())
        del manifest["token_merging"]  # the tiny model has too few patches to spare any
        for file in manifest["files"]:
            content = (self.checkpoint / file["name"]).read_bytes()
            file.update(size=len(content), sha256=hashlib.sha256(content).hexdigest(),
                        url=f"http://127.0.0.1:{self.server_port}/{file['name']}")
        (self.data_dir / "models" / f"{SIGLIP}.json").write_text(json.dumps(manifest))
