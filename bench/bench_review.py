#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Plays a user who labels a set by answering the review's questions, through the API.

    bench_review.py PROGRAM --store STORE [--wrong 0.05]
    bench_review.py PROGRAM --speed PHOTO
    bench_review.py PROGRAM --crowd PHOTO

STORE has a collection per set, whose subfolders are the true classes; add them with `--effort best`. The user first names
each found group after its typical image, even where that takes more than the share, and then answers 1 % of the images at
a time. Every image shown counts as an answer. With --speed, 20,000 generated vectors are sorted into 100 classes.
With --crowd, eight users ask for the questions about 100,000 at once.
"""
import argparse
import concurrent.futures
import json
import os
import random
import shutil
import statistics
import tempfile
import time
from typing import Any

import bench_collections
from bench_collections import Client, timed
from bench_http import Server
from measure import MB, machine

SHARES = (0.1, 0.2)
N_IMAGES, N_CLASSES = 20_000, 100
N_CROWD_IMAGES, N_REVIEWERS = 100_000, 8


class Reviewer:
    """The classes of one collection, which start as its first grouping's groups."""

    def __init__(self, server: Server, collection: str) -> None:
        self.client, self.path = Client(server), f"/v1/collections/{collection}"
        made = self.post("groupings", settings={"classes_from": 1})
        self.grouping = made["id"]
        while self.client.ask("GET", f"/v1/jobs/{made['job']['id']}")[0]["state"] in ("waiting", "running"):
            time.sleep(0.1)

    def post(self, path: str, **body: object) -> Any:
        return self.client.ask("POST", f"{self.path}/{path}", json.dumps(body).encode(), If_Match="*", Content_Type="application/json")[0]

    def get(self, path: str, query: str = "") -> Any:
        return self.client.ask("GET", f"{self.path}/{path}?grouping={self.grouping}{query}")[0]

    def gather(self, **body: object) -> Any:
        return self.post("decisions", kind="gather", grouping=self.grouping, **body)

    def images(self) -> list[Any]:
        page = self.get("images", "&limit=1000")
        images: list[Any] = page["images"]
        while page["next"]:
            page = self.get("images", f"&limit=1000&cursor={page['next']}")
            images += page["images"]
        return images


def play(user: Reviewer, wrong: float) -> None:
    """Print the accuracy after each share of answers. The user errs only after naming the groups."""
    truth = {image["id"]: os.path.dirname(image["name"]) for image in user.images()}
    rng = random.Random(1)
    ids: dict[str, int] = {}
    first = user.get("review", f"&limit={len(user.get('review')['classes'])}")["questions"]
    for question in first:
        group = ids.setdefault(truth[question["image"]], question["group"])
        if group != question["group"]:
            user.gather(group=group, groups=[question["group"]], follow=False)
        user.gather(group=group, images=[question["image"]], follow=question is first[-1])
    n_answers = len(first)
    for share in SHARES:
        while (n := min(max(2, len(truth) // 100), round(share * len(truth)) - n_answers)) > 0:
            questions = user.get("review", f"&limit={n}")["questions"]
            for question in questions:
                n_answers += 1
                label = truth[question["image"]]
                if int(n_answers * wrong) > int((n_answers - 1) * wrong):
                    label = rng.choice(sorted(set(ids) - {label}))
                target: dict[str, object] = {"group": ids[label]} if label in ids else {"into": "new", "text": label}
                ids[label] = user.gather(images=[question["image"]], follow=question is questions[-1], **target)["group"]
        n_errors = sum(image["group"] != ids.get(truth[image["id"]], -1) for image in user.images())
        print(f"{n_answers:5} answers: {1 - n_errors / len(truth):.3f}, {n_errors} errors, estimated {user.get('review')['errors_left']};", end="")


def measure_speed(program: str, folder: str, photo: str) -> None:
    bench_collections.GROUP = N_IMAGES // N_CLASSES
    collection = bench_collections.make_store(program, folder, photo)
    bench_collections.fill_store(folder, collection, N_IMAGES, 0)
    with bench_collections.serve(program, folder) as server:
        user = Reviewer(server, collection)
        questions = user.get("review", "&limit=1000")["questions"]

        def answer(rank: int, follow: bool) -> None:
            question = questions.pop()
            user.gather(images=[question["image"]], group=question["likely"][rank]["group"], follow=follow)

        stored = [timed(lambda: answer(0, False)) for _ in range(900)]
        followed, asked = zip(*((timed(lambda: answer(1, True)), timed(lambda: user.get("review"))) for _ in range(10)), strict=True)
        print(f"{machine()}\nmedians: an answer {statistics.median(stored):.3f} s, with its followers {statistics.median(followed):.2f} s,"
              f" new questions {statistics.median(asked):.2f} s; memory {user.client.memory() / MB:.0f} MB")


def measure_crowd(program: str, folder: str, photo: str) -> None:
    bench_collections.GROUP = N_CROWD_IMAGES // N_CLASSES
    collection = bench_collections.make_store(program, folder, photo)
    bench_collections.fill_store(folder, collection, N_CROWD_IMAGES, 0)
    with bench_collections.serve(program, folder) as server:
        grouping = Reviewer(server, collection).grouping
    with bench_collections.serve(program, folder) as server, concurrent.futures.ThreadPoolExecutor(N_REVIEWERS) as threads:
        path = f"/v1/collections/{collection}/review?grouping={grouping}"
        reviews = [threads.submit(timed, lambda: Client(server).ask("GET", path)) for _ in range(N_REVIEWERS)]
        reader, reads = Client(server), []
        while concurrent.futures.wait(reviews, timeout=0.1).not_done:
            reads.append(timed(lambda: reader.ask("GET", "/v1/collections")))
        print(f"{machine()}\nthe last of {N_REVIEWERS} reviews {max(review.result() for review in reviews):.1f} s,"
              f" the slowest other read {max(reads):.2f} s; peak memory {reader.memory('VmHWM') / MB:.0f} MB")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--store")
    source.add_argument("--speed", metavar="PHOTO")
    source.add_argument("--crowd", metavar="PHOTO")
    parser.add_argument("--models-dir", help="a folder with SigLIP")
    parser.add_argument("--wrong", type=float, default=0, help="the share of wrong answers")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        if args.speed or args.crowd:
            (measure_speed if args.speed else measure_crowd)(args.program, folder, args.speed or args.crowd)
            return
        shutil.copytree(args.store, folder, dirs_exist_ok=True)
        with Server(args.program, folder, "--collections", folder, "--models-dir", args.models_dir or folder, "--default-text", "off") as server:
            for collection in Client(server).ask("GET", "/v1/collections")[0]["collections"]:
                print(f"{collection['name']:12}", end="")
                play(Reviewer(server, collection["id"]), args.wrong)
                print(flush=True)


if __name__ == "__main__":
    main()
