# SPDX-License-Identifier: Apache-2.0
"""The files of a release: the image as an archive for `docker load`, and checksums."""
import json
import pathlib
import platform
import shutil
import tempfile

from proof import dockerfile, roots

IMAGE = "image-cluster-ai-api"
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}


def sha256(path: pathlib.Path) -> str:
    return str(roots.call("sha256sum", path).split()[0])


def version_of(stage: dockerfile.Stage) -> str:
    return str(stage.last("LABEL").pairs()["org.opencontainers.image.version"])


def image_config(stage: dockerfile.Stage) -> dict[str, object]:
    nanoseconds = {flag.title().replace("-", ""): int(value.removesuffix("s")) * 10**9
                   for flag, value in stage.last("HEALTHCHECK").flags.items()}
    return {
        "Env": [f"{name}={value}" for name, value in {"PATH": roots.PATH, **stage.environment()}.items()],
        "User": stage.last("USER").text,
        "Entrypoint": stage.last("ENTRYPOINT").argv(),
        "Cmd": stage.last("CMD").argv(),
        "ExposedPorts": {f"{port}/tcp": {} for port in stage.ports()},
        "Labels": stage.last("LABEL").pairs(),
        "Healthcheck": {"Test": ["CMD", *stage.health_command()], **nanoseconds},
    }


def save_image(root: pathlib.Path, stage: dockerfile.Stage, out: pathlib.Path) -> pathlib.Path:
    """Write an image into the folder `out`, with `root` as its one layer. `podman import` would lose the health check."""
    archive = out / f"image-cluster-ai-{version_of(stage)}-docker-{platform.machine()}.tar"
    with tempfile.TemporaryDirectory(dir=out) as folder:
        layer, config, manifest = (pathlib.Path(folder, name) for name in ("layer.tar", "config.json", "manifest.json"))
        roots.call("tar", "-cf", layer, "--numeric-owner", "--exclude=./dev/*", "--exclude=./sys/*", "-C", root, ".")
        config.write_text(json.dumps({"os": "linux", "architecture": ARCHITECTURES[platform.machine()],
                                      "config": image_config(stage),
                                      "rootfs": {"type": "layers", "diff_ids": [f"sha256:{sha256(layer)}"]}}))
        roots.call("gzip", "--fast", layer)  # podman 4.3 fails on an archive that is compressed as a whole
        layer = layer.with_suffix(".tar.gz")
        manifest.write_text(json.dumps([{"Config": config.name, "Layers": [layer.name],
                                         "RepoTags": [f"{IMAGE}:{version_of(stage)}"]}]))
        roots.call("tar", "-cf", archive, "-C", folder, manifest.name, config.name, layer.name)
    return archive


def keep(built: pathlib.Path, out: pathlib.Path) -> None:
    """Move the files of one folder into another, each with a file for `sha256sum --check`."""
    out.mkdir(parents=True, exist_ok=True)
    for path in sorted(built.iterdir()):
        (out / f"{path.name}.sha256").write_text(f"{sha256(path)}  {path.name}\n")
        shutil.move(path, out / path.name)
