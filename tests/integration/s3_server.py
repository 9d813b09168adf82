#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A real S3 server (SeaweedFS) on loopback, with one bucket.

As a program it runs a command against such a server: s3_server.py COMMAND...
The command gets the AWS_* variables, and the bucket's URL in ICA_TEST_S3."""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

from ports import ReservedPorts

ROOT = pathlib.Path(__file__).resolve().parents[2]
START_TIMEOUT_S = 180
ACCESS_KEY = "test-access-key"
SECRET_KEY = "test/secret+key"
BUCKET = "photos"
EMPTY_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"


def find_weed():
    """The server's program. Raises unittest.SkipTest where S3 cannot be tested."""
    version = subprocess.run(["pkg-config", "--atleast-version=7.87", "libcurl"], check=False)
    if version.returncode:
        raise unittest.SkipTest("libcurl is too old for S3")
    weed = shutil.which("weed", path=f"{ROOT}/deps/servers/bin{os.pathsep}{os.environ['PATH']}")
    if not weed:
        raise unittest.SkipTest("there is no SeaweedFS")
    return weed


class S3Server:
    """Use as a context. `environment` has the variables for its clients, `url` is its bucket."""

    def __init__(self):
        self.weed = find_weed()
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-s3-"))
        self.reserved = ReservedPorts()
        self.ports = [self.reserved.take() for _ in range(8)]
        self.endpoint = f"http://127.0.0.1:{self.ports[0]}"
        self.url = f"s3://{BUCKET}"
        self.environment = {
            "AWS_ENDPOINT_URL": self.endpoint, "AWS_ENDPOINT_URL_S3": "", "AWS_REGION": "us-east-1",
            "AWS_ACCESS_KEY_ID": ACCESS_KEY, "AWS_SECRET_ACCESS_KEY": SECRET_KEY, "AWS_SESSION_TOKEN": ""}
        self.process = None
        try:
            self.start()
        except BaseException:
            self.close()
            raise

    def start(self):
        """Also after kill(): it has the same port and data. Returns once it can store objects."""
        names = [f"{part}.port{kind}" for part in ("s3", "master", "volume", "filer") for kind in ("", ".grpc")]
        with open(self.folder / "log", "ab") as log:
            self.process = subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", self.weed, "-logtostderr", "server", "-s3", f"-dir={self.folder}",
                 "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.peers=none",
                 "-s3.port.iceberg=0", "-master.volumeSizeLimitMB=256", "-volume.max=64", "-volume.minFreeSpace=0",
                 *(f"-{name}={port}" for name, port in zip(names, self.ports, strict=True))],
                cwd=self.folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={"PATH": os.environ["PATH"], "HOME": str(self.folder), **self.environment})
        end = time.monotonic() + START_TIMEOUT_S
        while not (self.request("PUT")[0] in (200, 409) and self.put("ready", b"ready" * 1000) == 200):
            if self.process.poll() is not None or time.monotonic() > end:
                raise RuntimeError("SeaweedFS did not start: " + (self.folder / "log").read_text()[-4000:])
            time.sleep(0.2)
        self.request("DELETE", "ready")

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def close(self):
        self.kill()
        shutil.rmtree(self.folder, ignore_errors=True)
        for port in self.ports:
            for path in pathlib.Path("/tmp").glob(f"seaweedfs-*-{port}.sock"):
                path.unlink(missing_ok=True)
        self.reserved.close()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def request(self, method, path="", body=None):
        """(status, body) of a signed request to the bucket; the status is 0 without an answer."""
        secret = self.environment["AWS_SECRET_ACCESS_KEY"]
        done = subprocess.run(
            ["curl", "--silent", "--noproxy", "*", "--max-time", "60", "--request", method,
             "--aws-sigv4", "aws:amz:us-east-1:s3", "--user", f"{ACCESS_KEY}:{secret}",
             "--header", f"x-amz-content-sha256: {'UNSIGNED-PAYLOAD' if body else EMPTY_SHA256}",
             *(("--header", "Content-Type: application/octet-stream", "--data-binary", "@-") if body else ()),
             "--write-out", "%{http_code}", f"{self.endpoint}/{BUCKET}/{path}"],
            input=body or b"", capture_output=True, check=False)
        return int(done.stdout[-3:]), done.stdout[:-3]

    def put(self, key, content):
        return self.request("PUT", key, content)[0]

    def keys(self, prefix=""):
        """The first thousand keys that begin with `prefix`."""
        listing = self.request("GET", "?list-type=2&prefix=" + prefix.replace("/", "%2F"))[1]
        return re.findall(r"<Key>(.*?)</Key>", listing.decode())


def main():
    try:
        server = S3Server()
    except unittest.SkipTest as reason:
        print(f"skipped: {reason}")
        return 77
    with server:
        environment = {**os.environ, **server.environment, "ICA_TEST_S3": server.url}
        return subprocess.run(sys.argv[1:], env=environment, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
