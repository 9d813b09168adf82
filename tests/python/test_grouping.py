# SPDX-License-Identifier: Apache-2.0
"""Grouping from exemplars (image_cluster_ai.distributed.grouping), with a loop over batches in place of Ray."""
import os
import pathlib
import unittest
from unittest import mock

import ray_environment

REFERENCE = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS") or ray_environment.ROOT / "deps/photos", "reference/embeddings")
DIM = 64


def blobs(sizes, spread=0.6, seed=0):
    """Shuffled rows around random centres, and the centre of each."""
    random = np.random.default_rng(seed)
    truth = random.permutation(np.repeat(np.arange(len(sizes)), sizes))
    rows = random.normal(size=(len(sizes), DIM))[truth] + spread * random.normal(size=(len(truth), DIM))
    return rows.astype(np.float32), truth


def scan_of(rows, batch_rows=1000, reverse=False):
    table = pa.table({"id": np.arange(len(rows)), "embedding": pa.FixedSizeListArray.from_arrays(rows.ravel(), rows.shape[1])})
    starts = range(0, len(rows), batch_rows)[::-1 if reverse else 1]
    return lambda function, columns: (function(table.select(columns).slice(start, batch_rows)) for start in starts)


def group(rows, n_exemplars=500, **options):
    return grouping.find_groups(scan_of(rows), len(rows), options, n_exemplars=n_exemplars)


def ari(a, b):
    """The adjusted Rand index. Outliers are in no pair."""
    def pairs(*labels):
        rows = np.column_stack(labels)
        counts = np.unique(rows[(rows >= 0).all(axis=1)], axis=0, return_counts=True)[1]
        return float((counts * (counts - 1)).sum())

    expected = pairs(a) * pairs(b) / (len(a) * (len(a) - 1))
    return (pairs(a, b) - expected) / ((pairs(a) + pairs(b)) / 2 - expected)


class Partitions(unittest.TestCase):
    def test_nearest_agrees_with_the_exact_search(self):
        rows, _ = blobs([100] * 20)
        fitted = partitions.fit_partitions(rows, 100)
        self.assertAlmostEqual(len(fitted), 100, delta=10)
        self.assertAlmostEqual(fitted.shares.sum(), 1)
        cosines = np.take_along_axis(partitions.unit(rows) @ fitted.centres.T, fitted.nearest(rows, 3), axis=1)
        np.testing.assert_allclose(cosines, ica.neighbours(fitted.centres, rows, 3)[1], atol=2e-3)

    def test_a_tiny_or_uniform_sample_gives_one_partition(self):
        for sample in (np.ones((1, DIM)), np.ones((200, DIM))):
            self.assertEqual(partitions.fit_partitions(sample).nearest(sample, 3).tolist(), [[0]] * len(sample))


