# SPDX-License-Identifier: Apache-2.0
"""Cross-builds the whole program for arm64, with every library, and uses it under qemu-user.

qemu-user has no seccomp and starts no other arm64 program, so the helpers are linked but not run."""
import json
import math
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from unittest import mock

from proof import roots
from proof.report import ROOT, Report, request

sys.path += [str(ROOT / "tests/integration"), str(ROOT / "tools/setup")]
import onnx_file
import parity
import server
import tiny_checkpoint

FOLDER = ROOT / "build/arm64"
SYSROOT = FOLDER / "sysroot"
BUILD = FOLDER / "program"
PROGRAM = BUILD / "bin/image-cluster-ai"
USUAL_CPU = "neoverse-n1"  # it has float16, as Apple's do
# Like Apple's M4, this one has the Scalable Matrix Extension (SME), but not the Scalable Vector Extension (SVE).
SME_CPU = "max,sve=off,sme-default-vector-length=64"
HWCAP_SVE, HWCAP2_SME = 1 << 22, 1 << 23
FORMATS = ("avif", "gif", "heic", "jp2", "jpg", "png", "ppm", "psd", "tiff", "webp")
GROUPS = [["clock-1.jpg", "clock-2.jpg"], ["mug-1.jpg", "mug-2.jpg"]]


def unpack_libraries() -> None:
    """Fill the sysroot from apt's sources, without changing the machine's own packages or lists."""
    state = FOLDER / "apt"
    for name in ("lists/partial", "archives/partial", "unpacked"):
        (state / name).mkdir(parents=True, exist_ok=True)
    (state / "status").touch()
    settings = {"Dir::State": state, "Dir::State::status": state / "status", "Dir::Cache": state,
                "APT::Architecture": "arm64", "APT::Architectures": "arm64", "APT::Sandbox::User": "root"}
    (state / "apt.conf").write_text("#clear APT::Update;\n#clear Acquire::IndexTargets::deb::DEP-11;\n"
                                    + "".join(f'{name} "{value}";\n' for name, value in settings.items()))
    packages = re.findall(r"^build +([^\s|]+-dev)\b", (ROOT / "tools/setup/packages.txt").read_text(), re.MULTILINE)
    apt = ("apt-get", "-c", state / "apt.conf")
    roots.call(*apt, "update")
    roots.call(*apt, "install", "--yes", "--download-only", "--no-install-recommends", *packages)
    for package in sorted((state / "archives").glob("*.deb")):
        if not (state / "unpacked" / package.name).exists():
            roots.call("dpkg-deb", "--extract", package, SYSROOT)
            (state / "unpacked" / package.name).touch()
    if not (SYSROOT / "lib").exists():
        (SYSROOT / "lib").symlink_to("usr/lib")
    for link in list(SYSROOT.rglob("*.so*")):  # an absolute link would lead out of the sysroot
        if link.is_symlink() and (target := link.readlink()).is_absolute():
            link.unlink()
            link.symlink_to(os.path.relpath(SYSROOT / target.relative_to("/"), link.parent))


def build(report: Report) -> None:
    report.say("libraries, OpenVINO and libheif")
    unpack_libraries()
    environment = {**os.environ, "CMAKE_TOOLCHAIN_FILE": str(ROOT / "cmake/Arm64.cmake"),
                   "PKG_CONFIG_SYSROOT_DIR": str(SYSROOT),
                   "PKG_CONFIG_LIBDIR": f"{SYSROOT}/usr/lib/aarch64-linux-gnu/pkgconfig:{SYSROOT}/usr/share/pkgconfig",
                   "ICA_DEPS_DIR": str(FOLDER / "deps"), "ICA_MACHINE": "aarch64", "ICA_SKIP_PACKAGES": "1"}
    roots.call(ROOT / "tools/setup.sh", "run", env=environment)
    report.say("the program")
    roots.call("cmake", "-S", ROOT, "-B", BUILD, "-G", "Ninja", "-DBUILD_TESTING=OFF", "-DICA_WERROR=ON",
               f"-DICA_DEPS_DIR={FOLDER / 'deps'}", env=environment)
    roots.call("cmake", "--build", BUILD, "--", "-k", "0", "--quiet", env=environment)


def qemu(cpu: str) -> list[str]:
    return ["qemu-aarch64", "-L", str(SYSROOT), "-cpu", cpu]


def run(*arguments: str | pathlib.Path, cpu: str = USUAL_CPU) -> str:
    cache = {"XDG_CACHE_HOME": f"{os.environ['HOME']}/cache-{cpu}"}  # no processor gets another's results
    done = subprocess.run([*qemu(cpu), PROGRAM, *arguments], capture_output=True, text=True, check=False,
                          env={**os.environ, **cache})
    if done.returncode:
        raise RuntimeError(f"`{arguments[0]}` ended with {done.returncode} under qemu:\n{done.stderr}")
    return done.stdout


def groups_in(answer: str | bytes) -> list[list[str]]:
    return sorted(sorted(map(os.path.basename, group["image_ids"])) for group in json.loads(answer)["clusters"])


