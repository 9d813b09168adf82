# SPDX-License-Identifier: Apache-2.0
"""Every command writes the --format that it is given, or refuses it."""
import contextlib
import csv
import io
import json
import os
import sqlite3
import subprocess

import server as support
from collection_server import ADD_THEME, CollectionTest, photo, photos

BOTH = ("json", "csv")
# Every command and subcommand of the program: its arguments, and which of BOTH it writes. They run in this order.
COMMANDS = {
    "cluster": (["photos/red"], BOTH),
    "embed": (["photos/red"], ()),
    "issues": (["photos/red"], BOTH),
    "search": (["--image", "photos/red/0.png", "photos/red"], BOTH),
    "index list": ([], BOTH),
    "collections add": (["{format}"], BOTH),
    "collections list": ([], BOTH),
    "collections relocate": (["photos", "photos"], BOTH),
    "collections search": (["photos", "red/0.png"], BOTH),
    "collections compare": (["photos", "1", "1"], BOTH),
    "collections rename": (["photos", "0", "=a, \"{format}\""], BOTH),
    "collections split": (["photos", "red/1.png", "red/2.png"], BOTH),
    "collections undo": (["photos"], BOTH),
    "collections redo": (["photos"], BOTH),
    "collections move": (["photos", "1", "red/{n}.png"], BOTH),
    "collections merge": (["photos", "0", "{other}"], BOTH),
    **{f"collections {verb}": (["photos"], BOTH) for verb in (
        "update", "show", "duplicates", "bursts", "clean-up", "issues", "outliers", "labels", "groupings", "import",
        "regroup", "share", "export", "people", "albums")},
    "collections set-theme": (["photos", "0", "={format}"], BOTH),
    "collections rename-theme": (["photos", "=csv", "=csv"], BOTH),
    "collections changes": (["photos"], BOTH),
    "collections leaks": (["photos"], BOTH),
    "collections themes": (["photos"], BOTH),
    "collections review": (["photos"], BOTH),
    "collections answer": (["photos", "={format}", "red/{n}.png"], BOTH),
    "collections transfer": (["photos", "anna"], BOTH),
    "collections unshare": (["photos", "bob"], BOTH),
    "models list": ([], BOTH),
    "models devices": ([], BOTH),
    "models show": ([support.SMALL_MODEL[support.SMALL_MODEL.index("--model") + 1]], ("json",)),
    "concepts list": ([], BOTH),
    "keys list": ([], BOTH),
    **dict.fromkeys(("serve", "worker", "health", "doctor", "completion bash", "completion zsh", "completion fish",
                     "manual", "version"), ([], ())),
}
LIST_NOTHING = {"index update", "index remove", "collections remove", "collections backup", "collections restore",
                "collections sidecars", "collections migrate", "models add", "models pull", "models verify", "models remove",
                "collections relabel", "collections exclude", "collections include", "collections set-date",
                "collections set-place", "collections classifier",
                "models default", "concepts add", "concepts remove", "keys create", "keys rotate", "keys revoke"}
NEED_A_CAPTIONING_SERVER = {"collections suggest"}  # test_own_words.py has its formats


