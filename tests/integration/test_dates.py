# SPDX-License-Identifier: Apache-2.0
"""Partial dates, the dates of videos, and corrected dates and places."""
import datetime
import json
import shutil
import subprocess

import server as support
from camera_roll import PHONE, SAMPLES, mp4, with_exif
from collection_server import CollectionTest, local_store_only

JPEGS = [path.read_bytes() for path in sorted(SAMPLES.glob("*.jpg"))]
INFERRED = {"Seaside, 2014/a.jpg": "2014", "Seaside, 2014/b.jpg": "2014", "Seaside, 2014/c.jpg": "2014",
            "Lisbon/0b.jpg": "2023-05-14T10:00:00"}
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
    @local_store_only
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

    @local_store_only
    def test_a_photo_that_was_taken_at_midnight_stays_with_its_party(self):
        self.shoot("party", "2019-12-31T23:40", "2019-12-31T23:55", "2020-01-01T00:00", "2020-01-01T00:05")
        self.assertEqual([event["description"] for event in self.cluster()["clusters"]], ["New Year's Eve 2019"])

    @local_store_only
    def test_video_dates(self):
        self.shoot("party", *(f"2025-03-01T11:{k}0-08:00" for k in range(6)), position=(34.05, -118.25))
        self.write([("utc.mp4", mp4(at("2025-03-01T19:30+00:00"))), ("local.mov", mp4(at("2025-03-01T11:30+00:00"))),
                    ("takeout.mp4", mp4(at("2025-09-09T09:00+00:00"))),
                    ("takeout.mp4.supplemental-metadata.json", takeout("takeout.mp4", "2025-03-01T11:30-08:00"))])
        folders = self.folders()
        self.assertEqual([folders[name] for name in ("utc.mp4", "local.mov", "takeout.mp4")], ["2025-03-01"] * 3)

    @local_store_only
    def test_takeout_names_without_the_suffix_or_the_number(self):
        long = "x" * 47
        self.write(zip(("a.jpg", "a-edited.jpg", f"{long}(1).jpg"), JPEGS, strict=False))
        self.write([("a.supplemental-metadata.json", takeout("a", "2020-05-06T07:00+00:00")),
                    (f"{long[:-1]}.json", takeout(f"{long}yz.jpg", "2020-05-06T07:00+00:00"))])
        self.assertEqual([image["taken_at"] for image in self.cluster()["images"]], ["2020-05-06T07:00:00"] * 3)


