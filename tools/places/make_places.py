#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Write the gazetteer's tables in data/places; src/domain/places/place_tables.h has their layout.

usage: make_places.py DOWNLOAD_FOLDER

needs: Debian 12, micromamba, babel==2.19.0 numpy==2.4.6 pillow==13.0.0 pyshp==3.2.0 shapely==2.2.0
"""
import argparse
import bisect
import collections
import dataclasses
import functools
import importlib
import itertools
import math
import pathlib
import re
import struct
import sys
import unicodedata
from collections.abc import Iterable, Iterator
from typing import Any

import numpy as np
import place_outlines
from place_outlines import KM_PER_DEGREE, Kind, points_of, shapely
from place_sources import Sources, Town, rows, without_accents

ROOT = pathlib.Path(__file__).resolve().parents[2]
OUT = ROOT / "data" / "places"
BANDS_PER_DEGREE = 8
PIXELS_PER_DEGREE = 64
COAST_PIXELS = 10  # a country includes its coastal waters
MAX_NAME_BYTES = 95
MAX_TABLE_BYTES = 4_000_000
SMALL_COUNTRY = 1_000_000  # inhabitants below which few people know a country's parts by name
METROPOLIS = 500_000  # inhabitants from which a city may lie on both sides of a border
CENTRE_KM = 2.5  # a section this close to a city's centre belongs to it, even across a border
MIN_AGREEMENT = 0.8  # a region is mapped if this share of the towns in its outline belong to it
CITY = 100_000  # inhabitants from which a town absorbs its suburbs
VILLAGE_GAP_KM = 2.5  # a village closer than this to a town may be part of it, and is left out
REGION_WORDS = re.compile(
    r"^(Estado|Distrito|Regi[óã][no]|Prefe[ic]tura|Prov[ií]ncia|Departamento|Condado|Cant[óã][no]|Gobernación|"
    r"(Comunidad|Ciudad) (Autónoma|Foral)) d(el?|[oa]s?) "
    r"| (Prefecture|Province|District|Governorate|Region|County|Department|Municipality)$|-ken$")
DIRECTIONS = re.compile(r"((north|south|east|west)(ern)?|central|cent(re|er)|capital|upper|lower|far|coast| )+")
STROKES = str.maketrans("æðøþđħıłŋœŧ", "adotdhilnot")


@dataclasses.dataclass
class Place:
    id: int
    country: str
    population: int
    names: list[str]  # English, Portuguese, Spanish, then names that are only searched; "" if there is none
    kind: Kind = Kind.TOWN
    is_obscure: bool = False
    shape: Any = None


def fold(text: str) -> str:
    """As ica_text_fold() treats place names, so that the index is sorted the way it is searched."""
    decomposed = "".join(unicodedata.normalize("NFKD", c) for c in text)  # one by one, so marks keep their order
    plain = re.sub("[\u0300-\u036f]", "", decomposed.casefold()).translate(STROKES)
    kept = "".join(c if c.isdecimal() or unicodedata.category(c)[0] in "LM" else " " for c in plain)
    return " ".join(re.findall(r"\d+|[^\d ]+", kept))


def distance_km(a: Town, b: Town) -> float:
    east = (a.longitude - b.longitude) * math.cos(math.radians(a.latitude))
    return math.hypot(east, a.latitude - b.latitude) * KM_PER_DEGREE


def radius_km(town: Town) -> float:
    return min(0.0089 * math.sqrt(town.population), 24)


class TownIndex:
    def __init__(self, towns: Iterable[Town]) -> None:
        self.bands: dict[int, list[tuple[float, int, Town]]] = collections.defaultdict(list)
        for town in sorted(towns, key=lambda t: (t.longitude, t.id)):
            self.bands[band_of(town.latitude)].append((town.longitude, town.id, town))

    def near(self, centre: Town, km: float) -> Iterator[Town]:
        height = km / KM_PER_DEGREE
        width = height / math.cos(math.radians(centre.latitude))
        for number in range(band_of(centre.latitude - height), band_of(centre.latitude + height) + 1):
            band = self.bands[number]
            first, end = (bisect.bisect_left(band, (centre.longitude + side,)) for side in (-width, width))
            yield from (town for _, _, town in band[first:end] if distance_km(centre, town) <= km)


def band_of(latitude: float) -> int:
    return int((float(np.float32(latitude)) + 90) * BANDS_PER_DEGREE)


def territory(town: Town) -> tuple[str, ...]:
    """The area that a city does not extend beyond: its region, or all of a city state."""
    if town.divisions[0] in ("HK", "MO", "SG"):
        return town.divisions[:1]
    return ("PE", "15") if town.divisions == ("PE", "LMA") else town.divisions[:2]  # Lima's districts have this code


def reach_over(city: Town, part: Town) -> float:
    """Within how many of its radii `city` absorbs `part`."""
    if part.population >= city.population or part.feature == "PPLC":
        return 0
    if territory(part) != territory(city):
        return CENTRE_KM / radius_km(city) if part.feature == "PPLX" and city.population >= METROPOLIS else 0
    is_inside = part.divisions[:len(city.divisions)] == city.divisions
    if part.feature == "PPLX":  # "section of a populated place"
        return 3 if is_inside else 1
    if city.population < CITY or part.population * 2.5 > city.population:
        return 0
    if is_inside:
        return 1.6 if len(city.divisions) > 3 else 1.4  # the deeper the division, the likelier a municipality
    is_small = part.population * 10 < city.population
    return min(1.4, 0.6 + 5 / radius_km(city)) if is_small else 0.6


def find_districts(towns: list[Town]) -> dict[int, Town]:
    """The city of each district and suburb, by id."""
    index = TownIndex(towns)
    claims: dict[int, tuple[float, Town]] = {}
    for city in sorted(towns, key=lambda t: (-t.population, t.id)):
        if city.id in claims or city.feature == "PPLX" or city.population < 5000:
            continue
        for part in index.near(city, 3 * radius_km(city)):
            reach = reach_over(city, part) * radius_km(city)
            share = distance_km(city, part) / reach if reach else math.inf
            if share < claims.get(part.id, (1, city))[0]:
                claims[part.id] = (share, city)
    return {number: city for number, (_, city) in claims.items()}


def with_villages(towns: list[Town], villages: list[Town]) -> list[Town]:
    index = TownIndex(towns)
    taken = {town.id for town in towns}
    every = TownIndex(villages)
    for city in towns:
        if city.population >= CITY:
            taken.update(village.id for village in every.near(city, 1.5 * radius_km(city)))
    return towns + [v for v in villages if v.id not in taken and 500 <= v.population < 5000
                    and not any(index.near(v, VILLAGE_GAP_KM))]


class Namer:
    def __init__(self, sources: Sources) -> None:
        self.countries = sources.countries()
        self.regions = sources.regions()
        self.english_regions = sources.english_regions()
        self.catalogue = functools.cache(sources.translations)
        self.babel = importlib.import_module("babel")
        self.corrections = {int(r[0]): r[1:] for r in rows((OUT / "corrections.tsv").read_bytes())}

    def languages(self, country: str) -> list[str]:
        local = [tag.split("-")[0] for tag in self.countries[country]["languages"].split(",")[:3] if tag]
        return ["pt", "es", "en", *local]

    def translated(self, key: str, country: str) -> list[str]:
        return [name if (name := self.catalogue(language).gettext(key)) != key else ""
                for language in self.languages(country)]

    def place(self, kind: Kind, number: int, country: str, population: int, names: list[str]) -> Place:
        fixed = self.corrections.get(number, [])
        shown = [new or old for new, old in itertools.zip_longest(fixed[:3], names[:3])]
        others = [*names, *fixed[3:]]
        return Place(number, country, population, [*shown, *others, *map(without_accents, shown + others)], kind)

    def country(self, code: str) -> Place:
        known = self.countries[code]
        locales = [self.babel.Locale.parse(tag) for tag in ["en", *self.languages(code), "pt_PT"]
                   if self.babel.localedata.exists(tag)]
        names = [locale.territories.get(code, "").replace(" & ", " and ") for locale in locales]
        return self.place(Kind.COUNTRY, known["geonameid"], code, known["population"], [*names, known["name"]])

    def region(self, code: str, towns: list[Town]) -> Place:
        number, local = self.regions[code]
        english, old_code = self.english_regions.get(number, (local, ""))
        names = [english or local, *self.translated(old_code or "?", code[:2]), local]
        if names[3] and english not in names[3]:  # more recent, unless it only adds a title such as "Canton of"
            names = [names[3], *names[1:], english]
        names = [REGION_WORDS.sub("", name) for name in names]
        largest = self.town(max(towns, key=lambda town: town.population))
        if fold(largest.names[0]) == fold(names[0]):  # towns have more translations than regions
            names[:3] = [theirs or ours for theirs, ours in zip(largest.names[:3], names, strict=False)]
        place = self.place(Kind.REGION, number, code[:2], sum(town.population for town in towns), names)
        place.is_obscure = self.is_small(place.country) or bool(DIRECTIONS.fullmatch(fold(place.names[0])))
        return place

    def is_small(self, country: str) -> bool:
        return bool(country and self.countries[country]["population"] < SMALL_COUNTRY)

    def town(self, town: Town) -> Place:
        country = town.divisions[0]
        names = [town.name, *self.translated(str(town.id), country), town.ascii_name]
        return self.place(Kind.TOWN, town.id, country, town.population, names)


def district_places(namer: Namer, towns: list[Town], cities: dict[int, Town]) -> Iterator[Place]:
    districts = collections.defaultdict(list)
    for town in towns:
        if town.id in cities and town.name != cities[town.id].name:
            districts[cities[town.id].id].append(town)
    for siblings in districts.values():
        for town in siblings:
            shape = place_outlines.district_shape(town, cities[town.id], siblings)
            yield dataclasses.replace(namer.town(town), kind=Kind.DISTRICT, shape=shape)


class TownAreas:
    """Tells which regions a shape covers, by the towns in it."""

    def __init__(self, towns: list[Town], codes: list[str]) -> None:
        self.tree = shapely.STRtree(points_of(towns))
        self.codes = codes

    def commonest(self, shape: Any) -> tuple[str, float]:
        """The code of the area with the most towns in the shape, and its share of them."""
        codes = [self.codes[i] for i in sorted(self.tree.query(shape, predicate="contains"))]
        code, count = collections.Counter(codes or [""]).most_common(1)[0]
        return code, count / len(codes) if codes else 0


def feature_places(sources: Sources, namer: Namer, areas: dict[str, Place], covered: TownAreas) -> list[Place]:
    places: dict[int, Place] = {}
    for feature in (*place_outlines.natural_features(sources),
                    *place_outlines.listed_features((OUT / "destinations.tsv").read_bytes())):
        code, _ = covered.commonest(feature.shape)
        for degrees in (0.3, 1, 3):  # without towns of its own, it gets the country of those around it
            code = code or covered.commonest(feature.shape.buffer(degrees))[0][:2]
        place = namer.place(feature.kind, feature.id, code[:2], 0, feature.names)
        taken = {fold(areas[key].names[0]) for key in (code, code[:2]) if key}
        if feature.id < place_outlines.FIRST_OWN_ID and taken & set(map(fold, place.names)):
            continue  # it is already known as a region or a country, like Crete and Cuba
        place.is_obscure = namer.is_small(place.country)
        place.shape = feature.shape.union(places[place.id].shape) if place.id in places else feature.shape
        places[place.id] = place
    return list(places.values())


def check_places(places: list[Place]) -> None:
    problems = [f"{count} places have the id {number}."
                for number, count in collections.Counter(place.id for place in places).items() if count > 1]
    for place in places:
        if (not fold(place.names[0]) or len(place.names[0].encode()) > MAX_NAME_BYTES
                or re.search("[\0-\x1f]", "".join(place.names))):
            problems.append(f"Place {place.id} has an empty, overlong or unprintable name: {place.names}.")
        if place.shape is not None and not place.shape.intersects(shapely.box(-180, -90, 180, 90)):
            problems.append(f"The outline of {place.names[0]} is empty or off the map.")
    if problems:
        sys.exit("\n".join(problems))


def name_tables(places: list[Place | None]) -> tuple[list[int], bytes, bytes]:
    """Each place's offset, the names, and their index."""
    pool = bytearray(b"\0")
    offsets = []
    entries = []
    for number, place in enumerate(places):
        offsets.append(len(pool) if place else 0)
        if not place:
            continue
        keys: set[str] = set()
        position = 0
        for tag, name in enumerate(place.names):
            key = fold(name)
            is_shown = tag == 0 or (tag < 3 and name != place.names[0])
            if key and (is_shown or key not in keys) and len(name.encode()) <= MAX_NAME_BYTES:
                pool += bytes([min(tag, 3)] if tag else []) + name.encode() + b"\0"
                if key not in keys:
                    entries.append((key.encode(), -place.population, number << 8 | position))
                keys.add(key)
                position += 1
    return offsets, bytes(pool) + b"\0", words(entry for _, _, entry in sorted(entries))


