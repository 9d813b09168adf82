# SPDX-License-Identifier: Apache-2.0
"""Plants faults in photos, and makes faultless images that resemble them. Needs numpy, scipy and Pillow.

bench_quality.py measures on these, and tools/training/fit_quality.py learns from them. Blur and exposure act on linear
light; sensor noise and JPEG compression follow. Lengths count in pixels of a picture whose shorter side is at
most VIEW, so a 12 MP photo gets as much visible blur as a small one.
"""
import io
import math
import pathlib
import zlib
from collections.abc import Callable

import numpy as np
import numpy.typing as npt
import photo_sets
from PIL import Image, ImageDraw
from scipy import signal

type Array = npt.NDArray[np.float32]
type Random = np.random.Generator
Change = Callable[[Image.Image, Random], Image.Image]

VIEW = 384
SMALL_SIDE = 288
GAMMA = 2.2
LINEAR = ((np.arange(256) / 255) ** GAMMA).astype(np.float32)


def split_photos() -> tuple[list[pathlib.Path], list[pathlib.Path]]:
    """Photos to tune on: three quarters of the freely licensed ones. And all others, which are held out."""
    tuning: list[pathlib.Path] = []
    held_out: list[pathlib.Path] = []
    for photo in photo_sets.load("concepts", "everyday", "objects", "clothing"):
        # Changing this key would move photos that the shipped weights have seen into the held-out part.
        key = str(photo.file.relative_to(photo_sets.PHOTOS).with_suffix(".jpg")).replace(" ", "_")
        (tuning if photo.is_free and zlib.crc32(key.encode()) % 4 else held_out).append(photo.file)
    return tuning, held_out


def open_small(path: pathlib.Path) -> Image.Image:
    """Large originals are reduced, so that any softness of their own disappears."""
    photo = Image.open(path)
    if min(photo.size) > 1.5 * SMALL_SIDE:
        longer = SMALL_SIDE * max(photo.size) // min(photo.size)
        photo.thumbnail((longer, longer), Image.Resampling.LANCZOS)
    return Image.alpha_composite(Image.new("RGBA", photo.size, "white"), photo.convert("RGBA")).convert("RGB")


def to_light(photo: Image.Image) -> Array:
    return LINEAR[np.asarray(photo)]


def develop(light: Array, rng: Random, max_noise: float) -> Image.Image:
    """Gamma, then noise of up to `max_noise` steps."""
    values = 255 * np.clip(light, 0, 1) ** np.float32(1 / GAMMA)
    values += np.float32(max_noise * rng.random() ** 2) * rng.standard_normal(values.shape, dtype=np.float32)
    return Image.fromarray(np.clip(values + 0.5, 0, 255).astype(np.uint8))


def jpeg(photo: Image.Image, rng: Random) -> bytes:
    file = io.BytesIO()
    photo.save(file, "JPEG", quality=int(rng.integers(60, 96)))
    return file.getvalue()


def between(rng: Random, low: float, high: float) -> float:
    """Log-uniform, so that mild faults are the most frequent."""
    return math.exp(rng.uniform(math.log(low), math.log(high)))


# ---- Blur ----

def radii(reach: float) -> Array:
    axis = np.arange(-math.ceil(reach), math.ceil(reach) + 1, dtype=np.float32)
    return np.asarray(np.hypot(axis[:, None], axis[None, :]), dtype=np.float32)


def trace(turns: npt.ArrayLike, length: float, rng: Random) -> Array:
    """The kernel of a camera that moves `length` pixels, turning by the given angles on the way."""
    steps = np.exp(1j * (rng.uniform(0, math.pi) + np.cumsum(turns)))
    path = np.cumsum(steps) * length / len(steps)
    path -= path.mean()
    reach = math.ceil(np.abs(path).max()) + 1
    axis = np.arange(-reach, reach + 1)[:, None]
    return np.asarray(np.clip(1 - abs(axis - path.imag), 0, 1) @ np.clip(1 - abs(axis - path.real), 0, 1).T, np.float32)


