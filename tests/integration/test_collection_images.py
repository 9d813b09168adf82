# SPDX-License-Identifier: Apache-2.0
"""A collection's image filters and facet counts, and its map."""
import os
import struct

import server as support
from collection_server import CollectionTest, photo, photos


def taken_with(jpeg, camera):
    """The same photo with the camera's model in its EXIF block."""
    text = camera.encode() + b"\0"
    tiff = struct.pack("<2sHIHHHIII", b"II", 42, 8, 1, 0x0110, 2, len(text), 26, 0) + text
    exif = b"Exif\0\0" + tiff
    return jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif + jpeg[2:]


class Images(CollectionTest):
    def test_filters_and_counts(self):
        files = support.samples(3)
        jpegs = [(f"Summer/{name}", taken_with(content, "Box 2" if i else "Box 1"))
                 for i, (name, content) in enumerate(files)]
        self.write([*photos(("red", 3), ("green", 2)), *jpegs])
        with self.serve() as server:
            collection = server.create("all", folder=str(self.photos))
            server.wait()

            def find(query):
                answer = server.get(f"{collection}/images?{query}")
                self.assertEqual(answer["total"], 8)
                return answer

            self.assertEqual(find("name=RED&limit=1")["found"], 3)
            page = find("name=summer&facets=true")
            self.assertEqual(page["facets"]["cameras"], [{"name": "Box 2", "images": 2},
                                                         {"name": "Box 1", "images": 1}])
            found = find("camera=Box%202")
            self.assertEqual((found["found"], len(found["images"])), (2, 2))
            self.assertNotIn("facets", found)
            for image in found["images"]:
                self.assertGreater(image["sharpness"], 0)
            first = found["images"][0]["id"]
            self.assertEqual([image["id"] for image in find(f"images={first},999")["images"]], [first])
            refused = server.request("GET", f"{collection}/images?images=1,x")
            self.assertEqual((refused.status, refused.json["field"]), (422, "images"))
            self.assertIn("12,15", refused.json["detail"])

            groups = {image["id"]: image["group"] for image in find("limit=100")["images"]}
            places = server.get(f"{collection}/map")["places"]
            self.assertEqual({place[0]: place[3] for place in places}, groups)
            self.assertEqual(server.request("GET", f"{collection}/map?grouping=99").status, 404)


    def test_images_have_the_date_of_their_file(self):
        self.write([("a.png", photo("red", 0))])
        os.utime(self.photos / "a.png", (0, 1559347200))
        with self.serve() as server:
            collection = server.create("all", folder=str(self.photos))
            server.wait()
            [image] = server.get(f"{collection}/images")["images"]
            self.assertEqual((image["taken_at"], image["modified_at"]), (None, "2019-06-01T00:00:00Z"))

    def test_pictures_are_asked_for_once(self):
        """Images stay cached until their file changes."""
        self.write([("a.png", photo("red", 0))])
        self.command("add", self.photos)
        with self.serve() as server:
            image = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            for what in ("preview", "original"):
                with self.subTest(what):
                    first = server.request("GET", f"{image}/images/1/{what}")
                    seen = {"If-None-Match": first.headers["ETag"]}
                    again = server.request("GET", f"{image}/images/1/{what}", None, seen)
                    self.assertEqual((first.status, again.status, again.body), (200, 304, b""))
            self.write([("a.png", photo("red", 9))])
            self.command("update", "photos")
            other = server.request("GET", f"{image}/images/1/original", None, seen)
            self.assertEqual((other.status, other.body), (200, photo("red", 9)))


if __name__ == "__main__":
    support.main()
