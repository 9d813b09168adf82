# SPDX-License-Identifier: Apache-2.0
"""Videos in runs and collections, with the system's ffmpeg. The clips are made from samples/."""
import contextlib
import datetime
import json
import os
import pathlib
import shutil
import struct
import subprocess
import time
from unittest import mock

import face_models
import server as support
from camera_roll import PHONE, with_exif
from collection_server import PATIENCE_S, CollectionTest, Keeper
from test_derived_results import metric

SAMPLES = pathlib.Path(support.SAMPLES)
FACES = pathlib.Path(support.HERE, "..", "data", "faces")
ONE_KEY_FRAME = ("-g", "1000", "-sc_threshold", "0")


def ffmpeg(*arguments, stdin=None):
    return subprocess.run(["ffmpeg", "-v", "error", "-y", *map(str, arguments)], input=stdin, check=True,
                          stdout=subprocess.PIPE).stdout


def film(path, scenes, *options, seconds=2, size="320:240"):
    """A clip that shows each scene, a sample's name, a photo's path or "black", for `seconds`."""
    inputs, filters = [], ""
    for i, scene in enumerate(scenes):
        photo = scene if isinstance(scene, pathlib.Path) else SAMPLES / f"{scene}.jpg"
        source = ("-f", "lavfi", "-i", "color=black:r=5") if scene == "black" else ("-r", 5, "-i", photo)
        inputs += source
        filters += (f"[{i}]scale={size}:force_original_aspect_ratio=decrease,pad={size}:-1:-1,setsar=1,"
                    f"format=yuv420p,loop=-1:1,trim=duration={seconds}[v{i}];")  # each photo is decoded once
    filters += "".join(f"[v{i}]" for i in range(len(scenes))) + f"concat=n={len(scenes)}"
    ffmpeg(*inputs, "-filter_complex", filters, "-g", 5, "-preset", "superfast", *options, path)
    return path


def box(kind, content):
    return struct.pack(">I4s", 8 + len(content), kind) + content


def avchd(path, packs, padding=0):
    """A transport stream whose first picture has these packs of AVCHD's user data, after `padding` bytes."""
    plain = film(path.with_suffix(".h264"), ["mug-1"], "-bf", 0, "-bsf:v", "filter_units=remove_types=6", seconds=1)
    stream = plain.read_bytes()
    data = bytes.fromhex("17ee8c60f84d11d98cd60800200c9a66") + b"MDPM\2" + bytes.fromhex(packs)
    messages = b"".join(b"\5" + bytes([len(part)]) + part for part in (b"x" * (16 + padding), data))
    at = stream.index(b"\0\0\1\x65")
    plain.write_bytes(stream[:at] + b"\0\0\1\6" + messages.replace(b"\0\0\1", b"\0\0\3\1") + b"\x80" + stream[at:])
    ffmpeg("-r", 5, "-i", plain, "-c", "copy", "-bsf:v", "setts=ts=N/5/TB", "-f", "mpegts", "-mpegts_m2ts_mode", 1, path)
    plain.unlink()


def mean_colour(jpeg, part="null"):
    return tuple(ffmpeg("-i", "-", "-vf", f"{part},scale=1:1:flags=area", "-pix_fmt", "rgb24", "-f", "rawvideo", "-",
                        stdin=jpeg))


