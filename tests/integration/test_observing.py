# SPDX-License-Identifier: Apache-2.0
"""Observability: metrics, request ids, readiness."""
import http.client
import http.server
import json
import os
import queue
import re
import signal
import socket
import threading
import unittest

import server as support
from api import png
from server import SMALL_MODEL, Server, form
from test_workers import wait_until


def metrics(server):
    """{"name{labels}": value}"""
    answer = server.request("GET", "/metrics")
    lines = [line for line in answer.body.decode().splitlines() if not line.startswith("#")]
    return {name: float(value) for name, value in (line.rsplit(" ", 1) for line in lines)}


def queries_of_the_board():
    """(metric, labels that are asked for) of each query."""
    with open(os.path.join(support.HERE, "..", "..", "deploy", "grafana-board.json"), encoding="utf-8") as file:
        panels = json.load(file)["panels"]
    for query in (target["expr"] for panel in panels for target in panel["targets"]):
        grouped_by = re.findall(r"\w+", " ".join(re.findall(r"by \((.*?)\)", query)))
        for name, filters in re.findall(r"(\w+)\{(.*?)\}", query):
            yield name, {*re.findall(r"(\w+)=", filters), *grouped_by} - {"instance"}


class Collector(http.server.ThreadingHTTPServer):
    """Takes traces as OpenTelemetry's collector does."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), CollectorHandler)
        self.messages = queue.Queue()
        self.refusals = []  # statuses of its first answers
        threading.Thread(target=self.serve_forever).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()


class CollectorHandler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.messages.put((self.path, self.headers, json.loads(body)))
        self.send_response(self.server.refusals.pop() if self.server.refusals else 200)
        self.end_headers()

    def log_message(self, *_):
        pass


class Observing(unittest.TestCase):
    def test_metrics_follow_the_work(self):
        with Server(*SMALL_MODEL) as server:
            body, content_type = form([("a.png", png(8, 8, [9, 9, 9])), ("b.png", b"no picture")])
            headers = {"Content-Type": content_type}
            self.assertEqual(server.request("POST", "/v1/cluster", body, headers).status, 200)
            self.assertEqual(server.request("GET", "/no/such\"place").status, 404)
            # A request is counted once it is closed, which can be after its client has the answer.
            wait_until(lambda: metrics(server)["image_cluster_ai_requests_active"] == 1)
            found = metrics(server)
            route = 'method="POST",route="/v1/cluster"'
            for name, value in {
                    f'requests_total{{{route},code="200"}}': 1,
                    'requests_total{method="",route="",code="404"}': 1,
                    f'request_duration_seconds_bucket{{{route},le="+Inf"}}': 1,
                    f"request_duration_seconds_count{{{route}}}": 1,
                    'images_total{outcome="grouped"}': 1,
                    'images_total{outcome="unreadable"}': 1,
                    "ready": 1}.items():
                self.assertEqual(found.get("image_cluster_ai_" + name), value, name)
            self.assertGreater(found['image_cluster_ai_stage_seconds_total{stage="embedding"}'], 0)
            self.assertGreater(found["process_resident_memory_bytes"], 1e6)
            labels = {}
            for sample in found:
                name, _, values = sample.partition("{")
                labels.setdefault(name, set()).update(re.findall(r'(\w+)="', values))
            for name, wanted in queries_of_the_board():
                self.assertIn(name, labels)
                self.assertLessEqual(wanted, labels[name], name)

    def test_requests_have_ids(self):
        trace = "4bf92f3577b34da6a3ce929d0e0e4736"
        with Server(*SMALL_MODEL) as server:
            for headers, wanted in (
                    ({"X-Request-Id": "order-7.b_2"}, r"order-7\.b_2"),
                    ({"traceparent": f"00-{trace}-00f067aa0ba902b7-01"}, trace),
                    ({"X-Request-Id": "two words"}, "[0-9a-f]{16}"),
                    ({"X-Request-Id": "x" * 65}, "[0-9a-f]{16}"),
                    ({}, "[0-9a-f]{16}")):
                with self.subTest(headers):
                    answer = server.request("GET", "/health", None, headers)
                    self.assertRegex(answer.headers["X-Request-Id"], f"^{wanted}$")

    def test_a_request_is_followed(self):
        """A request can be traced through its response, the log and the collector's spans."""
        trace, parent = "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"
        body, content_type = form([("a.png", png(8, 8, [9, 9, 9])), ("b\"\\.png", b"no picture")])
        with Collector() as collector:
            environment = {
                "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{collector.server_port}/",
                "OTEL_EXPORTER_OTLP_HEADERS": "x-key=a%20b", "OTEL_SERVICE_NAME": "pictures",
                "OTEL_RESOURCE_ATTRIBUTES": "host.name=nas", "OTEL_BSP_SCHEDULE_DELAY": "60000"}
            with Server(*SMALL_MODEL, "--log-format", "json", "--log-level", "info",
                        environment=environment) as server:
                answer = server.request("POST", "/v1/cluster", body, {
                    "Content-Type": content_type, "X-Request-Id": "order-7",
                    "traceparent": f"00-{trace}-{parent}-01"})
                self.assertRegex(answer.headers["traceparent"], f"^00-{trace}-[0-9a-f]{{16}}-01$")
                span = answer.headers["traceparent"].split("-")[2]
                server.request("GET", "/v1/models?word=secret", None,
                               {"traceparent": f"00-{trace}-{parent}-00"})  # not to be recorded
                self.assertEqual(server.stop(), 0)
                self.assertNotIn("secret", server.read_log())
                events = [json.loads(line) for line in server.read_log().splitlines()]
            event = next(event for event in events if event.get("path") == "/v1/cluster")
            self.assertLessEqual({
                "level": "info", "area": "http", "method": "POST", "status": 200,
                "request_id": "order-7", "trace_id": trace, "span_id": span}.items(), event.items())

            path, headers, message = collector.messages.get_nowait()
            self.assertEqual((path, headers["X-Key"]), ("/v1/traces", "a b"))
            [resource] = message["resourceSpans"]
            attributes = {one["key"]: one["value"]["stringValue"]
                          for one in resource["resource"]["attributes"]}
            self.assertLessEqual({"service.name": "pictures", "host.name": "nas"}.items(),
                                 attributes.items())
            spans = {one["name"]: one for one in resource["scopeSpans"][0]["spans"]}
            self.assertEqual(set(spans), {"POST /v1/cluster", "embedding", "clustering", "describing"})
            request = spans.pop("POST /v1/cluster")
            self.assertEqual((request["traceId"], request["spanId"], request["parentSpanId"]),
                             (trace, span, parent))
            for stage in spans.values():
                self.assertEqual((stage["traceId"], stage["parentSpanId"]), (trace, span))
                self.assertLessEqual(int(stage["startTimeUnixNano"]), int(stage["endTimeUnixNano"]))
            self.assertTrue(collector.messages.empty())

    def test_spans_are_sampled_and_sent_again(self):
        trace = "4bf92f3577b34da6a3ce929d0e0e4736"
        with Collector() as collector:
            collector.refusals = [503]
            environment = {
                "OTEL_EXPORTER_OTLP_ENDPOINT": f"http://127.0.0.1:{collector.server_port}",
                "OTEL_RESOURCE_ATTRIBUTES": "service.name=photos", "OTEL_BSP_SCHEDULE_DELAY": "20",
                "OTEL_TRACES_SAMPLER": "parentbased_always_off"}
            with Server(*SMALL_MODEL, environment=environment) as server:
                server.request("GET", "/v1/models")
                server.request("GET", "/v1/models", None, {"traceparent": f"00-{trace}-00f067aa0ba902b7-01"})
                refused, again = (collector.messages.get(timeout=60)[2] for _ in range(2))
        self.assertEqual(refused, again)
        [resource] = again["resourceSpans"]
        self.assertEqual([one["value"]["stringValue"] for one in resource["resource"]["attributes"]
                          if one["key"] == "service.name"], ["photos"])
        self.assertEqual([span["traceId"] for span in resource["scopeSpans"][0]["spans"]], [trace])

    def test_failures_are_counted_and_shown(self):
        """Every status of the API has its own series, and the board shows 0 before the first."""
        root = os.path.join(support.HERE, "..", "..")
        api = json.loads(support.read_file(os.path.join(root, "src/http/api/openapi.json")))
        statuses = {status for path in api["paths"].values() for operation in path.values()
                    for status in operation["responses"] if status.isdigit()}
        counted = re.search(r"codes\[\] = \{(.*?)\}", support.read_file(
            os.path.join(root, "src/http/metrics/metrics.c")).decode(), re.DOTALL)[1]
        self.assertEqual(statuses - set(re.findall(r"\d+", counted)), set())
        self.assertRegex(support.read_file(os.path.join(root, "deploy/grafana-board.json")).decode(),
                         r"5\.\..* or vector\(0\)")

    def test_not_ready_while_it_stops(self):
        """A stopping server reports that or refuses connections, and finishes its running requests."""
        with Server(*SMALL_MODEL) as server, \
                socket.create_connection(("127.0.0.1", server.port)) as slow:
            balancer = http.client.HTTPConnection("127.0.0.1", server.port)

            def is_ready():
                try:
                    balancer.request("GET", "/readyz")
                    answer = balancer.getresponse()
                    answer.read()
                except (ConnectionError, http.client.HTTPException):
                    return False
                self.assertIn(answer.status, (200, 503))
                return answer.status == 200

            body, content_type = form([("a.png", png(8, 8, [9, 9, 9]))])
            slow.sendall((f"POST /v1/cluster HTTP/1.1\r\nHost: x\r\nContent-Type: {content_type}"
                          f"\r\nContent-Length: {len(body)}\r\n\r\n").encode() + body[:100])
            while metrics(server)["image_cluster_ai_requests_active"] < 2:
                pass
            self.assertTrue(is_ready())
            server.process.send_signal(signal.SIGTERM)
            while is_ready():
                pass
            slow.sendall(body[100:])
            self.assertRegex(slow.recv(100), rb"^HTTP/1.1 200 ")
            balancer.close()


if __name__ == "__main__":
    support.main()
