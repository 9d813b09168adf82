# SPDX-License-Identifier: Apache-2.0
"""A client that openapi-python-client generates from /openapi.json groups images through both routes."""
import importlib
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

import pinned_tools
import server as support

GENERATOR = os.path.join(pinned_tools.DEPS, "client-generator")
NAMES = ["clock-1.jpg", "clock-2.jpg", "mug-1.jpg", "mug-2.jpg"]


class GeneratedClient(unittest.TestCase):
    def test_it_groups_images(self):
        if failure := pinned_tools.install(os.path.join(support.HERE, "..", "client-generator.txt"), GENERATOR):
            self.skipTest(f"the tools of tests/client-generator.txt cannot be installed: {failure}")
        with tempfile.TemporaryDirectory() as folder, support.Server() as server:
            address = f"http://127.0.0.1:{server.port}"
            pathlib.Path(folder, "settings.json").write_text('{"post_hooks": []}')
            pathlib.Path(folder, "openapi.json").write_bytes(server.request("GET", "/openapi.json").body)
            done = subprocess.run([sys.executable, "-m", "openapi_python_client", "generate", "--path", "openapi.json", "--meta", "none",
                                   "--config", "settings.json", "--output-path", "generated"], cwd=folder,
                                  env={**os.environ, "PYTHONPATH": GENERATOR}, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertNotIn("Unable to process schema", done.stdout + done.stderr)
            sys.path[:0] = folder, GENERATOR
            generated, models, types = (importlib.import_module(f"generated{name}") for name in ("", ".models", ".types"))
            for route, form in ("cluster", models.ClusterForm), ("cluster_images", models.ClusterImagesForm):
                (path,) = pathlib.Path(folder).glob(f"generated/api/*/{route}.py")
                call = importlib.import_module(f"generated.api.{path.parent.name}.{route}").sync
                files = [types.File(pathlib.Path(support.SAMPLES, name).read_bytes(), name, "image/jpeg") for name in NAMES]
                with self.subTest(route), generated.Client(address, httpx_args={"trust_env": False}, raise_on_unexpected_status=True) as client:
                    result = call(client=client, body=form(files=files))
                    self.assertEqual(sorted(sorted(cluster.image_ids) for cluster in result.clusters), [NAMES[:2], NAMES[2:]])


if __name__ == "__main__":
    support.main()