class Videos(CollectionTest):
    def setUp(self):
        super().setUp()
        self.running = contextlib.ExitStack()
        self.addCleanup(self.running.close)

    def open(self, server=None):
        self.server = self.running.enter_context(server or self.serve())
        self.url = self.server.create("Roll", folder=str(self.photos))
        return self.images()

    def images(self):
        self.server.wait()
        return {image["name"]: image for image in self.server.get(self.url + "/images")["images"]}

    def update(self):
        self.server.send_json("POST", self.url + "/update", {})
        return self.images()

    def fetch(self, image, part, **headers):
        return self.server.request("GET", f"{self.url}/images/{image['id']}/{part}", None, headers)

    def cluster(self, *flags, **variables):
        return subprocess.run([support.PROGRAM, "cluster", self.photos, "-f", "json", *support.SMALL_MODEL, *flags],
                              capture_output=True, text=True, check=False, env={**os.environ, **variables})

    def test_cluster_takes_videos_only_with_the_flag(self):
        film(self.photos / "clip.mp4", ["mug-1"])
        taken = datetime.datetime.fromisoformat("2024-05-01T10:20:30+00:00")
        for n, video in (1, "IMG_1.MOV"), (2, "IMG_2_HEVC.MOV"):
            film(self.photos / video, [f"clock-{n}"], "-metadata", f"creation_time={taken.isoformat()}")
            self.write([(f"IMG_{n}.JPG", with_exif((SAMPLES / f"clock-{n}.jpg").read_bytes(), taken, PHONE))])

        def durations(*flags):
            images = json.loads(self.cluster(*flags).stdout)["images"]
            return {os.path.basename(image["id"]): image.get("duration") for image in images}
        photos = {"IMG_1.JPG": None, "IMG_2.JPG": None}
        self.assertEqual(durations(), photos)
        self.assertEqual(durations("--videos", "--copy-to", self.folder / "out"), {**photos, "clip.mp4": 2})
        self.assertEqual(sorted(path.name for path in (self.folder / "out").glob("*/*")),
                         sorted(os.listdir(self.photos)))
        missing = self.cluster("--videos", PATH="/nowhere")
        self.assertNotEqual(missing.returncode, 0)
        self.assertIn("apt install ffmpeg", missing.stderr)

    def test_containers_dates_and_places(self):
        utc = ("-metadata", "creation_time=2024-05-01T10:20:30Z")
        film(self.photos / "apple.mov", ["mug-1"], *utc, "-movflags", "use_metadata_tags",
             "-metadata", "com.apple.quicktime.creationdate=2024-05-01T11:20:30+0100",
             "-metadata", "com.apple.quicktime.location.ISO6709=+38.7223-009.1393+012.000/")
        film(self.photos / "android.mp4", ["mug-2"], *utc, "-metadata", "location=-34.6037-058.3816/")
        film(self.photos / "VID_20240501_072011.mp4", ["mug-3"], *utc)
        others = ["a.avi", "b.mkv", "c.mts", "d.wmv", "e.flv", "f.ogv", "g.mpg", "-i 'odd' %d.webm"]
        for name in others:
            film(self.photos / name, ["clock-1"], "-r", 25, seconds=1)
        with mock.patch.dict(os.environ, TZ="JST-9"):
            images = self.open()
        self.assertEqual({name: image["problem"] for name, image in images.items() if image["problem"]}, {})
        self.assertEqual({name: image["taken_at"] for name, image in images.items()},
                         {"apple.mov": "2024-05-01T11:20:30", "android.mp4": "2024-05-01T19:20:30",
                          "VID_20240501_072011.mp4": "2024-05-01T07:20:11", **dict.fromkeys(others)})
        self.assertEqual([images[name]["place"]["country_code"] for name in ("apple.mov", "android.mp4")], ["PT", "AR"])

    def test_camcorder_files_are_read_and_their_namesakes_ignored(self):
        kinds = {"a.MOD": ("-f", "vob"), "b.TOD": ("-f", "mpegts", "-mpegts_m2ts_mode", 1), "c.dv": ("-s", "720x576"),
                 "d.mpe": ("-f", "mpeg"), "e.3gpp": ("-f", "3gp", "-c:v", "mpeg4")}
        for name, options in kinds.items():
            film(self.photos / name, ["mug-1"], "-r", 25, *options, seconds=0.4)
        self.write([("song.MOD", b"song".ljust(1080, b"\0") + b"M.K."), ("go.mod", b"module a\n"),
                    ("types.mts", b"export {};\n"), ("a.THM", (SAMPLES / "mug-1.jpg").read_bytes())])
        self.write([("photo.MOV", (SAMPLES / "mug-2.jpg").read_bytes())])
        self.assertEqual({name: (image["problem"], "duration" in image) for name, image in self.open().items()},
                         dict.fromkeys(kinds, (None, True)) | {"photo.MOV": (None, False)})
        result = json.loads(self.cluster().stdout)
        self.assertEqual(([os.path.basename(image["id"]) for image in result["images"]],
                          len(result["skipped"]), result["errors"]), (["photo.MOV"], len(kinds), []))

    def test_camcorder_dates(self):
        local, utc = "2011-07-16T14:30:15", ("-metadata", "creation_time=2011-07-16T05:30:15Z")
        converted = ("-metadata", "creation_time=2024-01-05T09:00:00Z")

        def clip(name, *options):
            return film(self.photos / name, ["clock-1"], "-r", 25, *options, seconds=0.4)
        avchd(self.photos / "split.MTS", "1802201107 1916143015", padding=60)
        avchd(self.photos / "midnight.MTS", "1802201107 1916000001")
        dv = clip("tape.dv", "-s", "720x576", "-metadata", f"creation_time={local}Z")
        ffmpeg("-i", dv, "-c", "copy", self.photos / "tape.avi")
        clip("header.wmv", *utc)
        clip("header.avi", "-metadata", "date=2011-07-16 14:30:15")
        clip("cine.mp4", "-metadata", "creation_time=1987-07-16T05:30:15Z")
        clip("unset.mp4", "-metadata", "creation_time=1980-01-06T00:10:00Z")
        xmp = box(b"uuid", bytes.fromhex("be7acfcb97a942e89c71999491e3afac") +
                  f"<exif:DateTimeOriginal>{local}</exif:DateTimeOriginal>".encode())
        movie = clip("xmp.mp4", *converted).read_bytes()
        at = movie.rindex(b"moov")
        self.write([("xmp.mp4", movie + xmp),
                    ("user-data.mp4", movie[:at - 4] + box(b"moov", movie[at + 4:movie.rindex(b"udta") - 4] +
                                                           box(b"udta", box(b"date", local.encode()))))])
        clip("thm.MPG")
        clip("moi.MOD", "-f", "vob")
        self.write([("moi.MOI", struct.pack(">2sIH4BH", b"V6", 14, 2011, 7, 16, 14, 30, 15000)),
                    ("other.THM", with_exif((SAMPLES / "clock-1.jpg").read_bytes(),
                                            datetime.datetime.fromisoformat(local + "+09:00"), PHONE))])
        shutil.copy(self.photos / "other.THM", self.photos / "late.THM")
        expected = {path.name: local for path in self.photos.iterdir() if path.suffix != ".MOI"}
        expected |= {"cine.mp4": "1987-07-16T14:30:15", "midnight.MTS": "2011-07-16T00:00:01", "unset.mp4": None}
        with mock.patch.dict(os.environ, TZ="JST-9"):
            images = self.open()
        self.assertEqual({name: image["taken_at"] for name, image in images.items()}, expected | {"thm.MPG": None})
        (self.photos / "other.THM").rename(self.photos / "thm.THM")
        clip("late.MPG", "-q", 9)
        del expected["other.THM"]
        expected["late.MPG"] = expected.pop("late.THM")
        self.assertEqual({name: image["taken_at"] for name, image in self.update().items()}, expected)

    def test_a_video_with_one_key_frame_is_seen_to_its_end(self):
        for name, options in ("one.mp4", ONE_KEY_FRAME), ("many.mp4", ()):
            film(self.photos / name, ["clock-1", "mug-1", "candle-1", "mushroom-1"], "-preset", "ultrafast", *options,
                 size="1280:720")
        frames = {name: self.fetch(image, "frames").body for name, image in self.open().items()}
        for i in range(4):
            one, many = (mean_colour(frames[name], f"crop=iw:ih/4:0:{i}*ih/4") for name in ("one.mp4", "many.mp4"))
            self.assertLess(max(abs(a - b) for a, b in zip(one, many)), 4, i)

    def test_the_cover_is_upright_in_colour_and_not_the_black_opening(self):
        plain = film(self.photos / "plain.mp4", ["balloon-1"])
        film(self.photos / "late.mp4", ["black", "balloon-1", "balloon-1"], *ONE_KEY_FRAME, size="1280:960")
        turned = bytearray(plain.read_bytes())
        matrix = turned.index(b"tkhd") + 44  # a quarter turn clockwise, as phones write it
        turned[matrix:matrix + 20] = bytes.fromhex("00000000 00010000 00000000 ffff0000 00000000")
        (self.photos / "turned.mp4").write_bytes(turned)
        ffmpeg("-i", plain, "-vf", "zscale=tin=bt709:min=bt709:pin=bt709:t=smpte2084:m=bt2020nc:p=bt2020:npl=200",
               "-color_trc", "smpte2084", "-color_primaries", "bt2020", "-colorspace", "bt2020nc", self.photos / "hdr.mp4")
        images = self.open()
        covers = {name: self.fetch(image, "preview").body for name, image in images.items()}

        def gap(a, b):
            return max(abs(x - y) for x, y in zip(a, b, strict=True))
        colour = mean_colour(covers["plain.mp4"])
        self.assertLess(gap(mean_colour(covers["late.mp4"]), colour), 5)
        unmapped = ffmpeg("-i", self.photos / "hdr.mp4", "-frames:v", 1, "-f", "mjpeg", "-")
        self.assertLess(gap(mean_colour(covers["hdr.mp4"]), colour), gap(mean_colour(unmapped), colour))
        self.assertEqual((images["turned.mp4"]["width"], images["turned.mp4"]["height"]), (240, 320))
        self.assertLess(gap(mean_colour(covers["turned.mp4"], "crop=iw/3:ih:2*iw/3:0"),
                            mean_colour(covers["plain.mp4"], "crop=iw:ih/3:0:0")), 5)

    def test_ranges_and_the_gate(self):
        clip = film(self.photos / "clip.mp4", ["mug-1", "clock-1"])
        content = clip.read_bytes()
        video = self.open()["clip.mp4"]
        whole = self.fetch(video, "original")
        self.assertEqual((whole.body, whole.headers["Content-Type"]), (content, "video/mp4"))
        part = self.fetch(video, "original", Range="bytes=10-19", **{"If-Range": whole.headers["ETag"]})
        self.assertEqual((part.status, part.body, part.headers["Content-Range"]),
                         (206, content[10:20], f"bytes 10-19/{len(content)}"))
        self.assertEqual(self.fetch(video, "original", Range="bytes=10-19", **{"If-Range": '"other"'}).body, content)
        self.assertEqual(self.fetch(video, "original", Range=f"bytes={len(content)}-").status, 416)
        self.assertEqual(self.fetch(video, "frames").body[:2], b"\xff\xd8")

        parts = ("original", "frames", "preview")
        self.assertEqual(self.server.decide(self.url, kind="hide", group=video["group"]).status, 200)
        self.assertEqual([self.fetch(video, part).status for part in (*parts, "moment?text=mug")], [404] * 4)
        self.assertEqual([self.fetch(video, part + "?hidden=true").status for part in parts], [200] * 3)
        clip.unlink()
        clip.symlink_to(film(self.folder / "private.mp4", ["candle-1"]))
        self.assertEqual([self.fetch(video, part + "?hidden=true").status for part in parts], [404] * 3)

    def test_videos_can_be_left_out_and_need_ffmpeg(self):
        film(self.photos / "clip.mp4", ["mug-1"])
        shutil.copy(SAMPLES / "mug-2.jpg", self.photos)
        added = self.run_command("add", self.photos, variables={"PATH": "/nowhere"})
        self.assertEqual(added.returncode, 0, added.stderr)
        self.assertIn("apt install ffmpeg", added.stderr)
        self.assertNotIn("clip.mp4", self.command("show", "photos"))
        self.command("update", "photos")
        self.command("update", "photos", variables={"PATH": "/nowhere"})  # keeps what it cannot read

        self.server = self.running.enter_context(self.serve())
        self.url = "/v1/collections/" + self.server.get("/v1/collections")["collections"][0]["id"]
        number = self.images()["clip.mp4"]["id"]
        self.assertEqual(self.server.send_json("PATCH", self.url, {"videos": False}, "*").status, 200)
        self.assertEqual(list(self.images()), ["mug-2.jpg"])
        self.assertEqual(self.server.get(self.url)["videos"], {"enabled": False, "available": True, "skipped": 1})
        self.assertIn("--videos", self.run_command("update", "photos").stderr)
        self.command("update", "photos", "--videos")
        (self.photos / "clip.mp4").rename(self.photos / "renamed.mp4")
        self.assertEqual(self.update()["renamed.mp4"]["id"], number)
        self.assertEqual(self.server.get(self.url)["videos"]["skipped"], 0)

    def test_interlaced_videos_have_no_combs(self):
        ffmpeg("-f", "lavfi", "-i", "color=s=64x64:r=50:d=0.4,geq=lum='if(lt(mod(X+8*N,64),32),235,16)':cb=128:cr=128",
               "-vf", "interlace=lowpass=0", "-flags", "+ilme+ildct", "-q:v", 2, "-c:v", "mpeg2video", self.photos / "a.mpg")
        video = self.open()["a.mpg"]
        for part in "clip", "preview":
            with self.subTest(part):
                grey = ffmpeg("-i", "-", "-pix_fmt", "gray", "-f", "rawvideo", "-", stdin=self.fetch(video, part).body)
                n_combed = sum(abs(above - below) > 100 for above, below in zip(grey, grey[64:]))
                self.assertLess(n_combed / len(grey), 0.05)

    def test_conversions_block_no_other_request_and_end_with_their_client(self):
        film(self.photos / "a.mp4", ["mug-1"])
        tool = self.folder / "ffmpeg"  # Its output keeps the time limit from ending a conversion.
        tool.write_text('#!/bin/bash\nwhile [[ "$*" = *libx264* ]]; do ((++n % 10000)) || echo; done\n'
                        f'exec {shutil.which("ffmpeg")} "$@"\n')
        tool.chmod(0o755)
        with mock.patch.dict(os.environ, PATH=f"{self.folder}:{os.environ['PATH']}"):
            video = self.open()["a.mp4"]
        with contextlib.ExitStack() as clients:
            for _ in range(5):
                client = clients.enter_context(contextlib.closing(self.server.connect()))
                client.request("GET", f"{self.url}/images/{video['id']}/clip")
            self.wait_for(lambda: metric(self.server, 'requests_waiting{queue="clips"}') == 3)
            self.assertEqual(self.server.request("GET", self.url + "/duplicates").status, 200)
            self.assertEqual(self.fetch(video, "frames").status, 200)
        self.wait_for(lambda: metric(self.server, "requests_active") == 1)

    def test_a_bad_video_affects_no_other(self):
        good = film(self.photos / "good.mp4", ["mug-1", "clock-1"] * 2, "-movflags", "faststart").read_bytes()
        unindexed = film(self.folder / "whole.mp4", ["mug-2"]).read_bytes()
        self.write([("half.mp4", good[:len(good) // 2]), ("no-index.mp4", unindexed[:len(unindexed) // 2]),
                    ("empty.mov", b""), ("stalls.mp4", good + b"\0"),
                    ("playlist.mp4", f"ffconcat version 1.0\nfile {self.folder}/whole.mp4\n".encode())])
        ffmpeg("-f", "lavfi", "-i", "sine=d=1", self.photos / "sound.mp4")
        tools = self.folder / "bin"
        tools.mkdir()
        (tools / "ffmpeg").write_text(f'#!/bin/sh\n[ /dev/stdin -ef "{self.photos}/stalls.mp4" ] && exec /bin/sleep 600\n'
                                      f'exec {shutil.which("ffmpeg")} "$@"\n')
        (tools / "ffmpeg").chmod(0o755)
        result = json.loads(self.cluster("--videos", PATH=f"{tools}:{os.environ['PATH']}").stdout)
        self.assertEqual(sorted(os.path.basename(image["id"]) for image in result["images"]), ["good.mp4", "half.mp4"])
        reasons = {os.path.basename(error["file"]): error["reason"] for error in result["errors"]}
        for name, words in {"no-index.mp4": "damaged", "empty.mov": "video format", "playlist.mp4": "video format",
                            "sound.mp4": "no picture", "stalls.mp4": "too long"}.items():
            self.assertIn(words, reasons[name])

    def test_copies_agree_throughout_and_are_certain_only_by_their_bytes(self):
        scenes = ["black", "mug-1", "clock-1", "candle-1"]
        padding = (4 << 20).to_bytes(4, "big") + b"free" + bytes((4 << 20) - 8)
        content = film(self.folder / "original.mp4", scenes).read_bytes() + padding
        differs = bytearray(content)
        differs[-100_000] = 1  # between the parts that the fingerprint reads
        self.write([("a.mp4", content), ("a copy.mp4", content), ("a edited.mp4", differs)])
        film(self.photos / "smaller.mp4", scenes, size="256:192")
        film(self.photos / "longer.mp4", scenes, seconds=3)
        film(self.photos / "other ending.mp4", [*scenes[:3], "balloon-1"])
        self.command("add", self.photos)

        def paths(verb, *options):
            return {row["path"] for row in json.loads(self.command(verb, "photos", *options, "-f", "json"))["images"]}
        self.assertEqual(paths("duplicates"), {"a.mp4", "a copy.mp4", "a edited.mp4", "smaller.mp4"})
        self.assertEqual(paths("duplicates", "--rest"), {"a copy.mp4"})
        self.command("clean-up", "photos", "--accept", "all")
        self.command("clean-up", "photos", "--move-to", self.folder / "out")
        self.assertEqual([path.name for path in (self.folder / "out").rglob("*.mp4")], ["a copy.mp4"])

    def test_search_finds_the_video_and_its_moment(self):
        film(self.photos / "clip.mp4", ["mug-1", "mug-1", "mushroom-1", "clock-1"])
        film(self.photos / "other.mp4", ["balloon-1"])
        video = self.open(Keeper("--collections", str(self.store)))["clip.mp4"]
        self.assertEqual(self.server.get(self.url + "/search?text=mug")["images"][0]["name"], "clip.mp4")
        self.assertEqual([self.fetch(video, f"moment?text={text}").json["time"] for text in ("mushroom", "clock")], [5, 7])

    def test_videos_and_favourites_can_be_listed(self):
        film(self.photos / "a.mp4", ["mug-1"])
        film(self.photos / "b.mp4", ["balloon-1"])
        (self.photos / "Videos").mkdir()
        shutil.copy(SAMPLES / "mug-2.jpg", self.photos / "Videos/c.jpg")
        images = self.open(Keeper("--collections", str(self.store)))
        self.server.decide(self.url, kind="favourite", images=[images[name]["id"] for name in ("b.mp4", "Videos/c.jpg")])
        self.server.wait()

        for query, names in {"images?media=video": {"a.mp4", "b.mp4"}, "images?media=photo": {"Videos/c.jpg"},
                             "search?text=mug&media=photo": {"Videos/c.jpg"}, "search?text=videos": {"a.mp4", "b.mp4"},
                             "search?text=clips+of+a+mug": {"a.mp4"}, "search?text=v%C3%ADdeos+de+caneca": {"a.mp4"},
                             "search?text=mug,+no+videos": {"Videos/c.jpg"}, "search?media=video&favourite=true": {"b.mp4"}}.items():
            with self.subTest(query):
                answer = self.server.get(f"{self.url}/{query}")
                self.assertEqual({image["name"] for image in answer["images"]}, names)
                self.assertFalse(answer.get("unknown_words"))
        self.assertEqual(self.server.request("GET", self.url + "/images?media=film").status, 422)

        for store in (["--collections", self.store], ["--server", f"http://127.0.0.1:{self.server.port}"]):
            for flags, names in ((["--favourite"], {"b.mp4", "Videos/c.jpg"}), (["--media", "video"], {"a.mp4", "b.mp4"}),
                                 (["mug", "--favourite"], {"Videos/c.jpg"})):
                with self.subTest(store=store[0], flags=flags):
                    found = subprocess.check_output([support.PROGRAM, "collections", "search", "Roll", *flags, *store, "-f", "json"])
                    self.assertEqual({hit["image_id"] for hit in json.loads(found)["results"]}, names)

    def test_each_person_in_a_video_counts_once(self):
        models = face_models.install(self.folder / "models")
        film(self.photos / "clip.mp4", [FACES / name for name in ("tight.jpg", "close-up.jpg")] * 2, size="640:640")
        for name in "tight.jpg", "close-up.jpg", "pair.jpg":
            shutil.copy(FACES / name, self.photos)
        video = self.open(Keeper("--collections", str(self.store), *models))["clip.mp4"]
        self.server.send_json("PATCH", self.url + "/people", {"enabled": True})
        end = time.monotonic() + PATIENCE_S
        while (state := self.server.get(self.url + "/people"))["working"]:
            self.assertLess(time.monotonic(), end)
            time.sleep(0.05)
        faces = self.server.get(f"{self.url}/faces?images={video['id']}")["faces"]
        self.assertEqual(sorted(face["person"] for face in faces), sorted(person["id"] for person in state["people"]))
        portraits = [self.server.request("GET", f"{self.url}/faces/{face['id']}/preview").body for face in faces]
        self.assertEqual(len(set(portraits)), 2)


if __name__ == "__main__":
    support.main()
