# SPDX-License-Identifier: Apache-2.0
"""--collections postgres://...: URLs and passwords, migrations, restarts of the database, and `doctor`."""
import concurrent.futures
import json
import os
import pathlib
import re
import select
import shutil
import socket
import subprocess
import unittest
from unittest import mock

import server as support
from collection_server import ADD_THEME, PATIENCE_S, CollectionTest, Worker, photos
from postgres_server import Postgres
from s3_server import S3Server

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
        self.assertEqual(self.sql("SELECT format FROM ica_migrations"), [(str(number),) for number in range(1, 14)])

    def record_format(self):
        self.write(photos(("red", 2), ("blue", 2)))
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2", *self.blobs)
        self.favourites(*self.blobs, add="red-1.png")
        self.record_classes(*self.blobs)
        self.sql(ADD_THEME)
        table = self.command("show", "photos", *self.blobs)
        red, blue = (re.search(rf"(\d+) .* {hue}-0", table)[1] for hue in ("red", "blue"))
        for edit in (("albums", "photos", "add", "Gift", "red-0.png", "blue-1.png"), ("albums", "photos", "order", "Gift", "blue-1.png"),
                     ("set-theme", "photos", blue, "Water"), ("rename-theme", "photos", "Water", "Holidays"),
                     ("rename", "photos", blue, "Sea"), ("merge", "photos", blue, red), ("undo", "photos")):
            self.command(*edit, *self.blobs)
        self.sql("UPDATE decisions SET continues = true WHERE text = 'Sea'")
        dump = subprocess.check_output([self.postgres.programs / "pg_dump", "--no-owner", "--exclude-table-data=blob_store",
                                        self.store], text=True)
        (version,), = self.sql("SELECT max(format) FROM ica_migrations")
        (FORMATS / f"postgres-{version}.sql").write_text(re.sub(r"(?m)^(--.*|\\(un)?restrict .*|)\n", "", dump))

    def test_a_dump_of_each_format_opens_whole(self):
        self.model_flags = support.ONNX_MODEL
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
                if int(path.stem.split("-")[1]) >= 7:
                    self.assertEqual(self.favourites(*self.blobs), ["red-1.png"])
                if int(path.stem.split("-")[1]) >= 8:
                    self.assertEqual(self.command("albums", "photos", "show", "Gift", *self.blobs), "blue-1.png\nred-0.png\n")
                if int(path.stem.split("-")[1]) >= 9:
                    self.assert_recorded_classes(*self.blobs)
                if int(path.stem.split("-")[1]) >= 13:  # The last two names are one step.
                    self.command("undo", "photos", *self.blobs)
                    self.assertNotRegex(self.command("undo", "photos", *self.blobs), "Sea|Holidays")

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


def relay_one_connection(listener, port):
    """Like a draining proxy, it refuses all later ones."""
    with listener:
        client = listener.accept()[0]
    with client, socket.create_connection(("127.0.0.1", port)) as server:
        while True:
            for source in select.select([client, server], [], [])[0]:
                if not (data := source.recv(65536)):
                    return
                (server if source is client else client).sendall(data)


class Restarts(PostgresTest):
    def test_writes_work_again_after_a_read_only_period(self):
        database = self.store.rsplit("/", 1)[1]
        with self.serve(*self.blobs) as server:
            collection = server.create("Family")
            self.postgres.sql(f"ALTER DATABASE {database} SET default_transaction_read_only = on")
            self.postgres.sql(f"SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = '{database}'")
            self.assertEqual(server.send(collection, photos(("red", 1))).status, 403)
            with concurrent.futures.ThreadPoolExecutor(8) as threads:  # fills the pool with read-only sessions
                list(threads.map(server.get, [collection] * 32))
            self.postgres.sql(f"ALTER DATABASE {database} RESET default_transaction_read_only")
            self.assertEqual(server.send(collection, photos(("red", 2))).status, 202)
            self.assertEqual({job["state"] for job in server.wait()}, {"done"})
            self.assertIn("is read-only: reconnecting", server.read_log())

    def test_a_slow_statement_survives_a_draining_proxy(self):
        self.write(photos(("red", 1)))
        self.command("add", self.photos, *self.blobs)
        self.sql("CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(3); RETURN OLD; END';"
                 "CREATE TRIGGER slow BEFORE DELETE ON collections FOR EACH ROW EXECUTE FUNCTION slow()")
        listener = socket.create_server(("127.0.0.1", 0))
        listener.settimeout(PATIENCE_S)
        url = self.store.replace(f":{self.postgres.port}/", f":{listener.getsockname()[1]}/")
        with concurrent.futures.ThreadPoolExecutor(1) as threads:
            threads.submit(relay_one_connection, listener, self.postgres.port)
            self.command("remove", "photos", *self.blobs, store=url)
        self.assertEqual(self.sql("SELECT count(*) FROM collections"), [("0",)])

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
        self.assertRegex(self.doctor()["database"], rf"{self.name}, PostgreSQL [\d.]+, format 13")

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


