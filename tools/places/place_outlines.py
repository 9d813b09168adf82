# SPDX-License-Identifier: Apache-2.0
"""The outlines of districts, islands, parks and landscapes, for make_places.py. Shapes are in degrees."""
import dataclasses
import enum
import importlib
import itertools
import math
import re
import struct
import zlib
from collections.abc import Iterable, Iterator
from typing import Any

from place_sources import Sources, Town, rows, without_accents

shapely = importlib.import_module("shapely")

KM_PER_DEGREE = 111.195
SHORE_KM = 2  # covers beaches and lakesides, and the error of the map
ISLET_KM2 = 200  # smaller islands are often drawn out of place, and get twice that margin
MISLABELLED_LAKE = 1159116693  # Natural Earth calls Lake Maggiore "Lago di Como"
MAX_DESTINATION_KM2 = 12_000  # a trip to a larger island, such as Honshu, is not named after it
FIRST_OWN_ID = 2_000_000_000  # above the ids of GeoNames and Natural Earth
FEATURE_WORDS = re.compile(r"^Isle of | (Islands?|Archipelago|Desert|Mountains|Peninsula|National Park)$")


class Kind(enum.IntEnum):
    """The values of enum ica_place_kind."""
    TOWN, REGION, COUNTRY, DISTRICT, DESTINATION, LANDSCAPE = range(6)


@dataclasses.dataclass
class Feature:
    id: int
    kind: Kind
    names: list[str]  # English, Portuguese, Spanish, then names that are only searched
    shape: Any


def km_per_degree(shape: Any) -> tuple[float, float]:
    return KM_PER_DEGREE * math.cos(math.radians(shape.centroid.y)), KM_PER_DEGREE


def widened(shape: Any, km: float) -> Any:
    """The shape with a margin, and without detail that is small beside the margin or the shape."""
    scale = km_per_degree(shape)
    flat = shapely.transform(shape, lambda points: points * scale)
    detail = max(km / 4, math.sqrt(flat.area) / 200)
    wide = flat.simplify(detail).buffer(max(km, 2 * detail), quad_segs=3)
    return shapely.transform(wide.simplify(detail / 4), lambda points: points / scale)


def points_of(towns: Iterable[Town]) -> Any:
    return shapely.points([(town.longitude, town.latitude) for town in towns])


def district_shape(district: Town, city: Town, siblings: list[Town]) -> Any:
    """A borough surrounds the districts of its division. Any other is a circle with 10,000 inhabitants per km²."""
    parts = [town for town in siblings if town.divisions == district.divisions != city.divisions]
    if district.feature.startswith("PPLA") and len(parts) > 3:
        return widened(shapely.multipoints(points_of(parts)).convex_hull, 1)
    return widened(points_of([district])[0], min(max(0.0056 * math.sqrt(district.population), 1.5), 5))


def natural_names(record: dict[str, Any]) -> list[str]:
    label = re.sub(r"\bI\.$", "Island", record["name"].title() if record["name"].isupper() else record["name"])
    english, portuguese, spanish = (record[f"name_{language}"] for language in ("en", "pt", "es"))
    short = FEATURE_WORDS.sub("", english)
    if not short or without_accents(short)[:3].lower() not in without_accents(label).lower():  # a few translations are those of another place
        return [label, "", "", english]
    # A word that survives translation can stand alone: "Gobi" can, but "Long" and "North" cannot.
    is_proper = spanish != english and without_accents(short) in without_accents(spanish)
    return [english, portuguese, spanish, label, short if is_proper else ""]


def natural_features(sources: Sources) -> Iterator[Feature]:
    land = shapely.STRtree(shapely.get_parts([shape for _, shape in sources.layer("land")]))
    for record, drawn in sources.layer("geography_regions_polys"):
        if record["featurecla"] in ("Continent", "Dragons-be-here") or not record["name"]:
            continue
        islands = []
        if record["featurecla"].startswith("Island"):  # drawn roughly, to place a label: the coast is more exact
            islands = [part for part in land.geometries[land.query(drawn)]
                       if part.area < 2 * drawn.area and 2 * part.intersection(drawn).area > part.area]
        shape = shapely.multipolygons(islands) if islands else drawn
        km2 = max(shape.area, drawn.area) * math.prod(km_per_degree(shape))
        is_compact = len(islands) == 1 or record["featurecla"] in ("Island", "Gorge")
        kind = Kind.DESTINATION if is_compact and km2 < MAX_DESTINATION_KM2 else Kind.LANDSCAPE
        margin = 2 * SHORE_KM if km2 < ISLET_KM2 else SHORE_KM
        yield Feature(record["ne_id"], kind, natural_names(record), widened(shape, margin))
    for record, shape in sources.layer("lakes"):
        if record["name"] and record["ne_id"] != MISLABELLED_LAKE:
            # The translations lack the word for "lake".
            names = [f"{word} {record[field]}" for word, field in
                     (("Lake", "name_en"), ("Lago", "name_pt"), ("Lago", "name_es")) if record[field]]
            yield Feature(record["ne_id"], Kind.LANDSCAPE, [record["name"], "", "", *names], widened(shape, SHORE_KM))


def listed_features(tsv: bytes) -> Iterator[Feature]:
    for positions, km, english, *others in rows(tsv):
        points = [[float(degrees) for degrees in reversed(pair.split(","))] for pair in positions.split()]
        short = FEATURE_WORDS.sub("", english) if english.endswith("Park") else ""
        portuguese, spanish, *searched = [*others, "", ""]
        yield Feature(FIRST_OWN_ID + zlib.crc32(english.encode()) % 10**8, Kind.DESTINATION,
                      [english, portuguese or short, spanish or short, short, *searched],
                      widened(shapely.multipoints(points).convex_hull, float(km)))


def outline_tables(shapes: dict[int, Any]) -> dict[str, bytes]:
    """`shapes` has the shape for each row of the table of areas. Holes are filled."""
    points = bytearray()
    bands: list[list[bytes]] = [[] for _ in range(180)]
    for area, shape in sorted(shapes.items(), key=lambda item: item[1].area):
        for polygon in shapely.get_parts(shape):
            ring = shapely.get_coordinates(polygon.exterior)[1:].astype("<f4")
            west, south, east, north = polygon.bounds
            for band in bands[max(int(south + 90), 0):int(north + 90) + 1]:
                band.append(struct.pack("<ffIHH", west, east, len(points) // 8, len(ring), area))
            points += ring.tobytes()
    return {"outline_points": bytes(points), "outline_rows": b"".join(itertools.chain(*bands)),
            "outline_bands": struct.pack("<181I", *itertools.accumulate(map(len, bands), initial=0))}
