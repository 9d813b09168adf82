# SPDX-License-Identifier: Apache-2.0
"""distributed.cluster(), its command and its checkpoints, on one local Ray. test_ray_cluster.py has the failures of a cluster."""
import contextlib
import io
import json
import os
import pathlib
import re
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import ray_environment
from tiny_siglip import SIGLIP, install_stand_in

ROOT = ray_environment.ROOT
SAMPLES = sorted((ROOT / "samples").glob("*.jpg"))
STORED = ROOT / "tests/data/checkpoint-1"  # the _checkpoint of stored_dataset() in format 1


def stored_dataset():
    return ray.data.from_arrow(pa.table({"path": ["clock.jpg", "broken.jpg"],
                                         "bytes": [(ROOT / "samples/clock-1.jpg").read_bytes(), b"not an image"]}))


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def decoders():
    """The ids of this process's decoder processes."""
    found = set()
    for path in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):  # the process has just ended
            if match := re.match(rb"(\d+) \(decode-image\) . %d " % os.getpid(), path.read_bytes()):
                found.add(int(match[1]))
    return found


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.output = self.folder / "out put [1]"

    def cluster(self, source, **options):
        return distributed.cluster(source, output=self.output, progress=False, **options)

    def table(self, name):
        return pq.read_table(self.output / name)


