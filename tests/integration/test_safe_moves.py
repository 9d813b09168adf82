# SPDX-License-Identifier: Apache-2.0
"""Copies and moves lose nothing, publish nothing, take only what the user meant, and say what is true."""
import hashlib
import json
import os
import pathlib
import shutil
import struct
import subprocess
import time

import server as support
from sorted_folder import (
    JOURNAL,
    OTHER_DISK,
    QUICK,
    FolderTest,
    attributes,
    has_tags,
    tree,
)

INVALID, FAILED, CHANGED = 2, 5, 7
MUG = pathlib.Path(support.SAMPLES, "mug-1.jpg").read_bytes()
RAW = next(pathlib.Path(support.TEST_IMAGES).glob("*.dng")).read_bytes()
ACCESS_LIST = "system.posix_acl_access"

# Runs the program with a disk on `disk`, and again without it.
ABSENT_DISK = r"""
mount -t tmpfs none disk || exit 77
"$@" >/dev/null || exit 1
umount disk
cp later/* in
"$@" >/dev/null; echo $?
"""
# Moves files away from a disk, and tries to move them back without it.
ABSENT_ORIGIN = r"""
mount -t tmpfs none disk || exit 77
cp -r in disk
"$@" disk/in --move-to out >/dev/null || exit 1
umount disk
"$1" cluster --move-back out; echo $?
"""


def picture(variant):
    return MUG + variant.encode()


def access_list(user):
    """Lets the owner and that user read, but not the group. The layout is that of linux/posix_acl_xattr.h."""
    entries = ((1, 6, -1), (2, 4, user), (4, 0, -1), (16, 4, -1), (32, 0, -1))
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)


class SafeMoves(FolderTest):
    def write(self, files, folder="in"):
        for name, content in files.items():
            path = self.home / folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(picture(name) if content is None else content)

    def sort(self, line, status=0):
        return self.cluster(line, *QUICK, status=status)

    def names(self, folder="out"):
        return sorted(pathlib.Path(name).name for name in tree(self.home / folder))

    def sorted_file(self, name):
        [path] = self.out.glob(f"*/{name}")
        return path


