# SPDX-License-Identifier: Apache-2.0
"""Each source of S3 credentials is read and renewed. A stand-in on loopback plays STS and the container agent, and
sits in front of a real S3 server to check the session tokens, which that server cannot issue."""
import datetime
import http.server
import json
import os
import threading
import time
import urllib.parse
from unittest import mock

import remote_store
import server as support
from collection_server import PATIENCE_S, CollectionTest, photos

ROLE = "arn:aws:iam::123456789012:role/photos"


class Aws(http.server.BaseHTTPRequestHandler):
    def answer(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, content = self.server.test.respond(self, body)
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = do_POST = do_DELETE = answer

    def log_message(self, *_):
        pass


def failure(status, code):
    return status, f"<Error><Code>{code}</Code></Error>".encode()


class Credentials(CollectionTest):
    def setUp(self):
        super().setUp()
        self.s3 = remote_store.s3()
        self.fault = None
        self.lifetime_s = 3600
        self.n_fetches = 0
        aws = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Aws)
        aws.test = self
        threading.Thread(target=aws.serve_forever, args=(0.05,)).start()
        self.addCleanup(aws.server_close)
        self.addCleanup(aws.shutdown)
        self.url = f"http://127.0.0.1:{aws.server_port}"
        variables = mock.patch.dict(
            os.environ, {name: "" for name in os.environ if name.startswith("AWS_")}, ICA_BLOBS=self.s3.url,
            AWS_ENDPOINT_URL=self.url, AWS_ENDPOINT_URL_STS=self.url + "/sts",
            AWS_CONFIG_FILE=str(self.folder / "config"), AWS_SHARED_CREDENTIALS_FILE=str(self.folder / "credentials"))
        variables.start()
        self.addCleanup(variables.stop)
        (self.folder / "config").write_text(
            f'[profile tool]\nregion = eu-west-1\ncredential_process = cat "{self.folder}/key.json"\n'
            "[profile broken]\ncredential_process = false\n"
            f"[profile chained]\nrole_arn = {ROLE}\nsource_profile = file\n")
        self.issue("first")

    def key(self, token_name="SessionToken"):
        zone = datetime.timezone(datetime.timedelta(hours=9))
        end = datetime.datetime.now(zone) + datetime.timedelta(seconds=self.lifetime_s)
        return {"AccessKeyId": self.name, "SecretAccessKey": "secret", token_name: self.session,
                "Expiration": end.isoformat()}

    def issue(self, name):
        """Replace the key and the identity token everywhere. The earlier ones are rejected."""
        self.name, self.session, self.identity = name, name * 1000 + "+/=", name + "+&token"
        (self.folder / "token").write_text(self.identity + "\n")
        (self.folder / "key.json").write_text(json.dumps({"Version": 1, **self.key()}))
        (self.folder / "credentials").write_text(
            f"; a comment\r\n[file]\r\naws_access_key_id = {name}\r\naws_secret_access_key=secret\r\n"
            f"aws_session_token = {self.session}\r\n[other]\r\naws_access_key_id = wrong\r\n")

    def respond(self, request, body):
        if request.path == "/agent" and request.headers["Authorization"] == self.identity:
            self.n_fetches += 1
            return 200, json.dumps(self.key("Token")).encode()
        if request.path == "/sts" and dict(urllib.parse.parse_qsl(body.decode())) == {
                "Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15", "RoleArn": ROLE,
                "RoleSessionName": "image-cluster-ai", "WebIdentityToken": self.identity}:
            members = "".join(f"<{name}>{text}</{name}>" for name, text in self.key().items())
            return 200, f"<Response><Credentials>{members}</Credentials></Response>".encode()
        if (request.headers["x-amz-security-token"] != self.session
                or f"Credential={self.name}/" not in request.headers["Authorization"]):
            return failure(400, "ExpiredToken")
        return self.fault or self.s3.request(request.command, request.path.removeprefix("/photos/"), body)

    def wait_until(self, condition):
        end = time.monotonic() + PATIENCE_S
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.1)

    def start(self, **variables):
        """Returns a server, and a function that downloads an image from it."""
        os.environ.update(variables)
        server = self.serve("--no-jobs")
        self.addCleanup(server.__exit__)
        shop = server.create("shop")
        self.assertEqual(server.send(shop, photos(("red", 1))).status, 202)
        return server, lambda: server.request("GET", shop + "/images/1/original")

    def assert_renews(self, **variables):
        _, download = self.start(**variables)
        self.issue("second")
        self.wait_until(lambda: download().status != 503)
        self.assertEqual(download().status, 200)

    def test_shared_file(self):
        self.assert_renews(AWS_PROFILE="file")

    def test_credential_process(self):
        self.assert_renews(AWS_PROFILE="tool")

    def test_web_identity(self):
        self.assert_renews(AWS_ROLE_ARN=ROLE, AWS_WEB_IDENTITY_TOKEN_FILE=str(self.folder / "token"))

    def test_container_endpoint(self):
        self.assert_renews(AWS_CONTAINER_CREDENTIALS_FULL_URI=self.url + "/agent",
                           AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=str(self.folder / "token"))

    def test_a_key_is_renewed_without_being_rejected(self):
        self.lifetime_s = 3
        _, download = self.start(AWS_CONTAINER_CREDENTIALS_FULL_URI=self.url + "/agent",
                                 AWS_CONTAINER_AUTHORIZATION_TOKEN=self.identity)
        before = self.n_fetches
        self.wait_until(lambda: self.assertEqual(download().status, 200) or self.n_fetches > before)

    def test_mistakes_name_their_source(self):
        for profile, cause in (("", "any source"), ("typo", "AWS profile"), ("broken", "command failed"),
                               ("chained", "use credential_process")):
            done = self.run_command("add", self.folder, variables={"AWS_PROFILE": profile})
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(cause, done.stderr)

    def test_a_fault_of_the_store_is_logged_once_and_hidden_from_callers(self):
        server, download = self.start(AWS_ACCESS_KEY_ID=self.name, AWS_SECRET_ACCESS_KEY="secret",
                                      AWS_SESSION_TOKEN=self.session)
        for status, code in ((400, "ExpiredToken"), (403, "RequestTimeTooSkewed"), (403, "AccessDenied"),
                             (404, "NoSuchBucket"), (200, "not an S3 listing")):
            self.fault = failure(status, code)
            for answer in (download(), download()):
                self.assertEqual(answer.status, 503, code)
                self.assertNotRegex(answer.body.decode(), r"127\.0\.0\.1|photos")
            self.assertEqual(server.read_log().count(code), 1)
            self.fault = None
            self.assertEqual(download().status, 200)


if __name__ == "__main__":
    support.main()
