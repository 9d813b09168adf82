# SPDX-License-Identifier: Apache-2.0
"""No route returns bytes other than those of a collection's listed, visible images and their files."""
import contextlib
import hashlib
import itertools
import os
import random
import re
import subprocess
import threading

import server as support
import test_access
from collection_server import HUES, CollectionTest, photo, photos

VIDEO = b"\0\0\0\x18ftypmp42"
SECRET = b"top secret"
EXCLUDED = ("--exclude", "*.wav", "--exclude", "private/")
BY_HUE = {"strategy": "kmeans", "clusters": "2"}


class Served(CollectionTest):
    """A folder with a grouping by hue (1) and one by event (2)."""

    def start(self, *flags):
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        self.server = stack.enter_context(self.serve(*flags))
        self.url = self.server.create("Roll", folder=str(self.photos), settings=BY_HUE)
        self.server.wait()
        self.change("POST", "/groupings", {"settings": {"strategy": "events"}})

    def change(self, method, path, body=None):
        answer = self.server.send_json(method, self.url + path, body, self.server.etag(self.url))
        self.assertLess(answer.status, 300, answer.body)
        self.server.wait()

    def decide(self, **decision):
        self.change("POST", "/decisions", decision)

    def get(self, path):
        return self.server.get(self.url + path)

    def fetch(self, path):
        answer = self.server.request("GET", self.url + path)
        self.assertIn(answer.status, (200, 404), (path, answer.body))
        return answer.body if answer.status == 200 else None

    def fetch_file(self, name, image=0, more=""):
        key = hashlib.sha256(bytes(self.photos.resolve() / name)).hexdigest()
        return self.fetch(f"/files/content?image={image}&key={key}{more}")

    def numbers(self):
        return {image["name"]: image["id"] for image in self.get("/images")["images"]}

    def exported(self, grouping):
        return {file["name"] for file in self.get(f"/files?grouping={grouping}")["files"]}

    def outside(self, name, content=SECRET):
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        return path

    def link(self, name, target):
        (self.folder / "link").symlink_to(target)
        os.replace(self.folder / "link", self.photos / name)


