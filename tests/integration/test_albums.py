# SPDX-License-Identifier: Apache-2.0
"""Albums through the API and the command line."""
import json
import random

import server as support
import test_access
from collection_server import CollectionTest, local_store_only, photo, photos


class Albums(CollectionTest):
    keys, guard = test_access.Access.keys, test_access.Access.guard

    def setUp(self):
        super().setUp()
        self.write([*photos(("red", 4), ("blue", 4)), ("copies/red-0.png", photo("red", 0))])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2")

    def start(self, server=None):
        self.server = server or self.serve("--library-interval", "86400")
        self.addCleanup(self.server.__exit__)
        self.path = "/v1/collections/" + self.server.get("/v1/collections")["collections"][0]["id"]
        self.server.wait()
        self.names = self.server.names(self.path)
        self.ids = {name.removesuffix(".png"): number for number, name in self.names.items()}

    def decide(self, kind, *names, status=200, **members):
        images = {"images": [self.ids[name] for name in names]} if names else {}
        answer = self.server.decide(self.path, "*", kind=kind, **images, **members)
        self.assertEqual(answer.status, status, answer.body)
        return answer.json.get("album")

    def members(self, album):
        return [self.names[image].removesuffix(".png") for image in self.server.get(f"{self.path}/albums/{album}")["images"]]

    def listed(self):
        return [(album["name"], album["size"]) for album in self.server.get(self.path + "/albums")["albums"]]

    def albums(self, *arguments):
        return json.loads(self.command("albums", "photos", *arguments, "--format", "json"))

    def shown(self, album, *flags):
        return [image["path"].removesuffix(".png") for image in self.albums("show", album, *flags)["images"]]

    def test_an_album_takes_nothing_away_and_a_photo_can_be_in_many(self):
        self.start()
        groups = self.server.groups(self.path)
        gift = self.decide("album-add", "red-2", "blue-0", "red-2", "red-1", text="Gift")
        calendar = self.decide("album-add", "red-1", text="Calendar")
        self.assertEqual((self.members(gift), self.members(calendar)), (["red-2", "blue-0", "red-1"], ["red-1"]))
        self.assertEqual(self.listed(), [("Calendar", 1), ("Gift", 3)])
        self.assertEqual(self.server.get(f"{self.path}/albums/{gift}")["cover"], self.ids["red-2"])
        self.assertEqual(self.server.groups(self.path), groups)
        self.assertEqual(self.server.get(f"{self.path}/images?album={calendar}")["images"][0]["name"], "red-1.png")

    def test_random_edits_match_a_list_and_each_can_be_undone(self):
        self.start()
        rng, everything = random.Random(1), sorted(self.ids)
        album, states = self.decide("album-add", text="Mixed"), [[]]
        for _ in range(40):
            kind, now, before = rng.choice(["add", "add", "move", "move", "remove"]), states[-1], rng.choice(everything)
            given = rng.choices(everything, k=3)
            self.decide(f"album-{kind}", *given, album=album, **({"before": self.ids[before]} if kind == "move" else {}))
            given = list(dict.fromkeys(given))
            at = now.index(before) if before in now else len(now)
            head, tail = ([name for name in part if name not in given] for part in (now[:at], now[at:]))
            states.append({"add": now + [name for name in given if name not in now], "remove": head + tail,
                           "move": head + [name for name in given if name in now] + tail}[kind])
            self.assertEqual(self.members(album), states[-1])
        self.assertEqual(self.shown("Mixed", "--server", f"http://127.0.0.1:{self.server.port}"), states[-1])
        self.decide("album-delete", album=album)
        self.assertEqual(self.listed(), [])
        for state in reversed(states):
            self.assertEqual(self.server.send_json("POST", self.path + "/undo", etag="*").status, 200)
            self.assertEqual(self.members(album), state)

    def test_bad_requests(self):
        self.start()
        album = self.decide("album-add", text="Empty")
        self.decide("album-add", "red-0", status=400)
        self.decide("album-name", album=album, text=" ", status=400)
        self.decide("album-name", album=album, text="x" * 201, status=400)
        self.decide("album-remove", "red-0", status=422)
        self.decide("album-add", "red-0", album=album + 1, status=404)
        self.decide("album-add", album=album, images=[999], status=404)
        for rest in "/albums/99", "/albums/x", "/albums/99/suggestions", "/albums/0/suggestions", "/images?album=99":
            self.assertEqual(self.server.request("GET", self.path + rest).status, 404, rest)
        self.assertEqual(self.server.get(f"{self.path}/albums/{album}/suggestions")["images"], [])

    def test_suggestions_are_similar_and_neither_members_nor_hidden_nor_set_aside(self):
        self.start()
        album = self.decide("album-add", "red-0", "red-1", text="Red")
        self.decide("hide", "red-2")
        self.decide("cull", "copies/red-0")
        found = [image["name"] for image in self.server.get(f"{self.path}/albums/{album}/suggestions")["images"]]
        self.assertEqual((found[0], len(found)), ("red-3.png", 5))
        for flags in (), ("--server", f"http://127.0.0.1:{self.server.port}"):
            self.assertEqual([hit["image_id"] for hit in self.albums("suggest", "Red", *flags)["results"]], found)

    def test_clean_up_gives_a_place_to_the_kept_copy_and_moves_no_other_member(self):
        self.start()
        album = self.decide("album-add", "blue-0", "copies/red-0", "blue-1", text="Best of")
        both = self.decide("album-add", "copies/red-0", "blue-2", "red-0", text="Both")
        self.decide("cull", "copies/red-0", "red-0", "blue-1", instead=[self.ids["red-0"], self.ids["red-0"], 0])
        self.assertEqual((self.members(album), self.members(both)), (["blue-0", "red-0", "blue-1"], ["red-0", "blue-2"]))
        done = self.run_command("clean-up", "photos", "--move-to", self.folder / "aside")
        self.assertIn('It is in the album "Best of".', done.stderr)
        self.assertEqual([(self.photos / name).exists() for name in ("copies/red-0.png", "blue-1.png")], [False, True])
        self.assertEqual(self.shown("Best of"), ["blue-0", "red-0", "blue-1"])

    def test_a_viewer_learns_nothing_of_hidden_images(self):
        owner, guest = self.keys("create", "owner", "--rights", "admin"), self.keys("create", "guest")
        server = self.guard("--require-key", "--library-interval", "86400")
        server.key = owner
        self.start(server)
        secret = self.decide("album-add", "red-0", text="Secret")
        mixed = self.decide("album-add", "red-0", "blue-0", "blue-1", text="Mixed")
        self.decide("album-move", "blue-1", album=mixed, before=self.ids["red-0"])
        self.decide("hide", "red-0")
        self.assertEqual(self.listed(), [("Mixed", 2), ("Secret", 0)])
        server.send_json("POST", self.path + "/access", {"key": "guest", "role": "view"})
        server.key = guest
        self.assertEqual((self.listed(), self.members(mixed)), ([("Mixed", 2)], ["blue-1", "blue-0"]))
        self.assertEqual(server.request("GET", f"{self.path}/albums/{secret}").status, 404)
        self.assertEqual(server.get(self.path + "/decisions")["decisions"], [])
        self.decide("album-delete", album=mixed, status=403)

    def test_the_command_line(self):
        group = next(image["group_id"] for image in json.loads(self.command("show", "photos", "--format", "json"))["images"]
                     if image["id"] == "blue-0.png")
        self.albums("add-group", "2024", str(group))
        self.albums("add", "2024", "copies", "red-3.png")
        self.albums("order", "2024", "red-3.png", "blue-2.png")
        self.albums("remove", "2024", "blue-1.png")
        self.assertEqual(self.shown("2024"), ["red-3", "blue-2", "blue-0", "blue-3", "copies/red-0"])
        self.assertEqual(self.albums("rename", "1", "a/b")["albums"], [{"id": 1, "name": "a/b", "size": 5}])
        self.albums("show", "a/b", "--copy-to", self.folder / "out")
        self.assertEqual(sorted(str(path.relative_to(self.folder / "out")) for path in (self.folder / "out").glob("*/*")),
                         [f"01 a_b/{name}.png" for name in ("blue-0", "blue-2", "blue-3", "red-0", "red-3")])
        self.albums("add-search", "Like", "red-1.png", "--limit", "1")
        self.assertEqual(self.shown("Like"), ["red-1"])
        self.assertEqual(len(self.albums("delete", "a/b")["albums"]), 1)
        self.assertIn("a/b", self.command("undo", "photos"))
        for arguments, message in ((("show", "none"), "not found"), (("rename", "Like"), "takes an album and"),
                                   (("sort", "Like"), "Unknown action"), (("--copy-to", "x"), "the action show")):
            self.assertIn(message, self.run_command("albums", "photos", *arguments).stderr)

    def test_it_survives_regrouping_and_moved_or_missing_files(self):
        self.albums("add", "Trip", "blue-1.png", "red-2.png", "blue-0.png")
        (self.photos / "red-2.png").rename(self.photos / "copies/moved.png")
        (self.photos / "blue-1.png").rename(self.folder / "blue-1.png")
        self.command("update", "photos")
        self.command("regroup", "photos", "--strategy", "events")
        self.assertEqual(self.shown("Trip"), ["copies/moved", "blue-0"])
        (self.folder / "blue-1.png").rename(self.photos / "blue-1.png")
        self.command("update", "photos")
        self.assertEqual(self.shown("Trip"), ["blue-1", "copies/moved", "blue-0"])

    @local_store_only
    def test_it_survives_backup_and_restore(self):
        self.albums("add", "Trip", "red-2.png", "blue-0.png")
        self.command("backup", self.folder / "backup")
        self.albums("delete", "Trip")
        self.command("restore", self.folder / "backup")
        self.assertEqual(self.shown("Trip"), ["red-2", "blue-0"])


if __name__ == "__main__":
    support.main()