class InferredDates(DatesTest):
    """The folder of a year without any date, a trip with one undated photo, and a photo of which nothing is known."""

    def setUp(self):
        super().setUp()
        self.shoot("Lisbon/", "2023-05-14T10:00:00", "2023-05-15T10:00:00")
        self.write(zip([*INFERRED, "loose.jpg"], JPEGS[4::4]))

    def test_a_result(self):
        result = self.cluster()
        self.assertEqual({image["id"].removeprefix(f"{self.photos}/"): image["inferred_date"]
                          for image in result["images"] if "inferred_date" in image}, INFERRED)
        self.assertEqual([event["first_taken_at"] for event in result["clusters"] if not event["unclustered"]],
                         ["2014-01-01T00:00:00", "2023-05-14T10:00:00"])

    def test_an_album_of_an_event(self):
        self.command("add", self.photos, "--strategy", "events")
        images = json.loads(self.command("show", "photos", "-f", "json"))["images"]
        event = next(image["group_id"] for image in images if image["id"] == "Lisbon/0b.jpg")
        self.command("albums", "photos", "add-group", "Trip", event)
        album = json.loads(self.command("albums", "photos", "show", "Trip", "-f", "json"))["images"]
        self.assertEqual([image["path"] for image in album][:3], ["Lisbon/0.jpg", "Lisbon/0b.jpg", "Lisbon/1.jpg"])

    def test_an_album(self):
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "1")
        self.command("albums", "photos", "add-group", "All", "0")
        paths = self.command("albums", "photos", "show", "All").splitlines()
        self.assertEqual([path.split("/")[0] for path in paths], ["Seaside, 2014"] * 3 + ["Lisbon"] * 3 + ["loose.jpg"])
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            (album,) = server.get(path + "/albums")["albums"]
        self.assertEqual((album["first_taken_at"], album["last_taken_at"]), ("2014", "2023-05-15T10:00:00"))

    def test_every_route_of_a_collection(self):
        self.command("add", self.photos, "--strategy", "events")
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.wait()
            names = server.names(path)
            ids = {name: number for number, name in names.items()}

            def inferred(route):
                return {image["name"]: image.get("inferred_date") for image in server.get(path + route)["images"] if not image["taken_at"]}

            def starts():
                return sorted(group["first_taken_at"] for group in server.get(path + "/groups")["groups"])

            seaside = {name: date for name, date in INFERRED.items() if date == "2014"}
            self.assertEqual(inferred("/images"), {**INFERRED, "loose.jpg": None})
            self.assertEqual(inferred("/search?text=2014"), seaside)
            self.assertEqual(inferred("/images?taken_from=2014-01-01&taken_to=2014"), seaside)
            self.assertEqual(list(inferred("/images?taken_from=2023-05-14&taken_to=2023-05-14")), ["Lisbon/0b.jpg"])
            self.assertEqual(server.get(f"{path}/images/{ids['Seaside, 2014/a.jpg']}")["inferred_date"], "2014")
            days = {names[number]: day["date"] for day in server.get(path + "/timeline?members=9")["periods"] for number in day["members"]}
            self.assertEqual({name: days[name] for name in INFERRED}, {name: date[:10] for name, date in INFERRED.items()})
            periods = server.get(path + "/timeline?members=9")["periods"]
            self.assertEqual({names[number] for day in periods for number in day["inferred"]}, set(INFERRED))
            self.assertEqual(starts(), ["2014-01-01T00:00:00", "2023-05-14T10:00:00"])

            server.decide(path, kind="gather", into="new", images=[ids["Seaside, 2014/a.jpg"]])
            self.assertEqual(starts(), ["2014-01-01T00:00:00", "2014-01-01T00:00:00", "2023-05-14T10:00:00"])
            server.wait()
            server.decide(path, kind="date", text="+1d", images=[ids["Lisbon/0.jpg"]])
            self.assertEqual(inferred("/images")["Lisbon/0b.jpg"], "2023-05-15T10:00:00")