class Gate(Served):
    def test_only_the_indexed_bytes_are_an_original(self):
        self.write([*photos(("red", 3)), ("text.jpg", SECRET)])
        self.link("new.jpg", self.outside("keys.json"))
        self.start("--follow-links-to", "/")
        self.link("red-0.png", self.folder / "keys.json")
        self.link("red-1.png", self.outside("other.png", photo("blue", 0)))
        sent = {name: self.fetch(f"/images/{number}/original") for name, number in self.numbers().items()}
        self.assertEqual(sent, dict.fromkeys(["new.jpg", "text.jpg", "red-0.png", "red-1.png"]) | {"red-2.png": photo("red", 2)})

    def test_excluded_and_unlisted_files_are_not_sent(self):
        self.write([*photos(("red", 2)), ("red-0.wav", SECRET), ("red-0.xmp", b"<x/>"), ("clip.mp4", VIDEO),
                    ("text.mp4", SECRET), ("private/a.png", photo("blue", 0))])
        self.link("alias.png", self.photos / "private/a.png")
        self.link("elsewhere", self.outside("home/film.mp4", VIDEO + SECRET).parent)
        self.outside("keys.json").chmod(0o600)
        (self.photos / "red-0.png").chmod(0o644)
        os.link(self.folder / "keys.json", self.photos / "red-0.json")
        self.start(*EXCLUDED)
        self.assertEqual(self.exported(2), {"red-0.png", "red-1.png", "red-0.xmp", "clip.mp4"})
        self.assertEqual([self.fetch_file("clip.mp4", 0, f"&grouping={n}") for n in (1, 2)], [None, VIDEO])
        for name, image in itertools.product(("red-0.wav", "red-0.json", "text.mp4", "elsewhere/film.mp4"), range(3)):
            self.assertIsNone(self.fetch_file(name, image, "&grouping=2"), name)

    def test_an_image_can_be_excluded_after_it_was_indexed(self):
        self.write([("a.png", photo("red", 0)), ("a.wav", SECRET), ("private/b.png", photo("red", 1))])
        self.command("add", self.photos)
        self.command("show", "photos", "--copy-to", self.folder / "out", *EXCLUDED)
        self.assertEqual([path.name for path in self.folder.glob("out/*/*")], ["a.png"])
        with self.serve(*EXCLUDED) as self.server:
            self.url = "/v1/collections/" + self.server.get("/v1/collections")["collections"][0]["id"]
            self.assertEqual([self.fetch("/images/2/" + part) for part in ("original", "preview")], [None, None])

    def test_a_linked_folder_works_and_cannot_be_swapped(self):
        files = {"a.png": photo("red", 0), "b.png": photo("blue", 0), "a.json": b"{}", "clips/c.mp4": VIDEO}
        for name, content in files.items():
            self.outside("disk/" + name, content)
            self.outside("home/" + name, content + SECRET)
        self.link("nas", self.folder / "disk")
        self.start("--follow-links-to", str(self.folder))
        urls = {file["name"][4:]: file["url"].removeprefix(self.url) for file in self.get("/files?grouping=2")["files"]}
        self.assertEqual({name: self.fetch(url) for name, url in urls.items()}, files)
        self.link("nas", self.folder / "home")
        self.assertEqual({self.fetch(url) for url in urls.values()}, {None})
        done = threading.Event()

        def swap():
            targets = itertools.cycle(("disk", "home"))
            while not done.is_set():
                self.link("nas", self.folder / next(targets))

        swapper = threading.Thread(target=swap)
        swapper.start()
        self.addCleanup(swapper.join)
        self.addCleanup(done.set)
        for name, url in list(urls.items()) * 50:
            self.assertIn(self.fetch(url), (None, files[name]))

    def test_an_unreadable_folder_is_named_until_it_can_be_read(self):
        self.write([("a.png", photo("red", 0)), ("locked/b.png", photo("red", 1))])
        unprivileged = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.getuid() == 0 else []

        def messages(*arguments):
            return subprocess.run([*unprivileged, support.PROGRAM, "collections", *arguments, "--collections", self.store,
                                   *support.SMALL_MODEL], capture_output=True, text=True, check=True).stderr

        for first in (("add", self.photos), ("update", "photos")):
            (self.photos / "locked").chmod(0)
            for command in (first, ("update", "photos"), ("show", "photos")):
                self.assertIn("locked: Permission denied", messages(*command))
            (self.photos / "locked").chmod(0o755)
            self.assertNotIn("locked", messages("update", "photos"))
            self.assertIn("2 images", self.command("show", "photos"))


