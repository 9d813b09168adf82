# SPDX-License-Identifier: Apache-2.0
"""The usual linters on every file that older-files.txt does not name.

usage: lint.py python|javascript|c|shell|workflows [BUILD]

BUILD is a build folder, which says how C files are compiled.

Ends with 77 (skipped) and one line that says why where a linter cannot be had.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from typing import NoReturn

import c_checker

STYLE = pathlib.Path(__file__).resolve().parent
ROOT = STYLE.parents[1]
PYTHON_TOOLS = ROOT / "deps/linters"
NODE_TOOLS = ROOT / "deps/eslint/node_modules"
TIDY = "clang-tidy-22"
TSC = (NODE_TOOLS / "typescript/bin/tsc",)
TSC_FOUND_ERRORS = (1, 2)  # its exit statuses
TYPE_ERROR = re.compile(r"(.+)\(\d+,\d+\): error TS")
TYPES = ("--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2022", "--module", "esnext",
         "--moduleResolution", "bundler", "--lib", "es2022,dom,dom.iterable")
LANGUAGES = {".py": "python", ".js": "javascript", ".mjs": "javascript", ".c": "c", ".sh": "shell"}
MADE_HERE = {ROOT / "build", ROOT / "deps"}
NOT_OURS = {".git", ".venv", "venv", "node_modules", "__pycache__"}

sys.path.insert(0, str(ROOT / "tests/integration"))
import pinned_tools


def skip(reason: str) -> NoReturn:
    print(f"skipped: {reason}")
    raise SystemExit(77)


def language_of(path: pathlib.Path) -> str | None:
    if path.parent == ROOT / ".github/workflows":
        return "workflows"
    if path.suffix:
        return LANGUAGES.get(path.suffix)
    with open(path, "rb") as file:
        first = file.readline(100)
    if not first.startswith(b"#!"):
        return None
    return "python" if b"python" in first else "shell" if first.rstrip().endswith(b"sh") else None


def new_files(language: str) -> Iterator[str]:
    """Paths from the root. Git is not asked: a copy of the files may be all that there is."""
    older = set((STYLE / "older-files.txt").read_text(encoding="utf-8").splitlines())
    for folder, folders, names in os.walk(ROOT):
        here = pathlib.Path(folder)
        folders[:] = sorted(name for name in folders if name not in NOT_OURS and here / name not in MADE_HERE)
        for name in sorted(names):
            path = here / name
            relative = path.relative_to(ROOT).as_posix()
            if relative not in older and path.is_file() and language_of(path) == language:
                yield relative


def passes(*command: str | pathlib.Path, stderr: int | None = None) -> bool:
    environment = {**os.environ, "PYTHONPATH": str(PYTHON_TOOLS)}
    return subprocess.run(command, cwd=ROOT, env=environment, stderr=stderr, check=False).returncode == 0


def check_python(files: list[str]) -> bool:
    """Ruff on all, mypy on those that are no tests, and on tests/runner/."""
    failure = pinned_tools.install(str(STYLE / "requirements.txt"), str(PYTHON_TOOLS))
    if failure:
        skip(f"the linters of tests/style/requirements.txt cannot be installed: {failure}")
    sources = [file for file in files if not file.startswith("tests/") or file.startswith("tests/runner/")]
    results = [passes(PYTHON_TOOLS / "bin/ruff", "check", "--isolated", "--no-cache", "--target-version", "py314", *files)]
    if sources:
        results.append(passes(sys.executable, "-m", "mypy", "--config-file", STYLE / "mypy.ini", *sources))
    return all(results)


def has_right_types(files: list[str], tsc: Sequence[str | pathlib.Path] = TSC) -> bool:
    """Run tsc, ignoring its findings in other files that these import. Any other failure of it counts."""
    done = subprocess.run([*tsc, *TYPES, *files], cwd=ROOT, capture_output=True, check=False, text=True)
    errors = [line for line in done.stdout.splitlines() if not line.startswith(" ")]
    findings = [line for line in errors if not (found := TYPE_ERROR.match(line)) or found[1] in files]
    if done.stderr or done.returncode not in (TSC_FOUND_ERRORS if errors else (0,)):
        findings.append(f"tsc failed with status {done.returncode}: {done.stderr}")
    print(*findings, sep="\n")
    return not findings


def check_javascript(files: list[str]) -> bool:
    """ESLint on all, TypeScript on what users run."""
    if not NODE_TOOLS.exists():
        skip("there is no eslint (tools/setup.sh test)")
    sources = [file for file in files if file.startswith(("web/", "clients/"))]
    results = [passes(NODE_TOOLS / "eslint/bin/eslint.js", "--config", STYLE / "eslint.config.mjs",
                      "--max-warnings", "0", *files)]
    if sources:
        results.append(has_right_types(sources))
    return all(results)


def check_c(files: list[str]) -> bool:
    if not (shutil.which(TIDY) and shutil.which(c_checker.CLANG)):
        skip(f"there is no {TIDY}: other versions find other things")
    flags = c_checker.read_flags(pathlib.Path(sys.argv[2]))
    settings = c_checker.version_of(TIDY) + (ROOT / ".clang-tidy").read_text(encoding="utf-8")
    tidy = c_checker.Checker(lambda path, options: [TIDY, "--quiet", path, "--", *options], settings)
    return tidy.passes([ROOT / file for file in files if ROOT / file in flags], flags)


def check_shell(files: list[str]) -> bool:
    shellcheck = shutil.which("shellcheck")
    if not shellcheck:
        skip("there is no shellcheck")
    return passes(shellcheck, "--external-sources", "--source-path=SCRIPTDIR", *files)


def check_workflows(files: list[str]) -> bool:
    actionlint = ROOT / "deps/deploy-tools/bin/actionlint"
    if not actionlint.exists():
        skip("there is no actionlint (tools/setup.sh test all, with micromamba)")
    return passes(actionlint, *files)


def main() -> None:
    checks = {"python": check_python, "javascript": check_javascript, "c": check_c, "shell": check_shell,
              "workflows": check_workflows}
    if len(sys.argv) not in (2, 3) or sys.argv[1] not in checks:
        sys.exit(__doc__)
    files = list(new_files(sys.argv[1]))
    print(f"{len(files)} files", flush=True)
    if not checks[sys.argv[1]](files):
        sys.exit(1)


if __name__ == "__main__":
    main()
