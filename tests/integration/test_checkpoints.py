# SPDX-License-Identifier: Apache-2.0
"""Checkpoints of transformers become models: from a folder, from a hub, and when they are broken."""
import fcntl
import hashlib
import http.server
import json
import math
import os
import pathlib
import shutil
import struct
import subprocess
import tempfile
import threading
import unittest

import parity
import server as support
import tiny_checkpoint

ROOT = pathlib.Path(__file__).resolve().parents[2]
INVALID, TOO_LARGE, NOT_FOUND, MODEL = 2, 4, 5, 9
COMMIT = "c" * 40
SUPPORTED = ("DINOv2", "SigLIP", "SmolVLM")


class Hub(http.server.BaseHTTPRequestHandler):
    """The folders below `server.root` as repositories. Like the hub, it knows hashes of weights only."""

    def do_HEAD(self):
        self.server.requests.append((self.command, self.path))
        _, owner, name, _, revision, file = self.path.split("/")
        path = self.server.root / owner / name / file
        if revision not in ("main", "v2", COMMIT) or not path.exists():
            self.send_error(404)
            return None
        content = path.read_bytes()
        self.send_response(200)
        self.send_header("X-Repo-Commit", COMMIT)
        if file.endswith(".safetensors"):
            self.send_header("X-Linked-Etag", f'"{hashlib.sha256(content).hexdigest()}"')
            self.send_header("X-Linked-Size", str(len(content)))
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        return content

    def do_GET(self):
        self.wfile.write(self.do_HEAD() or b"")

    def log_message(self, *_):
        pass


def edit_json(path, **members):
    path.write_text(json.dumps({**json.loads(path.read_text()), **members}))


def edit_header(folder, change):
    path = folder / "model.safetensors"
    content = path.read_bytes()
    end = 8 + struct.unpack("<Q", content[:8])[0]
    header = json.loads(content[8:end])
    change(header)
    text = json.dumps(header).encode()
    path.write_bytes(struct.pack("<Q", len(text)) + text + content[end:])


def edit_tensor(folder, name, change):
    path = folder / "model.safetensors"
    content = bytearray(path.read_bytes())
    start = 8 + struct.unpack("<Q", content[:8])[0]
    begin, end = (start + offset for offset in json.loads(content[8:start])[name]["data_offsets"])
    content[begin:end] = change(content[begin:end])
    path.write_bytes(content)


def write_entry(path, checkpoint, architecture):
    """A catalogue entry for the checkpoint in a folder."""
    files = [{"name": file.name, "size": file.stat().st_size, "sha256": hashlib.sha256(file.read_bytes()).hexdigest(),
              "url": f"https://huggingface.co/lab/dino/resolve/{COMMIT}/{file.name}"}
             for file in sorted(checkpoint.iterdir())]
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps({"name": path.stem, "version": "1", "licence": "MIT", "architecture": architecture,
                                "files": files, "input_size": 32, "dimension": 64}))