def prove_siglip(report: Report, cpu: str) -> None:
    """The tests' SigLIP has the published model's operations; that one would take a quarter of an hour."""
    recorded = parity.reference("tiny")["siglip"]["images"]
    embed = ("embed", "--model", "tiny", "--pixels", "exact", *(ROOT / "samples" / name for name in recorded))
    rows = run(*embed, cpu=cpu)
    lowest = min(parity.cosine(vector, json.loads(row)["embedding"])
                 for vector, row in zip(recorded.values(), rows.splitlines(), strict=True))
    report.check("a tiny SigLIP gives the embeddings of transformers", lowest > 0.9999, f"cosine {lowest:.7f}")
    report.check("the default precision is float32", rows == run(*embed, "--precision", "f32", cpu=cpu))


def prove_server(report: Report) -> None:
    command = [*qemu(USUAL_CPU), str(PROGRAM), "serve", "--listen", "127.0.0.1", "--port", "0", "--web-port", "0",
               "--sandbox", "off", *server.ONNX_MODEL]
    files = [(f"colour.{suffix}", server.test_image(f"colour.{suffix}")) for suffix in FORMATS]
    body, content_type = server.form(files)
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            port = re.search(r":(\d+)$", process.stdout.readline() if process.stdout else "")
            if not port:
                raise RuntimeError("the server did not start under qemu")
            status, answer = request(int(port[1]), "POST", "/cluster-images", body, {"Content-Type": content_type})
        finally:
            process.terminate()
    read = sum(map(len, groups_in(answer))) if status == 200 else 0
    report.check("the server groups posted images", read == len(files), f"status {status}, {read} formats")
    report.check("SIGTERM stops it cleanly", process.returncode == 0)


def prove_cluster(report: Report, cpu: str) -> None:
    photos = [ROOT / "samples" / name for group in GROUPS for name in group]
    answer = run("cluster", "--format", "json", *photos, cpu=cpu)
    report.check("the default model groups photos by kind", groups_in(answer) == GROUPS,
                 ", ".join(group["description"] for group in json.loads(answer)["clusters"]))


def has_sme_without_sve() -> bool:
    """Whether this qemu can emulate SME_CPU. An older one turns SME off together with SVE."""
    shown = subprocess.run([*qemu(SME_CPU), SYSROOT / "lib/ld-linux-aarch64.so.1", "--list-diagnostics"],
                           capture_output=True, text=True, check=False).stdout
    bits = {name: int(value, 16) for name, value in re.findall(r"^dl_(hwcap2?)=(\w+)$", shown, re.MULTILINE)}
    return bool(bits.get("hwcap2", 0) & HWCAP2_SME) and not bits["hwcap"] & HWCAP_SVE


def prove_matrix_product(report: Report, home: pathlib.Path) -> None:
    """OpenVINO 2026.4 stopped with an illegal instruction at a product of two computed matrices. Neither the default
    model nor the tiny SigLIP reaches that code."""
    nodes = [onnx_file.node("Relu", ["image"], "positive"), onnx_file.node("MatMul", ["image", "positive"], "product"),
             onnx_file.node("ReduceMean", ["product"], "rows", axes=[3]),
             onnx_file.node("Flatten", ["rows"], "embedding")]
    graph = home / "product.onnx"
    graph.write_bytes(onnx_file.model("product", nodes, [], [onnx_file.value("image", onnx_file.FLOAT, [1, 3, 64, 64])],
                                      [onnx_file.value("embedding", onnx_file.FLOAT, [1, 3 * 64])]))
    run("models", "add", graph, "--preset", "imagenet")
    embed = ("embed", "--model", "product", ROOT / "samples/mug-1.jpg")
    usual, with_sme = (json.loads(run(*embed, cpu=cpu))["embedding"] for cpu in (USUAL_CPU, SME_CPU))
    error = math.dist(usual, with_sme) / math.hypot(*usual)
    report.check("a matrix product is the same as without SME", error < 1e-5, f"relative error {error:.1e}")


def prove_sme(report: Report, home: pathlib.Path) -> None:
    """The server is left out, because on this processor qemu 11.1 crashes in any program that handles a signal."""
    if not has_sme_without_sve():
        report.skip("a processor with SME but no SVE", "this qemu cannot emulate one; qemu 11.1 can")
        return
    report.say("a processor with SME but no SVE")
    prove_siglip(report, SME_CPU)
    prove_cluster(report, SME_CPU)
    prove_matrix_product(report, home)


def prove_arm64(report: Report) -> None:
    if not all(map(shutil.which, ("clang-22", "aarch64-linux-gnu-g++", "qemu-aarch64", "cmake", "ninja"))):
        raise roots.CannotProve("arm64 needs the packages g++-aarch64-linux-gnu and qemu-user, and tools/setup.sh")
    build(report)
    helpers = {path.name for path in (BUILD / "libexec/image-cluster-ai").iterdir()}
    report.check("the program, the library and the helpers build without warnings",
                 helpers >= {"decode-jxl", "develop-raw", "draw-svg"}, " ".join(sorted(helpers)))
    # The user's models and cached embeddings would change the results.
    with (tempfile.TemporaryDirectory() as home,
          mock.patch.dict(os.environ, PATH=os.environ["PATH"], HOME=home, ICA_THREADS="1", clear=True)):
        run("models", "add", tiny_checkpoint.write("siglip", pathlib.Path(home) / "tiny"))
        prove_siglip(report, USUAL_CPU)
        prove_server(report)
        prove_cluster(report, USUAL_CPU)
        prove_sme(report, pathlib.Path(home))