class Corrections(DatesTest):
    model_flags = support.SMALL_MODEL[:4]  # with titles

    def setUp(self):
        super().setUp()
        self.shoot("DCIM/", "2025-07-12T10:00+02:00", "2025-07-12T10:30+02:00", position=(52.52, 13.405))
        self.write([("scan.jpg", JPEGS[-1]), ("DCIM/0.jpg.xmp", xmp(
            "<p:City>Berlin</p:City>", """p:Credit='Ana "=" Ben' e:DateTimeOriginal = '2025-07-12T10:00'"""))])
        self.command("add", self.photos, "--strategy", "events")

    def show(self):
        return json.loads(self.run_command("show", "photos", "-f", "json").stdout)

    def facts(self, result=None):
        return [(image["taken_at"], (image.get("place") or {}).get("town"))
                for image in sorted((result or self.show())["images"], key=lambda image: image["id"])]

    def correct(self):
        self.command("set-date", "photos", "-1y2h", "DCIM", "scan.jpg")
        self.command("set-date", "photos", "1979-06", "scan.jpg")
        self.command("set-place", "photos", "Sydney", "DCIM/")
        return [("2024-07-12T08:00:00", "Sydney"), ("2024-07-12T08:30:00", "Sydney"), ("1979-06-01T00:00:00", None)]

    def test_events_follow_and_undo_restores(self):
        before = self.facts()
        corrected = self.correct()
        self.assertEqual(self.facts(), corrected)
        self.assertIn("Sydney, 12 July 2024", [event["description"] for event in self.show()["clusters"]])
        for verb, expected in ("undo", before), ("redo", corrected):
            for _ in range(3):
                self.command(verb, "photos")
            self.assertEqual(self.facts(), expected)
            (self.photos / "DCIM/0.jpg.xmp").touch()
            self.command("update", "photos")
            self.assertEqual(self.facts(), expected)

    def test_sidecars_carry_corrections_and_shift_only_once(self):
        corrected, out = self.correct(), self.folder / "out"
        self.command("sidecars", "photos", out)
        text = (out / "DCIM/0.jpg.xmp").read_text()
        self.assertIn("""p:Credit='Ana "=" Ben'""", text)
        self.assertNotRegex(text, "Berlin|2025")
        shutil.copytree(out, self.photos, dirs_exist_ok=True)
        self.assertEqual(self.facts(self.cluster()), corrected)
        self.command("update", "photos")
        self.assertEqual(self.facts(), corrected)
        self.command("sidecars", "photos", out)
        self.assertEqual((out / "DCIM/0.jpg.xmp").read_text(), text)

    @local_store_only
    def test_a_sidecar_has_a_full_date_and_reads_back_as_the_period(self):
        for period, start, precision in ("1979-01", "1979-01-01", "month"), ("1980", "1980-01-01", "year"):
            self.command("set-date", "photos", period, "scan.jpg")
            self.command("sidecars", "photos", self.folder / period)
            sidecar = self.folder / period / "scan.jpg.xmp"
            self.assertIn(f'exif:DateTimeOriginal="{start}T00:00:00"', sidecar.read_text())
            shutil.copy(sidecar, self.photos)
            scan = next(image for image in self.cluster()["images"] if image["id"].endswith("scan.jpg"))
            self.assertEqual((scan["taken_at"], scan["date_precision"]), (f"{start}T00:00:00", precision))
            (self.photos / sidecar.name).unlink()

    def test_a_new_place_replaces_all_old_names_and_a_small_shift_keeps_the_zone(self):
        self.write([("DCIM/1.jpg.xmp", xmp(
            '<c:Location>Louvre</c:Location><i:LocationShown><rdf:Bag><rdf:li i:City="Paris"/></rdf:Bag></i:LocationShown>',
            'xmlns:c="http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/" xmlns:i="http://iptc.org/std/Iptc4xmpExt/2008-02-29/" '
            'e:GPSLatitude="38.71" e:GPSLongitude="9.14" e:GPSLongitudeRef="W"'))])
        self.command("update", "photos")
        self.assertEqual(self.facts()[1][1], "Lisbon")
        self.assertIn("Northern Ireland", self.run_command("set-place", "photos", "Newcastle, UK", "DCIM/1.jpg").stderr)
        self.command("set-date", "photos", "+5m", "DCIM/1.jpg")
        self.command("sidecars", "photos", self.folder / "out")
        text = (self.folder / "out/DCIM/1.jpg.xmp").read_text()
        self.assertNotRegex(text, "Louvre|Paris|GPSLongitudeRef")
        self.assertIn('"2025-07-12T10:35:00+02:00"', text)

    @local_store_only
    def test_a_position_in_signed_degrees(self):
        self.write([("DCIM/1.jpg.xmp", xmp("", 'e:GPSLatitude="38.71" e:GPSLongitude="-9.14"'))])
        self.command("update", "photos")
        self.assertEqual(self.facts()[1][1], "Lisbon")

    def test_an_undone_correction_leaves_the_export(self):
        for step in ("set-date", "photos", "1978", "scan.jpg"), ("undo", "photos"):
            self.command(*step)
            self.command("sidecars", "photos", self.folder / "out")
        self.assertNotIn("1978", (self.folder / "out/scan.jpg.xmp").read_text())

    def test_api(self):
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            scan = [number for number, name in server.names(path).items() if name == "scan.jpg"]
            for kind, text in ("date", "+1h"), ("date", "1979-13"), ("place", "Xyzzy"), ("place", "91, 0"):
                self.assertEqual(server.decide(path, kind=kind, text=text, images=scan).status, 400, text)
            for kind, text in ("date", "1978"), ("place", "Lagos, Portugal"):
                server.wait()
                self.assertEqual(server.decide(path, kind=kind, text=text, images=scan).status, 200)
            server.wait()
            self.assertEqual([period["date"] for period in server.get(path + "/timeline")["periods"]], ["2025-07-12", "1978"])
            self.assertIn("Lagos, 1978", [group["name"] for group in server.get(path + "/groups")["groups"]])
            found = server.get(path + "/images?place=Portugal&taken_from=1978-01-01")["images"]
            self.assertEqual([image["date_precision"] for image in found], ["year"])
        for text, is_found in ("Portugal in 1978", True), ("January 1978", False):
            self.assertEqual("scan.jpg" in self.run_command("search", "photos", text).stdout, is_found, text)


if __name__ == "__main__":
    support.main()