class WhatStays(SafeMoves):
    def test_a_file_that_is_being_written_is_left_for_a_later_run(self):
        self.out = self.new_folder(OTHER_DISK) / "out"
        self.write({"done.jpg": None, "live.jpg": None})
        with (self.inbox / "new.jpg").open("wb", buffering=0) as photo, (self.inbox / "live.xmp").open("wb"):
            photo.write(MUG[:-3000])
            self.sort(f"in --move-to {self.out}")
            self.assertIn("1 unfinished file left for a later run", self.messages)
            self.assertEqual(self.names(self.out), ["done.jpg"])
            photo.write(MUG[-3000:])
        self.sort(f"in --move-to {self.out}")
        self.assertEqual((self.sorted_file("new.jpg").read_bytes(), self.names("in")), (MUG, []))

    def move_of_another_users_files(self):
        """The command for it. The system will not tell it who has the files open."""
        without_leases = ["setpriv", "--bounding-set", "-lease", "--inh-caps", "-lease"]
        if os.geteuid() != 0 or self.run_command([*without_leases, "true"]).returncode:
            self.skipTest("only root can make another user's files")
        for path in self.inbox.iterdir():
            os.chown(path, 1234, 1234)
        return [*without_leases, support.PROGRAM, "cluster", "in", "--move-to", self.out, *QUICK]

    def test_a_fresh_truncated_file_stays_if_its_writers_are_unknown(self):
        self.write({"done.jpg": None, "new.jpg": MUG[:-3000], "old.jpg": MUG[:-2000]})
        os.utime(self.inbox / "old.jpg", (1e9, 1e9))
        done = self.run_command(self.move_of_another_users_files())
        self.assertEqual((done.returncode, self.names("in")), (0, ["new.jpg"]), done.stderr)

    def test_a_file_is_watched_also_if_its_servers_clock_is_ahead(self):
        self.out = self.new_folder(OTHER_DISK) / "out"
        self.write({"a.jpg": MUG})
        command = self.move_of_another_users_files()
        with (self.inbox / "a.jpg").open("ab", buffering=0) as photo:
            os.utime(photo.fileno(), (time.time() + 60,) * 2)
            with subprocess.Popen(command, cwd=self.home, env={**os.environ, **self.variables}, stdout=subprocess.DEVNULL) as move:
                while move.poll() is None and not any(self.out.glob("*/a.jpg")):
                    time.sleep(0.05)
                photo.write(b"more")
        self.assertEqual((self.names("in"), self.names(self.out)), (["a.jpg"], []))

    def test_downloads_stay_but_a_truncated_photo_is_sorted(self):
        unfinished = {"a.jpg.part": MUG[:-3000], "a.jpg": b"", "Unconfirmed 7.crdownload": MUG, "b.jpg": MUG[:-3000],
                      "b.jpg.aria2": b"", "c.jpg.!qB": None, "d.jpg.download/d.jpg": None, "e/e.jpg": None, "e.aria2": b""}
        self.write(unfinished | {"cut.jpg": MUG[:-3000]})
        self.sort("-r in --copy-to copies")
        self.sort("-r in --move-to out")
        self.assertEqual((self.names("copies"), self.names(), set(tree(self.inbox))), (["cut.jpg"], ["cut.jpg"], set(unfinished)))

    def test_other_programs_keep_their_images(self):
        self.write(dict.fromkeys((".git/HEAD", "site/.git/HEAD", "Page.html", "Seite.htm", "vault/.obsidian/app.json",
                                  "game/project.godot", "ue/Game.uproject"), b""), "home/in")
        theirs = ("site/img/a.jpg", "Page_files/a.jpg", "Seite-Dateien/a.jpg", "vault/a.jpg", "game/art/a.jpg", "ue/a.jpg",
                  "node_modules/x/a.jpg", "Tool.app/Contents/a.jpg", "Refs.library/images/K1.info/a.jpg", "db/client_files/f0/a.jpg")
        self.write(dict.fromkeys((*theirs, "mine.jpg", "old_files/also.jpg")), "home/in")
        self.write({"a.jpg": MUG}, "elsewhere")
        (self.home / "home/in/shortcut").symlink_to("../../elsewhere")
        self.inbox.symlink_to("home/in")
        self.sort("-r in --move-to out", status=INVALID)
        self.assertIn("is a repository", self.messages)
        (self.inbox / ".git").rename(self.home / "home/.git")
        answer = json.loads(self.sort("-r in --move-to out -f json"))
        self.assertEqual((self.names(), self.names("elsewhere"), len(answer["images"])), (["also.jpg", "mine.jpg"], ["a.jpg"], 2))
        for count in ("1 image not moved, being behind", "8 images not moved out of a repo", "2 images not moved out of another"):
            self.assertIn(count, self.messages)

    def test_naming_one_file_of_a_repository_frees_no_other(self):
        self.write({"site/.git/HEAD": b"", "site/a.jpg": None, "site/b.jpg": None, "site/img/c.jpg": None, "mine.jpg": None})
        self.sort("-r in/site/a.jpg in --move-to out")
        self.assertEqual((self.names(), self.names("in/site")), (["a.jpg", "mine.jpg"], ["HEAD", "b.jpg", "c.jpg"]))

    def test_a_catalogues_photos_need_the_flag(self):
        self.write({"a.jpg": None, "trip/b.jpg": None, "trip/.picasa.ini": b"", "work/2019/c.jpg": None, "work/Work.lrcat": b"",
                    "own/2020/d.jpg": None, "own/Lightroom/Lightroom Catalog.lrcat": b""})
        self.variables["ICA_MOVE_CATALOGUED"] = "1"
        self.sort("-r in --move-to out")
        self.assertIn("3 images not moved out of a catalogued folder", self.messages)
        self.sort("in/work/2019 --move-to out", status=INVALID)
        self.assertEqual(self.names(), ["a.jpg"])
        self.sort("-r in --move-to out --move-catalogued")
        self.assertEqual(self.names(), ["a.jpg", "b.jpg", "c.jpg", "d.jpg"])


