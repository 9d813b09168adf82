#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Score the groups and names of labelled sets from cached records, beside plain baselines.

usage: scoreboard.py BIN [SET ...] [--effort LEVEL ...] [--no-peers] [--sheets FOLDER]

BIN has image-cluster-ai and record_images, which read each set once, and group_embeddings.
A cell is the score, the number of groups, the share of images whose group's name points to
their class, in brackets the same for the word nearest to each group's mean embedding, the
share under a number or another empty name, and the share in groups that differ only by a number.
The score is the adjusted Rand index; for a single kind, or kinds among unrelated
photos, it is the mean F1 of each kind's best group. "Tree" is the first effort with --themes off.
The peers get both models' embeddings, joined as in the program. No method is given the number of classes.
Each suite ends with its means, and with the first effort's largest loss to each baseline on one set.
Held-out, unseen, field and mixed-unseen run only if named: never tune on them.
In draws of mixed photos, one is placed if at least three photos of its group, and more than half, are
of its broad kind. It is misplaced if at most half are. A SET with a "/" is the folder of a library.
"Into" sorts sets into the names of their classes, and "colours" groups them by colour.
needs: numpy pillow scikit-learn igraph evoc, what bench_library.py needs, and SigLIP in $ICA_MODELS_DIR
"""
import argparse
import base64
import collections
import functools
import importlib
import itertools
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any, NamedTuple

import bench_library
import numpy as np
import numpy.typing as npt
import openvino
import photo_sets
import replay
from PIL import Image, ImageDraw, ImageOps
from replay import DEFAULT_MODEL_DIM, SIGLIP, SIGLIP_DIM
from sklearn.metrics import adjusted_rand_score, silhouette_score
from sklearn.neighbors import kneighbors_graph
from sklearn.preprocessing import normalize
from tokenizers import Tokenizer

sys.path.insert(0, str(photo_sets.ROOT / "tools/training"))
import vocabulary

type Matrix = npt.NDArray[Any]

SUITES = {
    "six": ["flowers102", "cifar100", "logos", "garments", "shoes", "cameratrap"],
    "ten": ["pokemon", "cifar10", "seedlings", "medical", "charts", "steel", "jewellery", "sprites",
            "flowers17", "magnetictiles"],
    "development": ["butterflies", "objects67", "groceries", "aerial", "handsigns", "bloodcells", "dishes3k"],
    "one-subject": ["memes", "fruit-freshness", "solar-panels", "apparel", "paintings", "yoga-poses"],
    "people": ["sports", "actions"],
    "planted": ["planted-1", "planted-2", "planted-3"],
    "held-out": ["materials", "rooms", "waste", "scenes3k"],
    "unseen": ["pokemon80", "tinyimagenet"],
    "field": ["aerial-scenes", "app-icons", "desktop-screenshots", "plankton", "electronic-parts", "chess-pieces",
              "rocks", "solar-cells"],
}
DEFAULT_SETS = ["six", "ten", "development", "one-subject", "people", "planted", "grid", "flickr8k", "uploads",
                "mixed", "into", "colours"]
INTO_SETS = [*SUITES["one-subject"], *SUITES["people"], *SUITES["six"], "cifar10", "charts", "jewellery",
             "objects67", "groceries", "aerial", "clothing", "weather", "styles"]
COLOUR_SETS = [("apparel", "subject,colour"), ("apparel", "colour"), ("garment-colours", "colour")]
COLOURS = ["black", "white", "grey", "red", "orange", "yellow", "green", "blue", "purple", "pink", "brown"]
OTHER = "Other photos"
GRID_SETS = ["flowers102", "butterflies", "objects67", "shoes", "dishes3k"]
GRID_KINDS, GRID_SIZES, WORST_CELLS = (1, 3, 10, 30, 100), (3, 10, 30, 100), 8
PLANTED_KINDS = {"pokemon": 4, "medical": 2, "steel": 2, "charts": 2, "jewellery": 1,
                 "sprites": 2, "flowers17": 2}
PLANTED_SIZE, LIBRARY_SIZE = 15, 592
SIGLIP_TOKENS = 64
CACHE = photo_sets.PHOTOS / "records"
METRIC = photo_sets.ROOT / "data/concepts/siglip-base-patch16-224.metric.tsv"
DEFAULT_MODEL_WEIGHT = 0.63  # as in joined_features.c
NEIGHBOURS, EVOC_COMPONENTS = 10, 4
MIN_NAME_COSINE = 0.5
EMPTY_NAME = re.compile(r"\(\d+\)$|^(other|more|unnamed) |\bpictures?\b")
HANDFUL, HANDFUL_DRAWS = 5, 20
UPLOAD_SIZES, UPLOAD_DRAWS = (20, 60, 150), 10
MIXED_POOLS, MIXED_SIZES, MIXED_DRAWS, COMPANY = ("mixed", "mixed-unseen"), (12, 25, 60), 30, 3
COLUMNS, CELL, TITLE = 8, 64, 16


class Item(NamedTuple):
    file: pathlib.Path
    kind: str  # "" for an unrelated photo
    record: Matrix  # see replay.py


class Group(NamedTuple):
    name: str
    rows: list[int]
    has_empty_name: bool = False


def record_once(programs: pathlib.Path, folder: pathlib.Path, photos: list[pathlib.Path], name: str) -> pathlib.Path:
    """The cached file that has the records of these photos of the folder."""
    file = CACHE / f"{name}.npy"
    if not file.exists():
        CACHE.mkdir(parents=True, exist_ok=True)
        replay.record(programs, folder, photos, file)
    return file


@functools.cache
def load(programs: pathlib.Path, name: str) -> list[Item]:
    photos = photo_sets.load(name)
    file = record_once(programs, photo_sets.folder(name), [photo.file for photo in photos], name)
    return [Item(photo.file, "".join(photo.labels[:1]), row)
            for photo, row in zip(photos, np.load(file), strict=True)]


def by_kind(items: list[Item]) -> list[list[Item]]:
    kinds = collections.defaultdict(list)
    for item in items:
        kinds[item.kind].append(item)
    return list(kinds.values())


def planted(programs: pathlib.Path, seed: str) -> list[Item]:
    rng = random.Random(seed)
    items = rng.sample(load(programs, "flickr8k"), LIBRARY_SIZE)
    for source, count in PLANTED_KINDS.items():
        kinds = [kind for kind in by_kind(load(programs, source)) if len(kind) >= PLANTED_SIZE]
        for kind in rng.sample(kinds, count):
            items += rng.sample(kind, PLANTED_SIZE)
    return items


def grid(programs: pathlib.Path) -> Iterator[tuple[str, list[Item]]]:
    """Every cell for which a set has enough kinds and images."""
    for source, count, size, has_tail in itertools.product(GRID_SETS, GRID_KINDS, GRID_SIZES, (0, 1)):
        name = f"{source}, {count} x {size}" + ", long tail" * has_tail
        rng = random.Random(name)
        kinds = [kind for kind in by_kind(load(programs, source)) if len(kind) >= size]
        if has_tail < count <= len(kinds):
            items = [item for rank, kind in enumerate(rng.sample(kinds, count), 1)
                     for item in rng.sample(kind, max(2, round(size / rank ** (0.7 * has_tail))))]
            yield name, items
            yield f"{name}, unrelated", items + rng.sample(load(programs, "flickr8k"), len(items) // 2)


def run(programs: pathlib.Path, sets: list[list[Item]], effort: str, *options: str) -> list[list[Group]]:
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, f"{number}.npy") for number in range(len(sets))]
        for file, items in zip(files, sets, strict=True):
            np.save(file, np.array([item.record for item in items]))
        return [[Group(re.sub(r" \(\d+\)$", "", name), rows, bool(EMPTY_NAME.search(name))) for _, name, rows in groups]
                for groups in replay.cluster(programs, files, "--effort", effort, *options)]


def leiden(rows: Matrix) -> Matrix:
    """Communities of the graph of shared neighbours, as Scanpy and Seurat find them."""
    igraph: Any = importlib.import_module("igraph")
    near = kneighbors_graph(rows, min(NEIGHBOURS + 1, len(rows)), include_self=True)
    shared = (near @ near.T).multiply(near.maximum(near.T)).tocsr().sorted_indices().tocoo()
    is_edge = shared.row < shared.col
    weights = shared.data[is_edge] / (2 * NEIGHBOURS + 2 - shared.data[is_edge])
    random.seed(0)
    graph = igraph.Graph(len(rows), np.column_stack([shared.row, shared.col])[is_edge].tolist())
    return np.array(graph.community_leiden("modularity", weights.tolist()).membership)


def ward(rows: Matrix) -> Matrix:
    """Ward's tree, cut at the best mean silhouette, into at most one group per eight images."""
    hierarchy: Any = importlib.import_module("scipy.cluster.hierarchy")
    tree, distances = hierarchy.linkage(rows, "ward"), np.maximum(1 - rows @ rows.T, 0)
    np.fill_diagonal(distances, 0)
    counts = np.unique(np.geomspace(2, max(2, len(rows) / 8), 40).round())
    return np.array(max((hierarchy.fcluster(tree, count, "maxclust") for count in counts),
                        key=lambda cut: silhouette_score(distances, cut, metric="precomputed")))


