# SPDX-License-Identifier: Apache-2.0
"""Dataset readers, the output tables and the HTML report, without Ray."""
import gzip
import io
import json
import os
import pathlib
import pickle
import random
import re
import subprocess
import tarfile
import tempfile
import unittest
from unittest import mock

import ray_environment
from server import PYTHON

ROOT = ray_environment.ROOT
SAMPLES = sorted((ROOT / "samples").glob("*.jpg"))


def tar(members):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as archive:
        for name, content in members:
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return data.getvalue()


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write(self, name, content=b"x"):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
        return path

    def parquet(self, name, columns, **options):
        pq.write_table(pa.table(columns), self.write(name), **options)
        return self.folder / name

    def rows(self, source="", **options):
        """With paths relative to the folder."""
        shards = datasets.list_shards(self.folder / source, **options)
        return [row._replace(path=row.path.removeprefix(f"{self.folder}/"))
                for shard in pickle.loads(pickle.dumps(shards)) for row in datasets.read_rows(shard)]

    def paths(self, source="", **options):
        return [row.path for row in self.rows(source, **options)]


class Folders(InFolder):
    def test_the_name_lists_match_the_c_source(self):
        formats = re.findall(r'\{"\w+", "[^"]+",\s+((?:"[^"]+"\s*)+),\s+(?:ICA_FORMAT_READ|WITH_)',
                             (ROOT / "src/domain/image/format.c").read_text())
        self.assertEqual({f".{word}" for text in formats for word in re.findall(r"\w+", text)}, set(names.IMAGE_SUFFIXES))
        folders = re.findall(r'^    "([^.].*)",$', (ROOT / "src/support/files/system_folder.c").read_text(), re.MULTILINE)
        self.assertEqual({name.lower() for name in folders}, names.SYSTEM_FOLDERS)
        joined = re.sub(r'"\s*\\\n\s*"', "", (ROOT / "src/support/files/system_folder.c").read_text())
        for patterns in names.PACKAGES, names.ORIGINALS, names.CACHES:
            self.assertIn(f'"{patterns}"', joined)

    def test_a_folder_has_the_images_that_the_library_finds(self):
        for name in ("b.JPG", "a [1] {x,y}.jpg", ".hidden.jpg", "sub/c.jpg", "@eaDir/d.jpg", "private/e.jpg", "raw/f.jpg", "sub/g.png"):
            self.write(name, SAMPLES[0].read_bytes())
        for folder in "A.photoslibrary/originals", "A.photoslibrary/resources", "B Previews.lrdata", "me/files_trashbin":
            self.write(f"{folder}/h.jpg", SAMPLES[0].read_bytes())
        self.write("private/.nomedia")
        self.write("notes.txt")
        (self.folder / "a-link.jpg").symlink_to("b.JPG")
        (self.folder / "broken.jpg").symlink_to("nowhere")
        (self.folder / "sub/loop").symlink_to("..")
        for options in ({"recursive": False}, {"recursive": True}, {"recursive": True, "exclude": ["raw/", "/sub/*.png"]}):
            expected = [os.path.relpath(path, self.folder) for path in ica.cluster(self.folder, progress=False, **options).images]
            self.assertEqual(self.paths(**options), expected)
        self.assertEqual(self.paths("a [1] {x,y}.jpg"), ["a [1] {x,y}.jpg"])

    def test_exclude_ignores_how_accents_are_encoded(self):
        composed, decomposed = "caf\u00e9", "cafe\u0301"
        for name in (f"{composed}/a.jpg", f"{decomposed}/b.jpg", "c.jpg"):
            self.write(name, SAMPLES[0].read_bytes())
        for pattern in (composed, decomposed, f"/{decomposed}/*.jpg"):
            expected = ica.cluster(self.folder, recursive=True, exclude=[pattern], progress=False).images
            self.assertEqual((self.paths(exclude=[pattern]), expected), (["c.jpg"], [f"{self.folder}/c.jpg"]))

    def test_exclude_can_be_a_single_pattern(self):
        self.write("a.jpg")
        self.write("b.png")
        self.assertEqual(self.paths(exclude="*.png"), ["a.jpg"])

    def test_patterns_work_below_a_folder_with_brackets(self):
        self.write("set [1]/0.jpg")
        self.assertEqual(self.paths("set [1]/*.jpg"), ["set [1]/0.jpg"])
        self.assertEqual([(row.path, bool(row.error)) for row in self.rows("set [1]/{0..1}.jpg")],
                         [("set [1]/0.jpg", False), ("set [1]/1.jpg", True)])

    def test_odd_files_become_rows(self):
        self.write(os.fsdecode(b"caf\xe9.jpg"))
        os.mkfifo(self.folder / "pipe.jpg")
        (batch,) = datasets.read_shard(*datasets.list_shards(self.folder))
        self.assertEqual(batch["path"][0].as_py(), f"{self.folder}/caf\\xe9.jpg")
        self.assertEqual(batch["bytes"].to_pylist(), [b"x", None])
        self.assertIn("Not a regular file", batch["error"][1].as_py())

    def test_only_the_key_of_a_changed_shard_changes(self):
        for number in range(5):
            self.write(f"{number}.jpg")
        before = [shard.key for shard in datasets.list_shards(self.folder, images_per_shard=2)]
        self.write("2.jpg", b"longer")
        after = [shard.key for shard in datasets.list_shards(self.folder, images_per_shard=2)]
        self.assertEqual([old == new for old, new in zip(before, after, strict=True)], [True, False, True])

    def test_nothing_to_read_is_an_error(self):
        self.parquet("labels.parquet", {"label": [1]})
        for source, message in (("missing", "No such file"), ("x-{0..3}.tar", "No such file"), ("*.tar", "No such file"),
                                ("", "No images or embeddings found.*label"), ("labels.parquet", "Its columns are: label")):
            with self.assertRaisesRegex(ica.Error, message):
                self.rows(source)


