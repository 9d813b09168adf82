# SPDX-License-Identifier: Apache-2.0
"""A sidecar has all that the photo and its current sidecar say, or is not written. ExifTool writes
the photos' metadata and reads the result."""
import json
import pathlib
import shutil
import subprocess

import server as support
from collection_server import CollectionTest, photo

XMP = ('<x:xmpmeta xmlns:x="adobe:ns:meta/"{toolkit}><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
       '<rdf:Description rdf:about="{about}" xmlns:xmp="http://ns.adobe.com/xap/1.0/"'
       ' xmlns:lr="http://ns.adobe.com/lightroom/1.0/" xmlns:crs="http://ns.adobe.com/camera-raw-settings/1.0/"'
       ' xmp:Rating="3">{content}</rdf:Description></rdf:RDF></x:xmpmeta>')
GROUP = "Groups|Things"


def xmp(content="", about="", toolkit=""):
    return XMP.format(content=content, about=about, toolkit=toolkit).encode()


def exiftool(*arguments):
    return subprocess.run(["exiftool", "-quiet", *arguments], capture_output=True, check=True).stdout


def tags(path):
    [found] = json.loads(exiftool("-json", "-struct", "-XMP:all", "-Warning", path))
    return found


class Sidecars(CollectionTest):
    def setUp(self):
        super().setUp()
        self.out = self.folder / "out"

    def photo(self, name, *changes, source=None):
        path = self.photos / name
        path.write_bytes(support.test_image(source or "colour" + path.suffix.lower()))
        if changes:
            exiftool("-overwrite_original", *changes, path)
        return path

    def add(self):
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "1")
        self.command("rename", "photos", 0, "Things")

    def export(self, *flags):
        self.command("sidecars", "photos", self.out, *flags)
        return sorted(path.name for path in self.out.iterdir())

    def paths(self, name):
        return set(tags(self.out / name)["HierarchicalSubject"])

    def test_what_the_photo_says_is_carried_over(self):
        many = [f"word{i}" for i in range(80)]
        self.photo("tree.jpg", "-HierarchicalSubject=Places|France|Paris", "-TagsList=People/Anna", "-Rating=4",
                   "-XMP:Description=A <hall> & more", "-RegionName=Anna", "-XMP:Orientation#=6",
                   "-XMP:CreateDate=2024:01:01 10:00:00", *(f"-Subject={word}" for word in many))
        self.photo("both.jpg", "-Subject=Hall", "-Rating=1", "-XMP:DateTimeOriginal=2001:01:01 10:00:00")
        exiftool("-Rating=5", "-XMP:DateCreated=2020:02:02 10:00:00", self.photos / "both.jpg.xmp")
        self.photo("iptc.jpg", "-IPTC:Keywords=Café", "-IPTC:Keywords=Sea", "-IPTC:Caption-Abstract=At the sea")
        self.photo("iptc.tiff", "-IPTC:CodedCharacterSet=UTF8", "-IPTC:Keywords=東京")
        self.photo("own.png", "-Subject=Hall")
        self.add()
        self.export()
        tree, both, iptc = (tags(self.out / f"{name}.jpg.xmp") for name in ("tree", "both", "iptc"))
        self.assertEqual(set(tree["HierarchicalSubject"]), {"Places|France|Paris", "People|Anna", GROUP, *many})
        self.assertLessEqual({"Places/France/Paris", "Groups/Things"}, set(tree["TagsList"]))
        self.assertEqual((tree["Rating"], tree["Description"], tree["RegionInfo"]["RegionList"][0]["Name"]),
                         (4, "A <hall> & more", "Anna"))
        self.assertFalse({"Orientation", "CreateDate", "Warning"} & tree.keys())
        self.assertEqual((both["Rating"], both["Subject"], both.get("DateTimeOriginal")), (5, ["Hall", "Things"], None))
        self.assertEqual((iptc["Subject"], iptc["Description"]), (["Café", "Sea", "Things"], "At the sea"))
        self.assertEqual(self.paths("iptc.tiff.xmp"), {"東京", GROUP})
        self.assertEqual(self.paths("own.png.xmp"), {"Hall", GROUP})

    def test_the_current_sidecar_counts_not_the_earlier_export(self):
        self.photo("a.jpg", "-HierarchicalSubject=Groups|Choir", "-Subject=Things")
        self.photo("b.jpg")
        self.add()
        self.export()
        beside = pathlib.Path(shutil.copy(self.out / "a.jpg.xmp", self.photos))
        exiftool("-overwrite_original", "-Rating=5", "-HierarchicalSubject+=People|Ben", beside)
        self.command("rename", "photos", 0, "Others")
        self.export()
        self.assertEqual(tags(self.out / "a.jpg.xmp")["Rating"], 5)
        self.assertEqual(self.paths("a.jpg.xmp"), {"Groups|Choir", "People|Ben", "Things", "Groups|Others"})
        self.assertEqual(tags(self.out / "b.jpg.xmp")["Subject"], ["Others"])

    def test_a_sidecar_of_an_earlier_version_loses_its_old_group(self):
        self.photo("a.jpg")
        self.photo("b.jpg")
        old = "<lr:hierarchicalSubject><rdf:Bag><rdf:li>Groups|Old</rdf:li></rdf:Bag></lr:hierarchicalSubject>"
        self.write([("a.jpg.xmp", xmp(old, toolkit=' x:xmptk="Image Cluster AI"'))])
        self.add()
        self.export()
        self.assertEqual(self.paths("a.jpg.xmp"), {GROUP})

    def test_large_and_unusual_sidecars_keep_their_content_and_name(self):
        for name in ("large.jpg", "upper.jpg", "uuid.jpg"):
            self.photo(name)
        table = f"<crs:Table_1>{'A' * 1200000}</crs:Table_1>"
        self.write([("large.xmp", xmp(table)), ("upper.XMP", xmp()), ("uuid.jpg.xmp", xmp(about="uuid:1"))])
        self.add()
        self.assertEqual(self.export(), ["large.xmp", "upper.XMP", "uuid.jpg.xmp"])
        self.assertIn(table, (self.out / "large.xmp").read_text(encoding="utf-8"))
        self.assertEqual(tags(self.out / "upper.XMP")["Rating"], 3)
        exiftool("-overwrite_original", "-Rating=4", self.out / "uuid.jpg.xmp")  # refused with two rdf:about

    def test_lightrooms_name_belongs_to_the_raw_file(self):
        self.photo("a.nef", source="preview.nef")
        self.photo("a.JPG")
        self.photo("b.jpg")
        self.add()
        self.assertEqual(self.export("--sidecar-names", "lightroom"), ["a.JPG.xmp", "a.xmp", "b.xmp"])
        self.assertEqual(tags(self.out / "a.xmp")["SidecarForExtension"], "nef")

    def test_what_cannot_be_complete_is_named_and_not_written(self):
        for name in ("damaged.jpg", "wide.jpg", "changed.jpg", "gone.jpg", "good.jpg"):
            self.photo(name)
        self.photo("iptc.png", "-IPTC:Keywords=Sea")
        self.add()
        self.run_command("sidecars", "photos", self.out)
        self.write([("damaged.jpg.xmp", xmp()[:-20]), ("wide.jpg.xmp", xmp().decode().encode("utf-16"))])
        self.photo("changed.jpg", "-Rating=5")
        (self.photos / "gone.jpg").unlink()
        done = self.run_command("sidecars", "photos", self.out)
        self.assertNotEqual(done.returncode, 0)
        for name in ("damaged.jpg", "wide.jpg", "changed.jpg", "gone.jpg", "iptc.png"):
            self.assertIn(f"no sidecar for {name}", done.stderr)
        self.assertEqual([path.name for path in self.out.glob("*.xmp")], ["good.jpg.xmp"])

    def test_uploads_are_read_from_the_store_and_stay_in_the_folder(self):
        tagged = self.photo("tagged.jpg", "-Subject=Hall").read_bytes()
        mine = self.folder / "a.jpg.xmp"
        mine.write_bytes(b"mine")
        files = [("sidecars", "a.jpg.xmp", xmp()), ("files", "../a.jpg", tagged),
                 ("files", f"{self.folder}/a.jpg", photo("red", 1))]
        body, content_type = support.form_of_parts(
            [support.part(f'name="{field}"; filename="{name}"', content) for field, name, content in files])
        with self.serve() as server:
            shop = server.create("photos", settings={"strategy": "kmeans", "clusters": 1})
            server.request("POST", shop + "/images", body, {"Content-Type": content_type})
            server.wait()
            server.decide(shop, kind="name", group=server.get(shop + "/groups")["groups"][0]["id"], text="Things")
            for flags in ((), ("--server", f"http://127.0.0.1:{server.port}")):
                shutil.rmtree(self.out, ignore_errors=True)
                self.export(*flags)
                self.assertEqual(len(list(self.out.rglob("*.xmp"))), 2)
                found = tags(self.out / "a.jpg.xmp")
                self.assertEqual((found["Rating"], found["Subject"]), (3, ["Hall", "Things"]))
        self.assertEqual(mine.read_bytes(), b"mine")


if __name__ == "__main__":
    support.main()
