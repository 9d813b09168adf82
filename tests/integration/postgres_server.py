# SPDX-License-Identifier: Apache-2.0
"""A real PostgreSQL server on loopback, in a temporary folder.

    postgres_server.py [--pgvector] COMMAND...      run a command with the server's URL in ICA_TEST_POSTGRES
"""
import contextlib
import itertools
import os
import pathlib
import pwd
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

from ports import ReservedPorts

CONDA = pathlib.Path(__file__).resolve().parents[2] / "deps/servers/bin"  # tools/setup.sh test all
PATIENCE_S = 120
# Without fsync a commit still survives SIGKILL, though not a power cut.
SETTINGS = {"listen_addresses": "127.0.0.1", "unix_socket_directories": "", "fsync": "off", "max_connections": "200"}


def find_programs(pgvector=False):
    """The folder of the distribution's newest server, or of conda-forge's, which has pgvector."""
    if pgvector:
        if not (CONDA / "initdb").exists():
            raise unittest.SkipTest("pgvector is not set up")
        return CONDA.resolve()
    found = sorted(pathlib.Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda path: float(path.parts[-3]))
    if not found:
        raise unittest.SkipTest("PostgreSQL is not installed")
    return found[-1].parent


def has_ended(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[0] == "Z"
    except OSError:
        return True


class Postgres:
    """A running server. Use as a context, or call close(). `settings` are those of postgresql.conf."""

    def __init__(self, pgvector=False, **settings):
        self.programs = find_programs(pgvector)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-postgres-"))
        self.password = secrets.token_hex(12)
        self.process = None
        self.numbers = itertools.count(1)
        self.reserved = ReservedPorts()
        self.port = self.reserved.take()
        self.settings = {**SETTINGS, "port": self.port, **settings}
        self.url = self.url_of("postgres")
        self.as_owner = {"cwd": self.folder, "env": {"LC_ALL": "C"}, "stdin": subprocess.DEVNULL}
        self.launcher = []
        try:
            if os.geteuid() == 0:
                self.leave_root()
            (self.folder / "password").write_text(self.password)
            (self.folder / "password").chmod(0o644)
            subprocess.run([*self.launcher, self.programs / "initdb", "--pgdata=data", "--username=ica", "--no-sync",
                            "--pwfile=password", "--auth=scram-sha-256", "--encoding=UTF8"],
                           check=True, stdout=subprocess.DEVNULL, **self.as_owner)
            self.start()
        except BaseException:
            self.close()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def leave_root(self):
        """The server refuses to run as root. If `nobody` cannot reach the programs, as in a checkout below /root,
        a user namespace gives us that user's id instead."""
        nobody = pwd.getpwnam("nobody")
        user = {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}
        if subprocess.run(["test", "-x", self.programs / "postgres"], check=False, **user).returncode == 0:
            os.chown(self.folder, nobody.pw_uid, nobody.pw_gid)
            self.as_owner.update(user)
        else:
            self.launcher = ["unshare", f"--map-user={nobody.pw_uid}", f"--map-group={nobody.pw_gid}"]

    def url_of(self, database):
        return f"postgres://ica:{self.password}@127.0.0.1:{self.port}/{database}"

    def new_database(self):
        """The URL of an empty database."""
        name = f"test{next(self.numbers)}"
        self.sql(f"CREATE DATABASE {name}")
        return self.url_of(name)

    def sql(self, statement, url=None):
        """The rows of the result, as tuples of strings."""
        done = subprocess.run([self.programs / "psql", "-XAtq", "-F", "\x1f", "-c", statement, url or self.url],
                              capture_output=True, text=True, check=False)
        if done.returncode:
            raise AssertionError(f"{statement}: {done.stderr}")
        return [tuple(line.split("\x1f")) for line in done.stdout.splitlines()]

    def log(self):
        return (self.folder / "log").read_text(errors="replace")

    def start(self):
        """Also after stop() or kill(), on the same port."""
        options = [f"--{name}={value}" for name, value in self.settings.items()]
        with open(self.folder / "log", "ab") as log:
            self.process = subprocess.Popen([*self.launcher, self.programs / "postgres", "-D", "data", *options],
                                            stdout=log, stderr=log, **self.as_owner)
        deadline = time.monotonic() + PATIENCE_S
        while subprocess.run([self.programs / "pg_isready", "-q", "-d", self.url], check=False).returncode:
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise AssertionError(f"PostgreSQL did not start: {self.log()}")
            time.sleep(0.02)

    def stop(self, how=signal.SIGINT):
        """A fast shutdown, as by an operator."""
        if self.process and self.process.poll() is None:
            self.process.send_signal(how)
            self.process.wait(PATIENCE_S)

    def signal_all(self, how):
        """Pause the server and signal its other processes. Returns their ids."""
        pid = self.process.pid
        self.process.send_signal(signal.SIGSTOP)  # so that it starts no more
        os.waitid(os.P_PID, pid, os.WSTOPPED)
        children = [int(child) for child in pathlib.Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]
        for child in children:
            with contextlib.suppress(ProcessLookupError):
                os.kill(child, how)
        return children

    @contextlib.contextmanager
    def stalled(self):
        """Connections stay open, but nothing responds."""
        children = self.signal_all(signal.SIGSTOP)
        try:
            yield
        finally:
            for pid in (*children, self.process.pid):
                os.kill(pid, signal.SIGCONT)

    def kill(self):
        """SIGKILL to the server and all its processes."""
        children = self.signal_all(signal.SIGKILL)
        self.process.kill()
        self.process.wait()
        while not all(has_ended(child) for child in children):
            time.sleep(0.01)

    def close(self):
        self.stop(signal.SIGQUIT)
        self.reserved.close()
        shutil.rmtree(self.folder)


def main(arguments):
    pgvector = arguments[0] == "--pgvector"
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    try:
        server = Postgres(pgvector)
    except unittest.SkipTest as reason:
        print(f"skipped: {reason}")
        return 77
    with server:
        return subprocess.call(arguments[pgvector:], env={**os.environ, "ICA_TEST_POSTGRES": server.url})


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
