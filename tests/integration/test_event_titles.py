# SPDX-License-Identifier: Apache-2.0
"""Titles of events, in a result and in a collection whose events change."""
import csv
import datetime
import json
import pathlib
import re
import subprocess

import camera_roll
import server as support
from collection_server import CollectionTest

ROOT = pathlib.Path(__file__).resolve().parents[2]
TRIPS = {"Rome, 20-22 September 2024", "Sintra, 3 May 2025", "Lisbon, 12-16 July 2025"}


class Titles(CollectionTest):
    def setUp(self) -> None:
        super().setUp()
        self.roll = camera_roll.write(self.photos)

    def test_every_level_of_a_result_has_titles(self) -> None:
        result = json.loads(subprocess.check_output([support.PROGRAM, "cluster", self.photos, "--strategy", "events",
                                                     "--language", "pt", "--format", "json", "--quiet"]))
        titles = [group["description"] for group in result["clusters"]]
        self.assertLessEqual({"Lisboa, 12-16 de julho de 2025", "Natal 2025", "Sem data"}, set(titles))
        self.assertEqual(len(titles), len(set(titles)))
        self.assertIn("Lisboa, 14 de julho de 2025", [node["description"] for node in result["hierarchy"]["nodes"]])

    def test_a_date_and_place_from_takeout_count(self) -> None:
        taken = datetime.datetime(2025, 7, 17, 9, tzinfo=datetime.UTC)
        latitude, longitude = camera_roll.PLACES["Lisbon"]
        facts = {"title": "scan.jpg", "photoTakenTime": {"timestamp": str(int(taken.timestamp()))},
                 "geoData": {"latitude": latitude, "longitude": longitude}}
        self.write([("scan.jpg.json", json.dumps(facts).encode())])
        table = subprocess.check_output([support.PROGRAM, "cluster", self.photos, "--strategy", "events", "--quiet"],
                                        text=True)
        self.assertIn("Lisbon, 12-17 July 2025", table)

    def test_one_photo_changes_the_dates_of_a_title(self) -> None:
        with self.serve() as server:
            path = server.create("Roll", folder=str(self.photos), settings={"strategy": "events"})
            server.wait()

            def titles() -> set[str]:
                return {group["name"] for group in server.get(path + "/groups")["groups"]}

            self.assertLessEqual(TRIPS, titles())
            last = camera_roll.with_exif((ROOT / "samples" / "mug-1.jpg").read_bytes(),
                                         datetime.datetime(2025, 7, 17, 9), camera_roll.PHONE,
                                         camera_roll.PLACES["Lisbon"])
            self.write([("last.jpg", last)])
            server.send_json("POST", path + "/update")
            server.wait()
            self.assertIn("Lisbon, 12-17 July 2025", titles())

            image = next(number for number, name in server.names(path).items() if name == "last.jpg")
            self.assertEqual(server.decide(path, kind="gather", into="new", images=[image]).status, 200)
            self.assertLessEqual(TRIPS | {"Lisbon, 17 July 2025"}, titles())
            server.send_json("POST", path + "/undo", etag=server.etag(path))
            self.assertIn("Lisbon, 12-17 July 2025", titles())


class Occasions(CollectionTest):
    def test_their_signs_are_names_with_an_embedding(self) -> None:
        with (ROOT / "data" / "concepts" / "everyday-names.tsv").open(encoding="utf-8") as table:
            rows = [row for row in csv.reader(table, delimiter="\t") if row and not row[0].startswith("#")]
        names = {row[2] for row in rows if row[7:] != ["-"]}
        source = (ROOT / "src" / "domain" / "events" / "occasions.c").read_text(encoding="utf-8")
        lists = re.findall(r"ICA_OCCASION_\w+,\s*(?:\.signs =\s*)?\{([^}]*)\}", source)
        self.assertGreater(len(lists), 30)
        self.assertEqual(set(re.findall(r'"([^"]+)"', " ".join(lists))) - names, set())


if __name__ == "__main__":
    support.main()