class Formats(CollectionTest):
    def setUp(self):
        super().setUp()
        self.write([(name.replace("-", "/"), content) for name, content in photos(("red", 6), ("blue", 4))])
        self.write([("red/astray, \"1\".png", photo("blue", 0))])
        self.output("collections", "add", "photos", "--strategy", "kmeans", "--clusters", "2")

    def run_program(self, *arguments, **variables):
        options = zip(support.SMALL_MODEL[::2], support.SMALL_MODEL[1::2], strict=True)
        model = {"ICA_" + flag[2:].upper().replace("-", "_"): str(value) for flag, value in options}
        return subprocess.run([support.PROGRAM, *arguments], cwd=self.folder, stdin=subprocess.DEVNULL,
                              env={**os.environ, **model, "XDG_DATA_HOME": str(self.folder / "data"), **variables},
                              capture_output=True, text=True, check=False)

    def output(self, *arguments, **variables):
        done = self.run_program(*arguments, **variables)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def rows(self, *arguments):
        return list(csv.DictReader(io.StringIO(self.output(*arguments, "-f", "csv"))))

    def completions(self, *words):
        lines = self.output("complete", *words, "").splitlines()
        return [line.split("\t")[0] for line in lines if line[:1].isalpha()]

    def test_the_table_has_every_command(self):
        offered = {f"{command} {verb}".strip() for command in self.completions() if command != "help"
                   for verb in self.completions(command) or [""]}
        self.assertIn("collections labels", offered)
        self.assertEqual(offered - COMMANDS.keys() - LIST_NOTHING - NEED_A_CAPTIONING_SERVER, set())

    def test_every_command_obeys_or_refuses(self):
        for name in ("anna", "bob"):
            self.output("keys", "create", name)
        for name in BOTH:
            (self.folder / name).mkdir()
            (self.folder / name / "a.png").write_bytes(photo("green", 0))
        for command, (arguments, formats) in COMMANDS.items():
            for n, name in enumerate(BOTH):
                with self.subTest(command=command, format=name):
                    if command == "collections set-theme":
                        with contextlib.closing(sqlite3.connect(next(self.folder.rglob("collections.db")))) as store:
                            store.executescript(ADD_THEME)
                    if command == "collections review":
                        self.output("collections", "regroup", "photos", "--classes-from", "1")
                    other = command == "collections merge" and self.rows("collections", "split", "photos", "blue/1.png")
                    words = [word.format(format=name, n=3 + n, other=other and other[-1]["group"]) for word in arguments]
                    done = self.run_program(*command.split(), *words, "--format", name)
                    self.assertEqual(done.returncode, 0 if name in formats else 2, done.stderr)
                    if name not in formats:
                        self.assertEqual((done.stdout, "--format" in done.stderr), ("", True))
                    elif name == "json":
                        self.assertIsInstance(json.loads(done.stdout), dict)
                    else:
                        header, *records = csv.reader(io.StringIO(done.stdout))
                        self.assertRegex(",".join(header), r"^\w+(,\w+)+$")
                        self.assertEqual([record for record in records if len(record) != len(header)], [])

    def test_labels_and_duplicates(self):
        astray = 'red/astray, "1".png'
        labels = json.loads(self.output("collections", "labels", "photos", "-f", "json"))
        for rows in (labels["images"], self.rows("collections", "labels", "photos")):
            self.assertEqual([(row["path"], row["label"], row["likely"]) for row in rows], [(astray, "red", "blue")])
        self.assertAlmostEqual(labels["agreement"]["purity"], 10 / 11)
        self.write([("blue/0 (1).png", photo("blue", 0))])
        self.output("collections", "update", "photos")
        rest = sorted(self.output("collections", "duplicates", "photos", "--rest", ICA_FORMAT="json").splitlines())
        copies = self.rows("collections", "duplicates", "photos")
        self.assertTrue(rest)
        self.assertEqual(sorted(row["path"] for row in copies if row["keep"] == "false"), rest)
        self.assertEqual(sorted(row["path"] for row in self.rows("collections", "duplicates", "photos", "--rest")), rest)

    def test_a_command_that_lists_nothing_warns_and_runs(self):
        for command in ("keys create anna", "models default", "collections backup copy"):
            with self.subTest(command=command):
                done = self.run_program(*command.split(), "--format", "json")
                self.assertEqual((done.returncode, "--format is ignored" in done.stderr), (0, True), done.stderr)
        self.assertEqual(len(self.rows("keys", "list")), 1)

    def test_only_the_flag_is_refused(self):
        config = self.folder / "config"
        config.write_text("format = ndjson\n", encoding="utf-8")
        for command in ("collections labels photos", "keys list", "index list", "concepts list"):
            with self.subTest(command=command):
                words = command.split()
                table = self.output(*words)
                self.assertEqual(self.output(*words, ICA_FORMAT="ndjson"), table)
                self.assertEqual(self.output(*words, "--config", config), table)
                self.assertIn("does not support --format ndjson", self.run_program(*words, "-f", "ndjson").stderr)
        self.assertRegex(self.output("keys", "create", "anna", ICA_FORMAT="json"), r"^\S+\n$")


if __name__ == "__main__":
    support.main()
