# SPDX-License-Identifier: Apache-2.0
"""GET /v1/folders lists and counts what a collection would get."""
import os
import urllib.parse
from unittest import mock

import server as support
from collection_server import CollectionTest, photo

LATIN_1 = os.fsdecode(b"Mar\xe7o")


def browse(server, path):
    found = server.get("/v1/folders?" + urllib.parse.urlencode({"path": path}))
    return found["path"], found["images"], {folder["name"]: folder["images"] for folder in found["folders"]}


class FolderBrowser(CollectionTest):
    def test_links_and_names_that_are_not_utf8(self):
        self.write([("local/a.png", photo("red", 0)), (f"{LATIN_1}/b.png", photo("red", 1)),
                    (f"{LATIN_1}/Évora/c.png", photo("red", 2)), ("../disk/d.png", photo("blue", 0))])
        (self.photos / "NAS").symlink_to(self.folder / "disk")
        root = self.photos.resolve()
        with mock.patch.dict(os.environ, HOME=str(root)), self.serve() as server:
            self.assertEqual(browse(server, root), (str(root), 4, {"local": 1, "Março": 2, "NAS": 1}))
            self.assertEqual(browse(server, "~/Março"), browse(server, root / "Março"))
            self.assertEqual(browse(server, root / "Março"), (f"{root}/Março", 2, {"Évora": 1}))
            self.assertEqual(browse(server, root / "Março/Évora"), (f"{root}/Março/Évora", 1, {}))
            missing = urllib.parse.urlencode({"path": root / "Março/missing"})
            self.assertEqual(server.request("GET", "/v1/folders?" + missing).status, 404)
            march = server.create("march", folder="~/Março")
            server.wait()
            self.assertCountEqual(server.names(march).values(), ["b.png", "Évora/c.png"])


if __name__ == "__main__":
    support.main()
