# SPDX-License-Identifier: Apache-2.0
"""python -m image_cluster_ai.distributed INPUT OUTPUT"""

import argparse
import os
import sys
from collections.abc import Sequence

from .. import distributed
from ..errors import Error
from .settings import NAMES, SINGLE_MACHINE_LIMIT

_PROGRAM = "python -m image_cluster_ai.distributed"
_IO_ERROR, _CANCELLED, _NOT_AVAILABLE = 5, 8, 9  # the exit codes of image-cluster-ai


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog=_PROGRAM, usage="%(prog)s [OPTION]... INPUT... OUTPUT", allow_abbrev=False,
        description="Group, name and deduplicate a large image dataset on Ray. Run the same command again to resume.")
    parser.add_argument("inputs", metavar="INPUT", nargs="+",
                        help="a folder, WebDataset tar shards, or Parquet with images or embeddings; a path or a URI such as s3://bucket/data")
    parser.add_argument("output", metavar="OUTPUT", help="a new or empty folder that every node can write to, or the OUTPUT of an earlier run")
    parser.add_argument("--address", help="the Ray cluster to use: HOST:PORT or auto (default: RAY_ADDRESS, else start Ray on this machine)")
    parser.add_argument("--column", metavar="NAME", help="the Parquet column with the images or embeddings, if several qualify")
    parser.add_argument("--exclude", metavar="PATTERN", action="append", default=[], help="skip files and folders that match; can be repeated")
    parser.add_argument("--embeddings", action="store_true", help="add the column `embedding` to OUTPUT/images")
    parser.add_argument("--single-machine-limit", metavar="N", type=int, default=SINGLE_MACHINE_LIMIT,
                        help="group up to N images on the driver, as `image-cluster-ai cluster` does (default: %(default)s)")
    parser.add_argument("-q", "--quiet", action="store_true", help="print errors only")
    shared = parser.add_argument_group("as in `image-cluster-ai cluster --help-all`")
    for name in NAMES:
        shared.add_argument(f"--{name.replace('_', '-')}", metavar="VALUE")
    return parser


def _run(options: argparse.Namespace) -> None:
    address = options.address or os.environ.get("RAY_ADDRESS") or "local"
    if address == "local":  # read when Ray is imported
        os.environ.setdefault("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER", "0")  # on Linux too: listen on loopback only
        os.environ.setdefault("RAY_USAGE_STATS_ENABLED", "0")
    summary = distributed.cluster(
        options.inputs, output=options.output, address=address, column=options.column, exclude=options.exclude,
        embeddings=options.embeddings, single_machine_limit=options.single_machine_limit, progress=not options.quiet,
        **{name: getattr(options, name) for name in NAMES})
    if not options.quiet:
        print(summary)


def main(arguments: Sequence[str] | None = None) -> int:
    options = _parser().parse_intermixed_args(arguments)
    try:
        _run(options)
    except Error as error:
        # Ray wraps what a worker raises, and puts the traceback into its text.
        cause = getattr(error, "cause", error)
        return _fail(cause.with_flags, cause.code)
    except ImportError as error:
        return _fail(error, _NOT_AVAILABLE)
    except OSError as error:
        return _fail(getattr(error, "cause", error), _IO_ERROR)
    except KeyboardInterrupt:
        return _fail("Interrupted. Run the same command again to resume.", _CANCELLED)
    return 0


def _fail(message: object, code: int) -> int:
    print(f"image-cluster-ai: {message}", file=sys.stderr)
    return code


if __name__ == "__main__":
    sys.exit(main())
