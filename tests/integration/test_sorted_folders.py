# SPDX-License-Identifier: Apache-2.0
"""Adding to a sorted folder, `cluster --move-to`, `--move-back` and `--dry-run`."""
import json
import os
import pathlib
import re
import shutil

import server as support
from sorted_folder import QUICK, FolderTest, photos, tree

INVALID, FAILED = 2, 5
GUIDE = pathlib.Path(support.HERE).parents[1] / "docs/guides/sorted-folder.md"

# Runs the program twice in a mount namespace of its own, where `out` first has room for only some of the files.
SMALL_DISK = r"""
mount -t tmpfs -o size=300k none out || exit 77
"$@" >/dev/null 2>full; echo $?
cp -r in in-when-full; cp -r out out-when-full
mount -o remount,size=64m out
"$@" >/dev/null; echo $?
cp -r out out-with-room
"""

NINE = photos("mug", 1, 2, 3) + photos("clock", 1, 2, 3) + photos("candle", 1, 2, 3)


class Adding(FolderTest):
    def test_new_images_join_renamed_folders_and_a_new_kind_gets_its_own(self):
        self.put("in", *NINE)
        self.cluster("in --copy-to out")
        (self.out / self.folder_of("mug-1")).rename(self.out / "Cups")
        (self.out / self.folder_of("clock-1") / "clock-1.jpg").rename(self.out / "Cups/mine.jpg")
        before = tree(self.out)
        self.put("in", "mug-4", "clock-4", *photos("mushroom", 1, 2, 3))
        shutil.copy(self.inbox / "candle-1.jpg", self.inbox / "again.jpg")
        answer = json.loads(self.cluster("in --copy-to out -f json"))
        after = tree(self.out)
        self.assertLessEqual(before.items(), after.items())
        self.assertEqual(len(after), len(before) + 5)
        self.assertEqual(self.folder_of("mug-4"), "Cups")
        self.assertEqual(self.folder_of("clock-4"), self.folder_of("clock-2"))
        self.assertRegex(self.folder_of("mushroom-1"), r"^0[23] .*(mushroom|fung|agaric)")
        self.assertEqual(self.folders()[self.folder_of("mushroom-1")], set(photos("mushroom", 1, 2, 3)))
        self.assertIn("in/mug-4.jpg", next(one["image_ids"] for one in answer["clusters"] if one["description"] == "Cups"))
        self.assertEqual(len(answer["images"]), 15)
        self.cluster("in --copy-to out")
        self.assertEqual(tree(self.out), after)

    def test_categories_keep_their_folders(self):
        self.put("in", *NINE)
        self.cluster("in --into mugs,clocks,candles,mushrooms --link-to out")
        (self.out / self.folder_of("mug-1")).rename(self.out / "Cups")
        self.put("in", "mug-4", "clock-4", "mushroom-1")
        self.cluster("in --into mugs,clocks,candles,mushrooms --link-to out")
        self.assertEqual((self.folder_of("mug-4"), self.folder_of("clock-4")), ("Cups", self.folder_of("clock-1")))
        self.assertRegex(self.folder_of("mushroom-1"), r"^0[23] mushrooms$")

    def test_empty_folders_with_the_names_of_categories_are_filled(self):
        self.put("in", *photos("mug", 1, 2), *photos("clock", 1, 2), *photos("candle", 1, 2))
        self.put("out/Kitchen/Mugs")
        self.put("out/clocks")
        self.cluster("in --copy-to out", status=INVALID)
        self.assertIn("Give their names to --into", self.messages)
        self.cluster("in --into Mugs,Clocks,Candles --copy-to out")
        self.assertEqual(self.folders(), {"Kitchen/Mugs": {"mug-1", "mug-2"}, "clocks": {"clock-1", "clock-2"},
                                          "Candles": {"candle-1", "candle-2"}})

    def test_categories_of_one_name_keep_their_own_folders(self):
        self.put("in", *photos("mug", 1, 2), *photos("clock", 1, 2))
        for folder in ("Attic/Mugs", "Kitchen/Mugs", "Hall"):
            self.put(f"out/{folder}")
        self.cluster("in --move-to out --into", "Kitchen > Mugs, Hall > Clocks")
        self.assertEqual(self.folders(), {"Kitchen/Mugs": {"mug-1", "mug-2"}, "Hall/Clocks": {"clock-1", "clock-2"}})
        self.cluster("--move-back out")
        self.assertEqual(len(tree(self.inbox)), 4)

    def test_a_kind_that_has_collected_in_unclustered_gets_its_folder(self):
        for flag, late in (("--move-to", "mug-3"), ("--copy-to", "balloon-4")):
            self.out = self.home / flag[2:]
            shutil.rmtree(self.inbox, ignore_errors=True)
            self.put(f"{flag[2:]}/00 mugs", *photos("mug", 1, 2, 3))
            self.put(f"{flag[2:]}/unclustered", *photos("balloon", 1, 2, 3, 4), "clock-1")
            next(self.out.glob(f"*/{late}.jpg")).unlink()
            (self.out / "unclustered/balloon-1.xmp").write_text("edits")
            before = tree(self.out)
            self.put("in", late, "balloon-2")
            self.cluster(f"in {flag} {flag[2:]}")
            found = self.folders(flag[2:])
            self.assertEqual(found.pop("unclustered"), {"clock-1"})
            self.assertEqual(found.pop("00 mugs"), set(photos("mug", 1, 2, 3)))
            self.assertEqual(list(found.values()), [set(photos("balloon", 1, 2, 3, 4))])
            self.assertEqual(len(list(self.out.glob("01 */balloon-1.*"))), 2)
            if flag == "--move-to":
                self.cluster("--move-back move-to")
                self.assertEqual(tree(self.out), before)

    def test_a_repeated_command_prints_the_folders_whatever_its_options(self):
        self.put("in", *NINE)
        self.cluster("in --copy-to out")
        folders = sorted(map(sorted, self.folders().values()))
        for options in ("", "--by colour", "--clusters 2"):
            groups = json.loads(self.cluster(f"in --copy-to out -f json {options}"))["clusters"]
            self.assertEqual(sorted(sorted(pathlib.Path(name).stem for name in one["image_ids"]) for one in groups), folders)
            self.assertIn("nothing was grouped again", self.messages)

    def test_a_users_own_folder_needs_like(self):
        self.put("out/Home/kitchen", *photos("mug", 1, 2), *photos("candle", 1, 2))
        self.put("out/2019 time", *photos("clock", 1, 2, 3))
        self.put("out/Photos.photoslibrary/originals", *photos("balloon", 1, 2, 3))
        self.put("out/new", "mug-3", "candle-3", "clock-4", "balloon-4", "balloon-5")
        self.cluster("out/new --move-to out", status=INVALID)
        self.assertIn("--like out", self.messages)
        self.cluster("out --like out --copy-to out", status=INVALID)
        self.assertIn("also an input", self.messages)
        self.cluster("out/new --like out --move-to out")
        self.assertEqual([self.folder_of(one) for one in ("mug-3", "candle-3", "clock-4")], ["Home/kitchen"] * 2 + ["2019 time"])
        self.assertRegex(self.folder_of("balloon-4"), r"^\D*balloons$")
        self.cluster("out/new --move-to out", status=INVALID)

    def test_a_mixed_folder_takes_new_images_only_if_it_is_the_users(self):
        kinds = ("mug", "clock", "candle", "mushroom")
        self.put("in", *photos("mug", 4, 5))
        for target, folder, expected in (("ours", "00 things", "01 "), ("theirs", "Things", "Things")):
            self.put(f"{target}/{folder}", *(name for kind in kinds for name in photos(kind, 1, 2, 3)))
            self.cluster(f"in --copy-to {target}", *(("--like", target) if folder == "Things" else ()))
            [found] = [name for name, stems in self.folders(target).items() if {"mug-4", "mug-5"} <= stems]
            self.assertTrue(found.startswith(expected), found)

    def test_output_of_earlier_versions_has_no_mark(self):
        self.put("out/00 mugs", *photos("mug", 1, 2))
        self.put("out/01 clocks", *photos("clock", 1, 2))
        self.put("in", "mug-1", "mug-3")
        self.cluster("in --copy-to out")
        self.assertEqual(self.folders()["00 mugs"], set(photos("mug", 1, 2, 3)))
        self.put("one/00 mugs", *photos("mug", 1, 2))
        self.put("odd", "clock-1")
        self.cluster("odd --copy-to one")
        self.assertEqual(self.folders("one")["unclustered"], {"clock-1"})
        self.put("years/2019 Lisbon", "mug-1")
        self.cluster("in --copy-to years", status=INVALID)

    def test_files_of_one_name_size_and_date_are_told_apart(self):
        content = pathlib.Path(support.SAMPLES, "mug-1.jpg").read_bytes()
        for week in b"ab":
            self.inbox.mkdir(exist_ok=True)
            for name in (b"1", b"2"):
                (self.inbox / f"{name.decode()}.jpg").write_bytes(content + bytes([week]) + name)
                os.utime(self.inbox / f"{name.decode()}.jpg", (1e9, 1e9))
            self.cluster("in --copy-to out", *QUICK)
        self.assertEqual(len(set(tree(self.out).values())), 4)

    def test_earlier_output_among_the_inputs_is_skipped(self):
        self.put("in", "mug-1", "mug-2")
        for week in (1, 2):
            self.cluster(f"-r in --copy-to in/week{week}", *QUICK)
        self.assertIn("earlier output ignored (in/week1)", self.messages)
        self.assertEqual(len(tree(self.inbox / "week2")), 2)

    def test_a_dry_run_writes_nothing_and_lists_what_happens(self):
        for flag in ("--copy-to", "--link-to", "--move-to"):
            for folder, sample in ((f"first{flag}", "mug-1"), (f"second{flag}", "balloon-1")):
                self.put(folder, sample)
                (self.home / folder / f"{sample}.jpg").rename(self.home / folder / "a.jpg")
                (self.home / folder / "a.xmp").write_text(sample)
                paths, before = set(self.home.glob("[!.]*/**/*")), tree(self.home / flag[2:])
                plan = json.loads(self.cluster(f"{folder} {flag} {flag[2:]} --dry-run -f json --gallery new/a.html", *QUICK))
                self.assertEqual(set(self.home.glob("[!.]*/**/*")), paths)
                self.assertFalse((self.home / "new").exists())
                self.cluster(f"{folder} {flag} {flag[2:]}", *QUICK)
                added = {f"{flag[2:]}/{name}" for name in tree(self.home / flag[2:]).keys() - before.keys()}
                self.assertEqual(({one["to"] for one in plan["files"]}, len(added)), (added, 2))
        self.assertRegex(self.cluster("--move-back move-to --dry-run"), r"a \(2\)\.jpg -> .*/second--move-to/a.jpg\n.*\nThis would move 2 files")
        self.assertEqual(len(tree(self.home / "move-to")), 4)

    def test_the_guide(self):
        self.variables |= {"HOME": str(self.home), "PATH": os.path.dirname(support.PROGRAM) + os.pathsep + os.environ["PATH"]}
        look, move, undo, own = re.findall(r"^```sh\n(.*?)^```$", GUIDE.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)
        self.put("Downloads", *NINE)
        self.put("Pictures/cups", "mug-4", "mug-5")
        before = tree(self.home / "Downloads")
        for block, is_moved in ((look, False), (move + move, True), (undo, False), (own, True)):
            done = self.run_command(["bash", "-euc", block])
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(tree(self.home / "Downloads") != before, is_moved)
        self.assertEqual(len(self.folders("Pictures")["cups"]), 5)


