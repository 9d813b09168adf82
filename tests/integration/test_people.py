# SPDX-License-Identifier: Apache-2.0
"""People in a served collection, with the real face models."""
import contextlib
import json
import pathlib
import sqlite3
import struct
import subprocess
import time
import urllib.parse

import face_models
import server as support
import test_access
from collection_server import (
    PATIENCE_S,
    CollectionTest,
    Keeper,
    Worker,
    local_store_only,
)

FACES = pathlib.Path(support.HERE, "..", "data", "faces")
SOURCES = {"a": "tight.jpg", "b": "close-up.jpg", "both": "pair.jpg"}  # Collins, Hopper, and the two


class People(CollectionTest):
    keys = test_access.Access.keys

    def setUp(self):
        super().setUp()
        self.models = ("--models-dir", face_models.shared_store())
        self.running = contextlib.ExitStack()
        self.addCleanup(self.running.close)
        self.add("a-1", "a-2", "b-1", "both-1")

    def add(self, *names, ending=b""):
        self.write((f"{name}.jpg", (FACES / SOURCES[name.split("-")[0]]).read_bytes() + name.encode() + ending) for name in names)

    def start(self, *flags, kind=Keeper):
        self.server = self.running.enter_context(kind("--collections", str(self.store), *self.models, *flags))

    def open(self):
        self.url = self.server.create("Roll", folder=str(self.photos))
        self.server.wait()

    def switch(self, **state):
        answer = self.server.send_json("PATCH", self.url + "/people", state)
        self.assertEqual(answer.status, 200, answer.body)

    def get(self, path):
        return self.server.get(self.url + path)

    def wait_until(self, is_reached):
        end = time.monotonic() + PATIENCE_S
        while not is_reached(state := self.get("/people")):
            self.assertLess(time.monotonic(), end, state)
            time.sleep(0.05)
        return state

    def names_of(self, path):
        return " ".join(sorted(image["name"][:-4] for image in self.get(path)["images"]))

    def people(self):
        """[(name, photos)] once the work is done."""
        self.server.wait()
        self.listed = self.wait_until(lambda state: not state["working"])["people"]
        return [(person["name"], self.names_of(f"/images?person={person['id']}")) for person in self.listed]

    def decide(self, kind, index, **members):
        answer = self.server.decide(self.url, kind=f"person-{kind}", person=self.listed[index]["id"], **members)
        self.assertEqual(answer.status, 200, answer.body)

    def post(self, path):
        self.assertLess(self.server.send_json("POST", self.url + path, etag=self.server.etag(self.url)).status, 300)

    def search(self, words):
        return self.names_of("/search?" + urllib.parse.urlencode({"text": words, "weaker": "true"}))

    def name_both(self):
        self.switch(enabled=True)
        self.assertEqual(self.people(), [(None, "a-1 a-2 both-1"), (None, "b-1 both-1")])
        self.decide("name", 0, text="Eileen Collins")
        self.decide("name", 1, text="Grace")

    def test_corrections_can_be_undone_and_survive_updates(self):
        self.start()
        self.open()
        self.assertEqual((self.people(), self.get("")["people"]), ([], False))
        self.name_both()
        wanted = {"Eileen and Grace": "both-1", "photos of grace": "b-1 both-1", "Eileen -Grace": "a-1 a-2", "sem Grace": "a-1 a-2",
                  "Grace or eileen collins": "a-1 a-2 b-1 both-1", "without Grace and Eileen": "", "Eileen and Grace, a person": "both-1"}
        self.assertEqual({words: self.search(words) for words in wanted}, wanted)
        self.decide("merge", 0, other=self.listed[1]["id"])
        self.add("b-2")
        self.post("/update")
        self.assertEqual(self.people(), [("Eileen Collins", "a-1 a-2 b-1 b-2 both-1")])
        self.post("/undo")
        self.assertEqual(self.people(), [("Eileen Collins", "a-1 a-2 both-1"), ("Grace", "b-1 b-2 both-1")])

        first, second, _ = self.get(f"/faces?person={self.listed[0]['id']}")["faces"]
        self.decide("remove", 0, faces=[first["id"]])
        self.decide("cover", 0, faces=[second["id"]])
        self.decide("hide", 1)
        self.add("a-1", "a-2", "b-1", "b-2", "both-1", ending=b"edited")  # so all are analysed again
        self.post("/update")
        self.assertEqual((self.people(), self.listed[0]["cover"]), ([("Eileen Collins", "a-2 both-1")], second["id"]))

        portrait = f"{self.url}/faces/{second['id']}/preview"
        self.assertEqual(self.server.request("GET", portrait).body[:2], b"\xff\xd8")
        self.server.decide(self.url, kind="hide", images=[second["image"]])
        self.assertEqual((self.people(), self.server.request("GET", portrait).status), ([("Eileen Collins", "both-1")], 404))
        self.switch(enabled=False)
        self.assertEqual((self.people(), [one["kind"] for one in self.get("/decisions")["decisions"]]), ([], ["hide"]))

    def edit(self, **filters):
        """Replace photos, such as a_1, with what ffmpeg's filters make of their sources, and update."""
        for name, graph in filters.items():
            subprocess.run(["ffmpeg", "-nostdin", "-v", "error", "-y", "-i", FACES / SOURCES[name.split("_")[0]], "-vf", graph,
                            "-q:v", "4", self.photos / f"{name.replace('_', '-')}.jpg"], check=True)
        self.post("/update")
        return self.people()

    def image_id(self, name):
        return next(one["id"] for one in self.get("/images")["images"] if one["name"] == f"{name}.jpg")

    def faces_in(self, name):
        """Their ids, from left to right."""
        image = self.image_id(name)
        return [face["id"] for face in sorted(self.get(f"/faces?images={image}")["faces"], key=lambda face: face["box"])]

    def test_a_removed_face_stays_removed_through_edits(self):
        self.start()
        self.open()
        self.name_both()
        collins, hopper = self.faces_in("both-1")
        self.decide("remove", 0, faces=[collins])
        corrected = self.people()
        for graph, faces in (("crop=1700:900:300:100", [collins, hopper]), ("hflip,scale=1200:-1", [hopper, collins]),
                             ("crop=1000:1000:1000:0", [hopper]), ("null", [collins, hopper])):
            self.assertEqual((self.edit(both_1=graph), self.faces_in("both-1")), (corrected, faces), graph)
            self.assertEqual(self.server.request("GET", f"{self.url}/faces/{collins}/preview").status, 200 if collins in faces else 404)
        self.assertEqual(self.edit(both_1="transpose=clock"), corrected)
        self.write([("both-1.jpg", b"half written")])
        self.edit()
        self.assertEqual(self.edit(both_1="crop=1800:800:0:0"), corrected)
        self.post("/undo")
        self.assertIn(("Eileen Collins", "a-1 a-2 both-1"), self.people())
        self.edit(both_1="hflip")
        self.post("/redo")
        self.assertEqual(self.people(), corrected)

    def test_people_keep_their_corrections_when_all_their_photos_are_edited(self):
        self.start()
        self.open()
        self.name_both()
        cover = self.faces_in("both-1")[1]
        self.decide("merge", 0, other=self.listed[1]["id"])
        self.decide("cover", 0, faces=[cover])
        self.decide("hide", 0)
        self.assertEqual(self.edit(a_1="hflip", a_2="hflip", b_1="crop=820:900:80:0", both_1="crop=1800:900:0:0"), [])
        self.post("/undo")
        self.assertEqual((self.people(), self.listed[0]["cover"]), ([("Eileen Collins", "a-1 a-2 b-1 both-1")], cover))
        self.post("/undo")
        self.post("/undo")
        self.assertEqual(self.people(), [("Eileen Collins", "a-1 a-2 both-1"), ("Grace", "b-1 both-1")])

    @local_store_only
    def test_faces_are_followed_when_their_photos_are_turned(self):
        self.start()
        self.open()
        self.name_both()
        named = self.people()

        def assert_box(*wanted):
            for found, side in zip(self.get(faces)["faces"][0]["box"], wanted):
                self.assertAlmostEqual(found, side, delta=0.02)

        faces = f"/faces?images={self.image_id('both-1')}"
        x, y, width, height = self.get(faces)["faces"][0]["box"]
        for graph, box in (("transpose=clock", (1 - y - height, x, height, width)),
                           ("hflip,vflip", (1 - x - width, 1 - y - height, width, height))):
            self.assertEqual(self.edit(b_1=graph, both_1=graph), named, graph)
            assert_box(*box)
        exif = b"Exif\0\0MM" + struct.pack(">HIHHHIHHI", 42, 8, 1, 0x112, 3, 1, 8, 0, 0)  # orientation 8: anticlockwise
        self.write([("both-1.jpg", b"\xff\xd8\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif + (FACES / "pair.jpg").read_bytes()[2:])])
        self.assertEqual(self.edit(), named)
        assert_box(y, 1 - x - width, height, width)

    @local_store_only
    def test_sideways_photos_show_their_people(self):
        self.start()
        self.open()
        self.edit(a_1="transpose=cclock", b_1="hflip,vflip", both_1="transpose=clock")
        self.switch(enabled=True)
        people = [(None, "a-1 a-2 both-1"), (None, "b-1 both-1")]
        self.assertEqual(self.people(), people)
        faces = self.faces_in("both-1")
        self.assertEqual(self.edit(a_1="null", b_1="null", both_1="null"), people)
        self.assertCountEqual(self.faces_in("both-1"), faces)

    @local_store_only
    def test_small_faces_are_found_in_large_photos(self):
        self.start()
        self.open()
        self.edit(both_1="scale=800:-1,pad=4000:3000:2900:2100:gray")  # Collins's face is 70 pixels wide
        self.switch(enabled=True)
        self.assertEqual(self.people()[0], (None, "a-1 a-2 both-1"))

    @local_store_only
    def test_a_correction_does_not_pass_to_another_face_in_the_same_place(self):
        self.start()
        self.open()
        self.name_both()
        collins, hopper = self.faces_in("both-1")
        self.decide("remove", 0, faces=[collins])
        self.edit(both_1="split[all][part];[part]crop=560:660:1238:99,scale=280:330[face];[all][face]overlay=290:67")
        pasted, same = self.faces_in("both-1")
        self.assertEqual((pasted == collins, same), (False, hopper))
        self.write([("both-1.jpg", (FACES / "tight.jpg").read_bytes())])
        self.assertEqual(self.edit(), [("Eileen Collins", "a-1 a-2 both-1"), ("Grace", "b-1")])

    def test_takeout_names_a_person_also_in_other_photos(self):
        self.start()
        self.open()
        self.switch(enabled=True)
        self.people()
        self.write([("b-1.jpg.json", json.dumps({"photoTakenTime": {"timestamp": "1500000000"}, "people": [{"name": "Grace"}]}).encode())])
        self.post("/update")
        self.assertEqual(self.people(), [("Grace", "b-1 both-1"), (None, "a-1 a-2 both-1")])
        self.assertEqual(self.edit(b_1="hflip"), [("Grace", "b-1 both-1"), (None, "a-1 a-2 both-1")])

    def test_two_workers_finish_a_pass_that_was_killed(self):
        self.add(*(f"a-{n}" for n in range(3, 60)))
        self.start("--threads", "1")
        self.open()
        self.switch(enabled=True)
        done = self.wait_until(lambda state: state["done"] > 0)["done"]
        self.server.kill()
        self.start("--no-jobs")
        self.assertGreaterEqual(self.get("/people")["done"], done)
        for _ in range(2):
            self.running.enter_context(Worker(self.store, *self.models, "--model", "efficientnet-lite2"))
        self.people()
        self.assertEqual([len(self.get(f"/faces?person={person['id']}")["faces"]) for person in self.listed], [60, 2])

    @local_store_only
    def test_turning_on_downloads_and_turning_off_leaves_nothing_on_disk(self):
        self.models = ("--models-dir", str(self.folder / "empty"), *self.running.enter_context(face_models.mirror()))
        self.start()
        self.open()
        self.name_both()
        self.edit(both_1="crop=1000:1000:1000:0")  # the face that is cut off stays in the store
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database:
            traces = [b"Eileen Collins", *(vector[:32] for (vector,) in database.execute("SELECT vector FROM annotations"))]

        def n_on_disk():
            content = b"".join(path.read_bytes() for path in self.store.glob("collections.db*"))
            return sum(trace in content for trace in traces)

        self.assertEqual(n_on_disk(), 6)
        self.switch(enabled=False)
        self.assertEqual(n_on_disk(), 0)

    @local_store_only
    def test_a_share_includes_people_only_if_the_owner_says_so(self):
        owner, guest = self.keys("create", "owner", "--rights", "admin"), self.keys("create", "guest")
        self.start("--require-key", "--keys", str(self.folder / "keys.json"), kind=test_access.Guarded)
        self.server.key = owner
        self.open()
        self.name_both()
        self.server.send_json("POST", self.url + "/access", {"key": "guest", "role": "write"})
        person = self.listed[0]
        paths = ("/people", "/people/questions", "/faces?images=1", f"/images?person={person['id']}", f"/faces/{person['cover']}/preview")
        for is_shared in (False, True):
            self.server.key = owner
            self.switch(shared=is_shared)
            self.server.key = guest
            seen = [self.server.request("GET", self.url + path).status == 200 for path in paths]
            seen += [b"both-1" in self.server.request("GET", self.url + "/search?text=Eileen").body, "Grace" in str(self.get("/decisions")),
                     self.get("")["people"], self.server.decide(self.url, kind="person-hide", person=person["id"]).status == 200]
            self.assertEqual(seen, [is_shared] * 9)
            self.assertEqual(self.server.send_json("PATCH", self.url + "/people", {"enabled": False}).status, 403)
        self.check_undo_needs_people(owner, guest)
        self.check_a_viewer_gets_no_hidden_face(owner, guest)

    def check_undo_needs_people(self, owner, guest):
        def step(key, verb, body=None):
            self.server.key = key
            status = self.server.send_json("POST", f"{self.url}/{verb}", body, "*").status
            return status, [one["id"] for one in self.get("/decisions")["decisions"] if one["undone"]]
        favourite = {"kind": "favourite", "images": [1]}
        self.assertEqual(step(guest, "undo"), (200, [3]))
        self.server.key = owner
        self.switch(shared=False)
        self.assertEqual([step(guest, "undo"), step(guest, "redo")], [(403, [3])] * 2)
        self.assertEqual([step(guest, "decisions", favourite), step(owner, "redo")], [(200, [3]), (200, [])])
        self.decide("hide", 0, on=False)
        self.assertEqual([step(guest, "undo"), step(owner, "undo"), step(guest, "redo")], [(200, [4]), (200, [4, 5]), (200, [5])])
        self.assertEqual([step(owner, "decisions", favourite), step(owner, "redo")], [(200, [5]), (400, [5])])

    def check_a_viewer_gets_no_hidden_face(self, owner, guest):
        self.server.key = owner
        self.switch(shared=True)
        grace = self.listed[1]
        hidden = [image["id"] for image in self.get(f"/images?person={grace['id']}")["images"]]
        self.server.decide(self.url, kind="hide", images=hidden)
        self.server.send_json("POST", self.url + "/access", {"key": "guest", "role": "view"})
        self.server.key = guest
        self.assertEqual([(one["name"], one["images"]) for one in self.get("/people?hidden=true")["people"]], [("Eileen Collins", 2)])
        self.assertEqual(self.get(f"/faces?images={hidden[0]},{hidden[1]}")["faces"], [])
        self.assertEqual(self.server.status("GET", f"{self.url}/faces/{grace['cover']}/preview?hidden=true"), 404)
        self.assertNotIn("Grace", str(self.get("/decisions")))


if __name__ == "__main__":
    support.main()