class Attributes(SafeMoves):
    def test_a_move_to_another_disk_keeps_them_and_a_copy_is_no_more_readable(self):
        far = self.new_folder(OTHER_DISK)
        modes = {"private.jpg": 0o600, "group.jpg": 0o640, "fixed.jpg": 0o444, "listed.jpg": 0o600}
        self.write(dict.fromkeys(modes))
        if has_tags(far):
            os.setxattr(self.inbox / "private.jpg", "user.xdg.tags", b"tax")
        for name, mode in modes.items():
            (self.inbox / name).chmod(mode)
        os.setxattr(self.inbox / "listed.jpg", ACCESS_LIST, access_list(1234))
        os.setxattr(far, "system.posix_acl_default", access_list(4321))
        if os.geteuid() == 0:
            os.chown(self.inbox / "group.jpg", 1234, 5678)
        before = {path.name: attributes(path) for path in self.inbox.iterdir()}
        self.sort(f"in --copy-to {far}/copies")
        for name in ("private.jpg", "group.jpg", "listed.jpg"):
            mode, _, group, _, extended = attributes(next(far.glob(f"copies/*/{name}")))
            self.assertEqual((mode, group, extended.get(ACCESS_LIST)), (before[name][0], before[name][2], before[name][4].get(ACCESS_LIST)))
        self.sort(f"in --move-to {far}/out")
        self.assertEqual({path.name: attributes(path) for path in far.glob("out/*/*")}, before)
        self.cluster(f"--move-back {far}/out")
        self.assertEqual({path.name: attributes(path) for path in self.inbox.iterdir()}, before)


class Disks(SafeMoves):
    def with_own_mounts(self, script, *arguments):
        (self.home / "disk").mkdir(exist_ok=True)
        done = self.run_command(["unshare", "--mount", "--map-root-user", "sh", "-c", script, "sh", support.PROGRAM, "cluster",
                                 *QUICK, *arguments])
        if done.returncode == 77 or done.stderr.startswith("unshare"):
            self.skipTest(f"no file system can be mounted here: {done.stderr.strip()}")
        self.assertEqual(done.stdout.split(), [str(FAILED)], done.stderr)
        self.assertIn("not mounted", done.stderr)
        self.assertEqual(list((self.home / "disk").iterdir()), [])

    def test_nothing_goes_under_a_bare_mount_point(self):
        self.write({"b.jpg": None}, "later")
        for flag, target in (("--copy-to", "disk/Sorted"), ("--move-to", "disk/Sorted"), ("--move-to", "disk")):
            shutil.rmtree(self.home / ".data", ignore_errors=True)
            self.write({"a.jpg": None})
            self.with_own_mounts(ABSENT_DISK, "in", flag, target)

    def test_nothing_returns_to_an_absent_disk(self):
        self.write({"a.jpg": None})
        self.with_own_mounts(ABSENT_ORIGIN)
        self.assertEqual(self.names(), ["a.jpg"])

    def move_only_small_files(self):
        """As onto FAT, whose files end at 4 GB."""
        done = self.run_command(["env", "--ignore-signal=XFSZ", "prlimit", f"--fsize={1 << 20}", support.PROGRAM,
                                 "cluster", "in", "--move-to", self.out, *QUICK])
        self.assertIn("1 image was not moved", done.stderr)

    def test_a_file_that_never_fits_does_not_block_later_runs(self):
        self.out = self.new_folder(OTHER_DISK) / "out"
        self.write({"a.jpg": None})
        self.sort(f"in --move-to {self.out}")
        self.write({"large.jpg": None, "large.wav": bytes(2 << 20)})
        for name in ("b.jpg", "c.jpg"):
            self.write({name: None})
            self.move_only_small_files()
            self.assertEqual(self.names("in"), ["large.jpg", "large.wav"])
        # As after a kill: the photo has moved, and only the pending run knows of its related file.
        place = (self.out / JOURNAL).read_text().rpartition("\tlarge.jpg\t")[2].split("\t")[0]
        shutil.move(self.inbox / "large.jpg", self.out / place)
        self.write({"d.jpg": None})
        self.move_only_small_files()
        self.sort(f"in --move-to {self.out}")
        self.assertEqual((self.names("in"), self.sorted_file("large.wav").parent), ([], (self.out / place).parent))

    def test_known_folders_of_format_1(self):
        disk = (self.home / "disk").resolve()
        self.write({f"mount-{hashlib.sha256(bytes(disk)).hexdigest()}": b"2"}, ".data/image-cluster-ai/folders-1")
        self.write({"a.jpg": None})
        self.sort("in --move-to disk/Sorted", status=FAILED)
        self.assertFalse(disk.exists())

    def test_the_journal_is_read_through_the_descriptor_that_locks_it(self):
        """On an SMB share, other descriptors cannot read a locked file."""
        self.write({"a.jpg": None})
        self.sort("in --move-to out")
        done = self.run_command(["strace", "-o", "calls", "-E", "LSAN_OPTIONS=detect_leaks=0", "-e", "trace=?open,openat",
                                 support.PROGRAM, "cluster", "--move-back", "out"])
        if done.stderr.startswith("strace"):
            self.skipTest("processes cannot be traced here")
        self.assertEqual(((self.home / "calls").read_text().count(f'{JOURNAL}"'), self.names("in")), (1, ["a.jpg"]))