class Tar(InFolder):
    def test_every_image_of_a_sample_is_a_row(self):
        data = tar([("./0.left.jpg", b"l"), ("./0.right.png", b"r"), ("0.json", b"{}"), ("._0.jpg", b""), ("0.left.jpg", b"again")])
        for name, content in (("a.tar", data), ("a.tar.gz", gzip.compress(data))):
            self.write(name, content)
            self.assertEqual([row[:2] for row in self.rows(name)],
                             [(f"{name}/0.left.jpg", b"l"), (f"{name}/0.right.png", b"r"), (f"{name}/0.left.jpg#2", b"again")])
            (shard,) = datasets.list_shards(self.folder / name)
            self.assertEqual([row.content for row in datasets.read_rows(shard, [2, 0])], [b"l", b"again"])
        self.write("twice.tar", data + data)
        self.assertEqual(len(self.rows("twice.tar")), 6)

    def test_patterns_and_sidecars(self):
        for name in ("train/08", "train/10", "test/08"):
            self.write(f"{name}.tar", tar([("0.jpg", b"x")]))
            self.parquet(f"{name}.parquet", {"phash": [b"x"]})
            self.write(f"{name}_stats.json", b"{}")
        self.assertEqual([(row.path, bool(row.error)) for row in self.rows("train/{08..10}.tar")],
                         [("train/08.tar/0.jpg", False), ("train/09.tar", True), ("train/10.tar/0.jpg", False)])
        for pattern, count in (("", 3), ("**/*.tar", 3), ("t*/0?.tar", 2), ("{train,test}/08.tar", 2), ("tr*", 2), ("train/[!0]*.tar", 1)):
            self.assertEqual(len(self.rows(pattern)), count, pattern)

    def test_truncation_is_never_silent(self):
        data = tar([(f"{number}.jpg", bytes([number]) * 700) for number in range(3)])
        for size in range(0, 3 * 1536 + 1, 128):
            self.write("a.tar", data[:size])
            rows = self.rows("a.tar")
            self.assertTrue(rows[-1].error, size)
            self.assertEqual([row.content for row in rows if not row.error],
                             [bytes([number]) * 700 for number in range(3) if number * 1536 + 512 + 700 <= size])


