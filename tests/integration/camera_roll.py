# SPDX-License-Identifier: Apache-2.0
"""A small two-year camera roll of JPEG files with dates, cameras and positions, made from samples/.

usage: camera_roll.py FOLDER    writes the roll, and prints what write() returns as JSON
"""
import datetime
import itertools
import json
import os
import pathlib
import struct
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
SAMPLES = HERE.parents[1] / "samples"
KINDS = ("balloon", "clock", "mug", "mushroom", "traffic-light", "candle")
PLACES = {"Berlin": (52.5200, 13.4050), "Lisbon": (38.7139, -9.1394), "Sintra": (38.7980, -9.3880),
          "Rome": (41.8967, 12.4822)}
PHONE = ("Apple", "iPhone 14")
CAMERA = ("FUJIFILM", "X100V")  # has no GPS and records no UTC offset

# Framings that differ enough not to be near-duplicates of one another.
FRAMINGS = ({}, {"width": 400, "height": 520, "degrees": 28, "channel_shift": 1},
            {"zoom": 0.62, "degrees": -24, "shift": 90, "channel_shift": 2})

EVERYDAY = ("2024-01-14 11:20", "2024-01-14 11:42", "2024-03-09 15:05", "2024-03-09 15:31", "2024-04-21 10:12",
            "2024-06-02 17:45", "2024-06-02 18:03", "2024-08-11 13:30", "2024-11-17 14:10", "2024-11-17 14:26",
            "2025-01-19 12:00", "2025-03-08 16:15", "2025-03-08 16:40", "2025-04-06 09:50", "2025-06-15 19:05",
            "2025-08-24 11:11", "2025-08-24 11:37", "2025-10-12 15:20", "2025-11-16 13:45")


def times(days, hours):
    return [f"{day} {hour}" for day in days for hour in hours]


LISBON_DAYS = [f"2025-07-{day}" for day in range(12, 17)]
# (event, town, camera, local times)
EVENTS = (
    ("rome", "Rome", PHONE, times(("2024-09-20", "2024-09-21", "2024-09-22"), ("10:15", "13:40", "18:05"))),
    ("sintra", "Sintra", PHONE, times(["2025-05-03"], ("10:30", "10:55", "11:40", "12:20", "13:35", "14:10", "15:25"))),
    ("lisbon", "Lisbon", PHONE, times(LISBON_DAYS, ("10:05", "14:30", "19:10"))),
    ("lisbon", None, CAMERA, times(LISBON_DAYS, ["12:15"])),
    ("christmas", "Berlin", PHONE, times(["2025-12-24"], ("17:10", "17:45", "18:30", "19:20", "20:05"))
     + times(["2025-12-25"], ("10:40", "12:15", "13:05"))),
)


def local_time(text, town):
    """Summer time is taken to last from April to October."""
    time = datetime.datetime.fromisoformat(text)
    hours = (town in ("Berlin", "Rome")) + (4 <= time.month <= 10)
    return time.replace(tzinfo=datetime.timezone(datetime.timedelta(hours=hours)))


def directory(entries, start):
    """A TIFF directory at offset `start`, with its values. They are texts, offsets or lists of rationals."""
    table, values = b"", b""
    for tag, value in sorted(entries.items()):
        if isinstance(value, str):
            kind, count, data = 2, len(value) + 1, value.encode() + b"\0"
        elif isinstance(value, int):
            kind, count, data = 4, 1, struct.pack("<I", value)
        else:
            kind, count, data = 5, len(value), b"".join(struct.pack("<II", *pair) for pair in value)
        if len(data) > 4:
            offset = start + 6 + 12 * len(entries) + len(values)
            values += data + b"\0" * (len(data) % 2)
            data = struct.pack("<I", offset)
        table += struct.pack("<HHI4s", tag, kind, count, data)
    return struct.pack("<H", len(entries)) + table + b"\0\0\0\0" + values


