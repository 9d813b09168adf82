# SPDX-License-Identifier: Apache-2.0
"""A server builds pgvector's index by itself, and its searches give the same answers with it."""
import time

import server as support
from collection_server import PATIENCE_S, CollectionTest, photo, photos
from postgres_server import Postgres


class Indexing(CollectionTest):
    def test_a_large_collection_is_indexed_in_the_background(self):
        postgres = Postgres(pgvector=True)
        self.addCleanup(postgres.close)
        with self.serve("--blobs", str(self.folder / "blobs"), store=postgres.url) as server:
            shop = server.create("Shop")
            server.send(shop, [*photos(("red", 8), ("blue", 6)), *((f"IMG_2024070{n}_120000.png", photo("blue", n)) for n in (6, 7))])
            server.wait()
            exact = server.get(shop + "/search?images=1&limit=3")["images"]
            filtered = server.get(shop + "/search?images=1&limit=3&filter=2024")["images"]
            self.assertEqual({image["id"] for image in filtered}, {15, 16})

            postgres.sql("UPDATE collections SET n_images = 5000")  # contract/postgres/vector_index has that many
            deadline = time.monotonic() + PATIENCE_S
            while not postgres.sql("SELECT 1 FROM pg_indexes WHERE indexname = 'vector_index_1_hnsw'"):
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.1)
            self.assertEqual(server.get(shop + "/search?images=1&limit=3")["images"], exact)
            while postgres.sql("SELECT pg_stat_get_numscans('vector_index_1_hnsw'::regclass)") == [("0",)]:
                self.assertLess(time.monotonic(), deadline)
                server.get(shop + "/search?images=1&limit=3")
                time.sleep(0.1)
            self.assertEqual(server.get(shop + "/search?images=1&limit=3&filter=2024")["images"], filtered)

            server.send(shop, [("green.png", photo("green", 0))])
            server.wait()
            self.assertEqual(server.get(shop + "/search?images=17&limit=1")["images"][0]["id"], 17)


if __name__ == "__main__":
    support.main()