def words(numbers: Iterable[int]) -> bytes:
    return b"".join(struct.pack("<I", number) for number in numbers)


def outlines(sources: Sources, towns: list[Town]) -> list[tuple[float, str, list[tuple[float, float]]]]:
    """The area, country code and pixels of each outline, largest first; a hole has no code."""
    shapefile = importlib.import_module("shapefile")
    points = np.array([(town.longitude, town.latitude) for town in towns])
    found = []
    for shape in shapefile.Reader(**sources.borders()).iterShapeRecords():
        for first, end in itertools.pairwise([*shape.shape.parts, len(shape.shape.points)]):
            ring = np.array(shape.shape.points[first:end])
            area = float(np.sum(ring[1:, 0] * ring[:-1, 1] - ring[:-1, 0] * ring[1:, 1])) / 2
            code = shape.record["ISO_A2_EH"].strip("\0") if area > 0 else ""
            code = "" if code == "VA" else code  # much smaller than a pixel: left to its town
            if code in ("FR", "NL", "NO", "NZ", "AU"):  # drawn with territories that have codes of their own
                inside = np.all((points >= ring.min(0)) & (points <= ring.max(0)), axis=1)
                codes = collections.Counter(towns[i].divisions[0] for i in np.flatnonzero(inside))
                code = codes.most_common(1)[0][0] if codes and code not in codes else code
            pixels = (ring + (180, 90)) * PIXELS_PER_DEGREE
            found.append((abs(area), code, [(x, y) for x, y in pixels.tolist()]))
    return sorted(found, key=lambda outline: (-round(outline[0], 6), outline[1]))


