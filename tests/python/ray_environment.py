# SPDX-License-Identifier: Apache-2.0
"""The pinned Ray, pyarrow and DuckDB of the tests, and the isolation that Ray runs in. As a script, installs them."""
import os
import pathlib
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
PACKAGES = ROOT / "deps/ray"
SETTINGS = {
    "RAY_USAGE_STATS_ENABLED": "0",
    "RAY_worker_niceness": "0",  # at the default of 15, other tests would starve the workers
    "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0",  # on Linux too, this makes Ray use 127.0.0.1 only
}

sys.path.append(str(ROOT / "tests/integration"))
import pinned_tools


def install():
    """Returns why it failed, or None."""
    return pinned_tools.install(str(ROOT / "tests/python/ray.txt"), str(PACKAGES))


def require():
    """Exit as skipped unless Ray is set up."""
    if not PACKAGES.exists():
        print("skipped: Ray is not set up (tools/setup.sh test all)")
        sys.exit(77)
    if failure := install():  # does nothing unless the pins or the interpreter have changed
        sys.exit(failure)


def use(*folders):
    """Import from these folders and the pinned packages, here and in child processes."""
    paths = [str(folder) for folder in (*folders, PACKAGES)]
    sys.path[:0] = paths
    os.environ.update(SETTINGS, PYTHONPATH=os.pathsep.join(paths))


def use_checkout():
    """Import the package from the checkout, over the library next to ICA_TEST_PROGRAM."""
    os.environ["IMAGE_CLUSTER_AI_HOME"] = str(pathlib.Path(os.environ["ICA_TEST_PROGRAM"]).parents[1])
    use(ROOT / "python")


def isolate():
    """As root, restart this script in a network namespace that has nothing but loopback."""
    if os.geteuid() == 0 and not os.environ.get("ICA_TEST_ISOLATED"):
        os.environ["ICA_TEST_ISOLATED"] = "1"
        sys.stdout.flush()
        os.execvp("unshare", ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh", sys.executable, *sys.argv])


if __name__ == "__main__":
    sys.exit(install())