class Groups(unittest.TestCase):
    def test_overlapping_unequal_groups_come_out_as_on_one_machine(self):
        rows, truth = blobs([1500 // rank for rank in range(1, 16)], spread=1.5)
        single = ica.cluster(rows, progress=False).labels
        self.assertGreater(ari(truth, group(rows, 1500).assign(rows).cluster), ari(truth, single) - 0.03)

    @unittest.skipUnless(REFERENCE.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_real_embeddings_come_out_as_on_one_machine(self):
        rows = np.load(REFERENCE / "objects-lite2.emb.npy")
        self.assertGreater(ari(ica.cluster(rows, progress=False).labels, group(rows, len(rows)).assign(rows).cluster), 0.97)

    def test_sizes_representatives_and_scores_match_the_assignment(self):
        rows, _ = blobs([200, 1600, 400, 800])
        model = group(rows)
        assigned = model.assign(rows)
        self.assertEqual(model.sizes, np.bincount(assigned.cluster[assigned.cluster >= 0]).tolist())
        self.assertEqual(model.sizes, sorted(model.sizes, reverse=True))
        self.assertEqual(model.n_outliers, (assigned.cluster < 0).sum())
        for number, ids in enumerate(model.representatives):
            self.assertEqual(set(assigned.cluster[ids]), {number})
            self.assertLess(assigned.outlier_score[ids[0]], np.median(assigned.outlier_score[assigned.cluster == number]))
        self.assertTrue(all(((scores >= 0) & (scores <= 1)).all() for scores in assigned[1:]))

    def test_batch_size_and_order_change_no_bit(self):
        rows, _ = blobs([900, 500, 300, 100], spread=1.5)
        first = group(rows)
        second = grouping.find_groups(scan_of(rows, 37, reverse=True), len(rows), n_exemplars=500)
        self.assertEqual(first.representatives, second.representatives)
        one_by_one = np.hstack([second.assign(row[None]) for row in rows])
        np.testing.assert_array_equal(first.assign(rows), one_by_one)

    def test_unrelated_rows_are_outliers_unless_all_are_to_be_assigned(self):
        rows, _ = blobs([700] * 4)
        strangers = np.random.default_rng(1).normal(size=(50, DIM)).astype(np.float32)
        assigned = group(rows).assign(strangers)
        self.assertEqual((set(assigned.cluster), set(assigned.probability)), ({-1}, {0}))
        self.assertNotIn(-1, group(rows, noise="assign").assign(strangers).cluster)

    def test_a_huge_partition_of_copies_hides_no_other_group(self):
        rows, truth = blobs([300] * 5)
        copies = np.tile(np.random.default_rng(1).normal(size=DIM).astype(np.float32), (20_000, 1))
        joined = []

        def join(exemplars, options):
            joined.append(len(exemplars))
            return grouping.join_embeddings(exemplars, options)

        everything = np.vstack([rows, copies])
        model = grouping.find_groups(scan_of(everything), len(everything), join=join, n_exemplars=1000)
        self.assertLess(max(joined), 1400)
        self.assertEqual((model.sizes[0], len(model.representatives[0])), (len(copies), 1))
        self.assertGreater(ari(truth, model.assign(rows).cluster), 0.9)

    def test_groups_that_one_round_misses_are_found_in_the_next(self):
        rows, truth = blobs([40] * 100, spread=0.3)
        model = group(rows, 200)
        with mock.patch.object(grouping, "_MAX_ROUNDS", 1):
            first_round = group(rows, 200)
        self.assertGreater(first_round.n_outliers, 0.05 * len(rows))
        self.assertLess(model.n_outliers, 0.01 * len(rows))
        self.assertGreater(ari(truth, model.assign(rows).cluster), ari(truth, first_round.assign(rows).cluster))

    def test_other_strategies_and_a_number_of_groups(self):
        rows, truth = blobs([1000, 800, 600, 400])
        for options in ({"clusters": 4}, {"strategy": "kmeans", "clusters": 4}, {"strategy": "agglomerative"},
                        {"strategy": "hdbscan", "min_cluster_size": 200}):
            with self.subTest(**options):
                model = group(rows, **options)
                self.assertEqual(len(model.sizes), 4)
                self.assertGreater(ari(truth, model.assign(rows).cluster), 0.97)

    def test_one_row_is_an_outlier(self):
        rows = np.ones((1, DIM), np.float32)
        model = group(rows)
        self.assertEqual((model.sizes, model.n_outliers, model.assign(rows).cluster.tolist()), ([], 1, [-1]))

    def test_what_cannot_be_done_is_rejected(self):
        rows, _ = blobs([10])
        for message, arguments in (("events", {"strategy": "events"}), ("at most 5,000", {"clusters": 5001})):
            with self.assertRaisesRegex(ica.InvalidInputError, message):
                group(rows, **arguments)
        with self.assertRaisesRegex(ica.InvalidInputError, "No embeddings found"):
            group(rows[:0])


if __name__ == "__main__":
    ray_environment.require()
    ray_environment.use_checkout()
    import image_cluster_ai as ica
    import numpy as np
    import pyarrow as pa
    from image_cluster_ai.distributed import grouping, partitions
    unittest.main(verbosity=2)
