# SPDX-License-Identifier: Apache-2.0
"""Contact sheets: what a captioning server's names do to the groups, and `--gallery FILE.jpg`."""
import base64
import contextlib
import json
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import server as support
from test_openai import TIMEOUT_S, completion, environment, size_of, stand_in

SAMPLES = pathlib.Path(support.SAMPLES)
# Many small groups: several of one kind, and enough for two sheets.
FINE = ("--strategy", "agglomerative", "--distance-threshold", "0.1")


def run(*arguments, check=True):
    return subprocess.run([support.PROGRAM, *map(str, arguments)], capture_output=True, text=True, check=check,
                          timeout=TIMEOUT_S, env=environment())


def flags(server):
    return "--describer", "openai", "--openai-url", server.url, "--openai-model", "seer"


def cluster(*arguments):
    return json.loads(run("cluster", SAMPLES, "-f", "json", *arguments).stdout)["clusters"]


def kind_of(group):
    return pathlib.Path(group["image_ids"][0]).stem.rpartition("-")[0]


def summary(groups):
    return [(group["description"], group["image_ids"]) for group in groups]


def content_of(request):
    prompt, picture = json.loads(request)["messages"][0]["content"]
    return prompt["text"], base64.b64decode(picture["image_url"]["url"].partition(",")[2])


@contextlib.contextmanager
def serving(names):
    """A server that gives out these names in turn."""
    rest = iter(names)
    with stand_in(reply=lambda number: (200, server.names(number, lambda _: next(rest, "")))) as server:
        yield server


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="ica-sheets-")))


class Runs(Case):
    def test_groups_with_one_name_are_merged_also_across_sheets(self):
        fine = cluster(*FINE)
        self.assertGreater(len(fine), 19)
        with serving(kind_of(group).upper() if i % 2 else kind_of(group) for i, group in enumerate(fine)) as server:
            merged = cluster(*FINE, *flags(server), "--openai-parallel", "1")
        self.assertEqual((server.problems, len(server.requests)), ([], 2))
        named = [group for group in merged if not group["description_note"]]
        self.assertEqual(sorted(group["description"].lower() for group in named), sorted({*map(kind_of, fine)}))
        self.assertGreaterEqual(sum(len(group["image_ids"]) for group in named), 27)
        for group in named:
            self.assertTrue(all(group["description"].lower() in image for image in group["image_ids"]), group)
        self.assertIn(f"- {kind_of(fine[0])}\n", content_of(server.requests[1])[0])

    def test_a_fixed_number_of_groups_stays(self):
        fixed = cluster("--clusters", "9")
        with serving(map(kind_of, fixed)) as server:
            named = cluster("--clusters", "9", *flags(server))
        self.assertEqual([group["image_ids"] for group in named], [group["image_ids"] for group in fixed])
        self.assertEqual(len({group["description"] for group in named}), 9)
        self.assertTrue(all(group["description"].startswith(kind_of(group)) for group in named))

    def test_clearly_different_groups_are_not_merged(self):
        default = cluster()
        with serving(["things", "things", *map(kind_of, default[2:])]) as server:
            named = cluster(*flags(server))
        self.assertEqual([group["image_ids"] for group in named], [group["image_ids"] for group in default])
        self.assertEqual(named[1]["description"], default[1]["description"])
        self.assertIn("clearly different", named[1]["description_note"])

    def test_a_weak_or_broken_model_changes_nothing(self):
        def without_control(number):
            keys = json.loads(server.requests[number])["response_format"]["json_schema"]["schema"]["required"]
            return completion(json.dumps({key: f"jewellery of kind {key}" for key in keys}))

        default = summary(cluster())
        for note, reply in (
                ("control number", without_control),
                ("the same name", lambda number: server.names(number, lambda _: "pictures of things")),
                ("no name", lambda number: server.names(number, "I'm sorry, I can't name {}.".format)),
                ("no name", lambda number: server.names(number, lambda i: f"mug{i}, " * 30)),
                ("as JSON", lambda _: completion("mugs")),
                ("as JSON", lambda _: completion('{"1": "mugs", "2": "cl'))):
            with self.subTest(note), stand_in(reply=lambda number, reply=reply: (200, reply(number))) as server:
                done = run("cluster", SAMPLES, "-f", "json", *flags(server))
                self.assertEqual(summary(json.loads(done.stdout)["clusters"]), default)
                self.assertIn(note, done.stderr)
                self.assertEqual(len(server.requests), 2)

    def test_a_server_with_a_short_context_gets_small_sheets(self):
        def reply(number):
            if max(size_of(content_of(server.requests[number])[1])) > 1000:
                return 400, {"error": {"message": "the request exceeds the available context size"}}
            return 200, server.names(number, lambda i: f"caption {number}.{i}")
        with stand_in(reply=reply) as server:
            self.assertEqual({group["description_note"] for group in cluster(*flags(server))}, {None})

    def test_a_name_stays_text_in_paths_and_spreadsheets(self):
        with serving(["../../up", "=1+x", "a/b", "four", "five", "six"]) as server:
            done = run("cluster", SAMPLES, *flags(server), "--copy-to", self.folder / "in/out", "-f", "csv")
        self.assertNotRegex(done.stdout, r'(^|,)"?=1')
        self.assertEqual({path.parent.parent for path in self.folder.rglob("*.jpg")}, {self.folder / "in/out"})

    def test_nothing_is_sent_unless_the_describer_is_chosen(self):
        with stand_in() as server:
            cluster("--openai-url", server.url)
        self.assertEqual(server.requests, [])


class Collections(Case):
    def setUp(self):
        super().setUp()
        self.photos = shutil.copytree(SAMPLES, self.folder / "secret-photos")

    def collections(self, *arguments):
        return run("collections", *arguments, "--collections", self.folder / "store").stdout

    def groups(self):
        return json.loads(self.collections("show", "secret-photos", "-f", "json"))["clusters"]

    def test_namesakes_are_merged_and_not_asked_about_again(self):
        fine = [group for group in cluster("--strategy", "poc") if len(group["image_ids"]) > 1]
        self.assertGreater(len(fine), len({*map(kind_of, fine)}))
        with serving(map(kind_of, fine)) as server:
            self.collections("add", self.photos, "--strategy", "poc", *flags(server))
            self.collections("update", "secret-photos", *flags(server)[2:])
        self.assertEqual(len(server.requests), 1)
        self.assertNotIn("secret", content_of(server.requests[0])[0])
        grouped = [group for group in self.groups() if len(group["image_ids"]) > 1]
        self.assertEqual(sorted(group["description"] for group in grouped), sorted({*map(kind_of, fine)}))


class Gallery(Case):
    def test_a_jpeg_gets_the_sheets_and_replaces_no_photo(self):
        sheets = self.folder / "sheets.JPG"
        run("cluster", SAMPLES, "--gallery", sheets)
        first = sheets.read_bytes()
        width, height = size_of(first)
        self.assertEqual(width, 1536)
        self.assertGreater(height, 2000)
        again = run("cluster", SAMPLES, "--gallery", sheets, check=False)
        self.assertIn("is not replaced", again.stderr)
        self.assertEqual(sheets.read_bytes(), first)

    def test_a_collection_has_them_too(self):
        store = ("--collections", self.folder / "store")
        run("collections", "add", shutil.copytree(SAMPLES, self.folder / "photos"), *store)
        run("collections", "show", "photos", "--gallery", self.folder / "sheets.jpg", *store)
        self.assertEqual(size_of((self.folder / "sheets.jpg").read_bytes())[0], 1536)


if __name__ == "__main__":
    support.main()
