# SPDX-License-Identifier: Apache-2.0
"""`embed`: the vectors of files, which are PyTorch's from the file on."""
import json
import math
import os
import pathlib
import pty
import struct
import subprocess
import tempfile
import unittest
import zlib
from unittest import mock

import server as support

DATA = pathlib.Path(__file__).resolve().parents[1] / "data" / "models"


def reference_picture(number, width, height):
    """Rows of RGB bytes, as tools/export_models.py draws them."""
    noise = (number * 2654435761 + 1) & 0xFFFFFFFF
    colours = []
    for _ in range(27):
        noise = (noise * 1664525 + 1013904223) & 0xFFFFFFFF
        colours.append(noise >> 24)
    return [bytes((colours[(3 * y // height * 3 + 3 * x // width) * 3 + c]
                   + (7 * x + 13 * y + number) % 32) & 255
                  for x in range(width) for c in range(3)) for y in range(height)]


def png(rows, width):
    def chunk(kind, data):
        check = zlib.crc32(kind + data)
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", check)
    head = struct.pack(">IIBBBBB", width, len(rows), 8, 2, 0, 0, 0)
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", head)
            + chunk(b"IDAT", zlib.compress(b"".join(b"\0" + row for row in rows)))
            + chunk(b"IEND", b""))


def cosine(a, b):
    dot = sum(x * y for x, y in zip(a, b, strict=True))
    return dot / math.sqrt(sum(x * x for x in a) * sum(y * y for y in b))


def embed(*arguments):
    done = subprocess.run([support.PROGRAM, "embed", "--quiet", *map(str, arguments)],
                          capture_output=True, text=True, timeout=300)
    return done.returncode, [json.loads(line) for line in done.stdout.splitlines()], done.stderr


class Embed(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def write_pictures(self, reference):
        paths = []
        for picture in reference["pictures"]:
            width, height = picture["width"], picture["height"]
            path = self.folder / f"{picture['number']}.png"
            path.write_bytes(png(reference_picture(picture["number"], width, height), width))
            paths.append(path)
        return paths

    def test_vectors_are_pytorchs(self):
        for name in ("dinov2-tiny", "clip-tiny", "siglip-tiny"):
            reference = json.loads((DATA / name / "reference.json").read_text())
            manifest = json.loads((DATA / name / "manifest.json").read_text())
            paths = self.write_pictures(reference)
            status, lines, _ = embed("--models-dir", DATA, "--model", name, "--pixels", "exact",
                                     "--precision", "f32", *paths)
            self.assertEqual(status, 0)
            self.assertEqual([line["path"] for line in lines], [str(path) for path in paths])
            for line, picture in zip(lines, reference["pictures"], strict=True):
                self.assertEqual(line["model"], f"{name}@1")
                self.assertEqual(line["weights_sha256"], manifest["files"][0]["sha256"])
                self.assertGreaterEqual(cosine(line["embedding"], picture["embedding"]), 0.9999)

    def test_quantized_model_gives_nearly_the_same_vectors(self):
        """So that an index and own concepts stay valid."""
        samples = sorted(pathlib.Path(support.SAMPLES).glob("*-1.jpg"))
        (_, exact, _), (_, fast, _) = (embed("--precision", name, *samples) for name in ("f32", "int8"))
        self.assertEqual(len(fast), len(samples))
        for one, other in zip(exact, fast, strict=True):
            self.assertEqual([one[key] for key in ("path", "model", "weights_sha256")],
                             [other[key] for key in ("path", "model", "weights_sha256")])
            self.assertGreater(cosine(one["embedding"], other["embedding"]), 0.99)

    def assert_int8_agrees_with_avx2(self, *instruction_sets):
        """OpenVINO has other int8 kernels for each set, and takes a lower one if the processor lacks it."""
        samples = sorted(pathlib.Path(support.SAMPLES).glob("*-1.jpg"))[:4]
        results = []
        for name in ("AVX2", *instruction_sets):
            with mock.patch.dict(os.environ, ONEDNN_MAX_CPU_ISA=name, OV_CPU_MAX_ISA=name):
                results.append(embed("--no-cache", "--precision", "int8", *samples)[1])
        for lines in results[1:]:
            for _, one, other in zip(samples, results[0], lines, strict=True):
                self.assertGreaterEqual(cosine(one["embedding"], other["embedding"]), 0.999)

    def test_instruction_sets_give_the_same_vectors(self):
        self.assert_int8_agrees_with_avx2("AVX2_VNNI", "AVX512_CORE")

    @unittest.skipUnless("avx512_vnni" in pathlib.Path("/proc/cpuinfo").read_text(encoding="utf-8"),
                         "this processor has no AVX-512 VNNI")
    def test_vnni_gives_the_same_vectors(self):
        self.assert_int8_agrees_with_avx2("AVX512_CORE_VNNI", "AVX512_CORE_AMX")

    def test_a_server_gives_the_same(self):
        files = support.samples(3)
        _, lines, _ = embed("--models-dir", DATA, "--model", "dinov2-tiny",
                            *(os.path.join(support.SAMPLES, name) for name, _ in files))
        body, content_type = support.form(files)
        with support.Server(*support.ONNX_MODEL) as server:
            answer = server.request("POST", "/v1/embed", body, {"Content-Type": content_type}).json
        self.assertEqual([image["embedding"] for image in answer["images"]], [line["embedding"] for line in lines])

    def test_a_broken_file_stops_no_other(self):
        (self.folder / "a.png").write_bytes(b"\x89PNG\r\n\x1a\nbroken")
        (self.folder / "b.png").write_bytes(png(reference_picture(1, 48, 48), 48))
        status, lines, _ = embed("--models-dir", DATA, "--model", "dinov2-tiny", self.folder)
        self.assertEqual(status, 0)
        self.assertEqual([sorted(line) for line in lines],
                         [["error", "path"], ["embedding", "model", "path", "weights_sha256"]])

    def test_lines_come_as_they_are_ready(self):
        """While nobody reads its output, the program waits: what is gone then was not read before."""
        (self.folder / "1.png").write_bytes(png(reference_picture(1, 48, 48), 48))
        links = [self.folder / f"link {i:03}.png" for i in range(200)]
        for link in links:
            link.symlink_to("1.png")
        with subprocess.Popen([support.PROGRAM, "embed", "--quiet", "--models-dir", DATA, "--model", "dinov2-tiny",
                               *links], stdout=subprocess.PIPE, pipesize=4096) as child:
            lines = [json.loads(child.stdout.readline())]
            links[-1].unlink()
            lines += [json.loads(line) for line in child.stdout]
        self.assertEqual(child.returncode, 0)
        self.assertEqual([line["path"] for line in lines], [str(link) for link in links])
        self.assertEqual([i for i, line in enumerate(lines) if "error" in line], [199])

    def test_progress_on_a_terminal(self):
        sample = pathlib.Path(support.SAMPLES) / "mug-1.jpg"
        terminal, side = pty.openpty()
        with subprocess.Popen([support.PROGRAM, "embed", *[sample] * 60], stdout=subprocess.PIPE, stderr=side) as child:
            os.close(side)
            lines = child.stdout.readlines()
        self.assertEqual(len(lines), 60)
        self.assertIn(b"of 60", os.read(terminal, 4096))
        os.close(terminal)

    def test_nothing_to_embed(self):
        self.assertNotEqual(embed()[0], 0)
        (self.folder / "a.png").write_bytes(b"\x89PNG\r\n\x1a\nbroken")
        status, _, messages = embed("--models-dir", DATA, "--model", "dinov2-tiny", self.folder)
        self.assertNotEqual(status, 0)
        self.assertIn("No image could be read", messages)


if __name__ == "__main__":
    support.main()
