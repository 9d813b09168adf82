#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Trains the classifiers for blur and exposure, and writes src/domain/quality/fault_weights.c.

usage: fit_quality.py LARGE_PHOTOS

It plants faults (bench/planted_faults.py) in the tuning photos of the photo sets, and in crops of the JPEG
files in LARGE_PHOTOS: usr/share/backgrounds of Debian's lomiri-wallpapers-16.04 and -20.04. The features come
from the program's own C code. Needs cc, numpy, scipy, scikit-learn and Pillow, and about four minutes.
"""
import argparse
import ctypes
import io
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import NamedTuple

import numpy as np
import numpy.typing as npt
from PIL import Image
from sklearn.neural_network import MLPClassifier

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))
import planted_faults as planted

SOURCES = ("domain/quality/measurements", "domain/quality/luma_plane", "domain/quality/focus", "domain/quality/tones",
           "base/scratch", "base/memory", "base/error", "base/text", "base/status")
FOCUS, TONES = slice(0, 30), slice(30, 54)  # parts of struct ica_quality_measurements, which has fewer than 64 doubles
CROPS = 10  # per large photo
N_CLOUDS = 120
TEMPERATURE = 3  # keeps the scores of clear cases apart


class Classifier(NamedTuple):
    flag: str
    features: slice
    n_hidden: int
    certainty: float  # the probability from which it flags; chosen by cross-validation for few false alarms


CLASSIFIERS = (Classifier("blurred", FOCUS, 16, 0.75), Classifier("dark", TONES, 6, 0.8),
               Classifier("overexposed", TONES, 14, 0.8))


class Pixels(ctypes.Structure):
    _fields_ = (("samples", ctypes.c_char_p), ("width", ctypes.c_uint32), ("height", ctypes.c_uint32), ("layout", ctypes.c_int))


def measure(library: ctypes.CDLL, photo: Image.Image) -> npt.NDArray[np.float64]:
    out = np.zeros(64)
    if library.ica_quality_measure(ctypes.byref(Pixels(photo.tobytes(), *photo.size, 3)), ctypes.c_void_p(out.ctypes.data), None):
        raise MemoryError
    return out


def clouds(rng: planted.Random) -> Image.Image:
    """Fractal noise: soft by nature, but with detail at every scale. Few free photos show only sky."""
    frequencies = np.hypot(np.fft.fftfreq(224)[:, None], np.fft.rfftfreq(320) * rng.uniform(1, 1.6)) + 0.004
    field = np.fft.irfft2(np.fft.rfft2(rng.standard_normal((224, 320))) * frequencies ** -rng.uniform(1.5, 1.9))
    cover = np.tanh((field - field.mean()) / field.std() * rng.uniform(0.4, 1.5)) / 2 + 0.5
    sky = rng.uniform(30, 150) * np.array([1, 1.1, rng.uniform(1.1, 1.6)])
    picture = Image.fromarray((sky + cover[..., None] * (rng.uniform(170, 245) - sky)).astype(np.uint8))
    return Image.open(io.BytesIO(planted.jpeg(picture, rng)))


def photos(large: pathlib.Path, rng: planted.Random) -> Iterator[Image.Image]:
    for path in planted.split_photos()[0]:
        yield planted.open_small(path)
    for _ in range(N_CLOUDS):
        yield clouds(rng)
    for path in sorted(large.glob("*.jpg")):
        photo = Image.open(path).convert("RGB").reduce(2)
        for _ in range(CROPS):
            share, scale = rng.uniform(0.45, 1), rng.uniform(390, 560) / min(photo.size)
            x, y = rng.uniform(0, 1 - share, 2) * photo.size
            yield photo.resize((round(photo.width * scale), round(photo.height * scale)),
                               box=(x, y, x + share * photo.width, y + share * photo.height))


def examples(photo: Image.Image, rng: planted.Random) -> Iterator[tuple[str, Image.Image]]:
    """The photo and some versions of it, each with its flag or ""."""
    def changed(kinds: dict[str, planted.Change], source: Image.Image) -> Image.Image:
        change = kinds[rng.choice([kind for kind in kinds if kind not in planted.HELD_OUT_KINDS])]
        return Image.open(io.BytesIO(planted.jpeg(change(source, rng), rng)))

    yield "", photo
    for _ in range(0 if planted.can_have(photo, "overexposed") else 6):  # the hardest cases, of which there are few
        left, top, right, bottom = rng.uniform(0, 0.15, 4) * (2 * photo.size)
        yield "", photo.crop((left, top, photo.width - right, photo.height - bottom))
    for flag, share in (("dark", 0.4), ("overexposed", 0.8)):
        if rng.random() < share and planted.can_have(photo, flag):
            yield flag, changed(planted.FAULTS[flag], photo)
    lookalike = changed(planted.LOOKALIKES, photo)
    yield "", lookalike
    yield "blurred", changed(planted.FAULTS["blurred"], lookalike if rng.random() < 0.25 else photo)


def numbers(values: npt.NDArray[np.float64]) -> str:
    return ", ".join(f"{value:.5g}" for value in values)


def fit(classifier: Classifier, rows: npt.NDArray[np.float64], flags: list[str]) -> str:
    """As C. The scaling of the features and the threshold are folded into the weights."""
    features = rows[:, classifier.features]
    mean, deviation = features.mean(axis=0), features.std(axis=0)
    network = MLPClassifier((classifier.n_hidden,), activation="tanh", solver="lbfgs", alpha=3, max_iter=400, random_state=0)
    network.fit((features - mean) / deviation, np.array(flags) == classifier.flag)
    weights = network.coefs_[0].T / deviation
    units = np.column_stack([network.coefs_[1] / TEMPERATURE, network.intercepts_[0] - weights @ mean, weights])
    bias = (network.intercepts_[1][0] - np.log(classifier.certainty / (1 - classifier.certainty))) / TEMPERATURE
    lines = "".join(f"    {numbers(unit)},\n" for unit in units)
    return (f"static const double {classifier.flag}[] = {{\n{lines}}};\n"
            f"const struct ica_fault_classifier ica_{classifier.flag}_classifier =\n"
            f"    {{{features.shape[1]}, {classifier.n_hidden}, {bias:.5g}, {classifier.flag}}};\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("large", type=pathlib.Path)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["cc", "-O3", "-shared", "-fPIC", "-D_GNU_SOURCE", f"-I{ROOT}/src", "-o", f"{folder}/measure.so",
                        *(f"{ROOT}/src/{name}.c" for name in SOURCES), "-lm"], check=True)
        library = ctypes.CDLL(f"{folder}/measure.so")
    rng = np.random.default_rng(1)
    measured = [(flag, measure(library, example)) for photo in photos(arguments.large, rng)
                for flag, example in examples(photo, rng)]
    rows, flags = np.array([row for _, row in measured]), [flag for flag, _ in measured]
    (ROOT / "src/domain/quality/fault_weights.c").write_text(
        "/* SPDX-License-Identifier: Apache-2.0 */\n/* Written by tools/training/fit_quality.py. */\n"
        '#include "domain/quality/fault_classifier.h"\n\n/* clang-format off */\n'
        + "\n".join(fit(classifier, rows, flags) for classifier in CLASSIFIERS) + "/* clang-format on */\n")


if __name__ == "__main__":
    main()
