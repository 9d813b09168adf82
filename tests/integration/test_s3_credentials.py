# SPDX-License-Identifier: Apache-2.0
"""Each source of S3 credentials is read and renewed. A stand-in on loopback plays STS and the container agent, and
sits in front of a real S3 server to check the session tokens, which that server cannot issue, and to refuse single
objects."""
import datetime
import hashlib
import http.server
import json
import os
import re
import threading
import time
import urllib.parse
from unittest import mock

import remote_store
import server as support
from collection_server import PATIENCE_S, CollectionTest, Worker, photo, photos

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


class AwsTest(CollectionTest):
    def setUp(self):
        super().setUp()
        self.s3 = remote_store.s3()
        self.fault = None
        self.refused = {}  # {pattern of "METHOD path": response}
        self.session_name = "image-cluster-ai"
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
            AWS_ENDPOINT_URL=self.url, AWS_ENDPOINT_URL_STS=self.url + "/sts", AWS_EC2_METADATA_DISABLED="true",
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
                "RoleSessionName": self.session_name, "WebIdentityToken": self.identity}:
            members = "".join(f"<{name}>{text}</{name}>" for name, text in self.key().items())
            return 200, f"<Response><Credentials>{members}</Credentials></Response>".encode()
        if (request.headers["x-amz-security-token"] != self.session
                or f"Credential={self.name}/" not in request.headers["Authorization"]):
            return failure(400, "ExpiredToken")
        self.signature = request.headers["Authorization"]
        for pattern, response in self.refused.items():
            if re.match(pattern, f"{request.command} {request.path.partition('?')[0]}"):
                return response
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


class Credentials(AwsTest):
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

    def test_an_unsupported_profile_is_never_replaced(self):
        pod = {"AWS_ROLE_ARN": ROLE, "AWS_WEB_IDENTITY_TOKEN_FILE": str(self.folder / "token")}
        for config in (f"[profile p]\nrole_arn = {ROLE}2\nsource_profile = file", "[profile p]\nsso_session = work",
                       f"[profile p]\nrole_arn: {ROLE}2\ncredential_source: EcsContainer",
                       "[profile p]\nsso_account_id = 1", "[profile p]\nlogin_session = me", "[profile q]"):
            (self.folder / "config").write_text(config + "\nregion = eu-west-1\n")
            for other in (pod, self.container()):
                with self.subTest(config=config, other=other):
                    done = self.run_command("list", variables={"AWS_PROFILE": "p", **other})
                    self.assertEqual(done.returncode, 2)
                    self.assertRegex(done.stderr, "use credential_process|does not exist")

    def container(self):
        return {"AWS_CONTAINER_CREDENTIALS_FULL_URI": self.url + "/agent",
                "AWS_CONTAINER_AUTHORIZATION_TOKEN": self.identity}

    def test_profiles_are_read_as_by_botocore(self):
        self.session_name = "mine"
        for config, variables, region in (
                ("", {"AWS_DEFAULT_PROFILE": "file"}, "us-east-1"),
                ("[profile p]\noutput = json", {"AWS_PROFILE": "p", **self.container()}, "us-east-1"),
                (" region = eu-west-1\n s3 =\n   region = ap-south-1", self.container(), "eu-west-1"),
                (f"role_arn = {ROLE}\nweb_identity_token_file = {self.folder}/token\nrole_session_name = mine", {}, "us-east-1"),
                (f"aws_access_key_id = a\naws_secret_access_key = b\ncredential_process = cat {self.folder}/key.json", {}, "us-east-1")):
            with self.subTest(config):
                (self.folder / "config").write_text(f"[default]\n{config}\n")
                self.command("list", variables=variables)
                self.assertIn(f"/{region}/", self.signature)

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


class BadObjects(AwsTest):
    KEY = hashlib.sha256(photo("red", 0)).hexdigest()

    def setUp(self):
        super().setUp()
        self.server, self.download = self.start(AWS_PROFILE="file")
        self.shop = "/v1/collections/" + self.server.get("/v1/collections")["collections"][0]["id"]

    def preview(self, image):
        return self.server.request("GET", f"{self.shop}/images/{image}/preview")

    def test_a_download_says_why(self):
        for status, code, reason in ((403, "InvalidObjectState", "archived"), (403, "AccessDenied", "denies"),
                                     (400, "KMS.DisabledException", "denies")):
            with self.subTest(code):
                self.refused = {f"GET .*{self.KEY}": failure(status, code)}
                answer = self.download()
                self.assertEqual(answer.status, 409)
                self.assertIn(reason, answer.json["detail"])
        self.assertEqual(self.server.read_log().count(self.KEY), 1)

    def test_a_denied_bucket_is_an_outage(self):
        self.refused = {"GET /photos/.": failure(403, "AccessDenied")}
        self.assertEqual(self.download().status, 503)

    def test_a_denied_image_is_reported_and_tried_again(self):
        self.server.send(self.shop, photos(("blue", 1)))
        self.refused = {f"GET .*{self.KEY}": failure(403, "AccessDenied")}
        with Worker(self.store):
            self.assertRegex(json.dumps(self.server.wait()), "red-0.png: The file store denies")
            self.assertEqual(self.preview(2).status, 200)
            self.refused = {}
            self.command("update", "shop")
            self.assertEqual(self.preview(1).status, 200)

    def test_a_report_does_without_a_denied_preview(self):
        self.command("update", "shop")
        self.refused = {f"GET .*{hashlib.sha256(self.preview(1).body).hexdigest()}": failure(403, "AccessDenied")}
        self.assertIn("1 image in 1 group", self.command("show", "shop", "--format", "html"))

    def test_a_job_that_must_wait_lets_others_pass(self):
        self.command("update", "shop")
        self.refused = {f"PUT .*{hashlib.sha256(self.preview(1).body).hexdigest()}": failure(403, "AccessDenied")}
        stuck, other = self.server.create("stuck"), self.server.create("other")
        self.server.send(stuck, photos(("red", 1)))
        self.server.send(other, photos(("blue", 1)))
        with Worker(self.store):
            self.assertEqual({job["state"] for job in self.server.wait(other)}, {"done"})

    def test_clean_up_passes_a_locked_object(self):
        self.refused = {"DELETE .*/files/00/": failure(403, "AccessDenied")}
        files = max((key for key in self.s3.keys("") if self.KEY in key), key=lambda key: key[-32:]).rsplit("/", 2)[0]
        for digit in "0f":
            self.s3.put(f"{files}/{digit * 2}/{digit * 64}.{digit * 32}", b"unused")
        respond = self.respond

        def respond_with_old_dates(request, body):
            status, content = respond(request, body)
            return status, re.sub(rb"<LastModified>\d+-\d+", b"<LastModified>2001-01", content)

        with mock.patch.object(self, "respond", respond_with_old_dates), Worker(self.store):
            self.wait_until(lambda: not self.s3.keys(f"{files}/ff/ffff"))


if __name__ == "__main__":
    support.main()