class Parquet(InFolder):
    def test_hugging_face_images(self):
        self.write("data/files/b.jpg", b"b")
        images = [{"bytes": b"a", "path": "a.jpg"}, {"bytes": None, "path": "files/b.jpg"}, {"bytes": b"c", "path": None}, None,
                  {"bytes": None, "path": "gone.jpg"}, {"bytes": None, "path": "http://127.0.0.1:1/a.jpg"}]
        path = self.parquet("data/t.parquet", {"Foto": images, "hash": [b"h"] * 6}, row_group_size=2)
        rows = self.rows(path, images_per_shard=3)
        self.assertEqual([row[:2] for row in rows[:3]],
                         [("data/t.parquet#0/a.jpg", b"a"), ("data/t.parquet#1/files/b.jpg", b"b"), ("data/t.parquet#2", b"c")])
        for row, reason in zip(rows[3:], ("no image", "No such file", "not fetched"), strict=True):
            self.assertIn(reason, row.error)
        self.assertEqual([len(list(datasets.read_rows(shard))) for shard in datasets.list_shards(path, images_per_shard=3)], [4, 2])

    def test_columns(self):
        path = self.parquet("t.parquet", {"left": [b"l"], "right": pa.array([b"r"], pa.large_binary())})
        with self.assertRaisesRegex(ica.InvalidInputError, "left, right"):
            self.rows(path)
        self.assertEqual(self.rows(path, column="right")[0].content, b"r")
        self.parquet("t.parquet", {"images": [[{"bytes": b"a"}, {"bytes": b"b"}]]})
        self.assertEqual(self.paths(path), ["t.parquet#0.0", "t.parquet#0.1"])
        self.parquet("t.parquet", {"file_name": [self.write("a.jpg", b"a").name]})
        self.assertEqual(self.rows(path)[0].content, b"a")
        self.assertEqual(self.paths(), ["a.jpg"])

    def test_columns_of_unusual_names_are_not_guessed(self):
        names = [self.write("a.jpg", b"a").name]
        for columns in ({"md5": [b"5"], "bbox": [[1.0]]}, {"file_name": names, "md5": [b"5"]}, {"file_name": names, "bbox": [[1.0]]}):
            path = self.parquet("metadata.parquet", columns)
            with self.assertRaisesRegex(ica.InvalidInputError, ", ".join(columns)):
                self.rows(path)
            self.assertEqual(self.paths(), ["a.jpg"])
        self.assertEqual(self.rows(path, column="file_name")[0].content, b"a")

    def test_view_and_dictionary_columns(self):
        names = [self.write("a.jpg", b"a").name]
        for columns in ({"image": pa.array([b"a"], pa.binary_view())}, {"file_name": pa.array(names, pa.string_view())},
                        {"file_name": pa.array(names).dictionary_encode()}):
            self.assertEqual(self.rows(self.parquet("t.parquet", columns))[0].content, b"a")

    def test_a_damaged_row_group_loses_only_its_rows(self):
        path = self.parquet("t.parquet", {"image": [b"a", b"b", b"c", b"d"]}, row_group_size=2)
        path.write_bytes(b"PAR1" + b"\xff" * 12 + path.read_bytes()[16:])
        self.assertEqual([(row.content, bool(row.error)) for row in self.rows()], [(None, True)] * 2 + [(b"c", False), (b"d", False)])


