#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Proves the deployment on this machine:

  - builds the image on clean Debian roots by carrying out what Dockerfile says, starts it as
    docker-compose.yml says (read-only, without privileges, offline), and uses it, also in podman;
  - builds the packages, installs the .deb on a clean Debian, where systemd starts the service in
    its sandbox, and unpacks the tar.gz on one that has none of the libraries;
  - types the README's two commands, run.sh and test.sh, on a clean Debian that has nothing but the
    files that git tracks;
  - installs the Python package with pip from a repository, and from its wheel on a clean Debian
    without a compiler, and uses it;
  - runs the contract and client tests of the last release against this program;
  - cross-builds the program for arm64, and uses it under qemu.

    sudo deploy/prove.py [--out FOLDER] [image | packages | wheel | clients | arm64]...
    sudo deploy/prove.py [--release 12 | 13] commands [options of test.sh, such as: all, or -R web]

--release chooses the Debian for `commands`, which otherwise runs on each supported one. The image, the
packages and the wheel are built on the oldest; --out keeps them, with checksums, if no check fails.

Layers and downloads stay in build/deploy, so that a second run takes a minute or two; but `commands`
installs, builds and tests from scratch each time. Exit status 77: something is missing here, and
nothing was proved. ICA_DEBIAN_MIRROR names a mirror where apt does not.
"""
import argparse
import os
import pathlib
import shutil
import sys
import time

sys.dont_write_bytecode = True
sys.path.insert(0, os.fspath(pathlib.Path(__file__).resolve().parent))
from proof import (arm64, artifacts, commands, compose, container, dockerfile, engine,  # noqa: E402
                   image, old_clients, packages, roots, service, wheel)
from proof.report import ROOT, Report  # noqa: E402

INSIDE = "ICA_PROVE_INSIDE"  # set in the mount namespace
PARTS = ["image", "packages", "wheel", "clients", "arm64", "commands"]


def check_machine():
    if os.geteuid() != 0:
        raise roots.CannotProve("this needs root: namespaces, chroot and overlayfs")
    for tool in ("debootstrap", "unshare", "nsenter", "setpriv", "mount", "apt-get", "pgrep",
                 "tar"):
        if not shutil.which(tool):
            raise roots.CannotProve(f"{tool} is missing")


def prove(log: Report, what: list[str], releases: list[str], test_options: list[str],
          out: pathlib.Path | None) -> None:
    if set(what) - {"clients", "arm64"}:
        check_machine()
    if "arm64" in what:
        log.title("arm64 under qemu")
        arm64.prove_arm64(log)
    store = roots.Store(ROOT / "build/deploy")
    built = store.folder / "built"
    shutil.rmtree(built, ignore_errors=True)
    built.mkdir()
    if set(what) & {"image", "packages"}:
        prove_deployment(log, store, what, built)
    if "wheel" in what:
        log.title("the Python package")
        wheel.prove_wheel(log, store, built)
    if "clients" in what:
        log.title(f"the tests of {old_clients.RELEASE} against this program")
        old_clients.prove_old_clients(log, store)
    if "commands" in what:
        for release in releases:
            log.title(f"the README's commands on Debian {release}")
            commands.prove_commands(log, store, release, test_options)
    if out and not log.failed:
        artifacts.keep(built, out)
    if set(what) == set(PARTS):
        store.tidy()


def prove_deployment(log: Report, store: roots.Store, what: list[str], built: pathlib.Path) -> None:
    stages = dockerfile.parse((ROOT / "Dockerfile").read_text(encoding="utf-8"))
    tag = stages[-1].base.partition(":")[2]
    log.title("building the image as Dockerfile says")
    begin = time.monotonic()
    builder = image.Builder(store, image.Context(ROOT), log.say)
    layers = builder.build(stages)
    with store.mounted(layers[:1], network=False) as root:
        version = (root.path / "etc/debian_version").read_text().strip()
    log.check("the image builds", True, f"on Debian {version}, {time.monotonic() - begin:.0f} s")
    if "packages" in what:
        log.title("building the packages and installing them")
        folder = packages.build_packages(log, store, builder, stages)
        deb, tar = packages.only(folder, "*.deb"), packages.only(folder, "*.tar.gz")
        shutil.copy(deb, built)
        shutil.copy(tar, built)
        packages.check_packages_of_image(log, stages[-1], deb)
        plain, with_systemd = packages.install_deb(store, tag, deb)
    with roots.offline():
        log.say("from here on without a network")
        if "image" in what:
            log.title("the image")
            container.prove_image(log, store, stages, layers)
            with store.mounted(layers, network=False) as root:
                archive = artifacts.save_image(root.path, stages[-1], built)
            engine.prove_engine(log, store, layers[0], archive)
        if "packages" in what:
            log.title("the .deb")
            packages.prove_deb(log, store, plain, deb)
            log.title("the tar.gz")
            packages.prove_tar(log, store, tag, tar)
            log.title("the service under systemd")
            service.prove_service(log, store, with_systemd)


def main():
    parser = argparse.ArgumentParser(usage=__doc__, allow_abbrev=False)
    parser.add_argument("--release", action="append", choices=roots.SUITES)
    parser.add_argument("--out", type=pathlib.Path)
    options, words = parser.parse_known_args()
    what, test_options = words or PARTS, []
    if what[0] == "commands":
        what, test_options = what[:1], what[1:]
    if set(what) - set(PARTS):
        sys.exit(__doc__)
    if INSIDE not in os.environ and os.geteuid() == 0 and shutil.which("unshare"):
        os.environ[INSIDE] = "1"
        os.execvp("unshare", ["unshare", "--mount", "--propagation", "private", sys.executable,
                              *sys.argv])
    log = Report()
    try:
        prove(log, what, options.release or list(roots.SUITES), test_options, options.out)
    except roots.CannotProve as reason:
        print(f"skipped: {reason}")
        sys.exit(77)
    except (RuntimeError, dockerfile.DockerfileError, compose.ComposeError) as error:
        log.check("the proof went through", False, str(error))
    print(f"\n{log.passed} passed, {log.failed} failed, {log.skipped} skipped")
    sys.exit(log.failed > 0)


if __name__ == "__main__":
    main()
