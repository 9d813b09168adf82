# SPDX-License-Identifier: Apache-2.0
"""An image is its picture: decisions follow it, whatever happens to its file or folder."""
import contextlib
import os
import pathlib
import random
import shutil
import sqlite3
from unittest import mock

import server as support
from collection_server import CollectionTest, local_store_only
from drawn_pictures import (
    brighter,
    cropped,
    draw,
    encode,
    exif,
    halved,
    shifted,
    turned,
)

NOON = "2020:01:02 12:00:00"


def rewrite_in_format_6(path):
    """Replace a store by one with the tables of the stored example, and what fits into them."""
    example = pathlib.Path(__file__).parents[1] / "data/collections/store-6.sql"
    with contextlib.closing(sqlite3.connect(path.with_suffix(".old"))) as old:
        old.executescript(example.read_text())
        old.execute("ATTACH ? AS new", (str(path),))
        for (table,) in old.execute("SELECT name FROM main.sqlite_master WHERE type = 'table'").fetchall():
            columns = ", ".join(f'"{column[1]}"' for column in old.execute(f"PRAGMA main.table_info({table})"))
            old.execute(f"DELETE FROM main.{table}")
            old.execute(f"INSERT INTO main.{table} SELECT {columns} FROM new.{table}")
        old.commit()
    path.with_suffix(".old").replace(path)


class Watched(CollectionTest):
    """A server with a collection of the folder."""

    def watch(self, files):
        self.write(files)
        self.server = self.serve("--library-interval", "1000000")
        self.server.__enter__()
        self.addCleanup(self.server.__exit__, None, None, None)
        self.collection = self.server.create("family", folder=str(self.photos))
        self.server.wait()
        return self.numbers()

    def numbers(self):
        return {name: number for number, name in self.server.names(self.collection).items()}

    def update(self, **options):
        self.server.send_json("POST", self.collection + "/update", options)
        job = self.server.wait()[0]
        self.assertEqual(job["state"], "done")
        self.assertRegex(job["message"] or "", r"^(Removed \d+ images? that the folder no longer has\.)?$")
        return self.numbers()


