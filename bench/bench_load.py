#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How the server does with many clients at once.

--clients connections send --photos of the images each, again and again, for --seconds. Who gets
status 429 or 503 comes back after Retry-After, while there is time. Meanwhile another process asks
GET /health and GET /metrics, ten times a second. This is done three times: alone, beside --idle
connections that made one request and stay open, and beside --slow clients more, whose photos come
at 40 KB/s; --idle 0 and --slow 0 leave these out.

Waits are compared with their own mean, so that other work on the machine matters little.
"""

import argparse
import contextlib
import http.client
import itertools
import multiprocessing
import resource
import statistics
import sys
import tempfile
import threading
import time
from collections.abc import Iterator

from bench_http import BOUNDARY, Server, form_data
from measure import MB, find_images, machine, percentile

PATIENCE_S = 600
PROBE_PAUSE_S = 0.1
PROBED = "/health", "/metrics"
BROKEN_PAUSE_S = 1.0
SLOW_BYTES_PER_S = 40_000
SLOW_PAUSE_S = 0.1
HEADERS = {"Content-Type": f"multipart/form-data; boundary={BOUNDARY}"}


class Answers:
    """What one client got."""

    def __init__(self) -> None:
        self.waits_s: list[float] = []
        self.refusals_s: list[float] = []
        self.n_broken = 0

    def ask(self, connection: http.client.HTTPConnection, body: bytes, since: float) -> float:
        """One request; after how many seconds the next one may come."""
        start = time.monotonic()
        try:
            connection.request("POST", "/v1/cluster", body, HEADERS)
            response = connection.getresponse()
            text = response.read()
        except (OSError, http.client.HTTPException):
            self.n_broken += 1
            connection.close()
            return BROKEN_PAUSE_S
        if response.status == 200:
            self.waits_s.append(time.monotonic() - since)
            return 0
        if response.status not in (429, 503):
            sys.exit(f"the server answered {response.status}: {text.decode()}")
        self.refusals_s.append(time.monotonic() - start)
        return float(response.headers["Retry-After"])


def ask_again_and_again(address: str, body: bytes, end: float, answers: Answers) -> None:
    connection = http.client.HTTPConnection(address, timeout=PATIENCE_S)
    since = time.monotonic()
    with contextlib.closing(connection):
        while time.monotonic() < end:
            pause_s = answers.ask(connection, body, since)
            time.sleep(pause_s)
            since = since if pause_s else time.monotonic()


def send_slowly(address: str, body: bytes, end: float) -> None:
    step = int(SLOW_BYTES_PER_S * SLOW_PAUSE_S)
    while time.monotonic() < end:
        connection = http.client.HTTPConnection(address, timeout=PATIENCE_S)
        with contextlib.closing(connection):
            connection.putrequest("POST", "/v1/cluster")
            for name, value in {**HEADERS, "Content-Length": str(len(body))}.items():
                connection.putheader(name, value)
            connection.endheaders()
            for at in range(0, len(body), step):
                connection.send(body[at:at + step])
                time.sleep(SLOW_PAUSE_S)
                if time.monotonic() > end:
                    return
            connection.getresponse().read()


def probe(address: str, is_over: multiprocessing.synchronize.Event,
          times: multiprocessing.Queue[dict[str, list[float]]]) -> None:
    """In a process of its own, so that the other clients do not hold it up."""
    seen: dict[str, list[float]] = {path: [] for path in PROBED}
    for path in itertools.cycle(PROBED):
        if is_over.wait(PROBE_PAUSE_S):
            break
        start = time.monotonic()
        connection = http.client.HTTPConnection(address, timeout=PATIENCE_S)
        with contextlib.closing(connection):
            connection.request("GET", path)
            response = connection.getresponse()
            response.read()
            if response.status != 200:
                sys.exit(f"GET {path} answered {response.status}")
        seen[path].append(time.monotonic() - start)
    times.put(seen)


@contextlib.contextmanager
def idle_connections(address: str, count: int) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        for _ in range(count):
            connection = http.client.HTTPConnection(address, timeout=PATIENCE_S)
            stack.callback(connection.close)
            connection.request("GET", "/health")
            connection.getresponse().read()
        yield


def describe(times_s: list[float]) -> str:
    return (f"p50 {percentile(times_s, .5) * 1e3:.1f} ms, p99 {percentile(times_s, .99) * 1e3:.1f}, "
            f"longest {max(times_s) * 1e3:.1f} of {len(times_s)}") if times_s else "none"


def put_under_load(title: str, server: Server, bodies: list[bytes], n_slow: int,
                   seconds: float) -> None:
    is_over = multiprocessing.Event()
    times: multiprocessing.Queue[dict[str, list[float]]] = multiprocessing.Queue()
    prober = multiprocessing.Process(target=probe, args=(server.address, is_over, times))
    prober.start()
    start = time.monotonic()
    end = start + seconds
    answers = [Answers() for _ in bodies]
    threads = [threading.Thread(target=ask_again_and_again, args=(server.address, body, end, own))
               for body, own in zip(bodies, answers, strict=True)]
    threads += [threading.Thread(target=send_slowly, args=(server.address, bodies[0], end))
                for _ in range(n_slow)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    took_s = time.monotonic() - start
    is_over.set()
    probes = times.get()
    prober.join()
    waits = [wait for own in answers for wait in own.waits_s]
    refusals = [wait for own in answers for wait in own.refusals_s]
    counts = [len(own.waits_s) for own in answers]
    mean, p99 = statistics.mean(waits), percentile(waits, .99)
    print(f"{title}\n"
          f"  answered         {len(waits)}, {len(waits) / took_s:.1f}/s, {min(counts)} to "
          f"{max(counts)} a client; broken connections: {sum(own.n_broken for own in answers)}\n"
          f"  wait             mean {mean:.2f} s, p50 {percentile(waits, .5):.2f}, p99 {p99:.2f}, "
          f"longest {max(waits):.2f}: p99 is {p99 / mean:.2f} x the mean\n"
          f"  told to retry    {describe(refusals)}")
    for path in PROBED:
        print(f"  GET {path:<12} {describe(probes[path])}")
    print(f"  memory           {server.memory()[0] / MB:.0f} MB, peak {server.memory()[1] / MB:.0f}",
          flush=True)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("images", nargs="+", help="files or folders")
    parser.add_argument("--clients", type=int, default=64)
    parser.add_argument("--photos", type=int, default=8, help="of each request")
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--idle", type=int, default=1000)
    parser.add_argument("--slow", type=int, default=20)
    return parser.parse_intermixed_args()


def main() -> None:
    arguments = parse_arguments()
    images = find_images(arguments.images)
    if len(images) < arguments.photos:
        sys.exit(f"only {len(images)} images there")
    bodies = [form_data([images[(i * arguments.photos + k) % len(images)]
                         for k in range(arguments.photos)]) for i in range(arguments.clients)]
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    print(f"machine            {machine()}")
    print(f"load               {arguments.clients} clients, {arguments.photos} photos a request, "
          f"{statistics.mean(map(len, bodies)) / 1e3:.0f} KB, {arguments.seconds:.0f} s each")
    with tempfile.TemporaryDirectory() as cache, Server(arguments.program, cache) as server:
        put_under_load("alone", server, bodies, 0, arguments.seconds)
        if arguments.idle:
            with idle_connections(server.address, arguments.idle):
                put_under_load(f"beside {arguments.idle} idle connections", server, bodies, 0,
                               arguments.seconds)
        if arguments.slow:
            put_under_load(f"beside {arguments.slow} slow clients", server, bodies, arguments.slow,
                           arguments.seconds)


if __name__ == "__main__":
    main()
