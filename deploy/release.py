#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Makes a release: runs the tests and the proof, sets the version, dates the changelog, commits and tags.
Nothing is pushed."""
import argparse
import os
import pathlib
import re
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[1]
NUMBER = r"\d+\.\d+\.\d+"
SOURCE = "CMakeLists.txt"
# The text before the version, in its source and in the files whose formats cannot refer to that.
PREFIXES = {
    SOURCE: "project(image-cluster-ai VERSION ",
    "Dockerfile": 'org.opencontainers.image.version="',
    "package.json": '"version": "',
    "deploy/kubernetes/base/kustomization.yaml": "newTag: ",
}


def read(name: str) -> str:
    return (ROOT / name).read_text(encoding="utf-8")


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=ROOT, text=True)


def current_version() -> str:
    return read(SOURCE).partition(PREFIXES[SOURCE])[2].split()[0]


def replaced(name: str, old: str, new: str) -> str:
    text = read(name)
    if text.count(old) != 1:
        sys.exit(f"{name} must contain `{old.strip()}` exactly once.")
    return text.replace(old, new)


def notes(version: str) -> str:
    section = re.search(rf"^## {re.escape(version)} .*\n((?:(?!## ).*\n)*)", read("CHANGELOG.md"), re.MULTILINE)
    if version != current_version() or not section:
        sys.exit(f"This checkout is not release {version}.")
    return section[1].strip()


def edits(version: str) -> dict[str, str]:
    """The new text of each file. There are none if the version is set and dated already."""
    old = current_version()
    if version == old and read("CHANGELOG.md").partition("\n## ")[2].startswith(f"{version} "):
        return {}
    if not re.fullmatch(NUMBER, version) or [*map(int, version.split("."))] <= [*map(int, old.split("."))]:
        sys.exit(f"The version must be three numbers, and higher than {old}.")
    texts = {name: replaced(name, prefix + old, prefix + version) for name, prefix in PREFIXES.items()}
    texts["CHANGELOG.md"] = replaced("CHANGELOG.md", "\n## Unreleased\n", f"\n## {version} ({time.strftime('%F')})\n")
    return texts


def release(version: str, skip_checks: bool) -> None:
    texts, tag = edits(version), f"v{version}"
    if git("status", "--porcelain"):
        sys.exit("Commit or remove your changes first.")
    if git("tag", "--list", tag):
        sys.exit(f"The tag {tag} exists already.")
    if not skip_checks:
        subprocess.run(["./test.sh", "all"], cwd=ROOT, env={**os.environ, "ICA_TEST_RELEASE": "1"}, check=True)
        subprocess.run(["./test.sh", "long"], cwd=ROOT, check=True)
        subprocess.run([*(["sudo"] if os.geteuid() else []), "deploy/prove.py"], cwd=ROOT, check=True)
    for name, text in texts.items():
        (ROOT / name).write_text(text, encoding="utf-8")
    if texts:
        git("commit", "--message", f"release: {version}", *texts)
    git("tag", "--annotate", "--message", f"Image Cluster AI {version}", tag)
    print(f"Tagged {tag}. To have its packages built: git push --follow-tags")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version", help="such as 1.2.0")
    parser.add_argument("--skip-checks", action="store_true", help="the tests and the proof have passed on this commit")
    parser.add_argument("--notes", action="store_true", help="only print the changelog of this checkout's version")
    options = parser.parse_args()
    try:
        if options.notes:
            print(notes(options.version))
        else:
            release(options.version, options.skip_checks)
    except subprocess.CalledProcessError as error:
        sys.exit(f"No release: `{' '.join(error.cmd)}` ended with status {error.returncode}.")


if __name__ == "__main__":
    main()
