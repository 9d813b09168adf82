# SPDX-License-Identifier: Apache-2.0
"""The Python package over the library and the program of the build folder."""
import datetime
import importlib
import io
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[2]
TOOLS = ROOT / "deps/python-tools"
SAMPLES = sorted((ROOT / "samples").glob("*.jpg"))
PROGRAM = pathlib.Path(os.environ.get("ICA_TEST_PROGRAM", ""))
PACKAGES = [str(ROOT / "python"), str(TOOLS)]

sys.path.append(str(ROOT / "tests/integration"))
os.environ["IMAGE_CLUSTER_AI_HOME"] = str(PROGRAM.parent.parent)
import pinned_tools
from camera_roll import PHONE, with_exif
from server import PYTHON
from tiny_siglip import SIGLIP, install_stand_in


class Documentation(unittest.TestCase):
    def test_the_examples_work(self):
        """They build on one another, as a reader would try them; the notebook follows."""
        text = (ROOT / "docs/python.md").read_text(encoding="utf-8")
        notebook = json.loads((ROOT / "docs/python.ipynb").read_text(encoding="utf-8"))
        examples = re.findall(r"```python\n(.*?)```", text, re.DOTALL)
        self.assertEqual(len(examples), 12)
        examples.append(f"import os; os.chdir({str(ROOT / 'docs')!r})")
        examples += ["".join(cell["source"]) for cell in notebook["cells"] if cell["cell_type"] == "code"]
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(ROOT / "samples", pathlib.Path(folder, "photos"))
            done = subprocess.run(
                [*PYTHON, "-c", "\n".join(["import pyexpat", *examples])], cwd=folder, capture_output=True, text=True, check=False,
                env={**os.environ, "HOME": folder, "TMPDIR": folder, "XDG_DATA_HOME": folder, "XDG_CACHE_HOME": folder, "ICA_NO_CACHE": "0",
                     "PYTHONPATH": os.pathsep.join(PACKAGES)})
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn("30 images in 6 groups", done.stdout)
            self.assertIn("30 images exported", done.stdout)
            self.assertIn("<title>", pathlib.Path(folder, "groups.html").read_text(encoding="utf-8"))