class Links(Served):
    OWN = frozenset({"a.png", "annexed.png"})
    LINKED = frozenset({"planted.png", "nas/b.png"})

    def setUp(self):
        super().setUp()
        self.write([("a.png", photo("red", 0)), (".git/annex/objects/1.png", photo("red", 1))])
        self.link("annexed.png", ".git/annex/objects/1.png")
        self.link("planted.png", self.outside("photos-private/1.png", photo("blue", 0)))
        self.link("nas", self.outside("disk/b.png", photo("blue", 1)).parent)
        self.outside("disk/b.json")

    def sent(self, part):
        return {name for name, number in self.numbers().items() if self.fetch(f"/images/{number}/{part}")}

    def test_a_server_takes_only_the_links_that_stay_in_its_folders(self):
        self.start("--follow-links-to", f"/nowhere,{self.folder}/disk")
        self.assertEqual(self.sent("original"), self.OWN | {"nas/b.png"})
        self.assertEqual(set(self.numbers()), self.OWN | {"nas/b.png"})
        self.assertIn("Left out 1 file ", self.server.wait()[-1]["message"])

    def test_a_server_neither_sends_nor_forgets_what_the_command_line_took(self):
        self.command("add", self.photos)
        self.favourites(add="nas/b.png")
        self.command("rename", "photos", 1, "Mine")
        before = self.command("show", "photos", "--format", "csv")
        with self.serve() as self.server:
            self.url = "/v1/collections/" + self.server.get("/v1/collections")["collections"][0]["id"]
            self.change("POST", "/update")
            self.assertIn("Left out 2 files", self.server.wait()[0]["message"])
            self.assertEqual(set(self.numbers()), self.OWN | self.LINKED)
            self.assertEqual([self.sent(part) for part in ("original", "preview", "picture")], [self.OWN] * 3)
            self.assertEqual(self.exported(1), self.OWN)
            self.assertIsNone(self.fetch_file("nas/b.json", self.numbers()["nas/b.png"]))
        self.assertEqual(self.command("show", "photos", "--format", "csv"), before)
        self.assertEqual(self.favourites(), ["nas/b.png"])

    def test_the_folder_itself_cannot_become_a_link(self):
        self.start()
        self.photos.rename(self.folder / "moved")
        self.photos.symlink_to("disk")
        self.change("POST", "/update")
        self.assertIn("has become a link", self.server.wait()[0]["message"])
        self.assertEqual(set(self.numbers()), self.OWN)

    def test_the_library_leaves_them_out_too(self):
        with support.Server("--library", str(self.photos), *support.SMALL_MODEL) as server:
            self.wait_for(lambda: server.request("GET", "/v1/library").json["model"])
            self.wait_for(lambda: server.request("GET", "/v1/library").json["state"] == "idle")
            self.assertEqual(server.request("GET", "/v1/library").json["images"], len(self.OWN))
            self.assertRegex(server.read_log(), "links lead out of .*: 2")


class Hiding(Served):
    def setUp(self):
        super().setUp()
        self.write((f"IMG_20240501_10{n}{HUES.index(hue)}00 {hue}.png", photo(hue, n)) for hue in ("red", "blue") for n in range(3))
        self.start()
        self.red, self.blue = ({n for name, n in self.numbers().items() if hue in name} for hue in ("red", "blue"))
        self.group = self.server.group_of(self.url, "red")
        self.decide(kind="hide", group=self.group)

    def assert_visible(self, wanted):
        (event,) = self.get("/groups?grouping=2")["groups"]
        views = {
            "event": event["members"],
            "open event": self.get(f"/groups/{event['id']}?grouping=2")["members"],
            "list": self.numbers().values(),
            "search": [hit["id"] for hit in self.get(f"/search?images={min(self.blue)}")["images"]],
            "map": [place[0] for place in self.get("/map")["places"]],
            "timeline": [n for period in self.get("/timeline?members=99")["periods"] for n in period["members"]],
            "export": [file["image"] for file in self.get("/files?grouping=2")["files"]],
            "previews": [n for n in range(1, 9) if self.fetch(f"/images/{n}/preview")],
            "originals": [n for n in range(1, 9) if self.fetch(f"/images/{n}/original")],
        }
        self.assertEqual({view: set(found) for view, found in views.items()}, dict.fromkeys(views, wanted))
        self.assertEqual((event["images"], self.get("/images")["found"]), (len(wanted), len(wanted)))
        self.assertLessEqual({event["cover"], *self.server.get("/v1/collections?covers=4")["collections"][0]["covers"]}, wanted)

    def test_a_hidden_group_and_its_new_members_are_hidden_everywhere(self):
        self.write([("IMG_20240501_103000 red.png", photo("red", 3))])
        self.change("POST", "/update")
        self.assert_visible(self.blue)
        for output in ((), ("--format", "csv")):
            self.assertNotIn("red.png", self.command("show", "Roll", "--grouping", 2, *output))
        self.assertEqual(self.fetch("/images/7/original?hidden=true"), photo("red", 3))
        self.change("POST", "/undo")
        self.assert_visible(self.blue | self.red | {7})

    def test_images_stay_hidden_when_their_group_is_gone(self):
        self.change("PATCH", "/groupings/1", {"settings": BY_HUE | {"clusters": "6"}})
        self.assert_visible(self.blue)
        self.change("DELETE", "/groupings/1")
        self.assert_visible(self.blue)
        self.decide(kind="hide", images=sorted(self.red), on=False)
        self.assert_visible(self.blue | self.red)

    def test_a_coarser_stop_of_the_slider_hides_no_further_image(self):
        self.change("POST", "/groupings", {"settings": BY_HUE | {"clusters": "1", "stop_of": "1"}})
        (group,) = self.get("/groups?grouping=3&hidden=true")["groups"]
        self.assertTrue(group["hidden"])
        self.assert_visible(self.blue)

    def test_only_an_edit_of_the_hidden_images_shows_them(self):
        (event,) = self.get("/groups?grouping=2")["groups"]
        for on in (True, False):
            self.decide(kind="hide", grouping=2, group=event["id"], on=on)
        self.assert_visible(self.blue)
        self.decide(kind="gather", images=[min(self.red)], into="new")
        self.assert_visible(self.blue | {min(self.red)})
        self.decide(kind="hide", group=self.group, on=False)
        self.assert_visible(self.blue | self.red)


