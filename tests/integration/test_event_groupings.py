# SPDX-License-Identifier: Apache-2.0
"""The strategy `events` in a run and in collections that grow."""
import datetime
import itertools
import json
import subprocess
import unittest

import server as support
from camera_roll import CAMERA, PHONE, PLACES, with_exif
from collection_server import CollectionTest, photo

PICTURES = [content for _, content in support.samples()]


class EventGroupings(CollectionTest):
    model_flags = support.ONNX_MODEL  # to it, the undated scan resembles no event

    def setUp(self):
        super().setUp()
        self.pictures = itertools.cycle(PICTURES)

    def shoot(self, name, start, town, count=4, camera=PHONE):
        """`count` files, 40 minutes apart."""
        first = datetime.datetime.fromisoformat(start)
        return [(f"{name}-{i}.jpg", with_exif(next(self.pictures), first + datetime.timedelta(minutes=40 * i),
                                              camera, PLACES.get(town))) for i in range(count)]

    def roll(self):
        return [*self.shoot("lisbon1", "2025-07-12 10:00", "Lisbon"), *self.shoot("lisbon2", "2025-07-13 10:00", "Lisbon"),
                *self.shoot("rome", "2024-09-20 09:00", "Rome", 3), ("scan.png", photo("blue", 0))]

    def listed(self, server, collection, grouping=0):
        """[(id, images, first day, last day)], in pages of one group."""
        found, cursor = [], ""
        while cursor is not None:
            page = server.get(f"{collection}/groups?grouping={grouping}&limit=1" + (cursor and f"&cursor={cursor}"))
            found += [(group["id"], group["images"], group["first_taken_at"][:10], group["last_taken_at"][:10])
                      for group in page["groups"]]
            cursor = page["next"]
        return found

    def test_a_run_lists_events_by_date(self):
        self.write(self.roll())
        done = subprocess.run([support.PROGRAM, "cluster", self.photos, "--strategy", "events", "--noise", "assign",
                               "--format", "json", *self.model_flags], capture_output=True, text=True, check=True)
        clusters = json.loads(done.stdout)["clusters"]
        self.assertEqual([(c["size"], c["first_taken_at"], c["last_taken_at"], c["unclustered"]) for c in clusters],
                         [(3, "2024-09-20T09:00:00", "2024-09-20T10:20:00", False),
                          (8, "2025-07-12T10:00:00", "2025-07-13T12:00:00", False), (1, None, None, True)])
        self.assertIn("--noise has no effect with the strategy events", done.stderr)

    def test_new_photos_extend_events_and_decisions_hold(self):
        with self.serve() as server:
            collection = server.create("family", settings={"strategy": "events"})
            server.send(collection, self.roll())
            server.wait()
            self.assertEqual(self.listed(server, collection),
                             [(0, 3, "2024-09-20", "2024-09-20"), (1, 8, "2025-07-12", "2025-07-13")])
            numbers = {name: number for number, name in server.names(collection).items()}
            self.assertEqual(server.decide(collection, kind="name", group=1, text="Summer").status, 200)
            self.assertEqual(server.decide(collection, kind="gather", images=[numbers["scan.png"]], group=0).status, 200)
            server.send(collection, [*self.shoot("lisbon3", "2025-07-14 11:00", "Sintra"),
                                     *self.shoot("berlin", "2023-05-01 11:00", "Berlin")])
            server.wait()
            berlin, *older = self.listed(server, collection)
            self.assertEqual(berlin[1:], (4, "2023-05-01", "2023-05-01"))
            self.assertEqual(older, [(0, 4, "2024-09-20", "2024-09-20"), (1, 12, "2025-07-12", "2025-07-14")])
            self.assertEqual(len(server.groups(collection)["Summer"]), 12)

    def test_named_events_are_not_merged_by_photos_between_them(self):
        self.write([*self.shoot("a", "2025-07-10 10:00", "Lisbon"), *self.shoot("c", "2025-07-14 10:00", "Lisbon")])
        self.command("add", self.photos, "--strategy", "events")
        self.command("rename", "photos", 0, "Conference")
        self.command("rename", "photos", 1, "Wedding")
        self.write(self.shoot("b", "2025-07-12 10:00", "Lisbon", 2))
        self.assertRegex(self.command("update", "photos") + self.command("show", "photos"),
                         r"\n +0 +6  Conference .*\n +1 +4  Wedding ")

    def test_moved_photos_take_no_others_along_and_keep_the_name_alive(self):
        self.write([*self.shoot("a", "2025-03-10 10:00", "Rome"), *self.shoot("b", "2025-07-14 10:00", "Lisbon")])
        self.command("add", self.photos, "--strategy", "events")
        self.command("rename", "photos", 0, "Ours")
        self.command("move", "photos", "Ours", "b-0.jpg", "b-1.jpg")
        for path in self.photos.glob("a-*"):
            path.unlink()
        self.assertRegex(self.command("update", "photos"), r"\n +0 +2  Ours .*\n +1 +2  ")

    def test_a_changed_date_moves_a_photo(self):
        self.write(self.roll())
        self.command("add", self.photos, "--strategy", "events")
        self.write([("lisbon1-0.jpg.xmp", b"""<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF
            xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"><rdf:Description
            xmlns:exif="http://ns.adobe.com/exif/1.0/" exif:DateTimeOriginal="2024-09-20T12:00:00"
            exif:GPSLatitude="41,53.8N" exif:GPSLongitude="12,28.9E"/></rdf:RDF></x:xmpmeta>""")])
        self.command("update", "photos")
        self.assertRegex(self.command("show", "photos"), r"\n +0 +4  .*\n +1 +7  ")

    def test_a_reset_clock_does_not_date_an_event(self):
        in_lisbon = PICTURES[0]
        self.write([*self.roll(), ("reset.jpg", with_exif(in_lisbon, datetime.datetime(2000, 1, 1, 0, 3), CAMERA))])
        self.command("add", self.photos, "--strategy", "events")
        with self.serve() as server:
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            self.assertEqual(self.listed(server, collection), [(0, 3, "2024-09-20", "2024-09-20"), (1, 9, "2025-07-12", "2025-07-13")])

    def test_regrouping_keeps_to_events_unless_another_strategy_is_named(self):
        self.write(self.roll())
        self.command("add", self.photos, "--strategy", "events")
        self.assertIn("in 3 groups", self.command("regroup", "photos", "--granularity", "0.25"))
        self.assertIn("in 2 groups", self.command("regroup", "photos"))
        self.assertIn("in 1 group", self.command("regroup", "photos", "--strategy", "kmeans", "--clusters", 1))

    def test_a_second_grouping_by_days_and_its_export(self):
        self.write(self.roll())
        self.command("add", self.photos)
        self.command("regroup", "photos", "--name", "days", "--strategy", "events", "--granularity", "0.25")
        exported = json.loads(self.command("show", "photos", "--grouping", 2, "--format", "json"))
        self.assertEqual([(c["size"], c["first_taken_at"]) for c in exported["clusters"]],
                         [(3, "2024-09-20T09:00:00"), (4, "2025-07-12T10:00:00"), (4, "2025-07-13T10:00:00"), (1, None)])


if __name__ == "__main__":
    unittest.main()
