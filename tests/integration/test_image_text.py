# SPDX-License-Identifier: Apache-2.0
"""The text in images, with the real Tesseract. tools/fixtures/draw_texts.sh has the words of the images."""
import json
import os
import pathlib
import re
import subprocess
import time
import urllib.parse

import server as support
from collection_server import (
    PATIENCE_S,
    CollectionTest,
    Keeper,
    local_store_only,
    photos,
)

TEXTS = pathlib.Path(support.HERE, "..", "data", "text")
BALLOON = next(content for name, content in support.samples() if name.startswith("balloon"))


def table(text):
    """What Tesseract writes for lines that are separated by bars."""
    return "".join("4\n" + "".join(f"5\t95\t{word}\n" for word in line.split()) for line in text.split("|"))


class ImageText(CollectionTest):
    def add(self, *names):
        """A name is that of a test image, and may go on after a dash."""
        self.write((f"{name}.png", (TEXTS / f"{name.split('-')[0]}.png").read_bytes() + name.encode()) for name in names)

    def start(self, *flags, **options):
        self.server = Keeper("--collections", str(self.store), *flags, **options)
        self.addCleanup(self.server.__exit__)

    def open(self):
        self.url = self.server.create("Roll", folder=str(self.photos))
        self.server.wait()
        self.numbers = {name[:-4]: number for number, name in self.server.names(self.url).items()}

    def wait(self):
        end = time.monotonic() + PATIENCE_S
        while (state := self.server.get(self.url + "/text"))["done"] < state["total"]:
            self.assertLess(time.monotonic(), end, state)
            time.sleep(0.05)
        return state

    def switch(self, mode):
        return self.server.send_json("PATCH", self.url + "/text", {"mode": mode})

    def lines(self, name, query=""):
        return self.server.request("GET", f"{self.url}/images/{self.numbers[name]}/text{query}").json.get("lines")

    def search(self, text, **parameters):
        """[(image, line)], best first."""
        query = urllib.parse.urlencode({"text": text, "weaker": "false", **parameters})
        return [(hit["name"][:-4], hit.get("line")) for hit in self.server.get(f"{self.url}/search?{query}")["images"]]

    def written(self, text, **parameters):
        return {name for name, line in self.search(text, **parameters) if line}

    def test_words_are_found(self):
        self.add("receipt", "note", "long")
        self.write([("1.jpg", BALLOON)])
        self.start("--default-text", "auto")
        self.open()
        self.assertEqual(self.wait(), {"mode": "auto", "available": True, "done": 4, "total": 4})
        self.assertEqual(self.lines("note"), ["Opening hours of Zumbrota", "Refunds are no problem", "<b>Walk the dog</b>"])
        self.assertEqual(self.lines("1"), [])
        self.assertEqual(self.search("PAO acucar")[0], ("receipt", "Pão de açúcar 2,49"))
        self.assertEqual(self.search("quokka")[0], ("long", "The last word is quokka"))
        self.assertEqual(self.search("balloon")[0], ("1", None))
        self.assertEqual(self.server.get(self.url + "/search?text=zumbrota")["unknown_words"], [])
        for text, wanted in {"refunds opening": {"receipt", "note"}, '"no refunds"': {"receipt"}, '"refunds no"': set(),
                             'refunds -"after opening"': {"note"}, "refunds without Zumbrota": {"receipt"},
                             "refunds' OR words:* & !(NEAR \"": {"receipt", "note"}, "refund*": {"receipt", "note"},
                             "zumbro": {"note"}, "zumb": set(), "zu*": {"note"}, '"zumbro"': set(), "refunds -zumbro": {"receipt", "note"},
                             "refunds -zumbro*": {"receipt"}, "2.49": {"receipt"}, "49.2": set(), "refunds -2,49": {"note"}}.items():
            with self.subTest(text):
                self.assertEqual(self.written(text, weaker="true"), wanted)

        other = self.server.create("Other")
        self.server.send(other, photos(("red", 2)))
        self.server.wait()
        self.assertNotIn("line", json.dumps(self.server.get(other + "/search?text=refunds&weaker=true")))

        self.assertEqual(self.server.decide(self.url, kind="hide", images=[self.numbers["note"]]).status, 200)
        self.assertEqual(self.written("refunds"), {"receipt"})
        self.assertIsNone(self.lines("note"))
        self.assertEqual(len(self.lines("note", "?hidden=true")), 3)

        (self.photos / "receipt.png").write_bytes((TEXTS / "note.png").read_bytes())
        self.assertEqual(self.server.send_json("POST", self.url + "/update", etag=self.server.etag(self.url)).status, 202)
        self.server.wait()
        self.wait()
        self.assertEqual(self.written("fonseca"), set())

        self.assertEqual(self.switch("off").json, {"mode": "off", "available": True, "done": 0, "total": 0})
        self.assertEqual((self.lines("long"), self.written("quokka")), ([], set()))

    def test_stored_text_is_found_by_amounts_starts_and_parts(self):
        """A stand-in for Tesseract tells the images apart by their heights, so no language pack is needed."""
        texts = {"a": "Laptop 1,043.00|Batteries 9.99|Booking QX482913|Reimbursement|東京駅前郵便局|領 収 書",
                 "b": "Coffee 9.50|Butter 2.99|Reimburs|Closed at 10:43", "c": "Kettle 99.9|Total 1 043,00|서울특별시 중구"}
        self.add("note-a", "receipt-b", "long-c")
        tools = self.folder / "tools"
        tools.mkdir()
        cases = "".join(f"if (height == {height}) puts({json.dumps(table(text), ensure_ascii=False)}); else "
                        for height, text in zip((180, 220, 9000), texts.values(), strict=True))
        source = ('#include <stdio.h>\nint main(int n, char **arguments) { int height = 0; if (n > 2 && scanf("P6 %*d %d", &height))'
                  f' while (getchar() != EOF) {{}} {cases} puts("Languages:\\njpn"); }}')
        subprocess.run(["cc", "-x", "c", "-o", tools / "tesseract", "-"], input=source.encode(), check=True)
        self.start("--default-text", "all",
                   environment={"PATH": f"{tools}:{os.environ['PATH']}", "ICA_KEYS": str(self.folder / "keys.json")})
        self.open()
        self.wait()
        for text, wanted in {"9.99": "a", "9,99": "a", "99": "c", "9.5": "b", "1043": "ac", "1.043,00": "ac",
                             "QX4829": "a", "QX482914": "", "駅前": "a", "郵便局": "a", "領収書": "a", "前駅": "", "특별": "c"}.items():
            with self.subTest(text):
                self.assertEqual({name[-1] for name in self.written(text, weaker="true")}, set(wanted))
        self.assertEqual(self.search("reimburs")[:2], [("receipt-b", "Reimburs"), ("note-a", "Reimbursement")])
        self.assertEqual(self.search("郵便")[0], ("note-a", "東京駅前郵便局"))

    @local_store_only
    def test_turned_pages_are_read(self):
        pages = {"whole": "null", "small": "scale=iw*0.7:-1,pad=600:800:40:60:white",
                 "one-line": "crop=iw:46:0:128,scale=iw*1.5:-1,pad=900:600:40:60:white"}
        graphs = {f"{name}-{n}": graph + ",transpose=cclock" * n for name, graph in pages.items() for n in (1, 2, 3)}
        self.write((f"{name}.png", subprocess.check_output(["ffmpeg", "-nostdin", "-v", "error", "-i", TEXTS / "receipt.png", "-vf", graph,
                                                            "-c:v", "png", "-f", "image2pipe", "-"])) for name, graph in graphs.items())
        self.start(*support.SMALL_MODEL, "--default-text", "all")
        self.open()
        self.wait()
        self.assertEqual([name for name in graphs if "No refunds after opening" not in self.lines(name)], [])

    def test_all_reads_what_auto_has_skipped(self):
        """Without tags, which the small model does not give, only its format and name speak for an image."""
        self.write([("1.bmp", (TEXTS / "word.bmp").read_bytes())])
        self.start(*support.SMALL_MODEL, "--default-text", "off")
        self.open()
        self.assertEqual(self.wait()["mode"], "off")
        self.assertEqual([self.switch(mode).status for mode in ("on", "auto")], [422, 200])
        self.assertEqual((self.wait()["done"], self.lines("1")), (1, []))
        self.switch("all")
        self.assertEqual((self.wait()["mode"], self.lines("1")), ("all", ["Zumbrota"]))

    def test_excluded_files_keep_their_text_to_themselves(self):
        self.add("note")
        self.start("--default-text", "auto")
        self.open()
        self.wait()
        self.assertEqual(self.written("zumbrota"), {"note"})
        self.start("--exclude", "note.png", "--no-jobs")
        self.assertEqual(self.server.request("GET", self.url + "/images/1/text").status, 404)
        self.assertEqual(self.written("zumbrota"), set())

    def test_a_brand_tells_a_group_apart_but_no_person(self):
        self.add(*(f"{kind}-{n}" for kind in ("receipt", "note") for n in range(3)))
        self.start("--default-text", "auto")
        self.url = self.server.create("Roll", folder=str(self.photos), settings={"strategy": "kmeans", "clusters": 2})

        def names():
            return " | ".join(group["name"] for group in self.server.get(self.url + "/groups")["groups"])

        end = time.monotonic() + PATIENCE_S
        while ", Lidl" not in names():
            self.assertLess(time.monotonic(), end, names())
            time.sleep(0.05)
        self.assertEqual(re.findall("(?i)lidl|maria|fonseca|zumbrota|49", names()), ["Lidl"])
        self.switch("off")
        self.assertNotIn("Lidl", names())

    @local_store_only
    def test_the_command_line_reads_and_erases(self):
        self.add("note")
        without = {"PATH": str(self.folder)}
        self.assertIn("install tesseract-ocr", self.run_command("add", self.photos, "--read-text", "auto", variables=without).stderr)
        self.command("add", self.photos, "--read-text", "auto")
        self.command("update", "photos", variables=without)
        search = [support.PROGRAM, "collections", "--collections", self.store]
        subprocess.run([*search, "update", "photos"], check=True, capture_output=True)
        search += ["search", "photos", "zumbrota"]
        self.assertIn('note.png  "Opening hours of Zumbrota"\n', subprocess.check_output(search, text=True))
        [hit] = json.loads(subprocess.check_output([*search, "--format", "json"]))["results"]
        self.assertEqual(hit["line"], "Opening hours of Zumbrota")

        def is_stored():
            return any(b"umbrota" in path.read_bytes() for path in self.store.glob("collections.db*"))

        self.assertTrue(is_stored())
        self.command("update", "photos", "--read-text", "off")
        self.assertFalse(is_stored())

    @local_store_only
    def test_without_tesseract_text_stays_off(self):
        self.start(*support.SMALL_MODEL, "--default-text", "auto",
                   environment={"PATH": str(self.folder), "ICA_KEYS": str(self.folder / "keys.json")})
        self.open()
        self.assertEqual(self.wait(), {"mode": "off", "available": False, "done": 0, "total": 0})
        refusal = self.switch("auto")
        self.assertEqual(refusal.status, 409)
        self.assertIn(b"install tesseract-ocr", refusal.body)


if __name__ == "__main__":
    support.main()