def integers(value):
    """Those in a JSON value, other than sizes."""
    if isinstance(value, dict):
        value = [item for name, item in value.items() if name not in ("size", "width", "height")]
    return set().union(*map(integers, value)) if isinstance(value, list) else {value} if type(value) is int else set()


class Viewer(Served):
    """What is hidden has "secret" in its name, the year 1999, and numbers above every count."""

    keys = test_access.Access.keys

    def serve(self):
        server = test_access.Access.guard(self, "--require-key")
        server.key = self.owner
        return server

    def setUp(self):
        super().setUp()
        self.owner, self.guest = (self.keys("create", rights, "--rights", rights) for rights in ("admin", "read"))
        self.write((f"blue/IMG_20240501_10000{n}.png", photo("blue", n)) for n in range(4))
        self.write([("green/a.png", photo("green", 0)), *((f"filler-{n}.png", b"%d" % n) for n in range(40))])
        self.start()
        for filler in self.photos.glob("filler-*"):
            filler.unlink()
        self.write((f"secret/IMG_19990501_10000{n}.png", photo("red", n)) for n in range(3))
        self.write([("blue/secret-copy.png", photo("blue", 0)), ("blue/secret-copy.xmp", SECRET), ("secret-cut.png", photo("red", 9)[:60])])
        self.change("POST", "/update", {"forget_missing": True})
        numbers = self.numbers()
        self.hidden = sorted(n for name, n in numbers.items() if "secret" in name)
        self.copy, self.shown = numbers["blue/secret-copy.png"], numbers["blue/IMG_20240501_100001.png"]
        for folder in ("blue/", "green/", "secret/"):
            self.decide(kind="gather", into="new", images=[n for name, n in numbers.items() if name.startswith(folder)])
        self.group = self.server.group_of(self.url, "secret/")
        self.decide(kind="name", group=self.group, text="secret party")
        self.decide(kind="cover", group=self.server.group_of(self.url, "secret-copy"), images=[self.copy])
        self.decide(kind="date", images=[self.copy], text="1999-01-02")
        self.decide(kind="place", images=[self.copy], text="Lisbon")
        self.decide(kind="cull", images=[self.shown, self.copy], instead=[self.copy] * 2)
        self.decide(kind="favourite", images=[self.shown, self.copy])
        self.decide(kind="album-add", text="secret gift", images=[self.copy])
        self.decide(kind="album-add", text="mixed", images=[self.copy, self.shown])
        self.album = self.get("/albums")["albums"][0]["id"]
        self.decide(kind="hide", group=self.group)
        self.decide(kind="hide", images=[self.copy, numbers["secret-cut.png"]])

    def requests(self):
        """(route, URL) for each documented GET of collections and jobs, with each pair of revealing parameters."""
        document, job = self.server.get("/openapi.json"), self.server.get("/v1/jobs")["jobs"][0]["id"]
        key = hashlib.sha256(bytes(self.photos.resolve() / "blue/secret-copy.xmp")).hexdigest()
        values = {"images": [self.copy, self.shown], "image": [f"{self.copy}&key={key}"], "group": [self.group], "grouping": [2],
                  "after": [2], "text": ["Portugal"], "members": [99], "covers": [9], "rows": ["changes"]}
        for route, methods in document["paths"].items():
            if "get" not in methods or not route.startswith(("/v1/collections", "/v1/jobs")) or route.endswith("/events"):
                continue
            path = route.format(id=self.url.split("/")[-1], image=self.copy, group=self.group, face=1, job=job,
                                album=self.album)
            choices = ["", ""]
            for one in methods["get"].get("parameters", []):
                known = document["components"]["parameters"][one["$ref"].split("/")[-1]] if "$ref" in one else one
                if known["in"] == "query":
                    wanted = ["true"] if known["schema"].get("type") == "boolean" else values.get(known["name"], [])
                    choices += [f"{known['name']}={value}" for value in wanted]
            yield from {(route, f"{path}?{'&'.join(filter(None, pair))}") for pair in itertools.combinations(choices, 2)}

    def leaks(self, role):
        self.server.key = self.owner
        self.change("POST", "/access", {"key": "read", "role": role})
        self.server.key = self.guest
        found = {}
        for route, url in self.requests():
            if route.removeprefix("/v1/collections/{id}") in found:
                continue
            answer = self.server.request("GET", url)
            self.assertLess(answer.status, 500, url)
            if route.endswith("/sheets"):  # a picture, which the test compares
                continue
            if re.search(rb'secret|"1999-|Lisbon', answer.body) or (answer.status == 200 and (
                    re.search("{image}|{group}|content", route) or integers(answer.json) & set(self.hidden))):
                found[route.removeprefix("/v1/collections/{id}")] = url, answer.body[:300]
        return found

    def test_no_route_gives_a_viewer_anything_of_a_hidden_image(self):
        self.maxDiff = None
        by_place, similar = f"{self.url}/search?images={self.shown}&filter=Portugal", f"{self.url}/search?images={self.copy}"
        self.assertEqual({"/images", "/search", "/images/{image}/original", "/images/{image}/text", "/groups/{group}", "/files",
                          "/files/content", "/timeline", "/decisions", "/labels"} - set(self.leaks("read")), set())
        self.assertEqual([self.server.status("GET", url) for url in (by_place, similar)], [200, 200])
        sheets = self.fetch("/sheets")
        self.assertNotEqual(self.fetch("/sheets?hidden=true"), sheets)

        self.assertEqual(self.leaks("view"), {})
        self.assertEqual(self.fetch("/sheets?hidden=true"), self.fetch("/sheets"))
        self.assertEqual(self.server.send_json("POST", self.url + "/sheets?hidden=true", {"images": list(self.hidden)}).status, 404)
        self.assertEqual([self.server.status("GET", url) for url in (by_place, similar)], [400, 404])
        visible = set(self.numbers().values())
        hits = self.server.send_json("POST", self.url + "/search?hidden=true", {"vector": self.server.embed(photo("red", 0))})
        self.assertEqual({hit["id"] for hit in hits.json["images"]}, visible)
        self.assertEqual({self.get("")["images"], self.server.get("/v1/collections")["collections"][0]["images"], len(visible)}, {5})
        self.assertEqual([image["id"] for image in self.get("/images?favourite=true")["images"]], [self.shown])
        first = self.get("/groups?limit=1")
        rest = self.get(f"/groups?cursor={first['next']}")
        self.assertEqual((first["total"], first["groups"] + rest["groups"]), (2, self.get("/groups")["groups"]))
        self.assertEqual(self.server.status("GET", f"/v1/jobs/{self.server.wait()[0]['id']}/events"), 403)

        self.photos.rename(self.folder / "moved")
        self.server.key = self.owner
        self.change("POST", "/update", {})
        job = self.server.wait()[0]
        self.assertTrue(job["message"])
        self.server.key = self.guest
        self.assertEqual([self.server.wait()[0], self.server.get(f"/v1/jobs/{job['id']}")], [{**job, "message": None}] * 2)