class Runs(Case):
    @classmethod
    def setUpClass(cls):
        ray.init("local", num_cpus=2, include_dashboard=False, logging_level="error")
        cls.addClassCleanup(ray.shutdown)

    def test_a_small_set_gets_the_single_machine_result_and_follows_its_input(self):
        first, second = self.folder / "first", self.folder / "second"
        shutil.copytree(ROOT / "samples", first)
        shutil.copy(SAMPLES[0], first / "copy.jpg")
        (first / "broken.jpg").write_bytes(b"not an image")
        self.cluster(first, embeddings=True)
        ica.cluster(first).to_parquet(self.folder / "single")
        self.assertEqual(self.table("images").column_names[-1], "embedding")
        for name in ("images", "clusters", "errors"):
            expected = pq.read_table(self.folder / "single" / name)
            self.assertEqual(self.table(name).select(expected.column_names).to_pylist(), expected.to_pylist())

        # New grouping options and a new shard: the old shard is reused, and nothing of the old result stays.
        second.mkdir()
        pq.write_table(pa.table({"image": [{"bytes": SAMPLES[1].read_bytes(), "path": "new.jpg"}]}), second / "data.parquet")
        (self.output / "images/part-00000007.parquet").write_bytes((self.output / "images/part-00000000.parquet").read_bytes())
        (self.output / "notes.txt").write_text("mine")
        summary = self.cluster([second, first], clusters=3)
        self.assertEqual((summary.n_shards, summary.n_reused_shards, summary.n_clusters, summary.n_errors), (2, 1, 3, 1))
        paths = self.table("images")["path"].to_pylist()
        self.assertEqual((len(paths), len(set(paths))), (len(SAMPLES) + 2,) * 2)
        self.assertEqual((self.output / "notes.txt").read_text(), "mine")

    def test_a_file_replaced_by_one_of_equal_size_and_date_is_embedded_again(self):
        photos = self.folder / "photos"
        photos.mkdir()
        size = max(path.stat().st_size for path in SAMPLES)

        def put(name, content):
            (photos / name).write_bytes(content.ljust(size, b"\0"))
            os.utime(photos / name, (1e9, 1e9))

        def run():
            n_reused = self.cluster(photos, embeddings=True).n_reused_shards
            return n_reused, self.table("images")["embedding"].to_pylist()

        for name, content in ("a.jpg", SAMPLES[0].read_bytes()), ("b.jpg", SAMPLES[-1].read_bytes()), ("c.jpg", b"not an image"):
            put(name, content)
        _, (a, b) = run()
        shutil.rmtree(self.output / "_checkpoint/stamps")  # as 0.7.0 left it
        self.assertEqual(run(), (1, [a, b]))
        put("a.jpg", SAMPLES[-1].read_bytes())
        self.assertEqual(run(), (0, [b, b]))
        put("c.jpg", SAMPLES[0].read_bytes())
        self.assertEqual(run(), (0, [b, b, a]))

    def test_the_workers_embed_with_siglip_as_the_effort_allows(self):
        options = install_stand_in(self.folder / "data")
        engine = ica.Engine(**options)
        self.assertEqual([engine.siglip_budget(effort=effort) for effort in ("quick", "normal", "auto")], [0, 640, 10_000])

        def stored():
            return {path: (pq.read_metadata(path).num_rows, path.stat().st_mtime_ns) for path in self.output.glob("_checkpoint/features/*")}

        def compare(effort):
            self.cluster(SAMPLES[:10], effort=effort, **options)
            self.assertEqual(self.table("clusters").to_pylist(), tables.clusters_of(engine.cluster(SAMPLES[:10], effort=effort)).to_pylist())
            return self.table("clusters")

        self.assertNotEqual(compare("quick"), compare("auto"))
        before = stored()
        with mock.patch.object(ica.Engine, "cluster_features", autospec=True, side_effect=ica.Engine.cluster_features) as join:
            self.cluster(SAMPLES[:10], single_machine_limit=0, clusters=2, duplicate_threshold=0, **options)
        self.assertEqual((join.call_args.args[1]["siglip"].null_count, join.call_args.kwargs["effort"]), (0, "best"))
        self.assertEqual(stored(), before)
        with mock.patch.object(ica.Engine, "siglip_budget", return_value=3):
            self.cluster(SAMPLES[:10], **options)
        self.assertCountEqual([n_rows for n_rows, _ in stored().values()], [10, 10, 3])

        row = engine.features(["a"], [SAMPLES[0].read_bytes()])
        for bad in ([1.0], [np.nan] * 768):
            with self.assertRaisesRegex(ica.InvalidInputError, "768 finite numbers"):
                engine.cluster_features(row.append_column("siglip", pa.array([bad])))

    def test_a_saved_classifier_is_applied_as_on_one_machine(self):
        options, saved = install_stand_in(self.folder / "data"), self.folder / "classes.json"
        for kind in ("clock", "mug"):
            (self.folder / "sorted" / kind).mkdir(parents=True)
            shutil.copy(ROOT / f"samples/{kind}-1.jpg", self.folder / "sorted" / kind)
        expected = ica.Engine(**options).cluster(SAMPLES[::3], like=self.folder / "sorted", save_classifier=saved)
        for like, more, reason in (saved, {"model": SIGLIP}, "needs the model efficientnet"), (self.folder, {}, "not a file"):
            with self.assertRaisesRegex(ica.InvalidInputError, reason):
                self.cluster(SAMPLES, like=like, **options, **more)
        for limit in (0, len(SAMPLES)):
            self.cluster(SAMPLES[::3], like=saved, single_machine_limit=limit, duplicate_threshold=0, **options)
            found = self.table("images").to_pandas().merge(self.table("clusters").to_pandas(), how="left")
            self.assertEqual(found[["description", "size"]].to_numpy().tolist(),
                             [[expected.groups[label].description, len(expected.groups[label])] for label in expected.labels])
            np.testing.assert_allclose(found["probability"], expected.probabilities, atol=0.01)

    def test_a_run_continues_if_siglip_fails(self):
        options = install_stand_in(self.folder / "data")
        shutil.copytree(STORED, self.output / "_checkpoint")
        for graph in options["models_dir"].glob("*/*.onnx"):
            graph.write_bytes(graph.read_bytes()[::-1])
        with self.assertLogs("image_cluster_ai") as logged:
            self.assertEqual(self.cluster(stored_dataset(), **options).n_reused_shards, 1)
        self.assertRegex(logged.output[0], "Continuing without SigLIP: .*clock.jpg.*damaged")

    def test_the_embedder_maps_batches_and_its_output_can_be_clustered(self):
        items = [{"path": path.name, "bytes": path.read_bytes(), "label": number} for number, path in enumerate(SAMPLES[:6])]
        items.insert(2, {"path": "empty", "bytes": None, "label": -1})
        embedded = ray.data.from_items(items, override_num_blocks=1).map_batches(
            distributed.Embedder, batch_size=4, num_cpus=1, compute=ray.data.ActorPoolStrategy(size=1)).materialize()
        rows = embedded.take_all()
        self.assertEqual([(row["path"], row["label"]) for row in rows], [(item["path"], item["label"]) for item in items])
        self.assertEqual(rows.pop(2)["error"], "The row has no image.")
        np.testing.assert_array_equal(np.array([row["embedding"] for row in rows], np.float32), ica.embed(SAMPLES[:6]))
        summary = self.cluster(embedded)
        self.assertEqual((summary.n_images, summary.n_errors), (6, 1))
        self.assertEqual(self.table("clusters")["description"].to_pylist(), [group.description for group in ica.cluster(SAMPLES[:6]).groups])

    def test_embeddings_are_grouped_on_the_workers(self):
        random = np.random.default_rng(0)
        truth = np.arange(600) % 3
        vectors = (random.normal(size=(3, 64))[truth] + 0.5 * random.normal(size=(600, 64))).astype(np.float32)
        vectors[3], vectors[599] = vectors[0], np.nan
        dataset = ray.data.from_arrow(pa.table({"id": np.arange(600), "embedding": list(vectors)}))
        summary = self.cluster(dataset, single_machine_limit=0, clusters=3, duplicate_threshold=0.01)
        images = self.table("images").to_pandas()
        self.assertEqual(images["path"].tolist(), [str(row) for row in range(599)])
        self.assertEqual((summary.n_clusters, len(set(zip(truth[:599], images["cluster"], strict=True)))), (3, 3))
        self.assertEqual(images["duplicate_set"].dropna().to_dict(), {0: 0, 3: 0})
        self.assertEqual(self.table("errors")["path"].to_pylist(), ["599"])

    def test_a_checkpoint_of_format_1_is_resumed(self):
        shutil.copytree(STORED, self.output / "_checkpoint")
        summary = self.cluster(stored_dataset())
        self.assertEqual((summary.n_reused_shards, summary.n_images, summary.n_errors), (1, 1, 1))

    def test_an_input_without_a_readable_image_is_an_error(self):
        (self.folder / "broken.jpg").write_bytes(b"not an image")
        with self.assertRaisesRegex(ica.InvalidInputError, "No image could be read.*broken.jpg"):
            self.cluster(self.folder / "broken.jpg")
        keys = [path.stem for path in (self.output / "_checkpoint/features").iterdir()]
        self.assertEqual((len(keys), Output(self.output).finished(keys)), (1, {}))  # it is tried again

    def test_a_shard_that_kills_its_worker_ends_the_run_and_is_named(self):
        (shard,) = datasets.list_shards(SAMPLES[0])
        with (mock.patch.object(datasets, "list_shards", return_value=[FatalShard(shard.files)]),
              contextlib.redirect_stderr(io.StringIO()) as printed, mock.patch.dict(os.environ),
              mock.patch("image_cluster_ai.distributed.pipeline._connected", contextlib.nullcontext)):
            self.assertEqual(main([str(SAMPLES[0]), str(self.output)]), 6)
        self.assertIn(f"image-cluster-ai: The worker died at least 3 times while embedding {SAMPLES[0]}.", printed.getvalue())
        self.assertFalse((self.output / "_SUCCESS").exists())
        self.assertEqual(len(os.listdir(self.output / "_checkpoint/attempts")), 3)
        Output(self.output).claim({})  # the next run counts from zero
        self.assertFalse((self.output / "_checkpoint/attempts").exists())


