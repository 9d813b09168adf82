# SPDX-License-Identifier: Apache-2.0
"""Many clients, idle and slow ones, large images, and graceful shutdown."""

import json
import struct
import threading
import time
import zlib

import api
import server as support
from api import BLUE, RED, begin_upload
from server import ONNX_MODEL, Server, form  # so that OpenVINO gets the load too

PAGES = 10


def black_page(width, height):
    """A PNG of one bit per pixel: 31 KB for 254 million of them."""
    def chunk(kind, data):
        return (struct.pack(">I", len(data)) + kind + data
                + struct.pack(">I", zlib.crc32(kind + data)))
    deflate = zlib.compressobj(9)
    row = bytes(1 + (width + 7) // 8)
    pixels = b"".join(deflate.compress(row) for _ in range(height)) + deflate.flush()
    header = struct.pack(">IIBBBBB", width, height, 1, 0, 0, 0, 0)
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", pixels)
            + chunk(b"IEND", b""))


class TestCase(api.TestCase):
    def start(self, *flags, **limits):
        """A server for one test, which must end well."""
        model = () if limits else ONNX_MODEL  # A small model would need fewer files.
        server = Server(*model, *flags, **limits)
        self.addCleanup(server.__exit__)
        self.addCleanup(lambda: self.assertEqual(server.stop(), 0))
        return server

    def dial(self, server):
        client = server.dial()
        self.addCleanup(client.close)
        return client


class IdleConnections(TestCase):
    def keep(self, server):
        """A connection that made one good request and stays open."""
        connection = server.connect()
        self.addCleanup(connection.close)
        # Shorter than the idle timeout, so that an expiring connection cannot be what makes room.
        connection.timeout = 200 if support.SANITIZED else 25
        connection.request("GET", "/health")
        answer = support.Answer(connection.getresponse())
        self.assertEqual((answer.status, answer.json), (200, {"status": "ok"}))
        return connection

    def is_open(self, connection):
        """Whether the server keeps its side open."""
        connection.sock.setblocking(False)
        try:
            return connection.sock.recv(1) != b""
        except BlockingIOError:
            return True

    def test_they_keep_nobody_out(self):
        server = self.start()
        idle = [self.keep(server) for _ in range(300)]
        self.assert_healthy(server)
        self.assert_clustered(server.cluster([RED]), ["red.png"])
        self.assertTrue(all(self.is_open(connection) for connection in idle))

    def test_the_oldest_are_closed_where_files_are_few(self):
        server = self.start(max_files=108)
        idle = [self.keep(server) for _ in range(100)]
        self.assert_healthy(server)
        are_open = [self.is_open(connection) for connection in idle]
        self.assertEqual(are_open, sorted(are_open))
        self.assertTrue(are_open[-1])
        self.assertIn("connection slots are in use", server.read_log())

    def test_silent_ones_make_room_too(self):
        server = self.start(max_files=108)
        for _ in range(60):
            self.dial(server)
        self.keep(server)


class SlowUploads(TestCase):
    def test_they_keep_nobody_out(self):
        server = self.start("--max-requests", "2")
        slow = [self.dial(server) for _ in range(30)]
        rests = [begin_upload(client, RED) for client in slow]
        for client, rest in zip(slow, rests):
            client.sendall(rest[:-1])
        self.assert_clustered(server.cluster([BLUE]), ["blue.png"])
        for client, rest in zip(slow, rests):
            client.sendall(rest[-1:])
            self.assertIn(b"200 OK", client.recv(1000))

    def test_health_has_a_way_in(self):
        server = self.start(max_files=108)
        for _ in range(40):
            begin_upload(self.dial(server), RED)
            self.assert_healthy(server)
            answer = server.request("GET", "/v1/models")
            if answer.status != 200:
                break
        self.assert_problem(answer, 503)
        self.assertGreater(int(answer.headers["Retry-After"]), 0)
        self.assertIn("rejecting requests", server.read_log())


class ManyAtOnce(TestCase):
    def test_who_waits_in_line_is_answered(self):
        server = self.start("--max-requests", "1")
        statuses = []

        def ask():
            statuses.append(server.cluster([RED, BLUE]).status)
        threads = [threading.Thread(target=ask) for _ in range(24)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(statuses, [200] * len(threads))

    def test_large_pictures_do_not_keep_photos_of_others_waiting(self):
        server = self.start("--threads", "1")
        page = black_page(15900, 16000)
        body, content_type = form([(f"{i}.png", page) for i in range(PAGES)])
        connection = server.connect()
        self.addCleanup(connection.close)
        connection.request("POST", "/v1/cluster", body,
                           {"Content-Type": content_type, "Accept": "text/event-stream"})
        stream = connection.getresponse()
        self.next_progress(stream)
        self.assertEqual(server.cluster(support.samples(8)).status, 200)
        self.assertLess(self.next_progress(stream)["embedded"], PAGES // 2)

    def next_progress(self, stream):
        line = b""
        while not line.startswith(b"data: {"):
            line = stream.readline()
        return json.loads(line[6:])


class Stop(TestCase):
    def begin_to_stop(self, server):
        """Stop the server during an upload. Returns the client and its unsent data."""
        client = self.dial(server)
        rest = begin_upload(client, RED)
        server.process.terminate()
        return client, rest

    def test_load_balancers_are_told_first(self):
        server = self.start("--stop-delay", "60")
        self.assertEqual(server.request("GET", "/readyz").status, 200)
        server.process.terminate()
        while server.request("GET", "/readyz").status == 200:
            time.sleep(0.01)
        self.assert_clustered(server.cluster([RED]), ["red.png"])

    def test_a_slow_upload_is_finished(self):
        client, rest = self.begin_to_stop(self.start())
        time.sleep(12)
        client.sendall(rest)
        self.assertIn(b"200 OK", client.recv(1000))

    def test_a_second_signal_is_enough(self):
        server = self.start("--stop-timeout", "86400")
        client, _ = self.begin_to_stop(server)
        while server.process.poll() is None:
            time.sleep(0.2)
            server.process.terminate()
        self.assertEqual(client.recv(1000), b"")


class Headers(TestCase):
    def test_a_request_has_one_size(self):
        server = self.start()
        body, content_type = form([RED])
        size = f"Content-Length: {len(body)}\r\n"
        for more, status in ((size, b"200"), ("Content-Length: 5\r\n", b"400"),
                             ("Transfer-Encoding: chunked\r\n", b"400")):
            client = self.dial(server)
            client.sendall(f"POST {api.UPLOAD} HTTP/1.1\r\nHost: localhost\r\n{size}{more}"
                           f"Content-Type: {content_type}\r\n\r\n".encode() + body)
            self.assertEqual(client.recv(1000)[9:12], status, more)


if __name__ == "__main__":
    support.main()