def evoc(rows: Matrix) -> Matrix:
    """Each image that it leaves ungrouped gets a label of its own."""
    if len(rows) <= EVOC_COMPONENTS:  # it refuses so few
        return np.zeros(len(rows), int)
    labels = importlib.import_module("evoc").EVoC(random_state=0).fit_predict(rows)
    return np.where(labels >= 0, labels, -1 - np.arange(len(rows)))


PEERS = {"Leiden": leiden, "Ward": ward, "EVoC": evoc}


def siglip_rows(items: list[Item]) -> Matrix:
    rows = np.array([item.record[-SIGLIP_DIM:] for item in items])
    return np.asarray(rows / np.linalg.norm(rows, axis=1, keepdims=True))


def peer_rows(records: Matrix) -> Matrix:
    """What the peers cluster. They do better with both models' embeddings than with SigLIP's alone."""
    table = [line.split("\t") for line in METRIC.read_text(encoding="utf-8").splitlines() if not line.startswith(("#", "model\t"))]
    weights = np.array([np.frombuffer(base64.b64decode(row[3]), np.int8) * np.float32(row[2]) for row in table])
    siglip = normalize(records[:, -SIGLIP_DIM:]) @ weights.T + np.array([row[1] for row in table], np.float32)
    rows = np.hstack([normalize(siglip), DEFAULT_MODEL_WEIGHT * normalize(records[:, :DEFAULT_MODEL_DIM])])
    rows -= rows.mean(axis=0)
    return np.asarray(normalize(rows, copy=False))