class Decoders(unittest.TestCase):
    def test_a_crash_loses_only_its_image(self):
        others = decoders()
        embedder = distributed.Embedder()
        (decoder,) = decoders() - others
        idle_limit = resource.prlimit(decoder, resource.RLIMIT_CPU)
        batch = pa.table({"path": ["a", "b", "c"], "bytes": [path.read_bytes() for path in SAMPLES[:3]]})
        os.kill(decoder, signal.SIGSTOP)
        with ThreadPoolExecutor(1) as pool:
            embedded = pool.submit(embedder, batch)
            # The engine sets this limit when it hands over an image.
            while resource.prlimit(decoder, resource.RLIMIT_CPU) == idle_limit and not embedded.done():
                time.sleep(0.01)
            os.kill(decoder, signal.SIGABRT)
            os.kill(decoder, signal.SIGCONT)
            rows = embedded.result().to_pylist()
        self.assertEqual([(row["path"], row["error"], row["embedding"] is None) for row in rows],
                         [("a", "The file is damaged or needs too much memory.", True), ("b", None, False), ("c", None, False)])


class Checkpoints(Case):
    def test_a_shard_appears_whole_or_not_at_all(self):
        rows = tables.conform(pa.table({"path": ["a"]}), features.schema())

        def interrupted():
            yield rows
            raise KeyboardInterrupt

        output = Output(self.output)
        output.claim({})
        with self.assertRaises(KeyboardInterrupt):
            output.write_features("key", interrupted(), rows.schema)
        self.assertEqual(output.finished(["key"]), {})
        for _ in range(2):
            output.write_features("key", [rows, rows], rows.schema)
        self.assertEqual(output.count_features(["key"]), [(2, 0, False)])

        (self.output / "_checkpoint/features/key.parquet").write_bytes(b"damaged")
        with self.assertRaisesRegex(ica.InvalidInputError, "key.parquet is damaged"):
            output.finished(["key"])

    def test_a_worker_notices_an_output_that_is_not_shared(self):
        with self.assertRaisesRegex(ica.Error, "storage that all nodes share"):
            Output(self.output).check_shared()


