# SPDX-License-Identifier: Apache-2.0
"""The Python client with a running server."""
import datetime
import json
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import unittest

from test_package import PACKAGES, SAMPLES, missing

sys.path[:0] = PACKAGES
import server as support
from camera_roll import PHONE, with_exif


def with_weak_tags(ica_client):
    """The client gets ETags as a compressing proxy gives them."""
    request = ica_client.request

    def weakened(*arguments, **options):
        response = request(*arguments, **options)
        if "ETag" in response.headers:
            response.headers.replace_header("ETag", "W/" + response.headers["ETag"])
        return response
    ica_client.request = weakened
    return ica_client


class Served(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        keys = f"--keys={folder.name}/keys.json"
        key = subprocess.check_output([support.PROGRAM, "keys", "create", "Anna", "--rights=admin", keys], text=True).strip()
        library = shutil.copytree(support.SAMPLES, f"{folder.name}/library")
        server = support.Server(*support.SMALL_MODEL, "--library", library, "--require-key", keys)
        cls.addClassCleanup(server.__exit__)
        cls.url = f"http://127.0.0.1:{server.port}/"
        cls.ica = client.Client(cls.url, key=key)

    def test_a_result_sorts_the_next_delivery(self):
        first = self.ica.cluster([*SAMPLES[:4], *SAMPLES[10:14]], clusters=2, save_classifier=True, describe_images=True)
        self.assertEqual(list(first.descriptions), first.images)
        self.assertEqual(list(first.predict([SAMPLES[0], SAMPLES[10]])), [first.labels[0], first.labels[4]])
        with tempfile.TemporaryDirectory() as folder:
            saved = pathlib.Path(folder, "saved")
            self.ica.cluster([SAMPLES[0]], like=first, new_groups=True, save_classifier=saved)
            self.assertEqual(json.loads(saved.read_bytes()), first.document["classifier"])
            with self.assertRaisesRegex(client.Error, "cannot be used with"):
                self.ica.cluster(SAMPLES[:2], like=saved, clusters=2)
            saved.write_text("[" + "0," * 300_000 + "0]")
            with self.assertRaisesRegex(client.Error, "not a saved classifier"):
                self.ica.cluster(SAMPLES[:2], like=saved)
        with self.assertRaisesRegex(client.Error, 'needs "like"'):
            self.ica.cluster(SAMPLES[:2], new_groups=True)

    def test_images_are_grouped(self):
        given = [SAMPLES[0], b"no image", *SAMPLES[5:9], SAMPLES[0]]
        result = self.ica.cluster(given, strategy="kmeans", clusters=2, thumbnails=True)
        self.assertEqual(result.images[:3], [str(given[0]), "1", str(given[2])])
        self.assertEqual(len(result.groups), 2)
        self.assertEqual(result.labels[0], result.labels[6])
        self.assertEqual((result.labels == -1).tolist(), [i == 1 for i in range(7)])
        self.assertEqual(list(result.errors), ["1"])
        self.assertEqual(result.to_pandas()["label"].tolist(), result.labels.tolist())
        self.assertIn("data:image/jpeg;base64,/9j/", result._repr_html_())
        self.assertEqual(json.loads(result.write("json")), result.document)
        with self.assertRaisesRegex(ica.Error, "not as csv"):
            result.write("csv")

    def test_places_are_named(self):
        photo = with_exif(SAMPLES[0].read_bytes(), datetime.datetime(2025, 5, 3), PHONE, (38.798, -9.388))
        sintra = ica.Place("Sintra", "Lisbon", "Portugal", "PT")
        result = self.ica.cluster([photo, SAMPLES[1]])
        self.assertEqual(result.places, {"0": sintra})
        self.assertEqual(result.to_pandas()["town"].fillna("").tolist(), ["Sintra", ""])
        trip = self.ica.open_collection("Trip")
        self.addCleanup(trip.remove)
        trip.add([photo, SAMPLES[1]])
        self.assertEqual(list(trip.places.values()), [sintra])

    def test_events_have_their_dates(self):
        roll = self.ica.open_collection("Roll", strategy="events")
        self.addCleanup(roll.remove)
        roll.add([with_exif(SAMPLES[i].read_bytes(), datetime.datetime(2025, 5, 3, 10 + i), PHONE, None) for i in range(2)])
        self.assertEqual([(group.first_taken_at, group.last_taken_at) for group in roll.groups],
                         [("2025-05-03T10:00:00", "2025-05-03T11:00:00")])

    def test_vectors_are_those_of_the_library(self):
        models = ica.Engine(**{"models-dir": support.SMALL_MODEL[1], "model": support.SMALL_MODEL[3]})
        vectors = self.ica.embed(support.SAMPLES)
        np.testing.assert_array_equal(vectors, models.embed(support.SAMPLES))
        some = self.ica.embed([SAMPLES[0], b"no image"], errors="nan")
        self.assertEqual(np.isnan(some).all(axis=1).tolist(), [False, True])

    def test_the_server_says_why(self):
        with self.assertRaisesRegex(ica.InvalidInputError, '"clusters" has the invalid value "many"'):
            self.ica.cluster(SAMPLES[:2], clusters="many")
        for images in ([b"no image"], [SAMPLES[0], b"no image"]):
            with self.assertRaisesRegex(ica.Error, "not in a recognised image format") as caught:
                self.ica.embed(images)
            self.assertEqual(caught.exception.code, 3)
        with self.assertRaisesRegex(ica.Error, "requires an API key"):
            client.Client(self.url).embed(SAMPLES[:1])
        with self.assertRaisesRegex(ica.Error, "does not support text search"):
            self.ica.search("a red mug")
        with self.assertRaises(FileNotFoundError):
            self.ica.cluster("nowhere.jpg")

    def test_a_connection_may_break_off(self):
        with socket.create_server(("127.0.0.1", 0)) as deaf:
            threading.Thread(target=lambda: [deaf.accept()[0].close() for _ in range(2)]).start()
            broken = client.Client(f"http://127.0.0.1:{deaf.getsockname()[1]}")
            for call in (lambda: broken.embed(SAMPLES), lambda: broken.open_collection("Shop")):
                with self.assertRaisesRegex(ica.Error, "^Cannot reach http://127.*: "):
                    call()

    def test_the_library_is_searched(self):
        hits = self.ica.search(pathlib.Path("mug-1.jpg"), limit=3)
        self.assertEqual((len(hits), hits[0].image), (3, "mug-1.jpg"))

    def test_a_collection_keeps_what_was_decided(self):
        shop = self.ica.open_collection("Shop", strategy="kmeans", clusters=2)
        self.assertEqual(shop.add([*SAMPLES[:3], *SAMPLES[5:8]]), {})
        self.assertEqual({date: sorted(names) for date, names in shop.timeline("year").items()}, {None: sorted(shop.images)})
        first, second = shop.groups
        shop.rename(first.label, "Boots")
        self.assertEqual(self.ica.open_collection("Shop").groups[0].description, "Boots")
        shop.merge("Boots", second.label)
        self.assertEqual([len(group) for group in shop.groups], [6])
        shop.undo()
        self.assertEqual(len(shop.groups), 2)
        shop.redo()
        shop.split(*second.images)
        shop.move("Boots", second.images[0])
        self.assertEqual(sorted(map(len, shop.groups)), sorted([len(second) - 1, len(first) + 1]))
        self.assertEqual(shop.search(str(SAMPLES[0]), limit=1)[0].image, str(SAMPLES[0]))
        self.assertEqual((len(shop.search(media="photo")), shop.search(favourite=True)), (len(shop.images), []))
        self.assertIsNone(shop.background)
        self.assertEqual((shop.duplicates, shop.bursts), ([], []))
        with self.assertRaisesRegex(ica.Error, 'Group "Shoes" not found'):
            shop.rename("Shoes", "Boots")
        shop.remove()

    def test_themes_of_a_collection_are_corrected(self):
        with tempfile.TemporaryDirectory() as folder, support.Server("--collections", f"{folder}/served") as server:  # the default model
            served = client.Client(f"http://127.0.0.1:{server.port}").open_collection(
                "Themes", folder=support.SAMPLES, themes="on", describer="concepts")
            served.update()
            local = ica.open_collection(support.SAMPLES, collections=f"{folder}/local", themes="on", describer="concepts")
            for collection in (served, local):
                first, second = (group.description for group in collection.groups[:2])
                collection.set_theme(first, "Ours")
                collection.set_theme(second, "Theirs")
                collection.rename_theme("Theirs", "Ours")
                themes = {theme.description: [group.description for group in theme.groups] for theme in collection.themes}
                self.assertCountEqual(themes["Ours"], [first, second])
                self.assertNotIn("Theirs", themes)

    def test_a_collection_is_sorted_into_categories(self):
        def names(collection):
            return {group.description for group in collection.groups} - {"Other photos"}

        with tempfile.TemporaryDirectory() as folder, support.Server("--collections", f"{folder}/served") as server:  # the default model
            served = client.Client(f"http://127.0.0.1:{server.port}").open_collection("Shop", folder=support.SAMPLES, into=["Candles"])
            local = ica.open_collection(support.SAMPLES, collections=f"{folder}/local", models_dir=f"{folder}/models", into=["Candles"])
            for shop in (served, local):
                aisles = shop.regroup("aisles", into=["Mugs", "Clocks"])
                aisles.rename("Mugs", "Kitchen")
                self.assertEqual(names(aisles.regroup(effort="quick")), {"Kitchen", "Clocks"})
                self.assertEqual((names(shop), names(shop.grouping("aisles"))), ({"Candles"}, {"Kitchen", "Clocks"}))
                with self.assertRaisesRegex(ica.Error, "has 20001 names"):  # too long for a command line
                    shop.regroup(vocabulary=[f'shelf {number},5" wide' for number in range(20_001)])
            self.assertRegex(served.grouping("aisles").suggestions("Kitchen")[0], "mug|cup")
            [kitchen] = [group for group in aisles.groups if group.description == "Kitchen"]
            self.assertRegex(kitchen.suggestions[0], "mug|cup")
            with self.assertRaisesRegex(ica.Error, "vocabulary needs SigLIP"):
                ica.cluster(SAMPLES, vocabulary=["mug"])
            result = ica.cluster(SAMPLES[:11])
            self.assertIn("clock", *result.ungrouped.values())
            self.assertRegex(repr(result), r"\nOther photos\n.*clock")

    def test_a_collection_behind_limits_and_a_compressing_proxy(self):
        with tempfile.TemporaryDirectory() as folder:
            keys = f"--keys={folder}/keys.json"
            subprocess.check_output([support.PROGRAM, "keys", "create", "Ben", "--quiet", keys])
            with support.Server(*support.SMALL_MODEL, "--max-images", "2", keys) as server:
                shop = with_weak_tags(client.Client(f"http://127.0.0.1:{server.port}")).open_collection("Shop")
                self.assertEqual(shop.add(path.read_bytes() for path in SAMPLES[:5]), {})
                self.assertEqual(sorted(shop.images), list("01234"))
                shop.split("0", "4")
                shop.share("Ben")
                self.assertEqual(shop.access["shared_with"][0]["role"], "view")
                shop.share("Ben", "read")
                self.assertEqual([(one["name"], one["role"]) for one in shop.access["shared_with"]], [("Ben", "read")])
                self.assertRegex(client.Client(f"http://127.0.0.1:{server.port}").rotate_key("Ben"), "^ica_")

    def test_a_folder_of_the_server_becomes_a_collection(self):
        folder = self.ica.open_collection("Folder", folder=support.SAMPLES)
        folder.update()
        self.assertEqual(len(folder.images), len(SAMPLES))


if __name__ == "__main__":
    REASON = missing()
    if REASON:
        print(f"skipped: {REASON}")
        sys.exit(77)
    import image_cluster_ai as ica
    import numpy as np
    from image_cluster_ai import client
    unittest.main(verbosity=2)