def region_spans(sources: Sources, covered: TownAreas) -> dict[int, list[tuple[int, int, str]]]:
    """For each row of the map, the ranges of pixels whose centres lie in a region, with its code."""
    spans = collections.defaultdict(list)
    for _, shape in sources.layer("admin_1_states_provinces_lakes"):
        code, share = covered.commonest(shape)
        if share >= MIN_AGREEMENT:
            pixels = shapely.transform(shape, lambda points: np.add(points, (180, 90)) * PIXELS_PER_DEGREE)
            west, south, east, north = pixels.bounds
            lines = [[(west, y + 0.5), (east, y + 0.5)] for y in range(int(south), int(north) + 1)]
            inside = shapely.get_parts(pixels.intersection(shapely.multilinestrings(lines)))
            for first, y, end, _ in shapely.bounds(inside[~shapely.is_empty(inside)]).tolist():
                spans[int(y)].append((round(first), round(end), code))
    return spans


def border_tables(sources: Sources, towns: list[Town], area_rows: dict[str, int],
                  covered: TownAreas) -> tuple[bytes, bytes]:
    image = importlib.import_module("PIL.Image").new("L", (360 * PIXELS_PER_DEGREE, 180 * PIXELS_PER_DEGREE))
    draw = importlib.import_module("PIL.ImageDraw").Draw(image)
    rings = [(area_rows.get(code, 0), ring) for _, code, ring in outlines(sources, towns)]
    for margin in (COAST_PIXELS, COAST_PIXELS // 2, 2):  # narrower ones last: a strait is split in the middle
        for country, ring in rings:
            for x, y in ring if country else []:
                draw.rectangle((x - margin, y - margin, x + margin, y + margin), country)
    for country, ring in rings:
        draw.polygon(ring, country)
    spans = region_spans(sources, covered)
    runs = []
    for y in range(image.height):
        row = np.frombuffer(image.crop((0, y, image.width, y + 1)).tobytes(), np.uint8).astype(np.uint16)
        for first, end, code in spans[y]:
            span = row[first:end]
            span[span == area_rows[code[:2]]] = area_rows[code]
        starts = np.concatenate(([0], np.flatnonzero(np.diff(row)) + 1))
        runs.append(np.stack((starts, row[starts]), axis=1).astype("<u2"))
    return np.concatenate(runs).tobytes(), words(itertools.accumulate(map(len, runs), initial=0))


def make_tables(sources: Sources) -> dict[str, bytes]:
    namer = Namer(sources)
    towns = sources.towns()
    cities = find_districts(towns)
    villages = sources.villages()
    newer = {village.id: village for village in villages}

    def region_code(town: Town) -> str:
        """The names of regions are as recent as the villages, and some countries have been redivided."""
        return ".".join(newer.get(town.id, town).divisions[:2])

    # The newer list has many more districts. Without division codes, they only get names and extend no city.
    known = {town.id for town in towns}
    additions = [village for village in villages if village.id not in known]
    large = [town for town in towns if town.population >= CITY and town.id not in cities]
    added = {number: city for number, city in find_districts(large + additions).items()
             if number not in known and city.id in known}
    districts = list(district_places(namer, towns + additions, cities | added))

    towns = sorted(with_villages(towns, villages), key=lambda t: (band_of(t.latitude), t.longitude, t.id))
    town_rows = {town.id: row for row, town in enumerate(towns)}
    regions = collections.defaultdict(list)
    for town in towns:
        if town.id not in cities and region_code(town) in namer.regions:
            regions[region_code(town)].append(town)
    areas = {code: namer.country(code) for code in sorted(namer.countries) if code not in ("AN", "CS")}  # dissolved
    areas |= {code: namer.region(code, regions[code]) for code in sorted(regions)}
    area_rows = {code: row for row, code in enumerate(areas, 1)}

    def area_code(town: Town) -> str:
        """A district has the region of its city, unless a border separates them."""
        city = cities.get(town.id, town)
        code = region_code(city if city.divisions[0] == town.divisions[0] else town)
        return code if code in areas else town.divisions[0]

    covered = TownAreas(towns, [area_code(town) for town in towns])
    all_areas = [*areas.values(), *feature_places(sources, namer, areas, covered), *districts]
    places = [None, *all_areas, *(None if town.id in cities else namer.town(town) for town in towns)]
    check_places([place for place in places if place])
    offsets, names, index = name_tables(places)

    def town_row(town: Town, offset: int) -> bytes:
        identity = (0, town_rows[cities[town.id].id]) if town.id in cities else (town.id, offset)
        return struct.pack("<ffIIHH", town.latitude, town.longitude, *identity, area_rows[area_code(town)],
                           round(10 * math.sqrt(town.population)))

    bands = [band_of(town.latitude) for town in towns]
    runs, run_rows = border_tables(sources, towns, area_rows, covered)
    return {
        "town_rows": b"".join(map(town_row, towns, offsets[1 + len(all_areas):])),
        "town_bands": words(bisect.bisect_left(bands, band) for band in range(180 * BANDS_PER_DEGREE + 1)),
        "area_rows": bytes(20) + b"".join(
            struct.pack("<IIIHB?4s", area.id, offset, area.population, area_rows.get(area.country, 0), area.kind,
                        area.is_obscure, area.country.encode())
            for area, offset in zip(all_areas, offsets[1:], strict=False)),
        "border_runs": runs, "border_rows": run_rows, "place_names": names, "name_index": index,
        **place_outlines.outline_tables({row: area.shape for row, area in enumerate(all_areas, 1) if area.shape}),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    tables = make_tables(Sources(parser.parse_args().folder))
    if large := {name: len(table) for name, table in tables.items() if len(table) >= MAX_TABLE_BYTES}:
        sys.exit(f"These tables are not below {MAX_TABLE_BYTES:,} bytes: {large}.")
    for name, table in tables.items():
        (OUT / f"{name}.bin").write_bytes(table)
        print(f"{name}.bin: {len(table):,} bytes")


if __name__ == "__main__":
    main()
