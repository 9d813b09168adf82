# SPDX-License-Identifier: Apache-2.0
"""Requests for groups with descriptions, as plain answers or as event streams."""
import json

import server as support


def form(files, **options):
    """(body, headers) of POST /v1/cluster for (name, content) pairs."""
    parts = [support.part(f'name="{name}"', value.encode()) for name, value in options.items()]
    parts += [support.part(f'name="files"; filename="{name}"', content) for name, content in files]
    body, content_type = support.form_of_parts(parts)
    return body, {"Content-Type": content_type}


def cluster(server, files, **options):
    return server.request("POST", "/v1/cluster", *form(files, **options)).json


def events(server, files, **options):
    """Yield (name, data) of each event. Closing the generator hangs up."""
    body, headers = form(files, **options)
    connection = server.connect()
    try:
        connection.request("POST", "/v1/cluster", body, {**headers, "Accept": "text/event-stream"})
        name = None
        for line in connection.getresponse():
            if line.startswith(b"event: "):
                name = line[7:].strip().decode()
            elif line.startswith(b"data: "):
                yield name, json.loads(line[6:])
    finally:
        connection.close()