class Embeddings(InFolder):
    def test_every_format_gives_the_same_vectors_across_shards(self):
        vectors = np.arange(1, 22, dtype=np.float32).reshape(7, 3)
        np.save(self.folder / "c.npy", vectors.astype(">f8"))
        np.save(self.folder / "f.npy", np.asfortranarray(vectors.astype(np.float16)))
        self.parquet("list.parquet", {"features": vectors.tolist()}, row_group_size=2)
        self.parquet("tensor.parquet", {"embedding": pa.FixedShapeTensorArray.from_numpy_ndarray(vectors)})
        self.write("e.jsonl", "".join(json.dumps({"embedding": vector}) + "\n" for vector in vectors.tolist()).encode())
        for size in (1, 3, 31, 50):
            with mock.patch("image_cluster_ai.datasets.npy.EMBEDDINGS_PER_SHARD", size), \
                    mock.patch("image_cluster_ai.datasets.json_lines.BYTES_PER_SHARD", size):
                batches = [batch for shard in datasets.list_shards(self.folder) for batch in datasets.read_shard(shard)]
            table = pa.Table.from_batches(batches)
            self.assertEqual(table["embedding"].to_pylist(), vectors.tolist() * 5)
            self.assertEqual(len(table["path"].unique()), 35)

    def test_bad_vectors_are_error_rows(self):
        self.parquet("e.parquet", {"id": range(6), "vector": [None, [1.0, 2.0], [1.0], [np.nan, 1], [0, 0], [None, 1]]})
        self.assertEqual([row.path for row in self.rows() if not row.error], ["1"])
        np.save(self.folder / "other.npy", np.ones((2, 3)))
        with self.assertRaisesRegex(ica.InvalidInputError, "2 dimensions.*3 dimensions"):
            self.rows()


class Damage(InFolder):
    def test_random_damage_gives_rows_or_a_clear_error(self):
        data = tar([(f"{'long' * 40}{number}.jpg", b"x" * 100) for number in range(3)])[:7168]
        np.save(self.folder / "a.npy", np.ones((3, 4)))
        originals = {"a.tar": data, "a.tgz": gzip.compress(data, mtime=0), "a.npy": (self.folder / "a.npy").read_bytes(),
                     "a.jsonl": b'{"path": "a", "embedding": [1, 2]}\n' * 3,
                     "a.parquet": self.parquet("a.parquet", {"image": [{"bytes": b"a", "path": "a"}] * 3}).read_bytes(),
                     "e.parquet": self.parquet("e.parquet", {"embedding": [[1.0, 2.0]] * 3}).read_bytes()}
        draw = random.Random(35)
        for name, original in originals.items():
            for _ in range(150):
                damaged = bytearray(original[:draw.choice((len(original), draw.randrange(1, len(original))))])
                damaged[draw.randrange(len(damaged))] = draw.randrange(256)
                try:
                    shards = datasets.list_shards(self.write(name, damaged))
                except ica.InvalidInputError as failure:
                    self.assertIn(name, str(failure))
                    continue
                for batch in (batch for shard in shards for batch in datasets.read_shard(shard)):
                    self.assertEqual(batch[1].is_null().to_pylist(), batch["error"].is_valid().to_pylist())


class Remote(InFolder):
    """The code for object storage, over a pyarrow file system that is a local folder."""

    def setUp(self):
        super().setUp()
        system = fs.SubTreeFileSystem(str(self.folder), fs.LocalFileSystem())
        self.system = mock.Mock(wraps=system)
        patch = mock.patch("image_cluster_ai.datasets.storage._connect", return_value=(self.system, "bucket"))
        patch.start()
        self.addCleanup(patch.stop)

    def test_paths_have_no_credentials(self):
        self.write("bucket/set/a b.tar", tar([("0.jpg", b"t")]))
        self.parquet("bucket/set/b.parquet", {"image": [b"p"]})
        for name in ("c.jpg", "@eaDir/d.jpg", "private/e.jpg", "private/.nomedia"):
            self.write(f"bucket/set/{name}")
        for pattern in ("", "/set/", "/set/*", "/set/{a b.tar,b.parquet,c.jpg}"):
            shards = datasets.list_shards(f"s3://key:secret@bucket{pattern}?region=x")
            self.assertEqual([row[:2] for shard in shards for row in datasets.read_rows(shard)], [
                ("s3://bucket/set/a b.tar/0.jpg", b"t"), ("s3://bucket/set/b.parquet#0", b"p"), ("s3://bucket/set/c.jpg", b"x")])
            self.assertNotIn("secret", repr(shards))

    def test_files_that_are_read_ahead_keep_their_order(self):
        for number in range(30):
            self.write(f"bucket/{number:02}.jpg", bytes([number]))
        (shard,) = datasets.list_shards("s3://bucket")
        self.assertEqual(b"".join(row.content for row in datasets.read_rows(shard)), bytes(range(30)))
        self.assertEqual([row.content for row in datasets.read_rows(shard, [29, 3])], [b"\x03", b"\x1d"])

    def test_an_outage_is_raised_and_not_blamed_on_the_data(self):
        self.write("bucket/a.tar", tar([("0.jpg", b"t")]))
        self.parquet("bucket/b.parquet", {"image": [b"p"]})
        self.write("bucket/c.jpg")
        shards = datasets.list_shards("s3://bucket")
        self.assertEqual(len(shards), 3)
        self.system.open_input_file.return_value = mock.Mock(size=lambda: 999, read_at=mock.Mock(side_effect=OSError("timeout")))
        for shard in shards:
            with self.assertRaisesRegex(datasets.StorageError, "timeout"):
                list(datasets.read_rows(shard))


