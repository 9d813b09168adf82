# SPDX-License-Identifier: Apache-2.0
"""--collections postgres://...: URLs and passwords, migrations, restarts of the database, and `doctor`."""
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess

import server as support
from collection_server import ADD_THEME, CollectionTest, Worker, photos
from postgres_server import Postgres

FORMATS = pathlib.Path(__file__).parents[1] / "data/collections"
SECRET = "hunter2"
TABLES = "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"


class PostgresTest(CollectionTest):
    pgvector = False

    @classmethod
    def setUpClass(cls):
        cls.postgres = Postgres(cls.pgvector)
        cls.addClassCleanup(cls.postgres.close)

    def setUp(self):
        super().setUp()
        self.store = self.postgres.new_database()
        self.name = self.store.replace(":" + self.postgres.password, "")
        self.blobs = ("--blobs", str(self.folder / "blobs"))

    def sql(self, statement):
        return self.postgres.sql(statement, self.store)

    def refusal(self, store=None):
        done = self.run_command("list", *self.blobs, store=store)
        self.assertNotEqual(done.returncode, 0)
        return done.stdout + done.stderr

    def doctor(self, store=None):
        """{part: its line} of the lines about the database."""
        done = subprocess.run([support.PROGRAM, "doctor", "--collections", store or self.store, *self.blobs, "--json",
                               "--port", "0", "--web-port", "0", *support.SMALL_MODEL[:4]],
                              capture_output=True, text=True, check=False)
        self.assertNotIn(self.postgres.password, done.stdout + done.stderr)
        return {check["part"]: json.dumps(check) for check in json.loads(done.stdout)["checks"]}


class Urls(PostgresTest):
    def test_no_error_shows_the_password(self):
        address = f"127.0.0.1:{self.postgres.port}"
        for url, message in (
                (f"postgres://ica:{SECRET}@{address}/postgres", "password authentication failed"),
                (f"postgresql://ica@{address}/postgres?password={SECRET}", "password authentication failed"),
                (f"postgres://ica:a@{SECRET}@{address}/postgres", "Percent-encode"),
                (f"postgres://ica:{SECRET}/a@{address}/postgres", "Percent-encode"),
                (f"postgres://ica:{SECRET}%zz@{address}/postgres", "Percent-encode"),
                (f"postgres://ica:{SECRET}@{address}/postgres?colour=red", "libpq's parameters"),
                (f"postgresql+psycopg://ica:{SECRET}@{address}/postgres", "postgresql+psycopg:// URL")):
            with self.subTest(url):
                text = self.refusal(url)
                self.assertIn(message, text)
                self.assertNotIn(SECRET, text)

    def test_the_password_may_come_from_libpqs_variables_and_files(self):
        file = self.folder / "pgpass"
        file.write_text(f"*:*:*:ica:{self.postgres.password}\n")
        file.chmod(0o600)
        for variables in ({"PGPASSWORD": self.postgres.password}, {"PGPASSFILE": str(file)}):
            self.command("list", *self.blobs, store=self.name, variables=variables)

    def test_servers_and_workers_do_not_show_the_password(self):
        with self.serve(*self.blobs, "--log-level", "debug") as server, Worker(self.store, *self.blobs) as worker:
            server.create("Family")
            texts = [server.request("GET", path).body.decode() for path in ("/v1/info", "/metrics", "/health")]
            texts.append(server.read_log())
        self.assertIn(self.name, worker.log)
        self.assertNotIn(self.postgres.password, "".join(texts) + worker.log)

    def test_what_needs_a_folder_is_refused(self):
        for command in ("backup", "restore"):
            self.assertIn("pg_dump", self.run_command(command, self.folder / "backup", *self.blobs).stderr)
        self.assertEqual(self.sql(TABLES), [("0",)])
        self.assertIn("--blobs", self.run_command("list").stderr)


