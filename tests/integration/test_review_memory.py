# SPDX-License-Identifier: Apache-2.0
"""Simultaneous reviews need little more memory than one. The store is a small one of the benchmark's."""
import concurrent.futures
import importlib
import os
import sys
import tempfile
import unittest

import server as support

N_IMAGES, N_REVIEWERS = 8000, 8
REVIEW_BYTES = 4096 * N_IMAGES


class Reviews(unittest.TestCase):
    def test_they_take_turns(self):
        sys.path.append(os.path.join(support.HERE, "..", "..", "bench"))
        stores, reviews = map(importlib.import_module, ("bench_collections", "bench_review"))
        with tempfile.TemporaryDirectory() as folder:
            collection = stores.make_store(support.PROGRAM, folder, os.path.join(support.SAMPLES, "mug-1.jpg"))
            stores.fill_store(folder, collection, N_IMAGES, 0)
            with stores.serve(support.PROGRAM, folder) as server:
                path = f"/v1/collections/{collection}/review?grouping={reviews.Reviewer(server, collection).grouping}"
            with stores.serve(support.PROGRAM, folder) as server, concurrent.futures.ThreadPoolExecutor(N_REVIEWERS) as threads:
                first = stores.Client(server)
                alone, _ = first.ask("GET", path)
                peak = first.memory("VmHWM")
                together = list(threads.map(lambda _: stores.Client(server).ask("GET", path)[0], range(N_REVIEWERS)))
                self.assertEqual(together, [alone] * N_REVIEWERS)
                self.assertLess(first.memory("VmHWM") - peak, 4 * REVIEW_BYTES)


if __name__ == "__main__":
    support.main()