class Refusals(Case):
    """All of these come before Ray is started."""

    def assert_refused(self, message, *arguments, source=ROOT / "samples", code=2):
        before = contents(self.folder)
        with contextlib.redirect_stderr(io.StringIO()) as printed:
            self.assertEqual(main([str(source), str(self.output), *arguments]), code)
        self.assertRegex(printed.getvalue(), message)
        self.assertEqual(contents(self.folder), before)

    def test_other_peoples_files(self):
        (self.output / "images").mkdir(parents=True)
        (self.output / "images/holiday.jpg").write_text("mine")
        self.assert_refused("contains images, and is not from an earlier run")
        shutil.copytree(STORED, self.output / "_checkpoint")
        self.assert_refused("holiday.jpg is not from an earlier run")
        self.output /= "images/holiday.jpg"
        self.assert_refused("is a file")

    def test_another_runs_settings(self):
        shutil.copytree(STORED, self.output / "_checkpoint")
        self.assert_refused("pixels=fast, not exact", "--pixels", "exact")
        manifest = self.output / "_checkpoint/run.json"
        manifest.write_text(json.dumps({"format": 2}))
        self.assert_refused("has format 2")
        manifest.write_text("[")
        self.assert_refused("not a valid checkpoint")

    def test_bad_inputs_and_options(self):
        self.assert_refused("No such file", source=self.folder / "nowhere", code=5)
        (self.folder / "empty").mkdir()
        self.assert_refused("No images or embeddings found", source=self.folder / "empty")
        self.assert_refused("is inside the input", source=self.folder)
        self.assert_refused("is inside the input", source=self.folder / "*")
        self.assert_refused("--clusters", "--clusters", "many")
        self.assert_refused("does not support the strategy `events`", "--strategy", "events")
        self.assert_refused("--strategy", "--strategy", "magic")
        with self.assertRaisesRegex(ica.InvalidInputError, "colour is not an option"):
            self.cluster(SAMPLES, colour="red")

    def test_ray_is_missing(self):
        program = "import runpy, sys; sys.modules['ray'] = None; runpy.run_module('image_cluster_ai.distributed', run_name='__main__')"
        done = subprocess.run([sys.executable, "-c", program, "in", os.fspath(self.output)], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 9)
        self.assertRegex(done.stderr, r'^image-cluster-ai: .* needs ray.*pip install "image-cluster-ai\[ray\]"\n$')


if __name__ == "__main__":
    ray_environment.require()
    ray_environment.isolate()
    ray_environment.use_checkout()
    import image_cluster_ai as ica
    import numpy as np
    import pyarrow as pa
    import pyarrow.parquet as pq
    import ray.data
    from fatal_shard import FatalShard
    from image_cluster_ai import datasets, distributed, features, tables
    from image_cluster_ai.distributed.__main__ import main
    from image_cluster_ai.distributed.checkpoint import Output
    unittest.main(verbosity=2)
