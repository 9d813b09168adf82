# SPDX-License-Identifier: Apache-2.0
"""Runs the README's commands as a new user would: on a clean Debian with only the files that git
tracks."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence

from proof import roots
from proof.report import ROOT, Report, groups_of, request, use_server, wait_until

DEBIAN = "12"  # the oldest supported release
CHECKOUT = "/root/image-cluster-ai"
PORTS = (8001, 8082)  # the README's ports
ENVIRONMENT = {"HOME": "/root"}
PHOTO_SETS = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS", ROOT / "deps/photos"), "data")
SUMMARY = re.compile(r"^(\d+) passed, (\d+) failed, (\d+) skipped$", re.MULTILINE)
SECTIONS = re.compile(r"^(Skipped|Unexpected skips|Failed)\b.*:\n((?:  .*\n)+)", re.MULTILINE)


def copy_checkout(target: pathlib.Path) -> None:
    """Copy the tracked files, as they are here now, into the new folder `target`."""
    names = subprocess.run(["git", "-c", f"safe.directory={ROOT}", "ls-files", "-z"], cwd=ROOT,
                           stdout=subprocess.PIPE, check=False).stdout.decode().split("\0")[:-1]
    if not names:
        raise roots.CannotProve("git does not say which files belong to a checkout")
    for name in names:
        if os.path.lexists(ROOT / name):  # A tracked file may have been deleted.
            place = target / name
            place.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, place, follow_symlinks=False)


def lend_micromamba(root: roots.Root) -> None:
    """Debian 12 and 13 have no Python and Node.js that are new enough for the package and the tests."""
    if not (micromamba := shutil.which("micromamba")):
        raise roots.CannotProve("micromamba is missing")
    shutil.copy(micromamba, root.path / "usr/local/bin")


def prove_cluster(report: Report, root: roots.Root) -> None:
    """The first start: sets up, builds, groups."""
    report.say("./run.sh cluster samples/")
    output = root.run(["./run.sh", "cluster", "samples/"], ENVIRONMENT, folder=CHECKOUT)
    images, groups = groups_of(output)
    report.check("`./run.sh cluster samples/` on a clean Debian", groups > 1,
                 f"{images} images in {groups} groups")
    is_clean = "SigLIP saw" in output and "warning" not in output.lower()
    report.check("it uses SigLIP, and warns of nothing", is_clean, "" if is_clean else output[-3000:])


def prove_serve(report: Report, root: roots.Root) -> None:
    """A later start runs without a network, so its ports are certain to be free."""
    def healthy() -> bool:
        try:
            return bool(request(PORTS[0], "GET", "/health")[0] == 200)
        except OSError:
            return False

    report.say("./run.sh")
    with roots.offline():
        process = root.start(["./run.sh"], ENVIRONMENT, folder=CHECKOUT)
        try:
            taken = wait_until(healthy, process)
            report.check("`./run.sh` serves", True, f"healthy after {taken:.2f} s, offline")
            use_server(report, PORTS, "it")
            status = roots.end(process)
            report.check("SIGTERM ends it in peace", status == 0, f"exit status {status}")
        finally:
            process.kill()
            process.wait()


def not_passed(output: str) -> Iterator[str]:
    """The tests that test.sh's summary lists as skipped or failed."""
    for title, lines in SECTIONS.findall(output.rpartition("\nSlowest tests:\n")[2]):
        for line in lines.splitlines():
            yield f"{title.lower()}: {line.strip()}"


def prove_tests(report: Report, root: roots.Root, options: Sequence[str],
                log: pathlib.Path) -> None:
    """Run test.sh, and write its output to `log`."""
    command = " ".join(["./test.sh", *options])
    lend_micromamba(root)
    report.say(f"{command}; its words go to {log.relative_to(ROOT)}")
    with open(log, "wb") as out:
        status = root.start(["./test.sh", *options], ENVIRONMENT, log=out, folder=CHECKOUT).wait()
    output = log.read_text(encoding="utf-8", errors="replace")
    summaries = SUMMARY.findall(output)
    last = "{} passed, {} failed, {} skipped".format(*summaries[-1]) if summaries else \
        f"no summary: {output[-1000:]}"
    report.check(f"`{command}` on a clean Debian with micromamba", status == 0 and summaries, last)
    for test in not_passed(output):
        report.say(test)


def prove_real_files(report: Report, root: roots.Root) -> None:
    """Runs after test.sh, which installs the release's FFmpeg."""
    for name, command in ("clothing", ["cluster", "-r"]), ("phone-clips", ["collections", "add"]):
        check = f"`./run.sh {' '.join(command)}` reads all of the photo set {name}"
        if not (PHOTO_SETS / name).is_dir():
            report.skip(check, f"`bench/photo_sets.py {name}` fetches it")
            continue
        folder = shutil.copytree(PHOTO_SETS / name, root.path / "srv" / name)
        output = root.run(["./run.sh", *command, f"/srv/{name}"], ENVIRONMENT, folder=CHECKOUT)
        report.check(check, groups_of(output)[0] == sum(path.is_file() for path in folder.rglob("*")), f"\n{output}")


def prove_commands(report: Report, store: roots.Store, release: str, options: Sequence[str]) -> None:
    """Run all steps in one root file system; `options` are passed to test.sh."""
    with tempfile.TemporaryDirectory(dir=store.folder) as upper:
        os.chmod(upper, 0o755)
        with store.mounted(store.debian(release), upper) as root:
            copy_checkout(root.path / CHECKOUT.lstrip("/"))
            prove_cluster(report, root)
            prove_serve(report, root)
            prove_tests(report, root, options, store.folder / f"test-{release}.log")
            prove_real_files(report, root)
