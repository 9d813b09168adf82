# SPDX-License-Identifier: Apache-2.0
"""Contact sheets in the API and of albums: they are those of the command line, and have no hidden photo."""
import base64
import json
import subprocess
from typing import Any

import server as support
from collection_server import CollectionTest, Keeper
from server import form_of_parts, part
from test_openai import size_of

type Files = list[tuple[str, bytes]]

PHOTOS = [(name, content) for name, content in support.samples() if name.startswith(("balloon", "clock", "mug"))]
BALLOONS, CLOCKS, MUGS = PHOTOS[:5], PHOTOS[5:10], PHOTOS[10:]


def post(server: Keeper, files: Files, *, is_late: bool = False, **fields: str) -> Any:
    options = [part(f'name="{name}"', value.encode()) for name, value in fields.items()]
    images = [part(f'name="files"; filename="{name}"', content) for name, content in files]
    body, content_type = form_of_parts(images + options if is_late else options + images)
    return server.request("POST", "/v1/cluster", body, {"Content-Type": content_type}).json


def sheets_of(answer: Any) -> bytes:
    return base64.b64decode(answer["sheets"].removeprefix("data:image/jpeg;base64,"))


def top_rows(jpeg: bytes) -> bytes:
    """The pixels at the top of the first row."""
    return subprocess.run(["ffmpeg", "-v", "error", "-i", "-", "-vf", "crop=iw:192:0:0", "-pix_fmt", "gray", "-f", "rawvideo", "-"],
                          input=jpeg, stdout=subprocess.PIPE, check=True).stdout


class OneOff(CollectionTest):
    def test_they_are_those_of_the_command_line(self) -> None:
        self.write(PHOTOS)
        file = self.folder / "sheets.jpg"
        subprocess.run([support.PROGRAM, "cluster", "-q", self.photos, "--gallery", file, *support.SMALL_MODEL],
                       check=True, capture_output=True)
        with support.Server(*support.SMALL_MODEL) as server:
            self.assertEqual(sheets_of(post(server, PHOTOS, sheets="true")), file.read_bytes())
            self.assertNotIn("sheets", post(server, PHOTOS))
            late = post(server, PHOTOS, is_late=True, sheets="true")
            self.assertEqual((late["status"], late["field"]), (422, "sheets"))

    def test_given_groups_keep_their_order(self) -> None:
        with self.serve() as server:
            def draw(files: Files, **fields: str) -> bytes:
                return sheets_of(post(server, files, sheets="true", **fields))

            first = draw(CLOCKS[:1] + MUGS, group_sizes="1,5")
            self.assertEqual(top_rows(first), top_rows(draw(CLOCKS[:1] + BALLOONS, group_sizes="1,5")))
            self.assertNotEqual(top_rows(first), top_rows(draw(CLOCKS[1:2] + MUGS, group_sizes="1,5")))
            self.assertEqual(top_rows(first), top_rows(draw([("bad.jpg", b"no image"), *CLOCKS[:1], *MUGS], group_sizes="2,5")))

            heights = [size_of(draw(CLOCKS + MUGS, **fields))[1]
                       for fields in ({"ungrouped": "10"}, {"group_sizes": "5", "ungrouped": "5"}, {"group_sizes": "5,5"})]
            self.assertEqual(heights, sorted(set(heights)), "ungrouped images get no row")
            answer = post(server, CLOCKS + MUGS[:2], group_sizes="5", ungrouped="2")
            self.assertEqual([(group["size"], group["unclustered"]) for group in answer["clusters"]], [(5, False), (1, True), (1, True)])
            self.assertEqual(post(server, MUGS, group_sizes="3", ungrouped="1")["status"], 422)


class Stored(CollectionTest):
    def setUp(self) -> None:
        super().setUp()
        self.write(PHOTOS)
        self.command("add", self.photos)

    def start(self, server: Keeper) -> None:
        self.url = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
        self.numbers = {name: number for number, name in server.names(self.url).items()}
        server.wait()

    def draw(self, server: Keeper, files: Files, query: str = "") -> Any:
        return server.send_json("POST", f"{self.url}/sheets{query}", {"images": [self.numbers[name] for name, _ in files]})

    def test_they_are_those_of_the_command_line(self) -> None:
        whole, album = self.folder / "whole.jpg", self.folder / "album.jpg"
        self.command("show", "photos", "--gallery", whole)
        self.command("albums", "photos", "add", "Mugs", *(name for name, _ in MUGS))
        self.command("albums", "photos", "show", "Mugs", "--gallery", album)
        with self.serve() as server:
            self.start(server)
            answer = server.request("GET", self.url + "/sheets")
            self.assertEqual((answer.headers["content-type"], answer.body), ("image/jpeg", whole.read_bytes()))
            self.assertEqual(self.draw(server, PHOTOS[::-1]).body, whole.read_bytes())
            self.assertEqual(self.draw(server, MUGS).body, album.read_bytes())
            self.assertLess(size_of(album.read_bytes())[1], size_of(whole.read_bytes())[1])

            self.assertEqual(server.request("GET", self.url + "/sheets?grouping=9").status, 404)
            for images, status in (([], 422), (["a"], 422), (None, 422), ([999], 404)):
                self.assertEqual(server.send_json("POST", self.url + "/sheets", {"images": images}).status, status, json.dumps(images))

    def test_hidden_and_set_aside_photos_must_be_asked_for(self) -> None:
        with self.serve() as server:
            self.start(server)
            everything, no_mugs, balloons = (self.draw(server, files).body for files in (PHOTOS, BALLOONS + CLOCKS, BALLOONS))
            mugs, clocks = ([self.numbers[name] for name, _ in files] for files in (MUGS, CLOCKS))
            self.assertEqual(server.decide(self.url, kind="hide", images=mugs).status, 200)
            self.assertEqual(server.decide(self.url, kind="cull", images=clocks, instead=[0] * len(clocks)).status, 200)
            self.assertEqual(len({everything, no_mugs, balloons}), 3)
            self.assertEqual(server.request("GET", self.url + "/sheets").body, balloons)
            self.assertEqual(self.draw(server, PHOTOS).body, no_mugs)
            self.assertEqual(self.draw(server, PHOTOS, "?hidden=true").body, everything)
            self.assertEqual(self.draw(server, MUGS).status, 404)


if __name__ == "__main__":
    support.main()