class Shots(SafeMoves):
    def test_a_shot_gets_one_number(self):
        self.write({"DSC.JPG": None, "gone.jpg": None, "gone.xmp": b"old"})
        self.sort("in --move-to out")
        self.sorted_file("gone.jpg").unlink()
        shots = {"gone.jpg": MUG, **{f"{card}/DSC{suffix}": content + card.encode() for card in "abc"
                                     for suffix, content in ((".JPG", MUG), (".DNG", RAW), (".xmp", b"edits"))}}
        self.write(shots)
        before = tree(self.inbox)
        self.sort("-r in --move-to out")
        self.assertNotIn("gone.jpg", [path.name for path in self.sorted_file("gone.xmp").parent.iterdir()])
        cards = {}
        for path in self.out.glob("*/DSC*"):
            cards.setdefault(path.with_suffix(""), set()).add(path.read_bytes()[-1:])
        self.assertEqual([len(one) for one in cards.values()], [1] * len(cards), cards)
        self.assertEqual(len(cards), 4)
        self.cluster("--move-back out")
        self.assertEqual(tree(self.inbox), before)

    def test_prompts_and_captions_come_along_and_are_counted(self):
        self.write({"a.jpg": None, "a.txt": b"a mug, Steps: 20", "b.jpg": None, "b.jpg.txt": b"mug", "c.jpg": None,
                    "c.caption": b"cup", "c.json": b"{}", "notes.txt": b"mine"})
        self.sort("in --move-to out")
        self.assertEqual(self.names("in"), ["notes.txt"])
        self.assertIn("moved 3 images and 4 related files", self.messages)
        self.assertNotIn("stay where they are", self.messages)

    def test_edited_and_new_sidecars_return_with_their_photo(self):
        self.write({"a.jpg": None, "a.xmp": b"old", "sub/deep/a.jpg": None})
        self.sort("-r in --move-to out")
        shutil.rmtree(self.inbox / "sub")
        for path in list(self.out.glob("*/*.jpg")):
            path.with_suffix(".xmp").write_bytes(path.read_bytes()[-9:])
        self.cluster("--move-back out")
        self.assertEqual(sorted(tree(self.inbox)), ["a.jpg", "a.xmp", "sub/deep/a.jpg", "sub/deep/a.xmp"])
        self.assertEqual((self.inbox / "sub/deep/a.xmp").read_bytes(), b"eep/a.jpg")

    def test_a_shot_stays_together_if_one_of_its_names_is_taken(self):
        self.write({"a.jpg": None, "a.xmp": b"old"})
        self.sort("in --move-to out")
        self.write({"a.xmp": b"another"})
        self.cluster("--move-back out", status=INVALID)
        self.assertEqual(self.names(), ["a.jpg", "a.xmp"])


class Undoing(SafeMoves):
    def test_an_edited_photo_does_not_block_earlier_runs(self):
        for run in ({"a.jpg": None}, {"b.jpg": None}, {"c.jpg": None, "c.xmp": b"edits", "d.jpg": None}):
            self.write(run)
            self.sort("in --move-to out")
        self.sorted_file("c.jpg").write_bytes(picture("rated"))
        self.cluster("--move-back out", status=CHANGED)
        self.assertIn("undo the run before", self.messages)
        self.assertEqual(self.names("in"), ["d.jpg"])
        self.cluster("--move-back out")
        self.assertEqual((self.names("in"), self.names()), (["b.jpg", "d.jpg"], ["a.jpg", "c.jpg", "c.xmp"]))
        self.sorted_file("c.jpg").write_bytes(picture("c.jpg"))
        self.cluster("--move-back out")
        self.assertEqual(self.names(), ["a.jpg"])

    def test_a_killed_undo_of_a_renamed_folder_leaves_no_second_copy(self):
        self.out = self.new_folder(OTHER_DISK) / "out"
        self.write({"a.jpg": None})
        self.sort(f"in --move-to {self.out}")
        photo = self.sorted_file("a.jpg").parent.rename(self.out / "mine") / "a.jpg"
        done = self.run_command(["strace", "-o", os.devnull, "-E", "LSAN_OPTIONS=detect_leaks=0", "-P", photo,
                                 "-e", "inject=?unlink,unlinkat:signal=KILL", support.PROGRAM, "cluster", "--move-back", self.out])
        if done.stderr.startswith("strace"):
            self.skipTest("processes cannot be traced here")
        self.assertEqual((self.names("in"), self.names(self.out)), (["a.jpg"], ["a.jpg"]))
        self.cluster(f"--move-back {self.out}")
        self.assertEqual((self.names("in"), self.names(self.out)), (["a.jpg"], []))

    def test_a_strangers_journal_is_not_believed(self):
        self.write({"00 mugs/a.jpg": MUG, JOURNAL: "image-cluster-ai moves 1\nphoto\tsorting-0\t"
                    f"{self.home}/.ssh\tauthorized_keys\t00 mugs/a.jpg\t{hashlib.sha256(MUG).hexdigest()}\n".encode()}, "out")
        self.write({"config": b""}, ".ssh")
        self.write({"b.jpg": None})
        self.sort("in --move-to out")
        self.cluster("--move-back out")
        self.cluster("--move-back out", status=FAILED)
        self.assertIn("cluster --move-back DIR FOLDER", self.messages)
        (self.out / ".image-cluster-ai.moving").touch()
        self.sort("in --move-to out", status=FAILED)
        self.assertEqual(self.names(".ssh"), ["config"])
        self.cluster("--move-back out .ssh")
        self.assertEqual(self.names(".ssh"), ["authorized_keys", "config"])

    def test_an_own_journal_is_believed_without_the_users_data(self):
        """As after an upgrade, or in a new container."""
        self.write({"a.jpg": None})
        self.sort("in --move-to out")
        shutil.rmtree(self.home / ".data")
        self.cluster("--move-back out", status=0 if has_tags(self.home) else FAILED)


