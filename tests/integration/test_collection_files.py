# SPDX-License-Identifier: Apache-2.0
"""Exports of collections: uploads come from the store, and companion files are included."""
import server as support
from collection_server import CollectionTest, local_store_only, photo


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


class CollectionFiles(CollectionTest):
    @local_store_only
    def test_the_name_of_an_upload_is_no_path(self):
        note = self.folder / "note.png"
        note.write_bytes(b"private")
        note.with_suffix(".xmp").write_bytes(b"private")
        red, green, blue = (photo(hue, 0) for hue in ("red", "green", "blue"))
        with self.serve() as server:
            shop = server.create("shop")
            body, kind = support.form([(str(note), red), ("a.png.xmp", b"<x/>"),
                                       ("../a.png", green), ("nul.png", blue)])
            body = body.replace(b'"files"; filename="a.png.xmp"', b'"sidecars"; filename="a.png.xmp"')
            server.request("POST", shop + "/images", body, {"Content-Type": kind})
            server.wait()
        for option in ("--copy-to", "--link-to"):
            out = self.folder / option.strip("-")
            self.command("show", "shop", option, out)
            self.assertEqual(contents(out), {"note.png": red, "a.png": green, "_nul.png": blue,
                                             "a.png.xmp": b"<x/>"})
        next(path for path in self.store.glob("files/*/*")
             if path.read_bytes() == red).write_bytes(b"damaged")
        done = self.run_command("show", "shop", "--copy-to", self.folder / "again")
        self.assertRegex(done.stderr, "note.png: .*damaged")
        self.assertNotIn("note.png", contents(self.folder / "again"))

    @local_store_only
    def test_related_files_come_along(self):
        images = ["IMG_0001.PNG", "IMG_2.PNG", "IMG_2_02.PNG", "PXL_1.MP.png"]
        related = ["IMG_0001.MP4", "IMG_O0001.AAE", "IMG_2_HEVC.MOV", "IMG_2_01.PNG.xmp",
                   "IMG_2_02.PNG.xmp", "IMG_2.PNG.supplemental-metadata.json", "IMG_2.PNG.pp3",
                   "PXL_1.MP"]
        self.write((name, photo("red", n)) for n, name in enumerate(images))
        self.write((name, b"text") for name in [*related, "IMG_20.MOV", "IMG_2_notes.json"])
        self.command("add", self.photos)
        self.command("show", "photos", "--copy-to", self.folder / "out")
        self.assertCountEqual([path.name for path in self.folder.glob("out/*/*")], images + related)
        (self.photos / "IMG_2_02.PNG.xmp").unlink()  # The remaining XMP file is no photo's own.
        self.command("rename", "photos", 0, "Red")
        self.command("sidecars", "photos", self.folder / "xmp")
        for inside in (self.photos / "sorted", self.store / "sorted"):
            self.assertEqual(self.run_command("show", "photos", "--copy-to", inside).returncode, 2)
            self.assertFalse(inside.exists())

    def test_numbered_takeout_json_goes_with_its_own_photo(self):
        self.write((name, photo("red", n)) for n, name in enumerate(["a.png", "a(1).png", "a(2).png"]))
        self.write([("a.png.json", b"0"), ("a.png(1).json", b"1"), ("a.png.supplemental-metadata(2).json", b"2"),
                    ("a.png(12).json", b"12")])
        self.command("add", self.photos)
        self.command("show", "photos", "--copy-to", self.folder / "out")
        self.assertEqual({path.name: path.read_bytes() for path in self.folder.glob("out/*/*.json")},
                         {"a.png.json": b"0", "a(1).json": b"1", "a(2).json": b"2"})


if __name__ == "__main__":
    support.main()