class Identity(Watched):
    def test_renumbered_and_retagged_across_chunks(self):
        before = self.watch((f"{n:02}.png", encode(draw(n))) for n in range(70))
        for path in self.photos.iterdir():
            path.unlink()
        self.write((f"{69 - n:02}.png", encode(draw(n), "tag" * (n % 2))) for n in range(1, 70))
        self.assertEqual(self.update(), {f"{69 - n:02}.png": before[f"{n:02}.png"] for n in range(1, 70)})

    def test_swap_of_files_with_one_size_and_time(self):
        self.write((f"{n}.png", encode(draw(n))) for n in range(2))
        for path in self.photos.iterdir():
            os.utime(path, (1e9, 1e9))
        before = self.watch([])
        for old, new in (("0.png", "x"), ("1.png", "0.png"), ("x", "1.png")):
            (self.photos / old).rename(self.photos / new)
        self.assertEqual(self.update(), {"0.png": before["1.png"], "1.png": before["0.png"]})

    def test_edits_stay_and_other_pictures_are_new(self):
        edits = {"bright": brighter, "cropped": cropped, "turned": turned}
        others = {"other": lambda _: draw("else"), "shifted": shifted}
        changes = {**edits, **others}
        before = self.watch([*((f"{name}.png", encode(draw(name))) for name in changes),
                             ("burst.png", encode(draw(1), exif_block=exif(NOON))),
                             ("redated.png", encode(draw(2), exif_block=exif(NOON)))])
        self.write((f"{name}.png", encode(change(draw(name)))) for name, change in changes.items())
        self.write([("burst.png", encode(brighter(draw(1), 1), exif_block=exif(NOON[:-1] + "1"))),
                    ("redated.png", encode(brighter(draw(2)), exif_block=exif("2011" + NOON[4:])))])
        after = self.update()
        self.assertEqual({name[:-4] for name in before if after[name] == before[name]}, {*edits, "redated"})
        self.write([("back.png", encode(draw("other"), "found again"))])
        self.assertEqual(self.update()["back.png"], before["other.png"])

    def test_edit_that_looks_like_a_deleted_version(self):
        before = self.watch([("a.png", encode(draw(1))), ("b.png", encode(brighter(draw(1))))])
        (self.photos / "b.png").unlink()
        self.update()
        self.write([("a.png", encode(brighter(draw(1)), "edited"))])
        self.assertEqual(self.update(), {"a.png": before["a.png"]})

    @local_store_only
    def test_interrupted_update(self):
        """The store fails after the new paths are written, and before any image is embedded."""
        self.write((f"{n}.png", encode(draw(n))) for n in range(3))
        self.command("add", self.photos)
        self.command("split", "photos", "1.png")
        self.write((f"{(n + 1) % 3}.png", encode(draw(n), "tag")) for n in range(3))
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", isolation_level=None)) as store:
            store.execute("CREATE TRIGGER stop BEFORE INSERT ON vectors BEGIN SELECT RAISE(ABORT, 'stop'); END")
            self.assertNotEqual(self.run_command("update", "photos").returncode, 0)
            store.execute("DROP TRIGGER stop")
            self.command("update", "photos")
            self.assertEqual(store.execute("SELECT number, path, is_gone FROM images ORDER BY 1").fetchall(),
                             [(1, b"1.png", 0), (2, b"2.png", 0), (3, b"0.png", 0)])

    def test_folder_moved(self):
        before = self.watch((f"{n}.png", encode(draw(n))) for n in range(3))
        disk, nas = self.folder / "disk", self.folder / "nas"
        self.photos.rename(disk)
        self.assertIn("collections relocate", self.run_command("update", "family").stderr)
        taken = self.run_command("add", disk, "--name", "family")
        self.assertRegex(taken.stderr, "already.*--name")
        self.assertNotEqual(self.run_command("relocate", "family", nas).returncode, 0)
        self.command("relocate", "family", disk)
        self.assertEqual(self.numbers(), before)
        shutil.copytree(disk, nas, copy_function=shutil.copyfile)
        self.command("relocate", "family", nas, "--server", f"http://127.0.0.1:{self.server.port}")
        self.assertEqual(self.server.get(self.collection)["folder"], str(nas.resolve()))
        self.assertEqual(self.numbers(), before)
        for other, folder in ((self.server.create("uploads"), disk),
                              (self.server.create("second", folder=str(disk)), nas)):
            self.server.wait()
            refused = self.server.send_json("PATCH", other, {"folder": str(folder)}, self.server.etag(other))
            self.assertEqual(refused.status, 400, refused.body)

    def test_only_admins_relocate(self):
        self.command("add", self.photos)
        with self.serve("--listen", "0.0.0.0", "--share-collections") as server:
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.wait()
            refused = server.send_json("PATCH", collection, {"folder": str(self.folder)}, server.etag(collection))
            self.assertEqual(refused.status, 403, refused.body)

    @local_store_only
    def test_format_6_gains_facts_and_keeps_decisions(self):
        self.write((f"{n}.png", encode(draw(n))) for n in range(4))
        self.command("add", self.photos)
        self.command("split", "photos", "1.png", "2.png")
        groups = self.command("show", "photos")
        rewrite_in_format_6(self.store / "collections.db")
        self.write([("1.png.json", b'{"photoTakenTime": {"timestamp": "1500000000"}}')])
        self.assertEqual(self.command("update", "photos"), groups)
        self.assertIn("2017-07-14T02:40:00", self.command("show", "photos", "-f", "json"))

    @local_store_only
    def test_store_in_the_folder(self):
        self.store = self.photos / "store"
        before = self.watch([("a.png", encode(draw(1)))])
        self.server.send(self.server.create("uploads"), [("b.png", encode(draw(2)))])
        self.server.wait()
        self.command("backup", self.photos / "backup")
        (self.photos / "uploads").symlink_to(next((self.store / "files").iterdir()))
        (self.photos / "linked.png").symlink_to(self.store / "collections.db")
        os.link(self.store / "collections.db-shm", self.photos / "hard.png")
        self.assertEqual(self.update(), before)
        self.assertTrue(is_locked(self.store / "collections.db-shm"))
        self.assertTrue(is_locked(self.store / "collections.db"))

    @mock.patch.dict(os.environ)
    def test_cache_in_the_library(self):
        os.environ.pop("ICA_NO_CACHE", None)
        self.write([("a.png", encode(draw(1)))])
        with self.serve("--library", str(self.photos), "--cache-dir", str(self.photos / "cache")) as server:
            server.wait()
            self.assertTrue(is_locked(self.photos / "cache" / "images.db"))


