# SPDX-License-Identifier: Apache-2.0
"""The fields `preview` and `group_sizes` of POST /v1/cluster."""
import http.client
import json
import random
import unittest
from collections.abc import Iterator
from typing import Any

import server as support
from server import Server, form_of_parts, part
from slow_describer import SlowDescriber

PHOTOS = [(name, content) for name, content in support.samples() if name.startswith(("clock", "mug"))]


class Preview(unittest.TestCase):
    def setUp(self) -> None:
        self.slow = SlowDescriber(self)
        self.server = Server(*self.slow.flags)
        self.addCleanup(self.server.__exit__)

    def post(self, files: list[tuple[str, bytes]], accept: str, **fields: str) -> http.client.HTTPResponse:
        body, content_type = form_of_parts([*(part(f'name="{name}"', value.encode()) for name, value in fields.items()),
                                            *(part(f'name="files"; filename="{name}"', data) for name, data in files)])
        connection = self.server.connect()
        self.addCleanup(connection.close)
        connection.request("POST", "/v1/cluster", body, {"Content-Type": content_type, "Accept": accept})
        response: http.client.HTTPResponse = connection.getresponse()
        return response

    def events(self, **fields: str) -> Iterator[tuple[str, Any]]:
        """All events except progress."""
        name = ""
        for line in self.post(PHOTOS, "text/event-stream", **fields):
            field, _, value = line.decode().strip().partition(": ")
            name = value if field == "event" else name
            if field == "data" and (data := json.loads(value)) and name != "progress":
                yield name, data

    def test_the_groups_come_before_their_names(self) -> None:
        self.slow.answers.clear()
        events = self.events(describer="openai", clusters="2", preview="true", thumbnails="all")
        name, preview = next(events)
        self.assertEqual((name, preview["describer"]), ("preview", "concepts"))
        self.slow.answers.set()
        [(name, result)] = events
        self.assertEqual((name, result["describer"], result["images"]), ("result", "openai", preview["images"]))
        for quick, final in zip(preview["clusters"], result["clusters"], strict=True):
            self.assertEqual(quick["image_ids"], final["image_ids"])
            self.assertRegex(quick["description"], "clock|mug|cup")
            self.assertRegex(final["description"], self.slow.PREFIX)

    def test_there_is_no_preview_unasked_or_in_vain(self) -> None:
        self.slow.answers.set()
        for fields in ({"describer": "openai", "clusters": "2"}, {"describer": "openai", "preview": "true"},
                       {"describer": "concepts", "preview": "true"}):
            self.assertEqual([name for name, _ in self.events(**fields)], ["result"])
        self.assertEqual(json.load(self.post(PHOTOS, "*/*", describer="openai", preview="true"))["describer"], "openai")

    def test_given_groups_are_described(self) -> None:
        files = [("bad.jpg", b"no image"), *PHOTOS]
        answer = json.load(self.post(files, "*/*", group_sizes="4,2,5"))
        self.assertCountEqual([sorted(cluster["image_ids"]) for cluster in answer["clusters"]],
                              [[name for name, _ in some] for some in (PHOTOS[:3], PHOTOS[3:5], PHOTOS[5:])])
        self.assertEqual(len({cluster["description"] for cluster in answer["clusters"]} - {""}), 3)

    def test_sizes_are_taken_only_if_they_fit(self) -> None:
        draw = random.Random(32)
        texts = ["1,1", "2", "", ",", "2,", "0,2", "1, 1", "-1,3", "3", "9" * 30, ",".join("1" * 801)]
        texts += ["".join(draw.choices("0112,,-x", k=draw.randint(1, 4))) for _ in range(60)]
        files = [(name, support.test_image("colour.png")) for name in ("a.png", "b.png")]
        for text in texts:
            sizes = [int(size) if size.isdigit() else 0 for size in text.split(",")]
            answer = json.load(self.post(files, "*/*", group_sizes=text))
            with self.subTest(text):
                if all(sizes) and sum(sizes) == len(files):
                    self.assertEqual(len(answer["clusters"]), len(sizes))
                elif text:
                    self.assertEqual((answer["status"], answer["field"]), (422, "group_sizes"))


if __name__ == "__main__":
    support.main()