def run_peer(peer: str, items: list[Item]) -> list[Group]:
    labels = PEERS[peer](peer_rows(np.array([item.record for item in items])))
    return [Group("", np.flatnonzero(labels == label).tolist()) for label in set(labels)]


def score(items: list[Item], groups: list[Group]) -> float:
    pairs = [(items[row].kind, number) for number, group in enumerate(groups) for row in group.rows]
    sizes, shared = collections.Counter(item.kind for item in items), collections.Counter(pairs)
    if len(sizes) > 1 and "" not in sizes:
        return float(adjusted_rand_score(*zip(*pairs, strict=True)))
    return float(np.mean([max(2 * shared[kind, number] / (size + len(group.rows))
                              for number, group in enumerate(groups))
                          for kind, size in sizes.items() if kind]))


text_encoder = functools.cache(bench_library.TextEncoder)


@functools.cache
def embed(text: str) -> Matrix:
    return text_encoder().embed(text.replace("_", " "))


def named_share(items: list[Item], groups: list[Group]) -> float:
    kinds = sorted({item.kind for item in items} - {""})
    vectors, n_right = np.array([embed(kind) for kind in kinds]), 0
    for group in groups:
        if group.name and (cosines := vectors @ embed(group.name)).max() >= MIN_NAME_COSINE:
            n_right += sum(items[row].kind == kinds[cosines.argmax()] for row in group.rows)
    return n_right / sum(bool(item.kind) for item in items)


own_words = functools.cache(vocabulary.all_names)


def nearest_words(items: list[Item], groups: list[Group]) -> list[Group]:
    """The plainest namer."""
    words, vectors = own_words()
    rows = siglip_rows(items)
    nearest = (np.array([rows[group.rows].mean(axis=0) for group in groups]) @ vectors.T).argmax(axis=1)
    return [Group(group.name and words[word], group.rows) for group, word in zip(groups, nearest, strict=True)]


