# SPDX-License-Identifier: Apache-2.0
"""Runs the contract and client tests of the last release against this checkout's program.

A list of flags and routes does not show a change of behaviour, but an old test does. Each one that
fails must be explained in differences.tsv."""
import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess

from proof import roots
from proof.report import ROOT, Report

RELEASE = "b071a1b9"  # 0.7.0
BUILD = ROOT / "build/debug"
DIFFERENCES = pathlib.Path(__file__).with_name("differences.tsv")
# What programs see of the HTTP API, the command line and Python.
SCRIPTS = {
    "integration": """openapi v1 v1_models http access sharing privacy library collections collection_files
        collection_images collection_lists collection_names collection_themes collection_categories
        collection_text_search timeline dates people image_text videos clean_up duplicates labels cli search
        search_filters exports collection_commands remote_collections albums answers classify copies
        datasets event_groupings export_contents group_by jobs like outputs review spare_copies
        changed_files class_answers label_tables scientific_images sorted_folders""",
    "python": "package client albums curation datasets duplicates people image_text",
}
PINS = ("tests/requirements.txt", "tests/client-generator.txt", "tests/integration/dataset-readers.txt",
        "tests/python/requirements.txt", "tests/python/ray.txt")
# The failed cases of unittest, cmocka and Node.js.
FAILURE = re.compile(r"^(?:(?:FAIL|ERROR): (\w+)|\[  FAILED  \] (test_\w+)|✖ (.+) \([\d.]+ms\))", re.MULTILINE)


def check_out(folder: pathlib.Path) -> None:
    archive = subprocess.run(["git", "-c", f"safe.directory={ROOT}", "archive", RELEASE], cwd=ROOT,
                             capture_output=True, check=False)
    if archive.returncode:
        raise roots.CannotProve(f"this checkout lacks the commit {RELEASE}")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    subprocess.run(["tar", "-x"], input=archive.stdout, cwd=folder, check=True)
    # Its manifests pin its own weights by checksum, so it shares only the tools.
    subprocess.run([folder / "tools/setup.sh", "models", "efficientnet-lite2"], check=True,
                   env={**os.environ, "ICA_SKIP_PACKAGES": "1"})
    for tool in (ROOT / "deps").iterdir():
        if not (link := folder / "deps" / tool.name).exists():
            link.symlink_to(tool)
    # With its own pins, it would try to replace the shared tools.
    for pins in PINS:
        shutil.copy(ROOT / pins, folder / pins)


def commands(old: pathlib.Path) -> dict[str, str]:
    """The shell command of each test, for the root of the old checkout."""
    found = {f"{kind}/{name}": f"cd tests/{kind} && python3 test_{name}.py"
             for kind, names in SCRIPTS.items() for name in names.split()}
    found["clients/javascript"] = "node --test-reporter=spec --test tests/clients/javascript.test.mjs"
    found["capi"] = (f"cc tests/capi/test_image_cluster_ai.c -Iinclude -Itests '-DICA_TEST_DATA=\"{old}/tests/data\"' "
                     f"'-DICA_WEIGHTS_DIR=\"{ROOT}/deps/models\"' "
                     f"-L'{BUILD}/lib' -Wl,-rpath,'{BUILD}/lib' -limage_cluster_ai -lcmocka -lm -o capi && ./capi")
    return found


def failures(old: pathlib.Path, name: str, command: str) -> set[str]:
    """The cases that fail, or "*" if the test fails without naming one."""
    environment = {**os.environ, "ICA_TEST_PROGRAM": str(BUILD / "bin/image-cluster-ai"), "ICA_NO_CACHE": "1",
                   "ICA_DEFAULT_TEXT": "off", "XDG_CACHE_HOME": str(BUILD / "cache"), "XDG_DATA_HOME": str(old / "user-data")}
    done = subprocess.run(command, shell=True, cwd=old, env=environment, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    (old / f"{name.replace('/', '-')}.log").write_text(done.stdout, encoding="utf-8")
    return set(map("".join, FAILURE.findall(done.stdout))) or {"*"} if done.returncode else set()


def prove_old_clients(report: Report, store: roots.Store) -> None:
    old = store.folder / "released"
    subprocess.run([ROOT / "test.sh", "debug", "-R", "^capi/"], stdout=subprocess.DEVNULL, check=True)  # sets up and builds
    check_out(old)
    rows = [line.split("\t") for line in DIFFERENCES.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    tests = commands(old)
    report.say(f"their output goes to {old.relative_to(ROOT)}/*.log")
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as threads:
        for name, failed in zip(tests, threads.map(lambda name: failures(old, name, tests[name]), tests), strict=True):
            explained = {case for test, case, _ in rows if test == name}
            unexplained = sorted(failed - explained)
            report.check(name, not unexplained, ", ".join(unexplained) or f"{len(failed)} explained" * bool(failed))
            for case in sorted(explained - failed):
                report.say(f"{case} passes, although {DIFFERENCES.name} lists it")
