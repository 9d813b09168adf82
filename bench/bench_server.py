#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Score `--describer openai` on labelled sets, with recorded answers in place of a captioning server.

usage: bench_server.py PROGRAM [SET ...] [--answers FILE] [--requests FOLDER] [--url URL] [--names] [--by | --subject]

An answer belongs to one request, byte for byte, and another processor may find other groups. A request without
an answer goes to FOLDER as ID.jpg and ID.txt, and its set gets no score. Let a vision-language model that sees
nothing else write its reply to ID.json, and run this again: the reply moves into FILE. A set with several sheets
takes several rounds. With --url, a real server answers instead. --by sorts each field set by a phrase that its owner
might type. --subject tells the program what the set shows, and uses no server.
needs: what scoreboard.py needs
"""
import argparse
import base64
import hashlib
import http.server
import json
import pathlib
import subprocess
import tempfile
import threading
from typing import Any

import bench_library
import numpy as np
import photo_sets
from sklearn.metrics import adjusted_rand_score

# The values of --subject and --by. The methods were designed on the first four sets.
FIELD_SETS = {"chess-pieces": ("chess pieces", "which piece it is"), "plankton": ("plankton", "kind of organism"),
              "app-icons": ("icons", "what the icon depicts"), "electronic-parts": ("electronic components", "type of component"),
              "aerial-scenes": ("aerial views", "land use"), "desktop-screenshots": ("screenshots", "which application it is"),
              "rocks": ("rocks", "type of rock"), "solar-cells": ("solar cells", "cell type, and whether it is defective")}
MIN_NAME_COSINE = 0.5


class Replay(http.server.ThreadingHTTPServer):
    def __init__(self, answers: dict[str, str], folder: pathlib.Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.answers, self.folder = answers, folder
        self.asked: list[str] = []

    def answer(self, body: bytes) -> str | None:
        key = hashlib.sha256(body).hexdigest()[:16]
        self.asked.append(key)
        if (reply := self.folder / f"{key}.json").exists():
            self.answers[key] = reply.read_text(encoding="utf-8").strip()
        if key not in self.answers:
            prompt, picture = json.loads(body)["messages"][0]["content"]
            self.folder.mkdir(parents=True, exist_ok=True)
            (self.folder / f"{key}.txt").write_text(prompt["text"], encoding="utf-8")
            (self.folder / f"{key}.jpg").write_bytes(base64.b64decode(picture["image_url"]["url"].partition(",")[2]))
        return self.answers.get(key)


class Handler(http.server.BaseHTTPRequestHandler):
    server: Replay

    def do_POST(self) -> None:
        text = self.server.answer(self.rfile.read(int(self.headers["Content-Length"])))
        body = json.dumps({"choices": [{"finish_reason": "stop", "message": {"content": text}}]}).encode()
        self.send_response(200 if text else 404)  # after 404, the program asks no simpler question
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


def cluster(program: str, name: str, *options: str) -> list[tuple[str, list[str]]]:
    """Each group's name, and its members' classes. The files get neutral names, so that these tell nothing."""
    photos = photo_sets.load(name)
    with tempfile.TemporaryDirectory() as folder:
        for number, photo in enumerate(photos):
            pathlib.Path(folder, f"{number}{photo.file.suffix}").write_bytes(photo.file.read_bytes())
        done = subprocess.run([program, "cluster", "-q", "-f", "json", *options, folder], capture_output=True, text=True, check=False)
    if done.returncode != 0 and "returned 404" not in done.stderr:
        raise SystemExit(done.stderr)
    result = json.loads(done.stdout) if done.returncode == 0 else {"clusters": []}
    return [(group["description"], [photos[int(pathlib.Path(image).stem)].labels[0] for image in group["image_ids"]])
            for group in result["clusters"]]


def score(groups: list[tuple[str, list[str]]], encoder: bench_library.TextEncoder) -> tuple[float, float]:
    """The adjusted Rand index, and the share of images whose group's name points to their class."""
    truth = [label for _, labels in groups for label in labels]
    classes = sorted(set(truth))
    vectors = np.array([encoder.embed(label.replace("_", " ")) for label in classes])
    n_right = 0
    for name, labels in groups:
        cosines = vectors @ encoder.embed(name.partition(" (")[0])
        n_right += labels.count(classes[cosines.argmax()]) if cosines.max() >= MIN_NAME_COSINE else 0
    found = [number for number, (_, labels) in enumerate(groups) for _ in labels]
    return adjusted_rand_score(truth, found), n_right / len(truth)


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("program")
    parser.add_argument("sets", nargs="*", default=list(FIELD_SETS))
    parser.add_argument("--answers", type=pathlib.Path, default=pathlib.Path(__file__).with_name("server-answers.json"))
    parser.add_argument("--requests", type=pathlib.Path, default=photo_sets.ROOT / "build/server-requests")
    parser.add_argument("--url")
    parser.add_argument("--names", action="store_true", help="list the groups")
    parser.add_argument("--by", action="store_true")
    parser.add_argument("--subject", action="store_true")
    args = parser.parse_args()
    replay = Replay(json.loads(args.answers.read_text(encoding="utf-8")) if args.answers.exists() else {}, args.requests)
    threading.Thread(target=replay.serve_forever, daemon=True).start()
    server = ("--describer", "openai", "--openai-timeout", "900",
              "--openai-url", args.url or f"http://127.0.0.1:{replay.server_port}")
    encoder = bench_library.TextEncoder()
    rows = []
    print("set: groups, ARI, named by default -> with the options; requests")
    for name in args.sets:
        replay.asked.clear()
        options = (("--subject", FIELD_SETS[name][0]) if args.subject else
                   (*server, "--by", FIELD_SETS[name][1]) if args.by else server)
        before, after = cluster(args.program, name), cluster(args.program, name, *options)
        if missing := set(replay.asked) - replay.answers.keys():
            print(f"{name}: {len(missing)} unanswered in {args.requests}", flush=True)
            continue
        rows.append((len(before), *score(before, encoder), len(after), *score(after, encoder), len(replay.asked)))
        print("{}: {} {:.2f} {:.2f} -> {} {:.2f} {:.2f}; {}".format(name, *rows[-1]), flush=True)
        for text, labels in after if args.names else ():
            commonest = max(labels, key=labels.count)
            print(f"    {text}: {labels.count(commonest)} of {len(labels)} are {commonest}")
    if rows:
        print("mean: {:.0f} {:.3f} {:.3f} -> {:.0f} {:.3f} {:.3f}; {:.1f}".format(*np.mean(rows, 0)))
    args.answers.write_text(json.dumps(replay.answers, indent=1, sort_keys=True, ensure_ascii=False) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