@functools.cache
def siglip_text_encoder() -> tuple[Tokenizer, openvino.CompiledModel]:
    folder = pathlib.Path(os.environ["ICA_MODELS_DIR"], SIGLIP)
    return (Tokenizer.from_file(str(folder / "tokenizer.json")),
            openvino.compile_model(folder / "text.int8.onnx", "CPU", {"INFERENCE_PRECISION_HINT": "f32"}))


@functools.cache
def photo_of(phrase: str) -> Matrix:
    tokenizer, model = siglip_text_encoder()
    tokens = tokenizer.encode(f"a photo of {phrase.replace('_', ' ')}").ids + [1] * SIGLIP_TOKENS
    vector = model(np.array([tokens[:SIGLIP_TOKENS]]))[0][0]
    return np.asarray(vector / np.linalg.norm(vector))


def nearest_phrases(items: list[Item], phrases: list[str]) -> Matrix:
    """The plainest classifier: for each image, the index of its nearest phrase."""
    return np.asarray((siglip_rows(items) @ np.array([photo_of(phrase) for phrase in phrases]).T).argmax(axis=1))


def empty_share(groups: list[Group]) -> float:
    return float(np.mean([group.has_empty_name for group in groups for _ in group.rows]))


def namesake_share(groups: list[Group]) -> float:
    counts = collections.Counter(group.name for group in groups)
    return float(np.mean([counts[group.name] > 1 for group in groups for _ in group.rows]))


def draw_sheet(items: list[Item], groups: list[Group], file: pathlib.Path) -> None:
    sheet = Image.new("RGB", (COLUMNS * CELL, len(groups) * (TITLE + CELL)), "white")
    for line, (name, rows, _) in enumerate(groups):
        top = line * (TITLE + CELL)
        ImageDraw.Draw(sheet).text((2, top), f"{len(rows)} {name}", "black", font_size=TITLE - 2)
        for column, row in enumerate(random.Random(1).sample(rows, min(COLUMNS, len(rows)))):
            with Image.open(items[row].file) as image:
                sheet.paste(ImageOps.fit(image.convert("RGB"), (CELL, CELL)),
                            (column * CELL, top + TITLE))
    file.parent.mkdir(parents=True, exist_ok=True)
    sheet.save(file)


def print_row(name: str, cells: Matrix) -> None:
    texts = (f"{value:.3f} ({count:.0f})" + (f" {named:.0%} [{nearest:.0%}] {empty:.0%} {same:.0%}" if named or nearest or empty else "")
             for value, count, named, nearest, empty, same in cells)
    print(f"| {name} | {' | '.join(texts)} |", flush=True)


def largest_loss(losses: dict[str, float]) -> str:
    worst = max(losses, key=lambda name: losses[name])
    return f"{losses[worst]:.3f} ({worst})" if losses[worst] > 0 else "none"


def print_suite(args: argparse.Namespace, suite: str) -> None:
    sets = dict(grid(args.bin)) if suite == "grid" else {
        name: planted(args.bin, name) if name.startswith("planted-") else load(args.bin, name)
        for name in SUITES.get(suite, [suite])}
    results = [run(args.bin, list(sets.values()), effort) for effort in args.effort]
    results.append(run(args.bin, list(sets.values()), args.effort[0], "--themes", "off"))
    results += [[run_peer(peer, items) for items in sets.values()] for peer in args.peers]
    table = {}
    for (name, items), partitions in zip(sets.items(), zip(*results, strict=True), strict=True):
        table[name] = np.array([(score(items, groups), len(groups), named_share(items, groups),
                                 named_share(items, nearest_words(items, groups)), empty_share(groups), namesake_share(groups))
                                for groups in partitions])
        if args.sheets:
            draw_sheet(items, partitions[0], args.sheets / f"{name}.png")
    worst = sorted(table, key=lambda name: table[name][0, 0])[:WORST_CELLS]
    for name in worst if suite == "grid" else table:
        print_row(name, table[name])
    print_row(f"mean of {len(table)}, {suite}", np.mean(list(table.values()), axis=0))
    losses = [f"{baseline} {largest_loss({name: cells[column, 0] - cells[0, 0] for name, cells in table.items()})}"
              for column, baseline in enumerate(["tree", *args.peers], len(args.effort))]
    losses.append(f"nearest word {largest_loss({name: cells[0, 3] - cells[0, 2] for name, cells in table.items()})}")
    print(f"| largest loss, {suite} | {', '.join(losses)} |", flush=True)