class Results(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.given = [*(photo for photo in SAMPLES if "5" not in photo.stem), ROOT / "README.md", SAMPLES[0].read_bytes()]
        cls.result = ica.cluster(cls.given, describe_images=True, thumbnails=True)

    def test_the_embeddings_give_the_same_groups_and_a_map(self):
        result, is_read = self.result, np.arange(26) != 24
        for rows in result.embeddings, result.coordinates:
            np.testing.assert_array_equal(np.isfinite(rows).all(axis=1), is_read)
        again = ica.cluster(result.embeddings[is_read])
        self.assertEqual(len({*zip(again.labels, result.labels[is_read], strict=True)}), len(result.groups))
        np.testing.assert_array_equal(again.coordinates, result.coordinates[is_read])
        self.assertEqual((len(again.cut(2).groups), "embeddings" in again.reason), (2, True))
        with self.assertRaisesRegex(ica.InvalidInputError, "Only groups of images"):
            again.predict(SAMPLES)

    def test_a_cut_is_like_another_run(self):
        cut, run = self.result.cut(9).cut(3), ica.cluster(self.given, clusters=3, thumbnails=True)
        for name in "groups", "images", "errors", "duplicates", "thumbnails", "quality":
            self.assertEqual(getattr(cut, name), getattr(run, name), name)
        self.assertEqual(len(cut.duplicates), 1)

    def test_new_images_are_predicted_and_corrected_names_are_saved(self):
        labels = dict(zip(self.result.images, self.result.labels, strict=True))
        predicted = self.result.predict([SAMPLES[4], SAMPLES[14], b"no image"])
        self.assertEqual(list(predicted), [labels[str(SAMPLES[0])], labels[str(SAMPLES[10])], -1])
        with tempfile.TemporaryDirectory() as folder:
            self.result.save_classifier(f"{folder}/saved", {self.result.groups[predicted[1]].description: "Time"})
            self.assertEqual(ica.cluster([SAMPLES[14]], like=f"{folder}/saved").groups[0].description, "Time")
        with self.assertRaisesRegex(ica.InvalidInputError, 'No group is called "typo"'):
            self.result.classifier({"typo": "Time"})

    def test_images_are_described(self):
        own = self.result.descriptions[str(SAMPLES[10])]
        self.assertIn("clock", own.kind)
        row = self.result.to_pandas().set_index("image").loc[str(SAMPLES[10])]
        self.assertEqual((row.image_description, row.kind), (own.text, own.kind))

    def test_the_plot_has_names_and_pictures_of_any_kind_of_file(self):
        axes = self.result.plot(thumbnails=8)
        self.assertEqual({text.get_text() for text in axes.texts}, {group.description for group in self.result.groups})
        self.assertEqual(len(axes.artists), 8)
        axes.figure.savefig(io.BytesIO())
        with tempfile.TemporaryDirectory() as folder:
            for mode in "L", "RGBA":
                PIL.open(SAMPLES[0]).convert(mode).save(f"{folder}/{mode}.png")
            pictures = [artist.offsetbox.get_data() for artist in ica.cluster(folder).plot().artists]
        self.assertEqual(sorted(bool((picture[..., 0] == picture[..., 2]).all()) for picture in pictures), [False, True])

    def test_each_text_gets_its_own_row_from_siglip(self):
        with tempfile.TemporaryDirectory() as folder:
            engine = ica.Engine(**install_stand_in(pathlib.Path(folder), "siglip"))
            rows = engine.embed_text(["a mug", "a clock on a wall"])
            np.testing.assert_allclose(engine.embed_text("a clock on a wall", model=SIGLIP), rows[1:], atol=1e-3)
        self.assertEqual(rows.shape, (2, 768))
        self.assertFalse(np.allclose(*rows, atol=1e-3))

    def test_errors_name_their_file_or_model(self):
        with self.assertRaisesRegex(ica.Error, "^a game controller: No such file"):
            ica.embed(["a game controller"])
        with self.assertRaisesRegex(ica.InvalidInputError, "efficientnet-lite2 has no text encoder"):
            ica.embed_text("a mug", model="efficientnet-lite2")


class Images(unittest.TestCase):
    def test_they_come_in_many_forms(self):
        picture = PIL.open(SAMPLES[0])
        content = SAMPLES[0].read_bytes()
        vectors = ica.embed([SAMPLES[0], str(SAMPLES[0]), content, picture, np.asarray(picture), SAMPLES[0]], pixels="exact")
        self.assertEqual(vectors.shape[0], 6)
        for vector in vectors:
            np.testing.assert_allclose(vector, vectors[0], atol=1e-3)
        for one in (picture, np.asarray(picture), content):
            np.testing.assert_array_equal(ica.embed(one, pixels="exact"), vectors[3:4])
        with self.assertRaisesRegex(TypeError, "not int"):
            ica.embed([3])
        with self.assertRaisesRegex(TypeError, "float64"):
            ica.embed([np.zeros((4, 4, 3))])

    def test_bytes_share_the_cache_of_the_command_line(self):
        script = f"import image_cluster_ai as ica; ica.embed(open({str(SAMPLES[0])!r}, 'rb').read())"
        with tempfile.TemporaryDirectory() as folder:
            env = {**os.environ, "XDG_CACHE_HOME": folder, "ICA_NO_CACHE": "0", "PYTHONPATH": os.pathsep.join(PACKAGES)}
            subprocess.run([*PYTHON, "-c", script], env=env, check=True)
            done = subprocess.run([PROGRAM, "embed", *SAMPLES[:2], "--log-level", "debug"], env=env, capture_output=True, text=True, check=True)
        self.assertEqual(done.stderr.count("embeds an image"), 1)

    def test_pillow_pictures_mean_what_their_files_mean(self):
        grey = np.asarray(PIL.open(SAMPLES[0]).convert("L"))
        exif = PIL.Exif()
        exif[0x0112] = 6  # orientation
        files = [io.BytesIO() for _ in range(4)]
        PIL.open(SAMPLES[0]).save(files[0], "JPEG", exif=exif)
        for file, kind in zip(files[1:], ("float32", "int32", ">u2"), strict=True):
            PIL.fromarray((grey.astype(int) * 257).astype(kind)).save(file, "TIFF")
        pictures = ica.embed([PIL.open(file) for file in files], pixels="exact")
        wanted = ica.embed([file.getvalue() for file in files], pixels="exact")
        cosines = (pictures * wanted).sum(axis=1) / np.linalg.norm(pictures, axis=1) / np.linalg.norm(wanted, axis=1)
        self.assertGreater(cosines.min(), 0.99, cosines)

    def test_a_result_replaces_only_reports(self):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            photo, names, vectors = folder / "photo.json", folder / "names.csv", folder / "vectors.jsonl"
            shutil.copy(SAMPLES[0], photo)
            (folder / "link.json").symlink_to(photo)
            names.write_text("mugs\nballoons\n")
            vectors.write_text("".join(json.dumps({"embedding": [1, i]}) + "\n" for i in range(5)))
            of_photos, of_vectors = ica.cluster(SAMPLES[:3], into=names), ica.cluster(vectors)
            for result, path in ((of_photos, photo), (of_photos, folder / "link.json"), (of_photos, names), (of_vectors, vectors)):
                before = path.read_bytes()
                with self.assertRaisesRegex(ica.InvalidInputError, f"{path.name}.*not replaced"):
                    result.save(path, "json")
                self.assertEqual(path.read_bytes(), before)
            for kind in ("html", "csv", "csv-excel", "coco", "fiftyone", "ndjson", "json", "html"):
                of_photos.save(folder / "report", kind)
                self.assertEqual((folder / "report").read_bytes().decode(), of_photos.write(kind))

    def test_an_old_scikit_learn_is_named(self):
        with mock.patch.dict(sys.modules, {"sklearn.base": mock.Mock(), "sklearn.utils.validation": object()}):
            sys.modules.pop("image_cluster_ai.estimators", None)
            with self.assertRaisesRegex(ImportError, "scikit-learn 1.6 or newer"):
                importlib.import_module("image_cluster_ai.estimators")

    def test_what_cannot_be_read_keeps_its_place(self):
        given = [SAMPLES[0], b"no image", SAMPLES[1]]
        with self.assertRaisesRegex(ica.Error, r"\.$"):
            ica.embed(given)
        self.assertEqual(np.isnan(ica.embed(given, errors="nan")).all(axis=1).tolist(), [False, True, False])
        result = ica.cluster(given)
        self.assertEqual(result.images, [str(SAMPLES[0]), "1", str(SAMPLES[1])])
        self.assertEqual(result.labels[1], -1)
        self.assertEqual(result.to_pandas()["error"].notna().tolist(), [False, True, False])

    def test_a_wall_shows_names_as_they_are(self):
        with tempfile.TemporaryDirectory() as folder:
            names = [f'<script>"{number}".jpg' for number in range(3)]
            for name in names:
                shutil.copy(SAMPLES[0], pathlib.Path(folder, name))
            wall = ica.cluster(folder, thumbnails=True)._repr_html_()
        self.assertIn("data:image/jpeg;base64,/9j/", wall)
        self.assertIn("&lt;script&gt;&quot;0&quot;.jpg", wall)
        self.assertNotIn("<script", wall)

    def test_a_result_outlives_its_engine(self):
        expected = ica.cluster(SAMPLES[:2]).document["images"]
        self.assertEqual(ica.Engine().cluster(SAMPLES[:2]).document["images"], expected)

    def test_a_forked_process_works(self):
        ica.embed(SAMPLES[0])
        child = os.fork()
        if child == 0:
            os._exit(ica.embed(SAMPLES[0]).shape[0])
        self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), 1)


