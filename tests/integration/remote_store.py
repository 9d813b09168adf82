# SPDX-License-Identifier: Apache-2.0
"""Stores on PostgreSQL with pgvector and S3. The tests of a script share the two servers."""
import atexit
import functools
import os
from unittest import mock

from postgres_server import Postgres
from s3_server import S3Server


@functools.cache
def database():
    server = Postgres(pgvector=True)
    atexit.register(server.close)
    return server


@functools.cache
def s3():
    server = S3Server()
    atexit.register(server.close)
    return server


def create(test):
    """The URL of an empty database. Until the test ends, the program's blobs go to an empty prefix of the bucket."""
    url = database().new_database()
    database().sql("CREATE EXTENSION vector", url)
    variables = mock.patch.dict(os.environ, s3().environment, ICA_BLOBS=f"{s3().url}/{url.rpartition('/')[2]}")
    variables.start()
    test.addCleanup(variables.stop)
    return url