def gaussian(unit: float, rng: Random) -> Array:
    sigma = unit * between(rng, 1.4, 6)
    return np.asarray(np.exp(-0.5 * (radii(3 * sigma) / sigma) ** 2), dtype=np.float32)


def defocus(unit: float, rng: Random) -> Array:
    radius = unit * between(rng, 2.8, 12)
    return np.asarray(np.clip(radius + 0.5 - radii(radius + 1), 0, 1), dtype=np.float32)


def motion(unit: float, rng: Random) -> Array:
    return trace(np.zeros(400), unit * between(rng, 7, 30), rng)


def shake(unit: float, rng: Random) -> Array:
    return trace(rng.normal(0, 0.07, 400), unit * between(rng, 9, 35), rng)


def box(unit: float, rng: Random) -> Array:
    side = round(unit * between(rng, 5, 18))
    return np.ones((side, side), np.float32)


def arc(unit: float, rng: Random) -> Array:
    return trace(np.full(400, rng.uniform(1.5, 4) / 400), unit * between(rng, 10, 35), rng)


def convolve(light: Array, kernel: Array) -> Array:
    before, after = len(kernel) // 2, (len(kernel) - 1) // 2
    padded = np.pad(light, ((before, after), (before, after), (0, 0)), mode="reflect")
    return np.asarray(signal.fftconvolve(padded, (kernel / kernel.sum())[..., None], "valid", axes=(0, 1)), np.float32)


def unit_of(photo: Image.Image) -> float:
    return max(1.0, float(min(photo.size)) / VIEW)


def blur_by(kernel: Callable[[float, Random], Array]) -> Change:
    return lambda photo, rng: develop(convolve(to_light(photo), kernel(unit_of(photo), rng)), rng, 6)


# ---- Exposure ----

def can_have(photo: Image.Image, flag: str) -> bool:
    """A drawing, a page or a cut-out on white has no exposure that could be too high."""
    return flag != "overexposed" or float(np.mean(np.asarray(photo)[::4, ::4].min(axis=2) > 240)) < 0.2


def underexposure(photo: Image.Image, rng: Random) -> Image.Image:
    """3.3 to 7 stops too dark. What the photo clipped was brighter than white."""
    light = to_light(photo)
    light *= 1 + np.float32(rng.uniform(0, 2)) * np.clip(10 * light - 9, 0, 1)
    return develop(light * np.float32(2 ** -rng.uniform(3.3, 7)), rng, 4)


def overexposure(photo: Image.Image, rng: Random) -> Image.Image:
    """2.5 to 4.5 stops too bright, and more for a dark photo, which would merely be corrected."""
    light = to_light(photo)
    correction = max(1.0, 0.15 / max(float(np.median(light[::4, ::4])), 1e-3))
    return develop(light * np.float32(correction * 2 ** rng.uniform(2.5, 4.5)), rng, 1)


def glare(photo: Image.Image, rng: Random) -> Image.Image:
    """Overexposure with stray light, under a tone curve that rolls off before it clips."""
    light = to_light(photo)
    light = (light / max(float(light.mean()), 1e-3) + np.float32(rng.uniform(0, 0.15))) * np.float32(between(rng, 2.5, 8))
    return develop(1.03 * (1 - np.exp(-light)), rng, 1)


def dimming(photo: Image.Image, rng: Random) -> Image.Image:
    """As an editor's brightness slider does it: on the encoded values."""
    gain = rng.uniform(0.12, 0.28)
    return photo.point(lambda value: round(value * gain))


def washing_out(photo: Image.Image, rng: Random) -> Image.Image:
    gain, offset = rng.uniform(1.3, 1.8), rng.uniform(90, 130)
    return photo.point(lambda value: min(255, round(value * gain + offset)))


# ---- Blank, tiny, narrow ----

def one_colour(photo: Image.Image, rng: Random) -> Image.Image:
    colour = (np.zeros(3), np.ones(3), rng.random(3))[rng.integers(3)]
    return develop(np.full((photo.height, photo.width, 3), colour, np.float32), rng, 5)


