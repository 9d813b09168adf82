# SPDX-License-Identifier: Apache-2.0
"""Partial dates, and the dates of videos."""
import datetime
import json
import subprocess

import server as support
from camera_roll import PHONE, SAMPLES, mp4, with_exif
from collection_server import CollectionTest

JPEGS = [path.read_bytes() for path in sorted(SAMPLES.glob("*.jpg"))]
at = datetime.datetime.fromisoformat


def xmp(elements, attributes=""):
    return ('<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
            '<rdf:Description xmlns:p="http://ns.adobe.com/photoshop/1.0/" xmlns:e="http://ns.adobe.com/exif/1.0/" '
            f"{attributes}>{elements}</rdf:Description></rdf:RDF></x:xmpmeta>").encode()


def takeout(title, time):
    return json.dumps({"title": title, "photoTakenTime": {"timestamp": str(int(at(time).timestamp()))}}).encode()


class DatesTest(CollectionTest):
    def shoot(self, name, *times, position=None):
        self.write((f"{name}{k}.jpg", with_exif(JPEGS[k], at(time), PHONE, position)) for k, time in enumerate(times))

    def cluster(self, *flags):
        return json.loads(subprocess.run(
            [support.PROGRAM, "cluster", "-r", self.photos, *support.SMALL_MODEL[:4], "--strategy", "events", "-f", "json",
             *flags], capture_output=True, check=True).stdout)

    def folders(self):
        self.cluster("--link-to", self.folder / "out")
        return {path.name: path.parent.name.split()[0] for path in self.folder.glob("out/*/*")}


class RecordedDates(DatesTest):
    def test_scan_dates(self):
        for k, date in enumerate(("1970", "1979-06", "1985-01")):
            self.write([(f"{date}.jpg", JPEGS[-k]), (f"{date}.xmp", xmp(f"<p:DateCreated>{date}</p:DateCreated>"))])
        self.shoot("scan", *["1985-01-01T00:00"] * 5)
        result = self.cluster()
        self.assertEqual([(image["taken_at"][:10], image["date_precision"]) for image in result["images"][:4]],
                         [("1970-01-01", "year"), ("1979-06-01", "month"), ("1985-01-01", "month"), ("1985-01-01", "year")])
        self.assertEqual({event["description"].split(", ")[-1]: event["size"] for event in result["clusters"]},
                         {"1970": 1, "June 1979": 1, "January 1985": 1, "1985": 5})
        self.assertEqual(set(self.folders().values()), {"1970", "1979-06", "1985-01", "1985"})

    def test_a_photo_that_was_taken_at_midnight_stays_with_its_party(self):
        self.shoot("party", "2019-12-31T23:40", "2019-12-31T23:55", "2020-01-01T00:00", "2020-01-01T00:05")
        self.assertEqual([event["description"] for event in self.cluster()["clusters"]], ["New Year's Eve 2019"])

    def test_video_dates(self):
        self.shoot("party", *(f"2025-03-01T11:{k}0-08:00" for k in range(6)), position=(34.05, -118.25))
        self.write([("utc.mp4", mp4(at("2025-03-01T19:30+00:00"))), ("local.mov", mp4(at("2025-03-01T11:30+00:00"))),
                    ("takeout.mp4", mp4(at("2025-09-09T09:00+00:00"))),
                    ("takeout.mp4.supplemental-metadata.json", takeout("takeout.mp4", "2025-03-01T11:30-08:00"))])
        folders = self.folders()
        self.assertEqual([folders[name] for name in ("utc.mp4", "local.mov", "takeout.mp4")], ["2025-03-01"] * 3)

    def test_takeout_names_without_the_suffix_or_the_number(self):
        long = "x" * 47
        self.write(zip(("a.jpg", "a-edited.jpg", f"{long}(1).jpg"), JPEGS, strict=False))
        self.write([("a.supplemental-metadata.json", takeout("a", "2020-05-06T07:00+00:00")),
                    (f"{long[:-1]}.json", takeout(f"{long}yz.jpg", "2020-05-06T07:00+00:00"))])
        self.assertEqual([image["taken_at"] for image in self.cluster()["images"]], ["2020-05-06T07:00:00"] * 3)


if __name__ == "__main__":
    support.main()
