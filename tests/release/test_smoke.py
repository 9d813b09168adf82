# SPDX-License-Identifier: Apache-2.0
"""The release build groups the samples, on the command line and as a server. It has no code of the tests."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest
from unittest import mock

import server as support

KINDS = ("balloon", "candle", "clock", "mug", "mushroom", "traffic-light")


class Smoke(unittest.TestCase):
    def setUp(self):
        home = tempfile.TemporaryDirectory()  # the user's models and cached results would change the answers
        self.addCleanup(home.cleanup)
        environment = mock.patch.dict(os.environ, XDG_CACHE_HOME=f"{home.name}/cache", XDG_DATA_HOME=f"{home.name}/data")
        environment.start()
        self.addCleanup(environment.stop)

    def assert_grouped_by_kind(self, document):
        groups = [sorted(pathlib.Path(image).name for image in cluster["image_ids"]) for cluster in document["clusters"]]
        self.assertEqual(sorted(groups), [[f"{kind}-{number}.jpg" for number in range(1, 6)] for kind in KINDS])
        self.assertTrue(all(cluster["description"] for cluster in document["clusters"]))

    def test_cluster(self):
        output = subprocess.check_output([support.PROGRAM, "cluster", support.SAMPLES, "--format", "json", "--quiet"])
        self.assert_grouped_by_kind(json.loads(output))

    def test_it_never_reuses_stored_outputs(self):
        home = pathlib.Path(support.PROGRAM).parents[1]
        for name in "bin/image-cluster-ai", "lib/libimage_cluster_ai.so.1":
            has_code = [b"__wrap_ica_openvino" in (folder / name).read_bytes() for folder in (home, home / "stored")]
            self.assertEqual(has_code, [False, True], name)

    def test_serve(self):
        body, content_type = support.form(support.samples())
        with support.Server() as server:
            answer = server.request("POST", "/v1/cluster", body, {"Content-Type": content_type})
            self.assertEqual(server.stop(), 0, server.read_log())
        self.assertEqual(answer.status, 200, answer.body)
        self.assert_grouped_by_kind(answer.json)


if __name__ == "__main__":
    support.main()
