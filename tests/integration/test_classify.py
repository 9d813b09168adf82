# SPDX-License-Identifier: Apache-2.0
"""A collection's classifier: through the API, and on the command line with and without --server."""
import contextlib
import json
import pathlib
import sqlite3
import subprocess

import server as support
import test_access
from collection_server import REMOTE_STORE, CollectionTest

NEW = [pathlib.Path(support.SAMPLES, f"{kind}-5.jpg") for kind in ("balloon", "clock", "mushroom")]
OTHER = "Other photos"


def classes_in(result):
    return [result["clusters"][image["cluster"]]["description"] for image in result["images"]]


class Classify(CollectionTest):
    model_flags = ()
    keys = test_access.Access.keys

    def classify(self, query=""):
        return self.server.send(self.shop, [(path.name, path.read_bytes()) for path in NEW], "/classify" + query)

    def like(self, *arguments):
        return json.loads(subprocess.check_output([support.PROGRAM, "cluster", *NEW, "-f", "json", "--collections", self.store, "--like", *arguments]))

    def decide(self, **decision):
        self.assertEqual(self.server.decide(self.shop, "*", **decision).status, 200)
        self.server.wait()

    def test_uploads_are_sorted_by_what_is_shown(self):
        owner, till = self.keys("create", "owner"), self.keys("create", "till", "--rights", "read", "--quota", "4")
        (self.folder / "key").write_text(owner)
        (self.folder / "key").chmod(0o600)
        with test_access.Guarded("--require-key", "--collections", str(self.store), "--keys", str(self.folder / "keys.json")) as self.server:
            server, remote = self.server, ("--server", f"http://127.0.0.1:{self.server.port}", "--key-file", self.folder / "key")
            server.key = owner
            self.shop = server.create("shop", settings={"strategy": "kmeans", "clusters": 2})
            self.assertEqual([self.classify(query).status for query in ("", "?grouping=9", "?grouping=x")], [400, 404, 422])
            server.send(self.shop, [one for one in support.samples() if one[0].startswith(("balloon", "clock")) and "5" not in one[0]])
            server.wait()
            names = server.names(self.shop)
            self.decide(kind="name", group=server.group_of(self.shop, "clock-1"), text="Time")
            self.decide(kind="name", group=server.group_of(self.shop, "balloon-1"), text="Sky")
            self.command("regroup", "shop", "--classes-from", "kmeans", *remote)
            server.wait()
            self.command("rename", "shop", "--grouping", "classes", "Time", "SKU 4711", *remote)
            server.wait()
            self.command("answer", "shop", "SKU 4711", "clock-1.jpg")
            self.assertRegex(self.command("review", "shop"), r"(?s)^1 of \d+ images .*balloon-1.jpg +Sky")
            server.wait()

            result = self.classify().json
            self.assertEqual(classes_in(result), ["Sky", "SKU 4711", OTHER])
            self.assertEqual([round(image["probability"]) for image in result["images"]], [1, 1, 0])
            self.assertEqual(classes_in(self.like("shop", *remote)), classes_in(result))
            self.assertEqual(classes_in(self.classify("?grouping=1").json), ["Sky", "Time", OTHER])
            self.assertEqual(server.names(self.shop), names)
            body, kind = support.form_of_parts([support.part('name="into"', b"hats")])
            self.assertEqual(server.request("POST", self.shop + "/classify", body, {"Content-Type": kind}).json["field"], "into")

            saved = server.get(self.shop + "/classifier")
            if not REMOTE_STORE:  # A mark in the stored classifier shows that the next request does not learn again.
                with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as store, store:
                    store.execute("UPDATE derived_results SET content = CAST(replace(content, '\"Sky\"', '\"Kept\"') AS BLOB) WHERE name LIKE 'classifier/%'")
                self.assertEqual(classes_in(self.classify().json)[0], "Kept")

            for hidden in {"images": [image for image in names if "clock" in names[image]]}, {"group": server.group_of(self.shop, "clock-1")}:
                self.decide(kind="hide", **hidden)
                self.assertEqual([classes_in(self.classify().json), classes_in(self.like("shop"))], [["Sky", OTHER, OTHER]] * 2)
                self.assertEqual(server.send_json("POST", self.shop + "/undo", etag="*").status, 200)
            server.wait()
            self.assertEqual(json.loads(self.command("classifier", "shop")), saved)

            self.command("answer", "shop", "", *(name for name in names.values() if "clock" in name))
            self.assertIn("SKU 4711", self.command("move", "shop", "--grouping", "classes", "SKU 4711", "clock-1.jpg"))  # It was empty.

            server.send_json("POST", self.shop + "/access", {"key": "till", "role": "read"})
            server.key = till
            self.assertEqual([self.classify().status for _ in range(2)], [200, 429])


if __name__ == "__main__":
    support.main()
