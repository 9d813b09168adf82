# SPDX-License-Identifier: Apache-2.0
"""Applies seeded random steps to a real collection and to a simple model of it, and checks three rules:
no picture is lost, nothing hidden or outdated is exported, and no decision lapses.

ICA_TEST_SEED chooses the first walk. With ICA_TEST_MINUTES=20, further ones follow for that long.
"""
import base64
import copy
import dataclasses
import hashlib
import itertools
import os
import random
import re
import struct
import time

import server as support
from collection_server import CollectionTest
from drawn_pictures import SIDE, brighter, draw, encode

FIRST_SEED = int(os.environ.get("ICA_TEST_SEED", "0"))
MINUTES = float(os.environ.get("ICA_TEST_MINUTES", "10" if support.LONG else "0"))
WALKS, STEPS = 3, 80 if MINUTES else 40
FOLDERS = ("2021", "2022", "DCIM", "Downloads")
ALBUMS = ("Trip", "Best")
SETTINGS = ({"strategy": "auto"}, {"strategy": "events"}, {"strategy": "kmeans", "clusters": 4})
REVIEWED = 8  # One walk in so many imports enough for a review, which needs the slow default model.


def render(picture, version):
    """The width tells the picture and the height its version, also in a gallery's JPEG."""
    rows = brighter(draw(picture), 6 * version)
    tint = random.Random(picture).sample(range(0, 128, 14), 3)
    return encode([[rows[y * SIDE // picture][x * SIDE // picture] for x in range(picture)]
                   for y in range(version, picture - version)],
                  palette=bytes(grey // 2 + offset for grey in range(256) for offset in tint))


def shape_of(content):
    if content.startswith(b"\x89PNG"):
        return struct.unpack_from(">II", content, 16)
    at = 2
    while content[at + 1] not in (0xC0, 0xC2):
        at += 2 + struct.unpack_from(">H", content, at + 2)[0]
    return struct.unpack_from(">HH", content, at + 5)[::-1]


@dataclasses.dataclass
class Decided:
    """What the user expects of each image number. If two copies disagreed, a set has both answers."""

    hidden: set = dataclasses.field(default_factory=set)
    favourites: set = dataclasses.field(default_factory=set)
    albums: dict = dataclasses.field(default_factory=dict)  # name: images
    classes: dict = dataclasses.field(default_factory=dict)  # image: names
    groups: dict = dataclasses.field(default_factory=dict)  # image: name
    aside: dict = dataclasses.field(default_factory=dict)  # image: the one that is kept instead

    def replace_in_albums(self, image, other):
        for name, images in self.albums.items():
            self.albums[name] = {other if member == image else member for member in images}

    def pass_on(self, image, heir):
        for marked in (self.hidden, self.favourites):
            if image in marked:
                marked.add(heir)
        if image in self.classes:
            self.classes[heir] = self.classes.get(heir, set()) | self.classes[image]
        if image in self.groups:
            self.groups.setdefault(heir, self.groups.pop(image))
        self.replace_in_albums(image, heir)
        kept = {spare: heir if keeper == image else keeper for spare, keeper in self.aside.items()}
        self.aside = {spare: keeper for spare, keeper in kept.items() if spare != keeper}


class Walk:
    def __init__(self, test, server, seed, settings):
        self.test, self.server, self.random = test, server, random.Random(seed)
        self.folder = test.photos / f"walk-{seed}"
        self.serial, self.pictures = itertools.count(), itertools.count(80)
        self.versions = {}  # picture: its latest
        self.history = [Decided()]  # one state for each step that can be undone
        self.images = {}  # number: as the server listed it at the last update
        self.picture_of = {}  # number: picture, also for images that have gone
        self.touched, self.edited = set(), set()  # pictures, since the last update
        self.log = []
        for name in FOLDERS:
            (self.folder / name).mkdir(parents=True)
        for _ in range(10):
            self.add_file()
        self.collection = server.create(self.folder.name, folder=str(self.folder), settings=settings)
        self.update()

    def step(self):
        step = self.random.choice([
            self.add_file, self.move_file, self.edit_file, self.overwrite_file,
            *[self.copy_file, self.delete_file, self.update] * 3,
            self.name_group, self.move_image, self.merge, self.hide, self.favour, self.relabel, self.add_to_album,
            self.remove_from_album, self.clean_up, self.clean_up, self.undo, self.export])
        self.log.append(step.__name__)
        step()
        self.check_decisions()

    # Files

    def files(self):
        return {path: shape_of(path.read_bytes()) for path in sorted(self.folder.glob("*/*.png"))}

    def new_path(self):
        day = self.random.choice((101, 102, 103, 104, 105, 401, 403, 801))
        return self.folder / self.random.choice(FOLDERS) / f"IMG_2021{day:04}_12{self.random.randrange(60):02}00_{next(self.serial)}.png"

    def add_file(self, path=None):
        path, picture = path or self.new_path(), next(self.pictures)
        path.write_bytes(render(picture, 0))
        self.touched.add(picture)
        return path

    def any_file(self, to_edit=False):
        """A photo that is both edited and moved between two updates is a new one, as documented."""
        files = self.files()
        paths = [path for path in files if files[path][0] not in (self.touched if to_edit else self.edited)]
        path = self.random.choice(paths) if len(paths) > 3 else self.add_file()
        picture = shape_of(path.read_bytes())[0]
        self.touched.add(picture)
        self.edited |= {picture} if to_edit else set()
        self.log[-1] += f" {path.name} of picture {picture}"
        return path

    def copy_file(self):
        """Clean-up keeps a copy whose name has another date."""
        path, target = self.any_file(), self.new_path()
        same_date = target.with_name(f"{path.stem} ({next(self.serial)}).png")
        self.random.choice((target, same_date, same_date)).write_bytes(path.read_bytes())

    def move_file(self):
        self.any_file().rename(self.new_path())

    def delete_file(self):
        self.any_file().unlink()

    def overwrite_file(self):
        self.add_file(self.any_file(to_edit=True))

    def edit_file(self):
        path = self.any_file(to_edit=True)
        picture = shape_of(path.read_bytes())[0]
        self.versions[picture] = self.versions.get(picture, 0) + 1
        path.write_bytes(render(picture, self.versions[picture]))

    # The collection

    def get(self, path):
        return self.server.get(self.collection + path)

    def post(self, path, **body):
        answer = self.server.send_json("POST", self.collection + path, body, "*")
        self.test.assertIn(answer.status, (200, 202), answer.body)
        self.test.assertEqual({job["state"] for job in self.server.wait(self.collection)}, {"done"})
        return answer.json

    def listed(self, query=""):
        return {image["id"]: image for image in self.get(f"/images?limit=1000&hidden=true{query}")["images"]}

    def update(self):
        self.post("/update", forget_missing=True)
        before, self.images, now = self.images, self.listed(), copy.deepcopy(self.history[-1])
        self.test.assertEqual({self.folder / image["name"]: image["sha256"] for image in self.images.values()},
                              {path: hashlib.sha256(path.read_bytes()).hexdigest() for path in self.files()})
        known = set(self.picture_of)
        for number, image in self.images.items():
            self.test.assertEqual(self.picture_of.setdefault(number, image["width"]), image["width"])
        self.hide_new_versions(self.images.keys() - known, known & now.hidden)
        for gone in sorted(before.keys() - self.images.keys()):
            copies = [number for number, image in self.images.items() if image["sha256"] == before[gone]["sha256"]]
            if copies:
                heir = min(copies, key=lambda number: (number in now.aside, number in now.hidden, number))
                self.log.append(f"  {heir} inherits from {gone}")
                for state in self.history:
                    state.pass_on(gone, heir)
        self.touched, self.edited = set(), set()

    def hide_new_versions(self, new, hidden):
        """A new file of a hidden picture is hidden from the start, and no undo goes back before that."""
        for number in new:
            if self.picture_of[number] in {self.picture_of[other] for other in hidden}:
                self.log.append(f"  {number} arrives hidden")
                for state in self.history:
                    state.hidden.add(number)

    # Decisions

    def decide(self, kind, **members):
        """Returns the model's next state, for the caller to change."""
        self.log[-1] += f" {kind} {members}"
        self.post("/decisions", kind=kind, **members)
        self.history.append(copy.deepcopy(self.history[-1]))
        return self.history[-1]

    def any_images(self, count):
        shown = sorted(self.images.keys() - self.history[-1].aside.keys())
        return self.random.sample(shown, min(count, len(shown)))

    def groups(self):
        return self.get("/groups?hidden=true&members=100")["groups"]

    def albums(self):
        return {album["name"]: album["id"] for album in self.get("/albums?hidden=true")["albums"]}

    def name_group(self):
        if groups := self.groups():
            group, name = self.random.choice(groups), f"Group {next(self.serial)}"
            named = self.decide("name", group=group["id"], text=name).groups
            named.update({image: name for image in named if named[image] == group["name"]})

    def move_image(self):
        if groups := [group for group in self.groups() if group["named_by_user"]]:
            group, images = self.random.choice(groups), self.any_images(2)
            self.decide("gather", group=group["id"], images=images).groups.update(dict.fromkeys(images, group["name"]))

    def merge(self):
        groups = self.groups()
        if targets := [group for group in groups if group["named_by_user"]]:
            target, source = self.random.choice(targets), self.random.choice(groups)
            named = self.decide("gather", group=target["id"], groups=[source["id"]]).groups
            named.update(dict.fromkeys(source["members"], target["name"]))

    def hide(self):
        for image in self.any_images(1):
            self.decide("hide", images=[image], on=image not in self.history[-1].hidden).hidden ^= {image}

    def favour(self):
        for image in self.any_images(1):
            self.decide("favourite", images=[image], on=image not in self.history[-1].favourites).favourites ^= {image}

    def relabel(self):
        for image in self.any_images(1):
            name = f"class {next(self.serial)}"
            self.decide("label", images=[image], text=f"class:{name}").classes[image] = {name}

    def add_to_album(self):
        name, images, albums = self.random.choice(ALBUMS), self.any_images(3), self.albums()
        target = {"album": albums[name]} if name in albums else {"text": name}
        self.decide("album-add", images=images, **target).albums.setdefault(name, set()).update(images)

    def remove_from_album(self):
        name = self.random.choice(ALBUMS)
        if members := sorted(self.history[-1].albums.get(name, set()) & self.images.keys()):
            image = self.random.choice(members)
            self.decide("album-remove", album=self.albums()[name], images=[image]).albums[name].remove(image)

    def undo(self):
        if len(self.history) > 1:
            self.post("/undo")
            self.history.pop()
            if self.listed().keys() != self.images.keys():  # it has moved files back, and read the folder again
                self.update()

    def clean_up(self):
        """The collection may be out of date, so the program may refuse some files."""
        shapes, out = set(self.files().values()), self.test.folder / f"{self.folder.name}-aside"
        known = {decision["id"] for decision in self.get("/decisions?limit=1000")["decisions"]}
        for command, *flags in self.random.choice(([("clean-up", "--accept", "all")],
                                                   [("clean-up", "--accept", "all"), ("clean-up", "--move-to", out)],
                                                   [("duplicates", "--move-rest", out)])):
            self.run(command, *flags)
        self.test.assertEqual(set(self.files().values()), shapes, "a picture is lost")
        for cull in self.get("/decisions?limit=1000")["decisions"]:
            if cull["id"] not in known:
                self.history.append(state := copy.deepcopy(self.history[-1]))
                for image, keeper in zip(cull["images"], cull["instead"], strict=True):
                    if image != keeper:
                        self.log.append(f"  {image} is set aside for {keeper}")
                        state.aside[image] = keeper
                        state.replace_in_albums(image, keeper)
        self.update()

    # The rules

    def run(self, command, *flags):
        done = self.test.run_command(command, self.folder, *flags)
        self.log.append(f"  {command} {flags}: {done.returncode} {done.stderr}")
        self.test.assertGreaterEqual(done.returncode, 0)
        self.test.assertNotRegex(done.stderr, support.SANITIZER_REPORT)
        return done

    def export(self):
        """It comes before the update, so the files may have changed."""
        album = self.random.choice([None, *self.history[-1].albums])
        flag, out = self.random.choice(("--gallery", "--copy-to")), self.test.folder / f"{self.folder.name}-{next(self.serial)}"
        known = set(self.images)
        done = self.run(*(("albums", "show", album) if album else ("show",)), flag, out, "--forget-missing")
        self.update()
        state = self.history[-1]
        allowed = (state.albums[album] if album else self.images.keys() - state.aside.keys()) & self.images.keys() - state.hidden
        if out.is_file():
            contents = map(base64.b64decode, re.findall(r"data:image/jpeg;base64,([\w+/=]+)", out.read_text()))
        else:
            contents = (path.read_bytes() for path in out.rglob("*.png"))
        sent = set(map(shape_of, contents))
        self.test.assertLessEqual(sent, {(self.images[number]["width"], self.images[number]["height"]) for number in allowed})
        self.test.assertLessEqual({self.picture_of[number] for number in allowed & known}, {width for width, _ in sent}, done.stderr)

    def check_decisions(self):
        state, present, equal = self.history[-1], self.images.keys(), self.test.assertEqual
        equal({number for number, image in self.listed().items() if image["hidden"]}, state.hidden & present, "hidden")
        equal(set(self.listed("&favourite=true")), state.favourites & present, "favourites")
        albums = self.albums()
        equal({name: set(self.listed(f"&album={album}")) for name, album in albums.items()},
              {name: images & present for name, images in state.albums.items()})
        for name, album in albums.items():
            shown = {image["id"] for image in self.get(f"/images?limit=1000&album={album}")["images"]}
            equal(shown, state.albums[name] & present - state.hidden, name)
        labels = {row["image"]: row["label"] for row in self.get("/dataset")["images"]}
        for image in state.classes.keys() & present - state.hidden - state.aside.keys():
            self.test.assertIn(labels[image], state.classes[image], image)
        named = {image: group["name"] for group in self.groups() if group["named_by_user"] for image in group["members"]}
        equal({image: named.get(image) for image in state.groups.keys() & present},
              {image: state.groups[image] for image in state.groups.keys() & present})
        state.groups.update(named)  # those that have joined must stay too


class Rules(CollectionTest):
    maxDiff = None

    def test_random_steps(self):
        end = time.monotonic() + 60 * MINUTES
        for seed in itertools.takewhile(lambda seed: seed < FIRST_SEED + WALKS or time.monotonic() < end, itertools.count(FIRST_SEED)):
            is_reviewed = (seed + 1) % REVIEWED == 0
            self.model_flags = ("--describer", "concepts") if is_reviewed else support.SMALL_MODEL
            with self.subTest(seed=seed), self.serve("--library-interval", "1000000", "--default-text", "off") as server:
                walk = Walk(self, server, seed, SETTINGS[0 if is_reviewed else seed % len(SETTINGS)])
                try:
                    for step in range(STEPS):
                        for _ in range(40 if is_reviewed and step == STEPS * 2 // 3 else 0):
                            walk.add_file()
                        walk.step()
                except AssertionError as error:
                    raise AssertionError("\n".join([*walk.log, str(error)])) from error
                finally:
                    self.command("remove", walk.folder)
        print(f"{seed + 1 - FIRST_SEED} walks of {STEPS} steps")


if __name__ == "__main__":
    support.main()