def with_exif(jpeg, time, camera, position=None, tags=None):
    """`jpeg` with a capture time, its UTC offset if it has one, a (make, model) and a (latitude, longitude)."""
    def sexagesimal(degrees):
        seconds = round(abs(degrees) * 360_000)
        return [(seconds // 360_000, 1), (seconds // 6000 % 60, 1), (seconds % 6000, 100)]

    children = {0x8769: {0x9003: time.strftime("%Y:%m:%d %H:%M:%S"), **(tags or {})}}
    if time.tzinfo:
        children[0x8769][0x9011] = time.isoformat()[-6:]
    if position:
        latitude, longitude = position
        children[0x8825] = {1: "NS"[latitude < 0], 2: sexagesimal(latitude),
                            3: "EW"[longitude < 0], 4: sexagesimal(longitude)}
    root = {0x10F: camera[0], 0x110: camera[1], **dict.fromkeys(children, 0)}
    rest = b""
    for tag, entries in children.items():
        root[tag] = 8 + len(directory(root, 8)) + len(rest)
        rest += directory(entries, root[tag])
    segment = b"Exif\0\0II*\0\x08\0\0\0" + directory(root, 8) + rest
    return jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(segment) + 2) + segment + jpeg[2:]


def mp4(time, duration_s=0, identifier=None):
    """An MP4 file without tracks, whose movie header has this creation time and duration."""
    def box(kind, data):
        return struct.pack(">I", len(data) + 8) + kind + data
    seconds = int((time - datetime.datetime(1904, 1, 1, tzinfo=datetime.UTC)).total_seconds())
    matrix = struct.pack(">9I", 0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x40000000)
    header = struct.pack(">6IH10x36s24xI", 0, seconds, seconds, 1000, 1000 * duration_s, 0x10000, 0x100, matrix, 1)
    keys = box(b"keys", struct.pack(">II", 0, 1) + box(b"mdta", b"com.apple.quicktime.content.identifier"))
    meta = box(b"meta", keys + box(b"ilst", box(b"\0\0\0\1", box(b"data", bytes(8) + identifier)))) if identifier else b""
    return box(b"ftyp", b"isom\0\0\2\0isommp41") + box(b"mdat", b"") + box(b"moov", box(b"mvhd", header) + meta)


class Roll:
    """Writes files into a folder, and records what they are."""

    def __init__(self, folder, reframe):
        self.folder = folder
        self.reframe = reframe
        self.photos = {}
        self.numbers = itertools.count(1001)
        self.unused = [(kind, number, framing) for framing in FRAMINGS for number in range(1, 6) for kind in KINDS]

    def scene(self, kind=None):
        """A sample and a framing that no other photo has."""
        scene = next(scene for scene in self.unused if kind in (None, scene[0]))
        self.unused.remove(scene)
        return scene

    def render(self, scene, grey=None, **changes):
        """`grey` are pixels to use in place of the scene's sample."""
        kind, number, framing = scene
        settings = {"width": 640, "height": 480, "zoom": 1, "degrees": 0, "shift": 0, "channel_shift": 0,
                    "blur": 0, "gain": 1, "sharp_row": -1, **framing, **changes}
        return subprocess.run([self.reframe, *map(str, settings.values())], stdout=subprocess.PIPE, check=True,
                              input=b"G" + grey if grey else (SAMPLES / f"{kind}-{number}.jpg").read_bytes()).stdout

    def save(self, name, data, kind, event=None, taken=None, town=None):
        (self.folder / name).write_bytes(data)
        self.photos[name] = {"kind": kind, "event": event, "taken": taken, "town": town}
        return name

    def shoot(self, when, event, town, camera=PHONE, scene=None, **changes):
        scene = scene or self.scene("candle" if event == "christmas" else None)
        number = next(self.numbers)
        time = local_time(when, town) if town else datetime.datetime.fromisoformat(when)
        position = town and tuple(degrees + (number % 7 - 3) * 0.0005 for degrees in PLACES[town])
        name = f"IMG_{number}.jpg" if camera == PHONE else f"DSCF{number}.jpg"
        data = with_exif(self.render(scene, **changes), time, camera, position)
        return self.save(name, data, scene[0], event, time.isoformat(), town)

    def receive(self, name, event=None, taken=None, **changes):
        """A file without EXIF; only its name may have a date."""
        scene = self.scene()
        return self.save(name, self.render(scene, **changes), scene[0], event, taken)


def fill(roll):
    for event, town, camera, moments in reversed(EVENTS):  # Christmas first, while there are candles left
        for when in moments:
            roll.shoot(when, event, town, camera)
    everyday = [roll.shoot(when, f"home-{when[:10]}", "Berlin") for when in EVERYDAY]
    scene = roll.scene("mushroom")
    burst = [roll.shoot(f"2025-07-13 16:20:0{shot}", "lisbon", "Lisbon", scene=scene, shift=90 + 14 * shot, blur=blur)
             for shot, blur in enumerate((0, 4, 0))]
    original, copy = everyday[2], everyday[2].replace(".jpg", " (1).jpg")
    roll.save(copy, (roll.folder / original).read_bytes(), **roll.photos[original])
    video, filmed = "MOV_2001.mp4", local_time("2025-07-14 15:00", "Lisbon")
    (roll.folder / video).write_bytes(mp4(filmed))
    truth = {
        "burst": burst, "burst_blurred": burst[1], "original": original, "copy": copy, "video": video,
        "blurred": roll.shoot("2024-06-02 18:20", "home-2024-06-02", "Berlin", blur=7),
        "dark": roll.shoot("2024-11-17 14:50", "home-2024-11-17", "Berlin", gain=0.07),
        "black": roll.shoot("2025-03-08 16:55", "home-2025-03-08", "Berlin", gain=0),
        "screenshot": roll.receive("Screenshot_20250714-113000.jpg", "lisbon", "2025-07-14T11:30:00",
                                   width=390, height=844),
        "received": roll.receive("IMG-20250715-WA0003.jpg", "lisbon", "2025-07-15"),
        "undated": roll.receive("scan.jpg"),
    }
    # As after a download from the phone: modification times say nothing about when a file was made.
    downloaded = datetime.datetime(2026, 1, 10, tzinfo=datetime.UTC).timestamp()
    for name in [*roll.photos, video]:
        os.utime(roll.folder / name, (downloaded, downloaded))
    events = {}
    for name, photo in roll.photos.items():
        if photo["event"]:
            events.setdefault(photo["event"], []).append(name)
    return {**truth, "photos": roll.photos, "events": events}


def build_reframe(folder):
    """Compile reframe.c into `folder`, and return the program."""
    reframe = pathlib.Path(folder, "reframe")
    compiler = "cc"
    subprocess.run([compiler, "-O3", HERE / "reframe.c", "-o", reframe, "-ljpeg", "-lm"], check=True)
    return reframe


def write(folder):
    """Write the roll into `folder`, and return which file is what. Files are given by name.

    photos   {name: {kind, event, taken, town}}; `town` is None without GPS, `taken` is in ISO 8601
    events   {event: [names]}: "rome" (20-22 September 2024), "sintra" (3 May 2025), "lisbon" (12-16 July
             2025), "christmas" (24-25 December 2025), and "home-YYYY-MM-DD" for each day in Berlin
    burst    three shots, one second apart, of which `burst_blurred` is blurred
    original, copy, blurred, dark, black, screenshot, received, undated, video: one name each
    """
    folder = pathlib.Path(folder)
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        return fill(Roll(folder, build_reframe(scratch)))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    json.dump(write(sys.argv[1]), sys.stdout, indent=1)
