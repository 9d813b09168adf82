# SPDX-License-Identifier: Apache-2.0
"""Text search in collections with the default model, and with a tiny checkpoint as SigLIP."""
import contextlib
import json
import pathlib
import shutil
import sqlite3
import subprocess
import time
import urllib.parse

import server as support
import tiny_checkpoint
from collection_server import PATIENCE_S, CollectionTest, Keeper, Worker, photos

SIGLIP = "siglip-base-patch16-224"
XMP = """<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:subject><rdf:Bag><rdf:li>Zacarias</rdf:li></rdf:Bag>
</dc:subject></rdf:Description></rdf:RDF></x:xmpmeta>"""


class TextSearch(CollectionTest):
    def setUp(self):
        super().setUp()
        self.models = self.folder / "models"
        self.flags = ("--collections", str(self.store), "--models-dir", str(self.models))

    def add_samples(self):
        """Add samples under neutral names: 0 to 2 are mushrooms, 3 to 5 clocks."""
        for number, name in enumerate(f"{kind}-{n}.jpg" for kind in ("mushroom", "clock") for n in (1, 2, 3)):
            shutil.copy(pathlib.Path(support.SAMPLES, name), self.photos / f"{number}.jpg")
        self.run_program("collections", "add", self.photos, "--strategy", "kmeans", "--clusters", "2")

    def install_siglip(self):
        checkpoint = tiny_checkpoint.write("siglip", self.folder / "checkpoint")
        subprocess.run([support.PROGRAM, "models", "add", checkpoint, "--name", SIGLIP, "--models-dir", self.models],
                       check=True, capture_output=True)

    def run_program(self, *arguments):
        done = subprocess.run([support.PROGRAM, *map(str, arguments), *self.flags], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def ranking(self, text, *flags):
        answer = json.loads(self.run_program("collections", "search", "photos", text, "--format", "json", *flags).stdout)
        return [(hit["image_id"], round(hit["score"], 6)) for hit in answer["results"]]

    @staticmethod
    def address(server):
        return "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]

    def search(self, server, text, **parameters):
        return server.get(f"{self.address(server)}/search?{urllib.parse.urlencode({'text': text, **parameters})}")

    def found(self, server, text, **parameters):
        return sorted(image["name"] for image in self.search(server, text, **parameters)["images"])

    def test_a_label_hides_no_match_by_content(self):
        self.add_samples()
        by_content = [name for name, _ in self.ranking("watch")]
        self.assertGreater(len(by_content), 1)
        shutil.copy(pathlib.Path(support.SAMPLES, "balloon-1.jpg"), self.photos / "watch.jpg")
        self.run_program("collections", "update", "photos")
        self.assertEqual([name for name, _ in self.ranking("watch")], ["watch.jpg", *by_content])
        self.assertIn("--limit shows more", self.run_program("collections", "search", "photos", "watch", "-n", "1").stderr)

    def test_the_default_model_answers_alike_everywhere(self):
        self.add_samples()
        with Keeper(*self.flags) as server:
            answer = self.search(server, "mushrooms")
            self.assertEqual((answer["unknown_words"], answer["pending"]), ([], 0))
            self.assertEqual(self.found(server, "mushrooms"), ["0.jpg", "1.jpg", "2.jpg"])
            self.assertEqual(self.found(server, "cogumelos", language="pt"), ["0.jpg", "1.jpg", "2.jpg"])
            self.assertEqual(self.found(server, "giraffe"), [])
            self.assertEqual(len(self.found(server, "giraffe", threshold=0)), 6)
            self.assertEqual(self.search(server, "xqzt mushrooms")["unknown_words"], ["xqzt"])
            ranking = [(image["name"], round(image["score"], 6)) for image in answer["images"]]
            remote = ("--server", f"http://127.0.0.1:{server.port}")
            self.assertEqual(self.ranking("mushrooms"), ranking)
            self.assertEqual(self.ranking("mushrooms", *remote), ranking)
            self.assertEqual(self.ranking("3.jpg", *remote), self.ranking("3.jpg"))
            notes = self.run_program("collections", "search", "photos", "xqzt & é", *remote).stderr
            self.assertRegex(notes, r"(?s)Unknown words.*xqzt.*no results")
            for parameters, status in (("text=+", 400), ("text=dog&language=xx", 422)):
                self.assertEqual(server.request("GET", f"{self.address(server)}/search?{parameters}").status, status, parameters)

    def test_names_and_keywords_match_and_follow_changes(self):
        (self.photos / "4.jpg.xmp").write_text(XMP)
        self.add_samples()
        with Keeper(*self.flags) as server:
            address = self.address(server)
            self.assertEqual(self.found(server, "zacarias"), ["4.jpg"])
            server.decide(address, kind="name", group=server.group_of(address, "3.jpg"), text="Opa Wendelin")
            self.assertEqual(self.found(server, "wendelin"), ["3.jpg", "4.jpg", "5.jpg"])
            (self.photos / "Itaúnas").mkdir()
            (self.photos / "0.jpg").rename(self.photos / "Itaúnas" / "quibbleton.jpg")
            server.send_json("POST", address + "/update", {})
            server.wait()
            for text in ("itaunas", "Quibbleton"):
                self.assertEqual(self.found(server, text), ["Itaúnas/quibbleton.jpg"])

    def test_another_model_of_the_collection_is_searched(self):
        self.add_samples()
        with self.serve() as server:
            self.assertEqual(self.found(server, "mushrooms"), ["0.jpg", "1.jpg", "2.jpg"])

    def test_groups_of_another_model_are_named_with_the_default_one(self):
        self.add_samples()
        self.install_siglip()
        for number in (3, 4, 5):
            (self.photos / f"{number}.jpg").unlink()
        table = self.run_program("collections", "regroup", "photos", "--embeddings", SIGLIP, "--describer", "concepts",
                                 "--strategy", "kmeans", "--clusters", "1").stdout
        self.assertRegex(table, r" 3  .*mushrooms")

    def test_a_search_does_not_wait_for_a_writer(self):
        self.write(photos(("red", 3), ("blue", 3)))
        self.run_program("collections", "add", self.photos, "--describer", "none")
        self.install_siglip()
        with Keeper(*self.flags, "--no-jobs") as server, \
                contextlib.closing(sqlite3.connect(self.store / "collections.db", timeout=PATIENCE_S)) as writer:
            writer.execute("BEGIN IMMEDIATE")
            self.assertEqual(self.search(server, "red")["pending"], 6)
            writer.rollback()
            self.assertEqual(self.search(server, "red")["pending"], 6)
            self.assertEqual(writer.execute("SELECT count(*) FROM embedding_queue WHERE priority > 0").fetchone(), (6,))

    def test_candidates_are_pending_until_a_worker_or_the_command_embeds_them(self):
        self.write(photos(("red", 10), ("blue", 60)))
        self.run_program("collections", "add", self.photos, "--describer", "none")
        self.install_siglip()
        shutil.copytree(self.store, self.folder / "copy")
        with Keeper(*self.flags, "--no-jobs") as server:
            self.assertEqual(self.search(server, "red")["pending"], 50)
            with Worker(self.store, "--models-dir", str(self.models), "--model", "efficientnet-lite2"):
                end = time.monotonic() + PATIENCE_S
                while self.search(server, "red")["pending"]:
                    self.assertLess(time.monotonic(), end)
                    time.sleep(0.05)

        self.flags = ("--collections", str(self.folder / "copy"), *self.flags[2:])
        self.ranking("red")
        with Keeper(*self.flags, "--no-jobs") as server:
            self.assertEqual(server.get(self.address(server))["background"]["done"], 50)
            self.assertEqual(self.search(server, "red")["pending"], 0)

    def test_estimates_do_not_replace_rejected_images(self):
        photo = pathlib.Path(support.SAMPLES, "traffic-light-1.jpg").read_bytes()
        for number in range(55):
            (self.photos / f"{number}.jpg").write_bytes(photo + bytes([number]))
        self.run_program("collections", "add", self.photos, "--describer", "none")
        tiny = pathlib.Path(__file__).parents[1] / "data" / "models" / "siglip-tiny"
        subprocess.run([support.PROGRAM, "models", "add", tiny / "model.onnx", "--text", tiny / "text.onnx", "--tokenizer",
                        tiny.parents[1] / "tokenizers" / "siglip.json", "--name", SIGLIP, "--models-dir", self.models],
                       check=True, capture_output=True)
        self.assertEqual(self.ranking("traffic light"), [])  # the random model rejects this photo


if __name__ == "__main__":
    support.main()
