# SPDX-License-Identifier: Apache-2.0
"""The released interface stays compatible: flags, variables, config keys and form fields with their
values, exit codes, routes with their parameters, and response fields."""

import json
import os
import pathlib
import subprocess
import tempfile
import unittest

import server as support
from server import PROGRAM, Server

RELEASED = pathlib.Path(support.HERE).parent / "data" / "released"


def run(*arguments, **variables):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, check=False, text=True,
                          env={**os.environ, **variables}, timeout=support.ANSWER_TIMEOUT_S)


class Options(unittest.TestCase):
    def setUp(self):
        self.release = json.loads((RELEASED / "options-0.2.0.json").read_text())

    def test_flags(self):
        for command, flags in self.release["flags"].items():
            for end in (0, -1):  # both ends of a range or list
                given = [f"--{name}" if values is None else f"--{name}={values[end]}"
                         for name, values in flags.items()]
                done = run(command, *given, "--help")
                self.assertEqual((done.returncode, done.stderr), (0, ""), command)

    def test_variables_and_config_keys(self):
        """`health` parses all settings, then reports either an invalid one or that no server responds."""
        flags = self.release["flags"]["health"]
        values = {name: values[0] for name, values in flags.items() if values and values != ["x"]}
        values |= {"listen": "127.0.0.1", "port": "1"}
        variables = {f"ICA_{name.upper().replace('-', '_')}": value
                     for name, value in values.items()}
        self.assertIn("127.0.0.1:1", run("health", **variables).stderr)
        keys = {name: "x" for flags in self.release["flags"].values() for name in flags} | values
        with tempfile.NamedTemporaryFile("w", suffix=".conf") as config:
            config.writelines(f"{name} = {value}\n" for name, value in keys.items()
                              if name not in ("config", "help", "version"))
            config.flush()
            self.assertIn("127.0.0.1:1", run("health", "--config", config.name).stderr)

    def test_exit_codes(self):
        samples = pathlib.Path(support.HERE).parents[1] / "samples"
        for line, code in self.release["exits"].items():
            done = subprocess.run([PROGRAM, *line.split()], capture_output=True, check=False,
                                  cwd=samples, timeout=support.ANSWER_TIMEOUT_S)
            self.assertEqual(done.returncode, code, line)

    def test_routes_fields_and_members(self):
        with Server() as server:
            info = server.request("GET", "/v1/info").json
            document = server.request("GET", "/openapi.json").json
        schemas = document["components"]["schemas"]
        for route, parameters in self.release["routes"].items():
            method, path = route.split()
            now = document["paths"][path][method.lower()].get("parameters", [])
            self.assertLessEqual(set(parameters), {each.get("name") for each in now}, route)
        for name, members in self.release["members"].items():
            self.assertLessEqual(set(members), set(schemas[name]["properties"]), name)
        self.assertLessEqual(set(self.release["info"]), set(info))
        self.assertLessEqual(set(self.release["answer"]), set(schemas["Groups"]["required"]))
        fields = schemas["ClusterForm"]["properties"]
        for name, old in self.release["fields"].items():
            new = fields[name]
            with self.subTest(field=name):
                self.assertEqual(new["type"], old["type"])
                self.assertLessEqual(set(old.get("enum", ())), set(new.get("enum", ())))
                if "minimum" in old:
                    self.assertLessEqual(new["minimum"], old["minimum"])
                    self.assertGreaterEqual(new["maximum"], old["maximum"])


if __name__ == "__main__":
    support.main()
