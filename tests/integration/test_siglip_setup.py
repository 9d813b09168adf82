# SPDX-License-Identifier: Apache-2.0
"""How SigLIP gets installed: by the set-up, or when the user asks for it."""
import http
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import time
import unittest

import server as support
from collection_server import Keeper, photos
from siglip_hub import SIGLIP, Hub

ROOT = pathlib.Path(__file__).resolve().parents[2]
TWO_DAYS_S = 2 * 24 * 3600


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-siglip-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.hub = Hub(self, self.folder)
        self.store = self.folder / "store"
        self.environment = {**os.environ, "ICA_DATA_DIR": str(self.hub.data_dir), "ICA_MODELS_DIR": str(self.store),
                            "ICA_SKIP_SIGLIP": "0"}

    def run_command(self, *command: str | pathlib.Path, **variables: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(command, env={**self.environment, **variables}, capture_output=True, text=True,
                              timeout=support.ANSWER_TIMEOUT_S, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def is_installed(self) -> bool:
        return (self.store / SIGLIP / "manifest.json").exists()


class SetUp(Case):
    def set_up(self, *command: str, **variables: str) -> str:
        done = self.run_command(ROOT / "tools/setup" / "install_siglip.sh", support.PROGRAM, self.folder / "stamp",
                                *(command or ["serve"]), **variables)
        self.assertEqual(done.stdout, "", "standard output is the program's own")
        return done.stderr

    def test_it_installs_once(self) -> None:
        self.assertRegex(self.set_up(), r"815 MB[^$]*--no-siglip")
        self.assertTrue(self.is_installed())
        self.assertEqual(self.set_up(), "")
        (self.folder / "stamp").unlink()
        self.assertEqual(self.set_up(), "", "a new checkout finds the model")
        self.run_command(support.PROGRAM, "models", "remove", SIGLIP)
        self.assertEqual(self.set_up(), "")
        self.assertFalse(self.is_installed())

    def test_it_can_be_skipped(self) -> None:
        self.assertEqual(self.set_up(ICA_SKIP_SIGLIP="1"), "")
        self.assertEqual(self.set_up("version") + self.set_up("cluster", "--help"), "")
        self.assertEqual(self.hub.n_requests, 0)

    def test_it_uses_the_store_of_the_command(self) -> None:
        self.store = self.folder / "other store"
        self.set_up("cluster", "--models-dir", str(self.store), "photos")
        self.assertTrue(self.is_installed())

    def test_a_busy_hub_is_asked_once_a_day(self) -> None:
        self.hub.status = http.HTTPStatus.SERVICE_UNAVAILABLE
        self.assertIn("Continuing without SigLIP", self.set_up())
        self.assertEqual((self.set_up(), self.hub.n_requests), ("", 1))
        self.hub.status = http.HTTPStatus.OK
        os.utime(self.folder / "stamp", (time.time() - TWO_DAYS_S,) * 2)
        self.set_up()
        self.assertTrue(self.is_installed())

    def test_a_silent_hub_is_given_up(self) -> None:
        self.hub.answers.clear()
        self.assertRegex(self.set_up(), r"timed out[^$]*Continuing without SigLIP")
        self.assertEqual(self.hub.n_requests, 1)

    def test_a_checkpoint_that_was_fetched_before_the_build_is_not_downloaded_again(self) -> None:
        """As in the Dockerfile."""
        path, cache = self.hub.data_dir / "models" / f"{SIGLIP}.json", self.folder / "hub"
        manifest = json.loads(path.read_text())
        for file in manifest["files"]:
            file["url"] = f"https://huggingface.co/tiny/siglip/resolve/{'a' * 40}/{file['name']}"
        path.write_text(json.dumps(manifest))
        self.environment.update(HF_ENDPOINT=f"http://127.0.0.1:{self.hub.server_port}", HF_HUB_CACHE=str(cache))
        fetch = (ROOT / "tools/setup" / "fetch_checkpoint.py", path, cache)
        self.hub.status = http.HTTPStatus.SERVICE_UNAVAILABLE
        self.assertIn("was not downloaded", self.run_command(*fetch).stderr)
        self.hub.status = http.HTTPStatus.OK
        self.run_command(*fetch)
        n_requests = self.hub.n_requests
        self.set_up()
        self.assertTrue(self.is_installed())
        self.assertEqual(self.hub.n_requests, n_requests)

    def test_the_program_finds_it_among_its_own_weights(self) -> None:
        """The Docker image installs SigLIP there."""
        weights = self.hub.data_dir / "weights"
        weights.unlink()
        self.set_up(ICA_MODELS_DIR=str(weights))
        shown = self.run_command(support.PROGRAM, "models", "show", SIGLIP).stdout
        self.assertRegex(shown, r"installed: +yes")


class Hint(Case):
    def hints(self, *arguments: str, cache: str = "cache") -> int:
        done = self.run_command(support.PROGRAM, *arguments, "--cache-dir", self.folder / cache,
                                XDG_DATA_HOME=str(self.folder / "home"))
        return done.stderr.count(f"models pull {SIGLIP}` (")

    def test_it_comes_once_and_nothing_is_downloaded(self) -> None:
        folder = self.folder / "photos"
        folder.mkdir()
        for name, content in support.samples(2):
            (folder / name).write_bytes(content)
        cluster, search = ("cluster", str(folder)), ("search", "--image", str(next(folder.iterdir())), str(folder))
        self.assertEqual(self.hints(*cluster, "-q") + self.hints(*cluster, "--describer", "concepts"), 0)
        self.assertEqual([self.hints(*command) for command in (cluster, cluster, search, search)], [1, 0, 1, 0])
        self.assertEqual(self.hub.n_requests, 0)
        self.run_command(support.PROGRAM, "models", "pull", SIGLIP)
        self.assertEqual(self.hints(*cluster, cache="other cache"), 0)


class Install(Case):
    def test_a_server_installs_it_and_keeps_its_model(self) -> None:
        keys = self.folder / "keys.json"
        chief, writer = ({"Authorization": "Bearer " + self.run_command(
            support.PROGRAM, "keys", "create", rights, "--rights", rights, "-q", "--keys", keys).stdout.strip()}
            for rights in ("admin", "write"))
        path = f"/v1/models/{SIGLIP}/install"
        with Keeper("--data-dir", str(self.hub.data_dir), "--models-dir", str(self.store), "--require-key",
                    "--keys", str(keys)) as server:
            self.assertEqual(server.request("POST", path, headers=writer).status, 403)
            self.assertEqual(self.hub.n_requests, 0)
            self.assertEqual(server.request("POST", path, headers=chief).status, 202)
            while (models := server.request("GET", "/v1/models", headers=chief).json)["change"]:
                self.assertNotEqual(models["change"]["state"], "failed", models["change"])
                time.sleep(0.05)
            self.assertEqual([(one["name"], one["default"]) for one in models["data"]],
                             [("efficientnet-lite2", True), (SIGLIP, False)])
            self.assertEqual(server.request("POST", path, headers=chief).status, 409)
        self.assertRegex(self.run_command(support.PROGRAM, "models").stdout, r"\* efficientnet-lite2 ")

    def test_collections_are_named_again_when_it_arrives(self) -> None:
        with Keeper("--data-dir", str(self.hub.data_dir), "--models-dir", str(self.store)) as server:
            shop = server.create("Shop")
            server.send(shop, photos(("red", 2)))
            n_jobs = len(server.wait())
            self.run_command(support.PROGRAM, "models", "pull", SIGLIP)
            end = time.monotonic() + support.ANSWER_TIMEOUT_S
            while len(server.wait()) == n_jobs:
                self.assertLess(time.monotonic(), end)
                time.sleep(0.05)


if __name__ == "__main__":
    support.main()
