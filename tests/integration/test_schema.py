# SPDX-License-Identifier: Apache-2.0
"""docs/development/schema.sql equals the schema that the migrations give a new collection store."""
import contextlib
import pathlib
import re
import sqlite3
import subprocess
import tempfile
import unittest

import server as support

DOCUMENT = pathlib.Path(__file__).resolve().parents[2] / "docs/development/schema.sql"
TOKEN = re.compile(r"--.*|'[^']*'|\w+|\S")


def schema_of(database):
    """The file's format, and the SQL of each table, index and trigger without comments and layout."""
    schema = {name: database.execute(f"PRAGMA {name}").fetchone() for name in ("application_id", "user_version")}
    for name, sql in database.execute("SELECT name, sql FROM sqlite_master WHERE name NOT LIKE 'sqlite_%'"):
        schema[name] = [token for token in TOKEN.findall(sql) if not token.startswith("--")]
    return schema


class Schema(unittest.TestCase):
    def test_the_document_equals_a_new_store(self):
        with contextlib.closing(sqlite3.connect(":memory:")) as database:
            database.executescript(DOCUMENT.read_text(encoding="utf-8"))
            documented = schema_of(database)
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([support.PROGRAM, "collections", "--collections", folder], check=True, capture_output=True)
            with contextlib.closing(sqlite3.connect(f"{folder}/collections.db")) as database:
                migrated = schema_of(database)
        self.assertEqual(set(documented), set(migrated))
        for name, definition in migrated.items():
            self.assertEqual(documented[name], definition, name)


if __name__ == "__main__":
    unittest.main()