def write_patches(path, greys):
    """A BMP of the tiny models' size with one grey for each patch."""
    side, patch = tiny_checkpoint.SIDE, tiny_checkpoint.PATCH
    pixels = bytes(greys[y // patch * (side // patch) + x // patch]
                   for y in range(side) for x in range(side) for _ in range(3))
    header = struct.pack("<2sI4xIIiiHH24x", b"BM", 54 + len(pixels), 54, 40, side, side, 1, 24)
    path.write_bytes(header + pixels)
    return path


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-checkpoints-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.store = self.folder / "store"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("HF_")}
        self.environment["HF_HOME"] = os.fspath(self.folder / "hf")

    def run_program(self, *arguments, status=0):
        program = support.REAL_PROGRAM if arguments[0] == "embed" else support.PROGRAM
        done = subprocess.run([program, *arguments, "--models-dir", self.store], env=self.environment,
                              capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr if status else done.stdout

    def manifest(self, name):
        return json.loads((self.store / name / "manifest.json").read_text())

    def assert_store_is_empty(self):
        self.assertEqual([path.name for path in self.store.glob("*") if path.name != ".lock"], [])

    def assert_parity(self, model, kind):
        self.assertGreater(min(parity.cosines(self.store, model, "f32", parity.reference("tiny")[kind])), 0.9999)


class FromFolder(Case):
    def test_embeddings_are_those_of_transformers(self):
        references = parity.reference("tiny")
        for kind in tiny_checkpoint.KINDS.keys() - {"smolvlm"}:
            with self.subTest(kind):
                self.run_program("models", "add", tiny_checkpoint.write(kind, self.folder / kind))
                self.assert_parity(kind, kind)
                int8 = parity.cosines(self.store, kind, "int8", references[kind])
                self.assertGreater(min(int8), 0.995)
                self.assertLess(min(int8), 0.99999, "the int8 graph was not used")

    def test_the_weights_stay_as_published_and_identify_the_model(self):
        folder = tiny_checkpoint.write("siglip", self.folder / "Shoes v1.5")
        self.run_program("models", "add", folder / "model.safetensors")
        weights = (folder / "model.safetensors").read_bytes()
        shutil.rmtree(folder)
        self.assertEqual((self.store / "shoes-v1.5" / "model.safetensors").read_bytes(), weights)
        row = json.loads(self.run_program("embed", "--model", "shoes-v1.5", f"{support.SAMPLES}/mug-1.jpg"))
        self.assertEqual(row["weights_sha256"], hashlib.sha256(weights).hexdigest())
        self.assertNotIn("differs", self.run_program("models", "verify", "shoes-v1.5"))

    def test_int8_files_may_be_deleted(self):
        self.run_program("models", "add", tiny_checkpoint.write("siglip", self.folder / "siglip"))
        for path in (self.store / "siglip").glob("*.int8.*"):
            path.unlink()
        self.assertGreater(min(parity.cosines(self.store, "siglip", "int8", parity.reference("tiny")["siglip"])), 0.999)

    def test_the_memory_limit_counts_the_graph_that_is_loaded(self):
        self.run_program("models", "add", tiny_checkpoint.write("siglip", self.folder / "siglip"))
        memory = {file["name"]: file.get("memory") for file in self.manifest("siglip")["files"]}
        embed = ("embed", "--model", "siglip", "--model-memory", str(memory["image.int8.onnx"]),
                 f"{support.SAMPLES}/mug-1.jpg", "--precision")
        self.run_program(*embed, "int8")
        self.run_program(*embed, "f32", status=TOO_LARGE)

    def test_a_preset_replaces_the_processor(self):
        folder = tiny_checkpoint.write("dinov2", self.folder / "dinov2")
        self.run_program("models", "add", folder, "--preset", "dinov2-poc", "--name", "poc")
        (folder / "preprocessor_config.json").unlink()
        self.run_program("models", "add", folder, "--name", "plain")
        found = [(m["preset"], m["resize_side"], m["resize_filter"]) for m in map(self.manifest, ("poc", "plain"))]
        self.assertEqual(found, [("dinov2-poc", 224, "bilinear"), ("dinov2", 256, "bicubic")])

    def test_an_installed_folder_can_be_added_elsewhere(self):
        self.run_program("models", "add", tiny_checkpoint.write("siglip", self.folder / "siglip"))
        self.run_program("models", "add", self.store / "siglip", "--name", "copy")
        self.assert_parity("copy", "siglip")

    def test_a_model_installed_from_onnx_keeps_its_name(self):
        """Before checkpoints, the catalogue's names stood for ONNX files."""
        self.run_program("models", "add", ROOT / "tests/data/models/dinov2-tiny", "--name", "dinov2-vits14")
        row = json.loads(self.run_program("embed", "--model", "dinov2-vits14", f"{support.SAMPLES}/mug-1.jpg"))
        self.assertEqual(len(row["embedding"]), self.manifest("dinov2-vits14")["dimension"])

    def test_broken_checkpoints_are_refused_by_name(self):
        def weights(change):
            return lambda f: (f / "model.safetensors").write_bytes(change((f / "model.safetensors").read_bytes()))

        def config(**members):
            return lambda f: edit_json(f / "config.json", **members)

        def vision(**members):
            return config(vision_config={**tiny_checkpoint.VISION, **members})

        def processor(**members):
            return lambda f: edit_json(f / "preprocessor_config.json", **members)

        def tensor(**members):
            return lambda f: edit_header(f, lambda h: h["vision_model.head.probe"].update(members))

        cases = [
            (config(model_type="clip"), MODEL, '"clip"', *SUPPORTED),
            (lambda f: (f / "config.json").write_text("{"), INVALID, "config.json: Invalid JSON"),
            (lambda f: (f / "model.safetensors").unlink(), NOT_FOUND, "has no model.safetensors", "sharded"),
            (lambda f: (f / "tokenizer.json").unlink(), NOT_FOUND, "has no tokenizer.json"),
            (weights(lambda b: b[:-1]), MODEL, "model.safetensors: The file is truncated"),
            (weights(lambda b: b[:3]), MODEL, "truncated"),
            (weights(lambda b: b"version https://git-lfs.github.com/spec/v1\n"), MODEL, "git lfs pull"),
            (weights(lambda b: b"PK\3\4" + b), MODEL, "Not a safetensors file"),
            (weights(lambda b: struct.pack("<Q", 9 << 20) + bytes(9 << 20)), TOO_LARGE, "the limit is 8388608"),
            (weights(lambda b: b[:-4] + struct.pack("<f", float("nan"))), MODEL, "head.mlp.fc2.bias", "NaN"),
            (tensor(dtype="I32"), MODEL, "head.probe", "F32, F16 or BF16"),
            (tensor(data_offsets=[0, 256]), MODEL, "overlap"),
            (tensor(shape=[1 << 62, 1 << 62, 4]), MODEL, "invalid dtype, shape"),
            (vision(hidden_size=128), MODEL, "has the shape [64, 3, 8, 8]", "implies [128, 3, 8, 8]"),
            (vision(num_hidden_layers=3), MODEL, "encoder.layers.2.layer_norm1", "is missing"),
            (vision(num_hidden_layers=10 ** 9), INVALID, "num_hidden_layers", "1 to 128"),
            (vision(num_attention_heads=5), MODEL, "multiple of"),
            (vision(patch_size=64), MODEL, "one patch"),
            (vision(hidden_act="mish"), INVALID, "hidden_act", "gelu"),
            (processor(size={"height": 48, "width": 48}), MODEL, "48 pixels", "expects 32"),
            (processor(size={"height": 32, "width": 48}), INVALID, "preprocessor_config.json", "square"),
            (processor(image_std=0), INVALID, "image_std"),
        ]
        good = tiny_checkpoint.write("siglip", self.folder / "good")
        for i, (damage, status, *words) in enumerate(cases):
            with self.subTest(words[0]):
                folder = shutil.copytree(good, self.folder / f"case-{i}")
                damage(folder)
                message = self.run_program("models", "add", folder, status=status)
                for word in words:
                    self.assertIn(word, message)
                self.assert_store_is_empty()


class TokenMerging(Case):
    """A tiny SigLIP without position embeddings, so that patches of one colour are identical tokens."""

    def setUp(self):
        super().setUp()
        checkpoint = tiny_checkpoint.write("siglip", self.store / "tiny")
        edit_tensor(checkpoint, "vision_model.embeddings.position_embedding.weight", lambda data: bytes(len(data)))
        self.entry = self.folder / "data" / "models" / "tiny.json"
        write_entry(self.entry, checkpoint, "siglip")

    def verify(self, status=0):
        return self.run_program("models", "verify", "tiny", "--data-dir", self.folder / "data", status=status)

    def embed(self, image, precision="int8"):
        row = json.loads(self.run_program("embed", "--model", "tiny", "--no-cache", "--precision", precision, image))
        length = math.hypot(*row["embedding"])
        return [x / length for x in row["embedding"]]

    def test_identical_patches_are_merged_without_loss(self):
        edit_json(self.entry, token_merging=True)
        self.verify()
        self.assertTrue((self.store / "tiny" / "image.int8.onnx").exists())
        for name, colours in (("flat", [90] * 16), ("uneven", [0] * 12 + [250] * 3 + [120])):
            with self.subTest(name):
                image = write_patches(self.folder / f"{name}.bmp", colours)
                self.assertLess(math.dist(self.embed(image), self.embed(image, "f32")), 0.08)

    def test_verify_rebuilds_a_model_that_was_installed_without_it(self):
        photo = f"{support.SAMPLES}/mug-1.jpg"
        self.verify()
        exact, quantized, before = self.embed(photo, "f32"), self.embed(photo), self.manifest("tiny")
        self.assertNotIn("rebuilt", self.verify())
        edit_json(self.entry, token_merging=True)
        self.assertEqual(self.embed(photo), quantized)

        self.assertIn("was rebuilt", self.verify())
        after = self.manifest("tiny")
        changed = [file["name"] for file in after["files"] if file not in before["files"]]
        self.assertEqual(changed, ["image.int8.onnx", "image.int8.bin"])
        self.assertEqual(self.embed(photo, "f32"), exact)
        self.assertNotEqual(self.embed(photo), quantized)
        self.assertLess(math.dist(self.embed(photo), exact), 0.2)
        self.assertEqual(sorted(path.name for path in self.store.iterdir()), [".lock", "tiny"])
        self.assertNotIn("rebuilt", self.verify())

    def test_verify_rebuilds_the_graphs_of_an_earlier_release(self):
        edit_json(self.entry, token_merging=True)
        self.verify()
        current = self.manifest("tiny")
        for lacking in ("graph_version", "int8"):
            earlier = {key: value for key, value in current.items() if lacking not in key}
            (self.store / "tiny" / "manifest.json").write_text(json.dumps(earlier))
            self.assertIn("was rebuilt", self.verify())
            self.assertEqual(self.manifest("tiny") | {"files": []}, current | {"files": []})

    def test_a_rebuild_that_would_lose_int8_is_given_up(self):
        self.verify()
        model = self.store / "tiny"
        old = hashlib.sha256((model / "model.safetensors").read_bytes()).hexdigest()
        # A huge channel that the next layer ignores does no harm in floating point, but drowns the others in int8.
        edit_tensor(model, "vision_model.head.layernorm.bias", lambda data: struct.pack("<f", 1e6) + data[4:])
        edit_tensor(model, "vision_model.head.mlp.fc1.weight",
                    lambda data: bytes(byte if i // 4 % tiny_checkpoint.WIDTH else 0 for i, byte in enumerate(data)))
        new = hashlib.sha256((model / "model.safetensors").read_bytes()).hexdigest()
        for path in (self.entry, model / "manifest.json"):
            path.write_text(path.read_text().replace(old, new))
        edit_json(self.entry, token_merging=True)
        before = self.manifest("tiny")
        self.assertRegex(self.verify(), "could not be rebuilt.*not accurate")
        self.assertEqual(self.manifest("tiny"), before)
        self.assertTrue((model / "image.int8.onnx").exists())

    def test_a_model_that_cannot_be_rebuilt_stays_as_it_is(self):
        self.verify()
        before = self.manifest("tiny")
        edit_json(self.entry, token_merging=True)
        with open(self.store / ".lock", "rb") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.assertIn("could not be rebuilt", self.verify())
        edit_tensor(self.store / "tiny", "vision_model.head.probe", lambda data: bytes(len(data)))
        self.verify(status=MODEL)
        self.assertEqual(self.manifest("tiny"), before)


class FromHub(Case):
    def setUp(self):
        super().setUp()
        self.hub = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Hub)
        self.hub.root, self.hub.requests = self.folder / "hub", []
        threading.Thread(target=self.hub.serve_forever, daemon=True).start()
        self.addCleanup(self.hub.server_close)
        self.addCleanup(self.hub.shutdown)
        self.environment["HF_ENDPOINT"] = f"http://127.0.0.1:{self.hub.server_port}"

    def publish(self, kind, repository):
        return tiny_checkpoint.write(kind, self.hub.root / repository)

    def test_a_fine_tune_is_pulled_from_one_commit(self):
        self.publish("siglip", "shop/Shoes")
        self.assertIn("--model shoes", self.run_program("models", "pull", "shop/Shoes@v2"))
        self.assertEqual([path for _, path in self.hub.requests if COMMIT not in path],
                         ["/shop/Shoes/resolve/v2/config.json"])
        self.assertEqual(self.manifest("shoes")["source"], "https://huggingface.co/shop/Shoes")
        self.assert_parity("shoes", "siglip")

    def test_a_captioner_is_pulled_by_its_page(self):
        self.publish("smolvlm", "lab/captions")
        said = self.run_program("models", "pull", "https://huggingface.co/lab/captions", "--name", "mine")
        self.assertEqual(said, "Installed mine. Use it with --describer smolvlm.\n")

    def test_another_architecture_is_refused_before_its_weights_are_downloaded(self):
        edit_json(self.publish("dinov2", "lab/vit") / "config.json", model_type="vit")
        message = self.run_program("models", "pull", "lab/vit", status=MODEL)
        for word in ('"vit"', *SUPPORTED):
            self.assertIn(word, message)
        self.assertFalse([path for _, path in self.hub.requests if "safetensors" in path])
        self.assert_store_is_empty()

    def test_missing_and_invalid_repositories(self):
        (self.publish("dinov2", "lab/pickled") / "model.safetensors").unlink()
        self.assertIn("has no model.safetensors", self.run_program("models", "pull", "lab/pickled", status=NOT_FOUND))
        self.run_program("models", "pull", "lab/absent", status=NOT_FOUND)
        self.hub.requests.clear()
        for name in ("../lab", "lab/..", "a/b/c", "a/", "/a", "a/b@", "a/b?x=1", "a/b@../c", "a/" + "b" * 200):
            self.assertIn("expected OWNER/NAME", self.run_program("models", "pull", name, status=INVALID))
        self.assertEqual(self.hub.requests, [])
        self.assert_store_is_empty()

    def test_a_catalogue_entry_is_pulled_or_placed_by_hand(self):
        folder = self.publish("dinov2", "lab/dino")
        data = self.folder / "data"
        for name in ("pulled", "placed"):
            write_entry(data / "models" / f"{name}.json", folder, "dinov2")
        self.run_program("models", "pull", "pulled", "--data-dir", data)
        shutil.copytree(folder, self.store / "placed")
        self.run_program("models", "verify", "placed", "--data-dir", data)
        self.assert_parity("pulled", "dinov2")
        self.assert_parity("placed", "dinov2")


if __name__ == "__main__":
    unittest.main()