class Moving(FolderTest):
    def test_related_files_move_too_and_each_run_is_undone(self):
        self.put("in/sub", "mug-1", "mug-2")
        for name in ("mug-1.xmp", "mug-1.jpg.xmp", "mug-1.CR2.pp3", "notes.txt"):
            (self.inbox / "sub" / name).write_text(name)
        first = tree(self.inbox)
        self.cluster("-r in --move-to out", *QUICK)
        self.assertEqual(sorted(tree(self.inbox)), ["sub/mug-1.CR2.pp3", "sub/notes.txt"])
        self.cluster("-r in --move-to out", *QUICK)
        self.assertIn("no images found, so nothing was moved", self.messages)
        self.put("in", "mug-1", "mug-3")
        self.cluster("in --move-to out", *QUICK)
        self.assertIn("1 image was not moved", self.messages)
        self.assertEqual(self.folders().popitem()[1], {"mug-1", "mug-1.jpg", "mug-2", "mug-3"})
        (self.out / self.folder_of("mug-3")).rename(self.out / "renamed")
        self.cluster("--move-back out")
        self.assertEqual(sorted(path.name for path in self.inbox.glob("*.jpg")), ["mug-1.jpg", "mug-3.jpg"])
        self.cluster("--move-back out")
        self.assertLessEqual(first.items(), tree(self.inbox).items())
        self.assertEqual(list(self.out.iterdir()), [])
        self.assertNotEqual(self.run_command([support.PROGRAM, "cluster", "--move-back", "out"]).returncode, 0)

    def test_moving_back_overwrites_nothing(self):
        self.put("in", "mug-1", "mug-2")
        self.cluster("in --move-to out", *QUICK)
        (self.inbox / "mug-1.jpg").write_text("another")
        self.cluster("--move-back out", status=INVALID)
        self.assertEqual((self.inbox / "mug-1.jpg").read_text(), "another")
        self.assertEqual(list(self.folders().values()), [{"mug-1"}])

    def test_links_and_libraries_stay(self):
        self.put("in/Photos.photoslibrary/originals", "mug-1")
        self.put("in", "mug-2")
        (self.inbox / "link.jpg").symlink_to(f"{support.SAMPLES}/mug-3.jpg")
        self.cluster("-r in --move-to out", *QUICK)
        self.assertEqual(sorted(tree(self.inbox)), ["Photos.photoslibrary/originals/mug-1.jpg", "link.jpg"])
        self.assertEqual(list(self.folders().values()), [{"mug-2"}])
        self.cluster("in --move-to in/Photos.photoslibrary/new", *QUICK, status=INVALID)

    def test_only_a_flag_asks_for_a_move(self):
        self.put("in", "mug-1", "mug-2")
        (self.home / "config").write_text("move-to = out\nmove-back = out\n")
        self.cluster("in --config config", *QUICK)
        self.variables |= {"ICA_MOVE_TO": "out", "ICA_MOVE_BACK": "out"}
        self.cluster("in", *QUICK)
        self.assertEqual((len(tree(self.inbox)), self.out.exists()), (2, False))
        for options in ("in --move-to out --copy-to copies", "in --move-to out --by person", "--copy-to copies --move-back out", "in --dry-run"):
            self.cluster(options, status=INVALID)

    def test_a_full_disk(self):
        self.put("in", *NINE, *photos("mushroom", 1, 2, 3, 4, 5))
        for path in list(self.inbox.iterdir()):
            path.with_suffix(".xmp").write_text(path.name)
        before = {pathlib.Path(name).name: digest for name, digest in tree(self.inbox).items()}
        self.out.mkdir()
        done = self.run_command(["unshare", "--mount", "--map-root-user", "sh", "-c", SMALL_DISK, "sh", support.PROGRAM,
                                 "cluster", "in", "--move-to", "out", *QUICK])
        if done.returncode:
            self.skipTest(f"no file system can be mounted here: {done.stderr.strip()}")
        self.assertEqual(done.stdout.split(), [str(FAILED), "0"], done.stderr)
        self.assertIn("Run the same command again", (self.home / "full").read_text())
        stayed, moved, finally_moved = ({pathlib.Path(name).name: digest for name, digest in tree(self.home / folder).items()}
                                        for folder in ("in-when-full", "out-when-full", "out-with-room"))
        self.assertTrue(stayed and moved)
        self.assertEqual((stayed | moved, finally_moved, tree(self.inbox)), (before, before, {}))


if __name__ == "__main__":
    support.main()