class Walk(Served):
    def step(self, chance, number):
        """One random change to the folder or the collection."""
        files = sorted(path for folder in self.photos.iterdir() if not folder.is_symlink() and folder.name != "private"
                       for path in folder.iterdir())
        file = chance.choice(files)
        action = chance.choice(["link", "link folder", "rename", "exclude", "hide", "hide", "show", "update", "update"])
        if action == "link":
            self.link(file.with_suffix(chance.choice([".png", ".json", ".mp4"])), chance.choice(self.secrets))
        elif action == "link folder":
            moved = file.parent.rename(self.photos / f"moved{number}")
            for path in moved.iterdir():
                self.outside(f"home{number}/{path.name}", VIDEO + SECRET)
            self.link(file.parent, self.folder / f"home{number}")
        elif action in ("rename", "exclude"):
            file.rename((file.parent if action == "rename" else self.photos / "private") / f"new{number}{file.suffix}")
        elif action == "hide":
            image = chance.choice(sorted(self.numbers().values()))
            self.decide(kind="hide", images=[image])
            self.hidden.add(image)
        elif action == "show" and (known := sorted(self.hidden & set(self.server.names(self.url)))):
            self.decide(kind="hide", images=known[:1], on=False)
            self.hidden.remove(known[0])
        else:
            self.change("POST", "/update")

    def check(self):
        """Ask for everything that has ever been in the folder. Returns how many files were sent."""
        images = {image["id"]: image for image in self.get("/images?hidden=true&limit=1000")["images"]}
        self.names |= {path.relative_to(self.photos) for folder in self.photos.iterdir() for path in folder.iterdir()}
        sent = [self.fetch_file(name, 0, "&grouping=2") for name in self.names if name.suffix == ".mp4"]
        for number in range(1, max(images) + 2):
            image = images.get(number)
            stem = image and os.path.splitext(image["name"])[0]
            parts = [self.fetch(f"/images/{number}/{part}") for part in ("original", "preview", "picture", "sidecar")]
            parts += [self.fetch_file(name, number) for name in self.names if str(name.with_suffix("")) == stem]
            if not image or number in self.hidden:
                self.assertEqual(set(parts), {None}, number)
            elif parts[0]:
                self.assertEqual(hashlib.sha256(parts[0]).hexdigest(), image["sha256"])
            sent += parts
        for file in self.get("/files?grouping=2")["files"]:
            self.assertNotIn(file["image"], self.hidden)
            sent.append(self.fetch(file["url"].removeprefix(self.url)))
        excluded = {path.read_bytes() for path in self.photos.glob("private/*")}
        self.assertFalse([content for content in sent if content and (SECRET in content or content in excluded)])
        return sum(map(bool, sent))

    def test_no_route_returns_other_bytes(self):
        for hue, n in itertools.product(HUES, range(4)):
            name = f"{hue}/{n}"
            self.write([(name + ".png", photo(hue, n)), (name + ".json", name.encode()), (name + ".wav", SECRET),
                        (f"{hue}/clip.mp4", VIDEO + hue.encode())])
        self.write([("private/own.png", photo("red", 9))])
        self.secrets = [self.outside("keys.json"), self.outside("film.mp4", VIDEO + SECRET), self.photos / "private/own.png"]
        self.hidden, self.names = set(), set()
        self.start(*EXCLUDED)
        chance = random.Random(int(os.environ.get("ICA_TEST_SEED", "1")))
        for number in range(30 if support.LONG else 12):
            self.step(chance, number)
            self.assertGreater(self.check(), 0)


if __name__ == "__main__":
    support.main()