def pocket_shot(photo: Image.Image, rng: Random) -> Image.Image:
    """A faint, reddish glow under noise."""
    glow = Image.fromarray(rng.integers(0, rng.integers(8, 50), (2, 3), dtype=np.uint8))
    light = to_light(glow.resize(photo.size, Image.Resampling.BICUBIC).convert("RGB"))
    return develop(light * np.array([1, 0.4, 0.3], np.float32), rng, 8)


def noise(photo: Image.Image, rng: Random) -> Image.Image:
    shape = (photo.height, photo.width, 3)[:rng.integers(2, 4)]
    return Image.fromarray(rng.integers(0, 256, shape, dtype=np.uint8)).convert("RGB")


def thumbnail(photo: Image.Image, rng: Random) -> Image.Image:
    scale = between(rng, 16, 100) / max(photo.size)
    return photo.resize((max(1, round(photo.width * scale)), max(1, round(photo.height * scale))))


def banner(photo: Image.Image, rng: Random) -> Image.Image:
    ratio = between(rng, 5, 12)
    width = min(photo.width, 900)
    return photo.resize((width, round(width / ratio)), box=(0, photo.height / 3, photo.width, photo.height * 2 / 3))


# ---- No faults ----

def subject_mask(photo: Image.Image, rng: Random, share: float) -> Image.Image:
    """An ellipse near the centre that covers `share` of the photo."""
    mask = Image.new("L", (2 * photo.width, 2 * photo.height))
    x, y = rng.uniform(0.35, 0.65, 2) * mask.size
    a, b = math.sqrt(share / math.pi) * np.array(mask.size)
    ImageDraw.Draw(mask).ellipse((x - a, y - b, x + a, y + b), fill=255)
    return mask.reduce(2)


def soft_background(photo: Image.Image, rng: Random) -> Image.Image:
    background = develop(convolve(to_light(photo), defocus(1.5 * unit_of(photo), rng)), rng, 2)
    return Image.composite(photo, background, subject_mask(photo, rng, between(rng, 0.06, 0.35)))


def on_white(photo: Image.Image, rng: Random) -> Image.Image:
    white = Image.new("RGB", photo.size, (int(rng.choice((255, 255, 250, 244))),) * 3)
    return Image.composite(photo, white, subject_mask(photo, rng, between(rng, 0.08, 0.5)))


def lit_at_night(photo: Image.Image, rng: Random) -> Image.Image:
    """A small bright subject in the dark, like the moon or a candle."""
    light = to_light(photo)
    lit = develop(light * 1.5 + 0.25, rng, 2)
    night = develop(light * np.float32(2 ** -rng.uniform(6, 12)), rng, 3)
    return Image.composite(lit, night, subject_mask(photo, rng, between(rng, 0.005, 0.1)))


def low_light(photo: Image.Image, rng: Random) -> Image.Image:
    return develop(to_light(photo) * np.float32(2 ** -rng.uniform(0.5, 1.7)), rng, 6)


def enlarged(photo: Image.Image, rng: Random) -> Image.Image:
    scale = max(1.0, rng.uniform(300, 448) / min(photo.size))
    return photo.resize((round(photo.width * scale), round(photo.height * scale)), Image.Resampling.BICUBIC)


# The kinds of each flag. Nothing was tuned on those of HELD_OUT_KINDS.
FAULTS: dict[str, dict[str, Change]] = {
    "blurred": {kernel.__name__: blur_by(kernel) for kernel in (gaussian, defocus, motion, shake, box, arc)},
    "dark": {"underexposure": underexposure, "dimming": dimming},
    "overexposed": {"overexposure": overexposure, "glare": glare, "washing_out": washing_out},
    "blank": {"one_colour": one_colour, "pocket_shot": pocket_shot, "noise": noise},
    "tiny": {"thumbnail": thumbnail},
    "odd_aspect_ratio": {"banner": banner},
}
HELD_OUT_KINDS = ("box", "arc", "dimming", "washing_out")
LOOKALIKES: dict[str, Change] = {change.__name__: change
                                 for change in (soft_background, on_white, lit_at_night, low_light, enlarged)}