class Managed(PostgresTest):
    """The program's user owns the database and has no other rights."""
    pgvector = True

    def owned_database(self):
        self.store = self.postgres.new_database()
        name = self.store.rsplit("/", 1)[1]
        self.sql(f"CREATE USER {name} PASSWORD '{SECRET}'; ALTER DATABASE {name} OWNER TO {name}; CREATE EXTENSION vector")
        return self.store.replace(f"ica:{self.postgres.password}", f"{name}:{SECRET}")

    def test_the_control_functions_may_be_denied(self):
        url = self.owned_database()
        self.sql("REVOKE EXECUTE ON FUNCTION pg_control_system, pg_control_checkpoint FROM PUBLIC")
        self.command("list", *self.blobs, store=url)

    def test_aurora_is_not_asked_for_its_timeline(self):
        self.sql("CREATE FUNCTION aurora_version() RETURNS text RETURN '16.1';"
                 "ALTER FUNCTION pg_control_checkpoint RENAME TO original;"
                 "CREATE FUNCTION pg_control_checkpoint(OUT timeline_id int) LANGUAGE plpgsql AS $$BEGIN RAISE 'wal_level'; END$$")
        self.command("list", *self.blobs)

    def test_doctor_on_a_vendors_pgvector(self):
        url = self.owned_database()
        self.sql("UPDATE pg_extension SET extversion = '0.8.0.google-3' WHERE extname = 'vector'")
        self.assertIn("version 0.8.0.google-3", self.doctor(url)["pgvector"])
        self.sql("CREATE SCHEMA extensions; ALTER EXTENSION vector SET SCHEMA extensions")
        self.assertIn("USAGE", self.doctor(url)["pgvector"])

    def test_doctor_reports_an_unfinished_migration(self):
        self.command("list", *self.blobs)
        self.sql("ALTER TABLE collections RENAME TO migrating_collections")
        self.assertRegex(self.doctor()["database"], "problem.*migrat")

    def test_doctor_needs_no_folder_for_models_or_an_index(self):
        unwritable = "/proc/sys/none"  # Even root cannot write there.
        with mock.patch.dict(os.environ, HOME=unwritable, XDG_DATA_HOME=unwritable):
            checks = self.doctor()
        self.assertNotIn("index", checks)
        self.assertNotIn("not writable", checks.get("models", ""))

    def test_a_fatal_error_follows_the_log_format(self):
        done = subprocess.run([support.PROGRAM, "worker", "--collections", self.store, "--log-format", "json",
                               *support.SMALL_MODEL[:4]], capture_output=True, text=True, check=False)
        self.assertIn("--blobs", str(json.loads(done.stderr.splitlines()[-1])))

    def test_a_nul_in_json_is_explained(self):
        with self.serve(*self.blobs) as server:
            self.assertIn(b"must not contain", server.send_json("POST", "/v1/collections", {"name": "\0"}).body)

    def run_script(self, script, url, place):
        prelude = ('aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }\n'
                   f'image-cluster-ai() {{ "{support.PROGRAM}" "$@" --port 0 --web-port 0 {" ".join(support.SMALL_MODEL[:4])}; }}\n'
                   f'hash -p "{self.postgres.programs}/pg_dump" pg_dump; hash -p "{self.postgres.programs}/pg_restore" pg_restore\n')
        done = subprocess.run(["bash", "-euc", prelude + script], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={**os.environ, "ICA_COLLECTIONS": url, "ICA_BLOBS": place, "AWS_EC2_METADATA_DISABLED": "true",
                                   "AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull})
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    @unittest.skipUnless(shutil.which("aws"), "the AWS CLI is not installed")
    def test_the_documented_backup_and_restore(self):
        manual = (pathlib.Path(__file__).resolve().parents[2] / "docs/servers.md").read_text()
        backup, restore = re.findall(r"```sh\n(.*?)```", manual.split("## Backup and restore")[1], re.DOTALL)[:2]
        original, copy = self.owned_database(), self.owned_database()
        with S3Server() as s3, mock.patch.dict(os.environ, s3.environment):
            old, new = f"{s3.url}/old", f"{s3.url}/new"
            with self.serve("--blobs", old, store=original) as server:
                server.send(server.create("shop"), photos(("red", 1)))
                server.wait()
                self.run_script(backup, original, old)
            report = self.run_script(restore, copy, new)
            self.assertIn("all referenced files exist (2)", report)  # These are the upload and its preview.
            self.assertIn("Clean-up is paused", report)
            s3.request("DELETE", next(key for key in s3.keys("new/") if "/files/" in key))
            self.assertIn("Missing files: 1 of 2", self.run_script("! image-cluster-ai doctor", copy, new))
            self.command("remove", "shop", "--blobs", new, store=copy)
            self.assertEqual(self.sql("SELECT count(*) FROM locks WHERE owner = 'removal'"), [("2",)])


if __name__ == "__main__":
    support.main()