class OneMachine(InFolder):
    def test_tar_and_parquet_give_the_result_of_the_files(self):
        files = SAMPLES[:10]
        self.write("in/a.tar", tar([(path.name, path.read_bytes()) for path in files[:5]] + [("bad.jpg", b"no")]))
        self.parquet("in/b.parquet", {"image": [path.read_bytes() for path in [*files[5:], files[0]]] + [None]})
        result = ica.cluster(self.folder / "in", progress=False)
        expected = ica.cluster([path.read_bytes() for path in [*files, files[0]]], progress=False)
        self.assertEqual(np.delete(result.labels, [5, 12]).tolist(), expected.labels.tolist())
        self.assertEqual(result.errors[f"{self.folder}/in/b.parquet#6"], "The row has no image.")
        vectors = ica.embed(self.folder / "in/b.parquet", errors="nan", progress=False)
        self.assertEqual(np.isnan(vectors[:, 0]).tolist(), [False] * 6 + [True])

        output = self.folder / "out"
        for _ in range(2):
            result.to_parquet(output)
        for name, schema, size in (("images", tables.IMAGES, 11), ("clusters", tables.CLUSTERS, len(result.groups)),
                                   ("errors", tables.ERRORS, 2)):
            self.assertEqual(pq.read_table(output / name).schema, schema)
            self.assertEqual(pd.read_parquet(output / name).shape, (size, len(schema)))
        counts = duckdb.sql(f"SELECT count(DISTINCT sha256), count(duplicate_set), count(blurred) FROM '{output}/images/*.parquet'")
        self.assertEqual(counts.fetchall(), [(10, 2, 11)])
        mine = self.write("out/errors/result.parquet", b"mine")
        with self.assertRaisesRegex(ica.InvalidInputError, "already contains"):
            result.to_parquet(output)
        self.assertEqual(mine.read_bytes(), b"mine")

    def test_the_output_of_the_embed_command_keeps_its_paths(self):
        paths = [str(path) for path in (self.write("bad.jpg"), *SAMPLES[:10])]
        lines = subprocess.run([os.environ["ICA_TEST_PROGRAM"], "embed", "--quiet", *paths], capture_output=True, check=False).stdout
        result = ica.cluster(self.write("e.jsonl", lines), clusters=2, progress=False)
        self.assertEqual((result.images, list(result.errors)), (paths, paths[:1]))
        self.assertEqual(sorted(sorted(group.images) for group in result.groups), [paths[1:6], paths[6:]])
        images = tables.tables_of(result)["images"]
        self.assertEqual((images["path"].to_pylist(), images["width"].null_count), (paths[1:], 10))
        with self.assertRaisesRegex(ica.InvalidInputError, "holds embeddings"):
            ica.embed(self.folder / "e.jsonl")

    def test_a_list_of_image_files_is_no_dataset(self):
        paths = [SAMPLES[0], self.write("photo.json", b"{}"), self.folder / "gone [1].jpg", SAMPLES[0]]
        self.assertEqual(np.isnan(ica.embed(paths, errors="nan", progress=False)[:, 0]).tolist(), [False, True, True, False])

    def test_tar_needs_no_pyarrow(self):
        self.write("a.tar", tar([("0.jpg", SAMPLES[0].read_bytes())]))
        code = "import sys; sys.modules['pyarrow'] = None; import image_cluster_ai as i; print(len(i.embed('a.tar'))); i.embed('b.parquet')"
        self.write("b.parquet")
        done = subprocess.run([*PYTHON, "-c", code], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.stdout, "1\n")
        self.assertIn('pip install "image-cluster-ai[parquet]"', done.stderr)