class Heirs(Watched):
    """Each of in/0.png to in/2.png has a copy in out/, which came later."""

    def setUp(self):
        super().setUp()
        files = [encode(draw(n), exif_block=exif(NOON)) for n in range(3)]
        self.watch((f"in/{n}.png", content) for n, content in enumerate(files))
        self.write((f"out/{n}.png", content) for n, content in enumerate(files))
        self.ids = self.update()

    def decide(self, kind, *names, **members):
        answer = self.server.decide(self.collection, "*", kind=kind, images=[self.ids[f"{name}.png"] for name in names], **members)
        self.assertEqual(answer.status, 200, answer.body)
        return answer.json

    def lose_originals(self):
        (self.photos / "in").rename(self.folder / "in")
        self.update()

    def listed(self, member):
        return {image["name"][:-4]: image[member] for image in self.server.get(self.collection + "/images?hidden=true")["images"]}

    def test_an_album_keeps_its_order_and_what_either_copy_had(self):
        album = self.decide("album-add", "in/2", "in/0", "in/1", "out/1", "out/0", text="Trip")["album"]
        self.decide("album-remove", "in/1", "out/0", album=album)
        self.decide("album-move", "out/1", album=album, before=self.ids["in/0.png"])
        self.lose_originals()
        self.assertEqual(self.server.get(f"{self.collection}/albums/{album}")["images"], [self.ids[f"out/{n}.png"] for n in (2, 1, 0)])

    def test_an_album_gets_the_heir_when_a_clean_up_is_undone_after_the_move(self):
        def in_album():
            names = self.server.names(self.collection)
            return [names[image] for image in self.server.get(f"{self.collection}/albums/{album}")["images"]]

        self.write([("kept.png", (self.photos / "in/0.png").read_bytes())])
        self.ids = self.update()
        album = self.decide("album-add", "in/0", "in/1", text="Trip")["album"]
        self.decide("cull", "in/0", "kept", instead=[self.ids["kept.png"]] * 2)
        self.command("clean-up", "family", "--move-to", self.folder / "aside")
        (self.folder / "aside/in/0.png").unlink()  # or the undo would move it back
        self.assertEqual(in_album(), ["kept.png", "in/1.png"])
        for verb, first in ("undo", "out/0.png"), ("redo", "kept.png"), ("undo", "out/0.png"):
            self.command(verb, "family")
            self.assertEqual(in_album(), [first, "in/1.png"])
        self.decide("favourite", "in/2")  # now the clean-up cannot be redone
        (self.photos / "out/0.png").unlink()
        self.update()
        self.assertEqual(in_album(), ["kept.png", "in/1.png"])

    def test_hiding_passes_and_can_be_undone_but_showing_does_not_pass(self):
        self.decide("hide", "in/1", "out/1")
        self.decide("hide", "in/1", on=False)
        self.decide("hide", "in/0")
        self.lose_originals()
        (self.folder / "in").rename(self.photos / "in")
        self.update()
        self.assertEqual({name for name, hidden in self.listed("hidden").items() if hidden}, {"in/0", "out/0", "out/1"})
        self.command("undo", "family")
        self.assertEqual({name for name, hidden in self.listed("hidden").items() if hidden}, {"out/1"})

    def test_classes_and_dates_pass_unless_the_copy_has_its_own(self):
        self.decide("label", "out/1", text="class:own")
        self.decide("label", "in/0", "in/1", text="class:cat")
        self.decide("date", "in/0", "in/1", text="+1y")
        self.decide("date", "out/1", text="+2y")
        self.decide("cull", "in/2", instead=[0])
        self.lose_originals()
        self.assertEqual([row["label"] for row in self.server.get(self.collection + "/dataset")["images"]], ["cat", "own", "out"])
        self.assertEqual([date[:4] for date in self.listed("taken_at").values()], ["2021", "2022", "2020"])

    def test_a_named_group_takes_the_copies_that_are_in_no_other(self):
        for name, images in ("Ours", ("in/0", "in/1")), ("Theirs", ("out/1",)):
            self.decide("name", group=self.decide("gather", *images, into="new")["group"], text=name)
        self.lose_originals()
        groups = self.server.groups(self.collection)
        self.assertEqual((groups.get("Ours"), groups.get("Theirs")), (("out/0.png",), ("out/1.png",)))

    def test_a_name_does_not_pass_to_the_group_that_the_copy_has_left(self):
        ours = self.decide("gather", "in/0", into="new")["group"]
        self.decide("name", group=self.decide("gather", "out/0", "out/1", into="new")["group"], text="Theirs")
        self.decide("name", group=ours, text="Ours")
        self.decide("gather", "out/0", group=ours)
        self.lose_originals()
        groups = self.server.groups(self.collection)
        self.assertEqual((groups.get("Ours"), groups.get("Theirs")), (("out/0.png",), ("out/1.png",)))