class Statements(SafeMoves):
    def test_links_are_no_copies(self):
        self.write({"a.jpg": None})
        self.sort("in --link-to out")
        for flag in ("--copy-to", "--move-to"):
            self.sort(f"in {flag} out", status=INVALID)
            self.assertIn("only links to in/a.jpg", self.messages)

    def test_equal_names_sizes_and_dates_prove_nothing(self):
        self.variables |= {"ICA_NO_CACHE": "0", "XDG_CACHE_HOME": str(self.home / ".cache")}
        for variant in "112":
            self.write({"scan.jpg": picture(variant)})
            os.utime(self.inbox / "scan.jpg", (1e9, 1e9))
            self.sort("in --copy-to out")
        self.assertEqual(self.names(), ["scan (2).jpg", "scan.jpg"])
        self.sorted_file("scan (2).jpg").write_bytes(picture("3"))
        os.utime(self.sorted_file("scan (2).jpg"), (1e9, 1e9))
        self.sort("in --move-to out")
        self.assertCountEqual([path.read_bytes() for path in self.out.glob("*/*")], map(picture, "123"))

    def test_already_there_includes_the_related_files(self):
        self.write({"a.jpg": None, "b.jpg": None, "b.xmp": b"old", "x/c.jpg": MUG, "x/c.xmp": b"x", "y/c.jpg": MUG, "y/c.xmp": b"y"})
        self.sort("-r in --copy-to out")
        self.write({"a.xmp": b"new", "b.xmp": b"edited"})
        self.sort("-r in --move-to out")
        self.assertRegex(self.messages, r"2 images were not moved")
        self.assertRegex(self.messages, r"in/a.xmp stays .* no such file")
        self.assertRegex(self.messages, r"in/b.xmp stays .* another version")
        self.sort("-r in --copy-to out", status=CHANGED)
        self.assertRegex(self.messages, r"in/b.xmp: It differs from out/.*/b.xmp")
        self.assertEqual((self.sorted_file("a.xmp").read_bytes(), self.sorted_file("b.xmp").read_bytes()), (b"new", b"old"))
        os.utime(self.inbox / "b.xmp", (1e9, 1e9))
        self.sort("-r in --copy-to out")
        self.assertIn("in/b.xmp differs from the newer", self.messages)

    def test_json_is_printed_whatever_there_was_to_do(self):
        self.write({"a.jpg": None})
        first = json.loads(self.sort("in --move-to out -f json"))
        empty = json.loads(self.sort("in --move-to out -f json"))
        self.assertEqual((empty["images"], empty["clusters"]), ([], []))
        self.assertLessEqual(empty.keys(), first.keys())
        self.assertEqual(json.loads(self.sort("in --move-to out -f json --dry-run"))["files"], [])
        [file] = json.loads(self.cluster("--move-back out -f json"))["files"]
        self.assertEqual(file["to"], str((self.inbox / "a.jpg").resolve()))


if __name__ == "__main__":
    support.main()