class Report(unittest.TestCase):
    def test_it_is_escaped_and_bounded(self):
        text = '"><script>'
        clusters = pa.Table.from_pylist([{"cluster": number, "description": text, "size": 2, "representatives": [f"{text}{number}", text]}
                                         for number in range(6000)], tables.CLUSTERS)
        errors = pa.table({"path": [text] * 500, "error": [text] * 500})
        page = report.render(clusters, dict.fromkeys(report.pictured_images(clusters)[::2], b"jpeg"), n_images=12_001,
                             n_errors=500, errors=errors)
        self.assertNotIn("<script", page)
        self.assertEqual((page.count("<img"), page.count("<tr>")), (200, 4800 + 100 + 2))
        self.assertIn("1,000 more groups", page)
        self.assertIn("0 images in 0 groups", report.render(tables.CLUSTERS.empty_table(), {}, n_images=0))

    def test_themes_come_first(self):
        clusters = pa.Table.from_pylist([
            {"cluster": number, "description": f"group{number}", "size": size, "representatives": [], "theme": theme}
            for number, (size, theme) in enumerate([(5, "Food"), (4, "<Dogs>"), (3, "<Dogs>")])], tables.CLUSTERS)
        page = report.render(clusters, {}, n_images=12)
        self.assertIn("<td>7</td><td>2</td><td>&lt;Dogs&gt;</td><td>group1 4 · group2 3</td></tr>\n<tr><td>5</td>", page)
        self.assertNotIn("<Dogs>", page)
        self.assertNotIn("Themes", report.render(tables.conform(clusters.drop_columns("theme"), tables.CLUSTERS), {}, n_images=12))

    def test_thumbnails_leave_out_unreadable_images(self):
        engine, bad = ica.Engine(), datasets.Row("bad", b"no")
        thumbnails = report.make_thumbnails(engine, [bad, datasets.Row("good", SAMPLES[0].read_bytes())])
        self.assertEqual({path: jpeg[:2] for path, jpeg in thumbnails.items()}, {"good": b"\xff\xd8"})
        self.assertEqual(report.make_thumbnails(engine, [bad]), {})


class CorrectedLabels(unittest.TestCase):
    def test_decisions_reach_parquet(self):
        with tempfile.TemporaryDirectory() as folder:
            data = pathlib.Path(folder, "data")
            (data / "cat").mkdir(parents=True)
            for number in range(3):
                (data / f"cat/{number}.jpg").write_bytes(SAMPLES[5 * number].read_bytes())
            dataset = ica.open_collection(data, collections=f"{folder}/store")
            dataset.export(f"{folder}/out/clean.parquet")  # replaced below
            dataset.exclude("cat/0.jpg")
            dataset.relabel("dog", "cat/1.jpg")
            dataset.export(f"{folder}/out/clean.parquet")
            table = pq.read_table(f"{folder}/out/clean.parquet", columns=["path", "label", "split"])
        self.assertEqual(table.to_pydict(), {"path": ["cat/1.jpg", "cat/2.jpg"], "label": ["dog", "cat"], "split": [None, None]})


if __name__ == "__main__":
    ray_environment.require()
    ray_environment.use_checkout()
    import duckdb
    import image_cluster_ai as ica
    import numpy as np
    import pandas as pd
    import pyarrow as pa
    import pyarrow.parquet as pq
    from image_cluster_ai import datasets, tables
    from image_cluster_ai.datasets import names
    from image_cluster_ai.distributed import report
    from pyarrow import fs
    unittest.main(verbosity=2)