def sort_into(args: argparse.Namespace, sets: list[list[Item]], names: list[str]) -> list[tuple[float, float]]:
    """For each set, the accuracy on the images of these classes, and the share of the others that is kept out."""
    scores = []
    for items, groups in zip(sets, run(args.bin, sets, args.effort[0], "--into", "\n".join(names)), strict=True):
        pairs = [(items[row].kind, group.name) for group in groups for row in group.rows]
        scores.append((float(np.mean([kind == name for kind, name in pairs if kind in names])),
                       float(np.mean([name == OTHER for kind, name in pairs if kind not in names] or [False]))))
    return scores


def print_into(args: argparse.Namespace) -> None:
    """In a long tail, the first class keeps all its images, the second half of them, the third a third, and so on."""
    print("| `--into` | accuracy | nearest name | in a long tail | nearest name | among ordinary photos | those kept out "
          "| without every third name | those kept out | in draws of five | nearest name |")
    table = {}
    for name in INTO_SETS:
        items, rng = load(args.bin, name), random.Random(name)
        names = sorted({item.kind for item in items})
        tail = [item for rank, kind in enumerate(rng.sample(by_kind(items), len(names)), 1)
                for item in kind[:max(1, len(kind) // rank)]]
        among = items + rng.sample(load(args.bin, "flickr8k"), len(items) // 2)
        phrases = [f"a {kind}" for kind in names]
        draws = [rng.sample(items, HANDFUL) for _ in range(HANDFUL_DRAWS)]
        nearest = [np.mean(np.array(names)[nearest_phrases(part, phrases)] == [item.kind for item in part])
                   for part in (items, tail, list(itertools.chain(*draws)))]
        whole, in_tail, in_library, *in_draws = sort_into(args, [items, tail, among, *draws], names)
        fewer = sort_into(args, [items], [kind for i, kind in enumerate(names) if i % 3 != 2])[0]
        table[name] = [whole[0], nearest[0], in_tail[0], nearest[1], *in_library, *fewer,
                       np.mean([accuracy for accuracy, _ in in_draws]), nearest[2]]
        print(f"| {name} | {' | '.join(f'{cell:.2f}' for cell in table[name])} |", flush=True)
    print(f"| mean of {len(table)} | {' | '.join(f'{cell:.3f}' for cell in np.mean(list(table.values()), axis=0))} |")
    print(f"| largest loss | {largest_loss({name: row[1] - row[0] for name, row in table.items()})} "
          f"| | {largest_loss({name: row[3] - row[2] for name, row in table.items()})} |")


def print_colours(args: argparse.Namespace) -> None:
    """The program reads the photos, because their pixels count too. A label begins with its colour."""
    print("| `--by` | ARI | the default's groups, and the nearest colour with their name |")
    table = {}
    for name, aspects in COLOUR_SETS:
        items = load(args.bin, name)
        plain: dict[int, int] = {}
        truth = [item.kind if "subject" in aspects else item.kind.split("_")[0] for item in items]
        for number, group in enumerate(run(args.bin, [items], args.effort[0])[0]):
            colours = nearest_phrases([items[row] for row in group.rows], [f"{word} {group.name}" for word in COLOURS])
            plain.update(zip(group.rows, colours + len(COLOURS) * number * ("subject" in aspects), strict=True))
        result = json.loads(subprocess.check_output([args.bin / "image-cluster-ai", "cluster", "-q", "-f", "json", "--by",
                                                     aspects, "--effort", args.effort[0], "-r", photo_sets.folder(name)]))
        found = {file: number for number, group in enumerate(result["clusters"]) for file in group["image_ids"]}
        scores = table[f"{name}, {aspects}"] = [adjusted_rand_score(truth, [found[str(item.file)] for item in items]),
                                                adjusted_rand_score(truth, [plain[row] for row in range(len(items))])]
        print(f"| {name}, {aspects} | {scores[0]:.2f} | {scores[1]:.2f} |", flush=True)
    print(f"| mean of {len(table)} | {' | '.join(f'{cell:.3f}' for cell in np.mean(list(table.values()), axis=0))} |")
    print(f"| largest loss | {largest_loss({name: row[1] - row[0] for name, row in table.items()})} |")


def print_library(args: argparse.Namespace) -> None:
    items, file = load(args.bin, "flickr8k"), CACHE / "captions.npy"
    if not file.exists():
        np.save(file, np.array([embed(text) for text in bench_library.read_captions().values()]))
    queries = {str(row): query for row, query in enumerate(np.load(file))}
    cells = []
    for effort in args.effort:
        groups = [bench_library.Group(name, list(map(str, rows)))
                  for name, rows, _ in run(args.bin, [items], effort)[0]]
        cells.append(f"{bench_library.score(groups, queries, text_encoder())} ({len(groups)})")
    print(f"| flickr8k | {' | '.join(cells)} |")


def print_uploads(args: argparse.Namespace) -> None:
    for size in UPLOAD_SIZES:
        sets = [random.Random(seed).sample(load(args.bin, "flickr8k"), size) for seed in range(UPLOAD_DRAWS)]
        shares = (np.mean([empty_share(groups) for groups in run(args.bin, sets, effort)]) for effort in args.effort)
        print(f"| {size} ordinary photos, empty names | {' | '.join(f'{share:.0%}' for share in shares)} |")


def print_mixed(args: argparse.Namespace, pool: str) -> None:
    for size in MIXED_SIZES:
        sets = [random.Random(f"{size} {seed}").sample(load(args.bin, pool), size) for seed in range(MIXED_DRAWS)]
        cells = []
        for effort in args.effort:
            parts = [(n, len(group.rows)) for items, groups in zip(sets, run(args.bin, sets, effort), strict=True)
                     for group in groups for n in collections.Counter(items[row].kind for row in group.rows).values()]
            placed = sum(n for n, total in parts if n >= COMPANY and 2 * n > total)
            misplaced = sum(n for n, total in parts if 2 * n <= total)
            cells.append(f"{placed / size / MIXED_DRAWS:.2f}, {misplaced / size / MIXED_DRAWS:.2f}")
        print(f"| {size} of {pool}: placed, misplaced | {' | '.join(cells)} |", flush=True)


def print_folder(args: argparse.Namespace, folder: pathlib.Path) -> None:
    """Its records are cached under the folder's name."""
    files = sorted(file for file in folder.rglob("*") if file.suffix.lower() in {".jpg", ".jpeg", ".png", ".webp"})
    rows = np.load(record_once(args.bin, folder, files, folder.name))
    items = [Item(file, "", row) for file, row in zip(files, rows, strict=True)]
    cells = []
    for effort in args.effort:
        groups = run(args.bin, [items], effort)[0]
        alone, paired = (sum(size for group in groups if len(group.rows) == size) / len(items) for size in (1, 2))
        cells.append(f"{alone:.0%}, {paired:.0%}, {empty_share(groups):.0%}")
        if args.sheets:
            draw_sheet(items, groups, args.sheets / f"{folder.name}-{effort}.png")
    print(f"| {folder.name}, {len(items)} images: alone, in pairs, empty names | {' | '.join(cells)} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("sets", nargs="*", default=DEFAULT_SETS, metavar="SET",
                        help=f"a photo set, a folder, or one of the suites {', '.join(SUITES)}, grid, uploads, "
                             "into, colours")
    parser.add_argument("--effort", nargs="+", default=["auto", "normal", "quick"], metavar="LEVEL")
    parser.add_argument("--no-peers", dest="peers", action="store_const", const=[],
                        default=list(PEERS))
    parser.add_argument("--sheets", type=pathlib.Path, metavar="FOLDER")
    args = parser.parse_args()
    print(f"| score (groups) named [nearest word] empty namesakes | {' | '.join([*args.effort, 'tree', *args.peers])} |")
    for suite in args.sets:
        if suite == "flickr8k":
            print_library(args)
        elif suite == "uploads":
            print_uploads(args)
        elif suite == "into":
            print_into(args)
        elif suite == "colours":
            print_colours(args)
        elif suite in MIXED_POOLS:
            print_mixed(args, suite)
        elif "/" in suite:
            print_folder(args, pathlib.Path(suite).resolve())
        else:
            print_suite(args, suite)


if __name__ == "__main__":
    main()