class EditsOfHiddenPhotos(Watched):
    def setUp(self):
        super().setUp()
        self.ids = self.watch((f"{n}.png", encode(draw(n), exif_block=exif(NOON) if n == 1 else b"")) for n in range(6))
        self.hide(self.ids["0.png"], self.ids["1.png"])

    def hide(self, *images, on=True):
        self.assertEqual(self.server.decide(self.collection, "*", kind="hide", images=images, on=on).status, 200)

    def hidden(self):
        return {image["name"] for image in self.server.get(self.collection + "/images?hidden=true")["images"] if image["hidden"]}

    def test_an_edit_under_a_new_name_is_hidden_until_the_user_shows_it(self):
        (self.photos / "0.png").unlink()
        self.update()
        self.write([("edit.png", encode(cropped(brighter(draw(0))))), ("public.png", encode(cropped(brighter(draw(2))))),
                    ("next frame.png", encode(draw(1), exif_block=exif("2020:01:02 12:00:05"))), ("new.png", encode(draw(9)))])
        self.assertIn("edited from a hidden photo: edit.png.", self.run_command("update", "family").stderr)
        self.assertEqual(self.hidden(), {"1.png", "edit.png"})
        told = self.run_command("show", "family", "--copy-to", self.folder / "out").stderr
        self.assertRegex(told, r"edits of hidden photos.*\n.*  edit.png\n")
        self.assertEqual({path.stem for path in (self.folder / "out").rglob("*.png")}, {*"2345", "public", "next frame", "new"})

        self.write([("edit.png", encode(cropped(brighter(draw(0))), "tagged"))])
        edit = self.update()["edit.png"]
        self.assertEqual(self.hidden(), {"1.png", "edit.png"})
        self.hide(edit, on=False)
        self.write([("edit.png", encode(cropped(brighter(draw(0))), "tagged again"))])
        self.update()
        self.assertEqual(self.hidden(), {"1.png"})
        self.command("undo", "family")
        self.assertEqual(self.hidden(), {"1.png", "edit.png"})

    def test_copies_and_edits_are_hidden_beside_their_original_in_shared_batches(self):
        self.write([("copy.png", (self.photos / "1.png").read_bytes()), ("edit.png", encode(turned(brighter(draw(0))))),
                    *((f"{n}.png", encode(draw(n))) for n in range(6, 70))])
        self.server.send_json("POST", self.collection + "/update", {})
        self.assertIn("Hid 2 new photos", self.server.wait()[0]["message"])
        self.assertEqual(self.hidden(), {"0.png", "1.png", "copy.png", "edit.png"})
        self.hide(self.ids["1.png"], on=False)
        (self.photos / "1.png").unlink()
        self.update()
        self.assertIn("copy.png", self.hidden())  # showing does not pass to an heir

    def test_an_uploaded_edit_is_hidden(self):
        self.collection = self.server.create("Uploads")
        self.server.send(self.collection, [("0.png", encode(draw(0)))])
        self.server.wait()
        self.hide(1)
        self.server.send(self.collection, [("edit.png", encode(cropped(brighter(draw(0))))), ("2.png", encode(draw(2)))])
        self.assertIn("edit.png", self.server.wait(self.collection)[0]["message"])
        self.assertEqual(self.hidden(), {"0.png", "edit.png"})


