# SPDX-License-Identifier: Apache-2.0
"""The domain is pure: beside itself and base/ it calls nothing but memory, text and mathematics.
The modules of the HTTP server and the command line do not depend on one another in a cycle."""
import collections
import graphlib
import os
import pathlib
import re
import subprocess
import sys
import unittest

BUILD = pathlib.Path(os.environ["ICA_TEST_PROGRAM"]).parent.parent
SOURCES = pathlib.Path(__file__).resolve().parents[2] / "src"
ALLOWED = re.compile(
    r"^(malloc|calloc|realloc|free|bcmp|mem(cpy|set|cmp|r?chr|mem|move)|str[a-z]+|v?snprintf|asprintf|qsort(_r)?|bsearch|t(search|find|destroy)|"
    r"sqrtf?|fmaxf?|fminf?|expf?|exp2|logf?|log1p|pow|hypot|cbrtf?|asin|atan2|sincos|sin|cos|log2|ceil|floorf?|lrintf?|nearbyint|nextafterf|round|"
    r"utf8proc_(iterate|category|decompose_char|encode_char|map)|"  # look-ups in Unicode's tables: no locale
    r"timegm|gmtime_r|"  # calendar arithmetic in UTC: no clock, no time zone
    r"__(stack_chk_fail|[a-z]+_chk|cpu_model|cpu_indicator_init|cpu_features2|popcountdi2|assert_fail)|"
    r"__isoc\w+|_GLOBAL_OFFSET_TABLE_)$")


def symbols(library, *options):
    listing = subprocess.run(["nm", *options, library], check=True, capture_output=True, text=True)
    return {line.split()[-1].split("@")[0] for line in listing.stdout.splitlines()
            if line and not line.endswith(":")}


def include_graph(folder):
    """{module: the modules that it includes}. A module is a source file with the header of its name."""
    graph = collections.defaultdict(set)
    for path in (SOURCES / folder).rglob("*.[ch]"):
        module = path.relative_to(SOURCES).with_suffix("").as_posix()
        included = re.findall(r'^#include "(.+)\.h"', path.read_text(encoding="utf-8"), re.MULTILINE)
        graph[module] |= set(included) - {module}
    return graph


def link_graph(layer):
    """{source file: those whose symbols it uses}. This also sees through headers that several files share."""
    objects = [f"{path.relative_to(SOURCES)}.o" for path in (SOURCES / layer).rglob("*.c")]
    listing = subprocess.run(["nm", "--portability", "--print-file-name", "--extern-only", *objects], check=True,
                             cwd=BUILD / f"src/CMakeFiles/ica_{layer}.dir", capture_output=True, text=True)
    rows = re.findall(r"^(.+)\.o: (\S+) (\S)", listing.stdout, re.MULTILINE)
    owners = {symbol: name for name, symbol, kind in rows if kind != "U"}
    graph = collections.defaultdict(set)
    for name, symbol, kind in rows:
        if kind == "U" and symbol in owners:
            graph[name].add(owners[symbol])
    return graph


class Layers(unittest.TestCase):
    def assert_no_cycle(self, graph):
        self.assertTrue(any(graph.values()), "no dependencies were found")
        try:
            graphlib.TopologicalSorter(graph).prepare()
        except graphlib.CycleError as error:
            self.fail("a cycle: " + " -> ".join(reversed(error.args[1])))

    def test_includes_have_no_cycle(self):
        for folder in ("http", "cli/collections"):
            self.assert_no_cycle(include_graph(folder))

    def test_calls_have_no_cycle(self):
        for layer in ("base", "http", "cli"):
            self.assert_no_cycle(link_graph(layer))

    def test_domain_calls_nothing_impure(self):
        domain = BUILD / "src" / "libica_domain.a"
        base = BUILD / "src" / "libica_base.a"
        known = symbols(domain, "--defined-only") | symbols(base, "--defined-only")
        outside = {s for s in symbols(domain, "--undefined-only") - known if not ALLOWED.match(s)}
        self.assertEqual(outside, set())
        files = {s for s in symbols(domain, "--undefined-only") if s.startswith("ica_file_")}
        self.assertEqual(files, set())


if __name__ == "__main__":
    if os.environ.get("ICA_TEST_SANITIZE"):
        print("skipped: sanitizers add symbols of their own")
        sys.exit(77)
    unittest.main()
