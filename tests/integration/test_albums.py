# SPDX-License-Identifier: Apache-2.0
"""Folders as evidence for events."""
import datetime
import json
import subprocess

import camera_roll
import server as support
from collection_server import CollectionTest

FOLDERS = {
    "lakeside-2022": ["2022-07-01", "2022-07-20", None],
    "lakeside-2022/edited": [None],
    "Photos from 2022": ["2022-07-20"],
    "Harvest fair": ["2022-07-21", "2022-07-21"],
    "1998 Graduation": [None, None],
    "Old friends": [None, None],
    "Garden": ["2018-04-01", "2020-04-01"],
    "DCIM/100APPLE": ["2023-01-10", "2023-02-20"],
}
ALBUMS = {"Lakeside, 1-20 July 2022": 5, "Harvest fair, 21 July 2022": 2, "Graduation, 1998": 2, "Old friends": 2}


def photo(jpeg, day):
    return camera_roll.with_exif(jpeg, datetime.datetime.fromisoformat(f"{day} 12:00"), camera_roll.PHONE) if day else jpeg


class FolderDates(CollectionTest):
    def write_photos(self, days):
        self.write((path, photo(jpeg, day)) for (path, day), (_, jpeg) in zip(days.items(), support.samples(), strict=False))

    def test_titles_keep_what_the_folder_says(self):
        self.write_photos({"1980s/a.jpg": None, "1975-1979 Childhood/a.jpg": None, "Summer of 1969/a.jpg": None,
                           "1920s party/a.jpg": "2016-05-05", "zoo-2021/a.jpg": "2021-03-04"})
        result = json.loads(subprocess.check_output(
            [support.PROGRAM, "cluster", "-r", self.photos, "--strategy", "events", "-q", "-f", "json"]))
        self.assertEqual([group["description"] for group in result["clusters"]],
                         ["Summer of 1969", "Childhood, 1975-1979", "1980s", "1920s party, 5 May 2016", "Zoo, 4 March 2021"])

    def test_search_and_the_timeline_date_photos_by_their_folders(self):
        trip = {"Trip/1.jpg": None, "Trip/2.jpg": "2022-07-01", "Trip/3.jpg": None, "Trip/9.jpg": "2022-07-03", "Trip/10.jpg": None}
        self.write_photos({**trip, "1985/07/a.jpg": None, "1990s/a.jpg": None, "loose.jpg": None})
        with self.serve() as server:
            collection = server.create("all", folder=str(self.photos))
            server.wait()
            names = server.names(collection)
            periods = server.get(f"{collection}/timeline?members=9")["periods"]
            self.assertEqual([(period["date"], [names[number] for number in period["members"]]) for period in periods],
                             [("2022-07-03", ["Trip/10.jpg", "Trip/9.jpg"]), ("2022-07-01", ["Trip/3.jpg", "Trip/2.jpg", "Trip/1.jpg"]),
                              ("1990", ["1990s/a.jpg"]), ("1985-07", ["1985/07/a.jpg"]), (None, ["loose.jpg"])])
            for text, found in (("July+2022", list(trip)), ("July+1985", ["1985/07/a.jpg"]),
                                ("before+2000", ["1985/07/a.jpg", "1990s/a.jpg"]), ("before+1995", ["1985/07/a.jpg"])):
                self.assertEqual([image["name"] for image in server.get(f"{collection}/search?text={text}")["images"]], found, text)


class Albums(CollectionTest):
    def setUp(self):
        super().setUp()
        images = iter(support.samples())
        for folder, days in FOLDERS.items():
            (self.photos / folder).mkdir(parents=True)
            for day, (name, jpeg) in zip(days, images, strict=False):
                (self.photos / folder / name).write_bytes(photo(jpeg, day))

    def run_program(self, *arguments):
        result = json.loads(subprocess.check_output([support.PROGRAM, *arguments, "-q", "-f", "json"]))
        return {group["description"]: len(group["image_ids"]) for group in result["clusters"] if len(group["image_ids"]) > 1}

    def test_albums_are_events_and_other_folders_are_not(self):
        out = self.photos.parent / "out"
        self.assertEqual(self.run_program("cluster", "-r", self.photos, "--strategy", "events", "--link-to", out), ALBUMS)
        self.assertLessEqual({"2022-07-01 Lakeside", "1998 Graduation"}, {folder.name for folder in out.iterdir()})

    def test_a_collection_follows_a_renamed_folder(self):
        collections = ("collections", "--collections", self.store)
        subprocess.check_output([support.PROGRAM, *collections, "add", self.photos, "--name", "all", "--strategy", "events", "-q"])
        self.assertEqual(self.run_program(*collections, "show", "all"), ALBUMS)
        (self.photos / "Harvest fair").rename(self.photos / "county_fair")
        subprocess.check_output([support.PROGRAM, *collections, "update", "all", "-q"])
        self.assertIn("County Fair, 21 July 2022", self.run_program(*collections, "show", "all"))


if __name__ == "__main__":
    support.main()