def is_locked(path):
    """Whether another process holds a POSIX lock on the file."""
    with open(path, "r+b") as file:
        try:
            os.lockf(file.fileno(), os.F_TLOCK, 0)
        except OSError:
            return True
    return False


class RandomOperations(Watched):
    """The model: `files` maps each path to its picture's seed and brightness."""

    def free_name(self):
        names = (f"{folder}{n}.png" for folder in ("", "a/") for n in range(20))
        return self.chance.choice([name for name in names if name not in self.files])

    def put(self, name, seed, light):
        self.files[name] = (seed, light)
        self.write([(name, encode(brighter(draw(seed), light), str(self.chance.random())))])

    def rename(self, name, target=None):
        target = target or self.free_name()
        (self.photos / target).parent.mkdir(exist_ok=True)
        (self.photos / name).rename(self.photos / target)
        self.files[target] = self.files.pop(name)
        return target

    def swap(self, name):
        other = self.chance.choice(sorted(set(self.files) - {name}))
        aside = self.rename(name)
        self.rename(other, name)
        self.rename(aside, other)

    def retag(self, name):
        self.put(name, *self.files[name])

    def replace(self, name):
        self.put(name, self.chance.random(), 0)

    def delete(self, name):
        (self.photos / name).unlink()
        del self.files[name]

    def copy(self, name):
        target = self.free_name()
        self.write([(target, (self.photos / name).read_bytes())])
        self.files[target] = self.files[name]

    def shuffle(self):
        """A photo is edited in place or moved, but not both between two updates."""
        for _ in range(6):
            kinds = [self.rename, self.swap, self.retag, self.replace, self.copy]
            kinds += [self.delete] * (len(self.files) > 8)
            self.chance.choice(kinds)(self.chance.choice(sorted(self.files)))

    def check(self, seeds):
        """Each image keeps its picture. One with a decision is there as long as its only file is."""
        numbers = self.update(forget_missing=True)
        self.assertEqual(set(numbers), set(self.files))
        for name, number in numbers.items():
            self.assertEqual(seeds.setdefault(number, self.files[name][0]), self.files[name][0], name)
        return numbers

    def test_decisions_name_the_same_pictures(self):
        self.files = {}
        self.chance = random.Random(int(os.environ.get("ICA_TEST_SEED", "30")))
        for n in range(12):
            self.put(f"{n}.png", n, 0)
        numbers = self.watch([])
        seeds = {number: self.files[name][0] for name, number in numbers.items()}
        chosen = self.chance.sample(sorted(seeds), 5)
        group = self.server.decide(self.collection, kind="gather", into="new", images=chosen).json["group"]
        for _ in range(8):
            before = set(numbers.values())
            self.shuffle()
            numbers = self.check(seeds)
            for seed, _ in set(self.files.values()):  # no image was dropped while a file was left for it
                old = {number for number in before if seeds[number] == seed}
                now = {number for number in numbers.values() if seeds[number] == seed}
                self.assertEqual(len(old & now), min(len(old), len(now)), seed)
            name = self.chance.choice(sorted(self.files))
            self.put(name, self.files[name][0], (self.files[name][1] + 7) % 50)
            if list(self.files.values()).count(self.files[name]) == 1:
                self.assertEqual(self.check(seeds), numbers)
            numbers = self.check(seeds)
            there = set(chosen) & set(numbers.values())
            if there:
                self.assertLessEqual(there, set(self.server.get(f"{self.collection}/groups/{group}")["members"]))
        self.check_move_rest()

    def check_move_rest(self):
        """Every picture stays at its full size, also where the file to keep was replaced since the update."""
        self.write((f"0-small-{n}.png", encode(halved(draw(seed)))) for n, (seed, _) in enumerate(self.files.values()))
        for name in sorted(self.files)[:4]:
            self.copy(name)
        self.update()
        self.shuffle()
        self.run_command("duplicates", "family", "--move-rest", self.folder / "rest")
        self.assertTrue(any((self.folder / "rest").rglob("*.png")))
        left = {seed for name, (seed, _) in self.files.items() if (self.photos / name).exists()}
        self.assertEqual(left, {seed for seed, _ in self.files.values()})


if __name__ == "__main__":
    support.main()