class Themes(unittest.TestCase):
    def test_each_group_is_in_its_theme(self):
        result = ica.cluster([*SAMPLES, b"no image"], themes="on")
        listed = [(group.label, theme.description) for theme in result.themes for group in theme.groups]
        self.assertEqual(sorted(listed), [(group.label, group.theme) for group in result.groups])
        theme = result.themes[0]
        table = result.to_pandas()
        self.assertEqual(table.columns[-1], "theme")
        self.assertCountEqual(table[table.theme == theme.description].image, theme.images)
        self.assertIn(f"{len(theme)}  {theme.description}: ", repr(result))
        self.assertIn(f"</b> {len(theme)}<", result._repr_html_())

    def test_a_small_set_has_none(self):
        result = ica.cluster(SAMPLES[:8])
        self.assertEqual((result.themes, {group.theme for group in result.groups} - {None}), ([], set()))


class Failures(unittest.TestCase):
    def test_the_program_says_why(self):
        with self.assertRaisesRegex(ica.InvalidInputError, "did you mean min_cluster_size") as caught:
            ica.cluster(SAMPLES, min_cluster_sizes=3)
        self.assertEqual(caught.exception.code, 2)
        self.assertIsInstance(caught.exception, ValueError)
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "below").mkdir()
            self.assertRaisesRegex(ica.Error, "Use recursive=True", ica.cluster, folder)
        with self.assertRaisesRegex(ica.Error, "No such file") as caught:
            ica.search(SAMPLES[0], "nowhere")
        self.assertEqual(caught.exception.code, 5)

    def test_a_collection_is_searched_by_text(self):
        with tempfile.TemporaryDirectory() as folder:
            photos = pathlib.Path(folder, "photos")
            photos.mkdir()
            for number, name in enumerate(("mug-1.jpg", "clock-1.jpg")):
                (photos / f"{number}.jpg").write_bytes((ROOT / "samples" / name).read_bytes())
            collection = ica.open_collection(photos, collections=f"{folder}/store", models_dir=f"{folder}/models")
            self.assertEqual([hit.image for hit in collection.search("relógio", language="pt")], ["1.jpg"])
            self.assertEqual((len(collection.search(media="photo")), collection.search(favourite=True)), (2, []))
            with self.assertWarns(ica.UnknownWordsWarning) as caught:
                collection.search("xqzt clock")
        self.assertEqual((caught.warning.words, caught.filename), (["xqzt"], __file__))

    def test_a_search_reports_its_dates_and_places(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "IMG_20251224_180000.jpg").write_bytes((ROOT / "samples" / "mug-1.jpg").read_bytes())
            hits = ica.search("dec 2025", folder, index=f"{folder}/index.db", models_dir=folder)
        self.assertEqual((len(hits), hits.filters), (1, (ica.SearchFilter("date", "dec 2025", "December 2025", 1, ""),)))

    def test_photos_are_sorted_like_examples(self):
        with tempfile.TemporaryDirectory() as folder:
            for name, sample in (("A", SAMPLES[0]), ("A", SAMPLES[1]), ("B", SAMPLES[10]), ("B", SAMPLES[11])):
                os.makedirs(f"{folder}/{name}", exist_ok=True)
                shutil.copy(sample, f"{folder}/{name}")
            saved = pathlib.Path(folder, "classes.json")
            results = ica.cluster([SAMPLES[12]], like=folder, save_classifier=saved), ica.cluster([SAMPLES[12].read_bytes()], like=saved)
            self.assertEqual([result.groups[0].description for result in results], ["B", "B"])
            with self.assertRaisesRegex(ica.InvalidInputError, "like is not a valid option"):
                ica.cluster(ica.embed(SAMPLES[:2]), like=saved)

    def test_photos_are_grouped_into_events(self):
        with tempfile.TemporaryDirectory() as folder:
            for i, sample in enumerate(SAMPLES[:12]):
                time = datetime.datetime(2025, 7, 12 + i // 4, 10 + 2 * (i % 4))
                pathlib.Path(folder, f"{i}.jpg").write_bytes(with_exif(sample.read_bytes(), time, PHONE, (38.714, -9.139)))
            [trip] = ica.cluster(folder, strategy="events").groups
        self.assertEqual((trip.description, len(trip), trip.first_taken_at), ("Lisbon, 12-14 July 2025", 12, "2025-07-12T10:00:00"))

    def test_a_text_search_warns_of_unknown_words(self):
        with tempfile.TemporaryDirectory() as folder, self.assertWarns(ica.UnknownWordsWarning) as caught:
            hits = ica.search("mugs of Zoë", ROOT / "samples", limit=5, index=f"{folder}/index.db", models_dir=folder)
        self.assertEqual((caught.warning.words, caught.filename), (["Zoë"], __file__))
        self.assertEqual({pathlib.Path(hit.image).name[:4] for hit in hits}, {"mug-"})

    def test_ctrl_c_ends_the_work(self):
        vectors = np.random.default_rng(0).normal(size=(30000, 64))
        before = signal.signal(signal.SIGALRM, signal.default_int_handler)
        signal.setitimer(signal.ITIMER_REAL, 0.2)
        try:
            with self.assertRaises(KeyboardInterrupt):
                ica.cluster(vectors, strategy="hdbscan")
        finally:
            signal.signal(signal.SIGALRM, before)
        self.assertEqual(len(ica.cluster(vectors[:20])), 20)


class Estimators(unittest.TestCase):
    def test_scikit_learn_accepts_them(self):
        check = importlib.import_module("sklearn.utils.estimator_checks").check_estimator
        for estimator in (ica.HDBSCAN(), ica.AutoCluster()):
            check(estimator, on_skip=None)

    def test_they_do_not_search_for_duplicates(self):
        estimators = importlib.import_module("image_cluster_ai.estimators")
        rows = [[1, 0, 0], [0, 1, 0]] * 6
        for estimator in (ica.HDBSCAN(), ica.AutoCluster()):
            with mock.patch.object(estimators, "cluster_vectors", wraps=estimators.cluster_vectors) as call:
                estimator.fit(rows)
            self.assertEqual(ica.Result(estimators.cluster_vectors(*call.call_args.args)).duplicates, [])


def missing():
    """The missing prerequisite of these tests, or None."""
    if not (PROGRAM.parent.parent / "lib/libimage_cluster_ai.so.1").exists():
        return "ICA_TEST_PROGRAM names no program with its library"
    return pinned_tools.install(str(ROOT / "tests/python/requirements.txt"), str(TOOLS))


if __name__ == "__main__":
    REASON = missing()
    if REASON:
        print(f"skipped: {REASON}")
        sys.exit(77)
    sys.path[:0] = PACKAGES
    # Started through ASan's loader, Python would share the library's expat, which may be too old for Matplotlib's imports.
    importlib.import_module("pyexpat")
    import image_cluster_ai as ica
    import numpy as np
    import PIL.Image as PIL
    unittest.main(verbosity=2)
