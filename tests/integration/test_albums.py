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


class Albums(CollectionTest):
    def setUp(self):
        super().setUp()
        images = iter(support.samples())
        for folder, days in FOLDERS.items():
            (self.photos / folder).mkdir(parents=True)
            for day, (name, jpeg) in zip(days, images, strict=False):
                taken = day and datetime.datetime.fromisoformat(f"{day} 12:00")
                (self.photos / folder / name).write_bytes(camera_roll.with_exif(jpeg, taken, camera_roll.PHONE) if taken else jpeg)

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