class Migrations(PostgresTest):
    def test_processes_may_start_together_on_an_empty_database(self):
        with concurrent.futures.ThreadPoolExecutor(4) as threads:
            list(threads.map(lambda _: self.command("list", *self.blobs), range(4)))
        self.assertEqual(self.sql("SELECT format FROM ica_migrations"), [("1",), ("2",), ("3",), ("4",)])

    def record_format(self):
        self.write(photos(("red", 2), ("blue", 2)))
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2", *self.blobs)
        self.sql(ADD_THEME)
        table = self.command("show", "photos", *self.blobs)
        red, blue = (re.search(rf"(\d+) .* {hue}-0", table)[1] for hue in ("red", "blue"))
        for edit in (("set-theme", "photos", blue, "Water"), ("rename-theme", "photos", "Water", "Holidays"),
                     ("rename", "photos", blue, "Sea"), ("merge", "photos", blue, red), ("undo", "photos")):
            self.command(*edit, *self.blobs)
        dump = subprocess.check_output([self.postgres.programs / "pg_dump", "--no-owner", "--exclude-table-data=blob_store",
                                        self.store], text=True)
        (version,), = self.sql("SELECT max(format) FROM ica_migrations")
        (FORMATS / f"postgres-{version}.sql").write_text(re.sub(r"(?m)^(--.*|\\(un)?restrict .*|)\n", "", dump))

    def test_a_dump_of_each_format_opens_whole(self):
        if "ICA_TEST_UPDATE" in os.environ:
            self.record_format()
        self.assertTrue(list(FORMATS.glob("postgres-*.sql")))
        for path in FORMATS.glob("postgres-*.sql"):
            with self.subTest(path.name):
                self.store = self.postgres.new_database()
                subprocess.run([self.postgres.programs / "psql", "-X", "--set=ON_ERROR_STOP=1", "--file", path, self.store],
                               check=True, stdout=subprocess.DEVNULL)
                self.assertRegex(self.command("show", "photos", *self.blobs), r" 2  Sea +blue-\d.png, blue-\d.png\n")
                self.assertEqual(len(self.command("search", "photos", "red-0.png", *self.blobs).splitlines()), 4)
                self.assertRegex(self.command("redo", "photos", *self.blobs), r" 4  Sea ")
                self.assertEqual("Holidays" in self.command("themes", "photos", *self.blobs), path.stem != "postgres-1")

    def test_no_superuser_is_needed(self):
        self.sql(f"CREATE USER plain PASSWORD '{SECRET}'; GRANT CREATE ON SCHEMA public TO plain")
        self.command("list", *self.blobs, store=self.name.replace("ica@", f"plain:{SECRET}@"))
        self.command("list", *self.blobs)
        self.assertEqual(len(list(self.folder.glob("blobs/*/marker/*/*"))), 1)  # one database, whoever connects

    def test_a_newer_format_is_refused(self):
        self.command("list", *self.blobs)
        self.sql("INSERT INTO ica_migrations VALUES (99)")
        self.assertIn("format 99", self.refusal())

    def test_tables_of_another_program_are_left_alone(self):
        self.sql("CREATE TABLE jobs AS SELECT 'theirs'; CREATE SCHEMA photos")
        self.assertIn("use an empty database or schema", self.refusal())
        self.command("list", *self.blobs, store=self.store + "?options=-csearch_path%3Dphotos")
        self.assertEqual(self.sql(TABLES) + self.sql("TABLE jobs"), [("1",), ("theirs",)])


class Restarts(PostgresTest):
    def test_a_server_reconnects_after_a_crash(self):
        with self.serve(*self.blobs) as server:
            collection = server.create("Family")
            server.send(collection, photos(("red", 2)))
            server.wait()
            self.postgres.kill()
            self.postgres.start()
            server.send(collection, photos(("blue", 2)))
            self.assertEqual({job["state"] for job in server.wait()}, {"done"})
            self.assertEqual(len(server.names(collection)), 4)

    def test_requests_get_503_during_an_outage(self):
        with self.serve(*self.blobs) as server:
            collection = server.create("Family")
            self.postgres.stop()
            try:
                answer = server.request("GET", collection)
            finally:
                self.postgres.start()
            self.assertEqual(answer.status, 503)
            self.assertNotIn(f":{self.postgres.port}", answer.body.decode())
            self.assertEqual(server.get(collection)["name"], "Family")
            self.assertIn("Connection refused", server.read_log())


class Doctor(PostgresTest):
    def test_it_reports_the_database_and_writes_nothing(self):
        self.assertIn("created at first use", self.doctor()["database"])
        self.assertEqual(self.sql(TABLES), [("0",)])
        self.command("list", *self.blobs)
        self.assertRegex(self.doctor()["database"], rf"{self.name}, PostgreSQL [\d.]+, format 4")

    def test_it_names_what_is_wrong(self):
        self.assertIn("does not exist", self.doctor(self.postgres.url_of("missing"))["database"])
        self.assertIn("read-only", self.doctor(self.store + "?options=-cdefault_transaction_read_only%3Don")["database"])


class DoctorWithPgvector(PostgresTest):
    pgvector = True

    def test_a_plain_user_is_told_what_to_ask_for(self):
        self.assertRegex(self.doctor()["pgvector"], r"version 0\.\d+")
        self.sql(f"CREATE USER plain PASSWORD '{SECRET}'")
        checks = self.doctor(self.name.replace("ica@", f"plain:{SECRET}@"))
        self.assertIn("cannot create tables", checks["database"])
        self.assertIn("CREATE EXTENSION vector", checks["pgvector"])


if __name__ == "__main__":
    support.main()
