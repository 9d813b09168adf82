# SPDX-License-Identifier: Apache-2.0
"""The wheel on a real Ray cluster of a head and two worker nodes, with a node and the driver killed during the run.

With ICA_TEST_CHECKOUT=1 it uses the checkout instead, which saves building the wheel."""
import io
import json
import os
import pathlib
import signal
import subprocess
import sys
import tarfile
import tempfile
import time
import unittest

import ray_environment

ROOT = ray_environment.ROOT
SAMPLES = sorted((ROOT / "samples").glob("*-[12].jpg"))
N_SHARDS = 24
DEADLINE_S = 600  # only ends a run that hangs


def compile_commands(build):
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    return {entry["command"].partition(" ")[2].replace(str(build), "BUILD").replace(" -Werror", "")  # CI adds it
            for entry in entries}


def install_wheel(scratch):
    """Build the wheel as `pip wheel .` does, and install it into a folder. It has the sources and compiler options of
    the release build, so it takes that build's object files, which saves minutes."""
    release, build = ROOT / "build/release", scratch.resolve() / "build"
    subprocess.run(["bash", "-o", "pipefail", "-c", "source tools/common.sh && build_preset release"], cwd=ROOT, check=True)
    pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "--no-input", "--quiet"]
    launcher = f"cmake.define.CMAKE_C_COMPILER_LAUNCHER={ROOT}/tests/python/copy_object.sh;{release}"
    subprocess.run([*pip, "wheel", "--no-deps", "--wheel-dir", scratch, "--config-settings", f"build-dir={build}",
                    "--config-settings", launcher, ROOT], check=True)
    different = compile_commands(build) - compile_commands(release)
    assert not different, f"the wheel has other compiler options than the release build: {min(different)}"
    (wheel,) = scratch.glob("*.whl")
    subprocess.run([*pip, "install", "--no-deps", "--no-index", "--target", scratch / "site", wheel], check=True)
    return scratch / "site"


def write_shards(folder):
    """Each shard has two samples of each kind, with bytes appended that make each file unique, and one broken image."""
    folder.mkdir()
    images, broken = [], []
    for number in range(N_SHARDS):
        shard = folder / f"{number:03}.tar"
        members = {sample.name: sample.read_bytes() + bytes([number]) for sample in SAMPLES}
        images += [f"{shard}/{name}" for name in members]
        broken.append(f"{shard}/broken.jpg")
        with tarfile.open(shard, "w") as archive:
            for name, content in {**members, "broken.jpg": b"not an image"}.items():
                member = tarfile.TarInfo(name)
                member.size = len(content)
                archive.addfile(member, io.BytesIO(content))
    return sorted(images), broken


class Failures(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enter(tempfile.TemporaryDirectory()))
        self.output = self.folder / "groups"
        # Ray writes the cluster's address to $RAY_TMPDIR/ray whatever temp_dir is, and does not create that folder.
        os.environ["RAY_TMPDIR"] = str(self.folder)
        self.cluster = Cluster()
        self.addCleanup(self.cluster.shutdown)
        node = {"node_ip_address": "127.0.0.1", "object_store_memory": 200 << 20}
        self.cluster.add_node(num_cpus=0, include_dashboard=False, temp_dir=str(self.folder / "ray"), **node)
        self.workers = [self.cluster.add_node(num_cpus=1, **node) for _ in range(2)]
        self.assertRegex(self.cluster.address, r"^127\.0\.0\.1:")

    def enter(self, context):
        self.addCleanup(context.__exit__, None, None, None)
        return context.__enter__()

    def start_driver(self):
        driver = self.enter(subprocess.Popen(
            [sys.executable, "-m", "image_cluster_ai.distributed", "shards", "groups", "--address", self.cluster.address,
             "--single-machine-limit", "0"], cwd=self.folder, stdout=subprocess.PIPE, text=True))
        self.addCleanup(driver.kill)
        return driver

    def checkpoints(self):
        """Writing one again would change its inode or its time."""
        return {path.name: (path.stat().st_ino, path.stat().st_mtime_ns) for path in self.output.glob("_checkpoint/features/*")}

    def wait_until(self, condition, driver):
        deadline = time.monotonic() + DEADLINE_S
        while not condition():
            self.assertIsNone(driver.poll(), "the driver ended early")
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.005)

    def test_every_image_is_found_once_after_a_node_and_the_driver_were_killed(self):
        images, broken = write_shards(self.folder / "shards")
        driver = self.start_driver()
        self.wait_until(lambda: len(self.checkpoints()) >= 2, driver)
        driver.send_signal(signal.SIGKILL)
        self.assertEqual(driver.wait(), -signal.SIGKILL)
        finished = self.checkpoints()
        self.assertFalse((self.output / "_SUCCESS").exists())

        # The first run's actors may still have finished the two shards that each had queued.
        driver = self.start_driver()
        self.wait_until(lambda: len(self.checkpoints()) > len(finished) + 4 and len(os.listdir(self.output / "_checkpoint/scratch")) == 2,
                        driver)  # both nodes are in the middle of a shard
        self.cluster.remove_node(self.workers[0], allow_graceful=False)  # SIGKILL
        printed, _ = driver.communicate(timeout=DEADLINE_S)
        self.assertEqual(driver.returncode, 0)

        self.assertLessEqual(finished.items(), self.checkpoints().items(), "a finished shard was embedded again")
        self.assertEqual(len(self.checkpoints()), N_SHARDS)
        table, clusters, errors = (pd.read_parquet(self.output / name) for name in ("images", "clusters", "errors"))
        self.assertEqual(sorted(table["path"]), images)
        self.assertEqual(sorted(errors["path"]), broken)
        self.assertEqual(table["sha256"].nunique(), len(images))
        self.assertIn(f"{len(images):,} images in {len(clusters)} groups", printed)

        copies = table.groupby(table["path"].map(os.path.basename))
        self.assertEqual(set(copies["cluster"].nunique()) | set(copies["duplicate_set"].nunique()), {1})
        self.assertEqual(set(copies["duplicate_set"].count()), {N_SHARDS})
        sizes = duckdb.sql(f"select cluster, count(*) from '{self.output}/images/*.parquet' where cluster >= 0 group by 1 order by 1")
        self.assertEqual(sizes.fetchall(), list(zip(clusters["cluster"], clusters["size"], strict=True)))
        self.assertGreater(len(clusters), 1)
        self.assertTrue(all(clusters["description"]))
        self.assertIn("data:image/jpeg;base64,/9j/", (self.output / "report.html").read_text(encoding="utf-8"))
        self.assertEqual(sorted(os.listdir(self.output)), ["_SUCCESS", "_checkpoint", "clusters", "errors", "images", "report.html"])


if __name__ == "__main__":
    ray_environment.require()
    if os.environ.get("ICA_TEST_CHECKOUT"):
        ray_environment.use_checkout()
    elif "ICA_TEST_WHEEL" in os.environ:
        os.environ.pop("IMAGE_CLUSTER_AI_HOME", None)
        ray_environment.use(os.environ["ICA_TEST_WHEEL"])
    else:  # building needs the network, and the rest must not have it
        with tempfile.TemporaryDirectory() as temporary:
            SITE = install_wheel(pathlib.Path(temporary))
            sys.exit(subprocess.run([sys.executable, *sys.argv], env={**os.environ, "ICA_TEST_WHEEL": str(SITE)}, check=False).returncode)
    ray_environment.isolate()
    import duckdb
    import pandas as pd
    from ray.cluster_utils import Cluster
    unittest.main(verbosity=2)
