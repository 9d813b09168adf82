#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# if_time_left.sh MINUTES COMMAND...: runs a test, or skips it if fewer minutes remain before
# ICA_TEST_DEADLINE, which is in seconds since 1970. Without a deadline, every test runs.
if [ -n "${ICA_TEST_DEADLINE:-}" ] && [ $(($(date +%s) + 60 * $1)) -gt "$ICA_TEST_DEADLINE" ]; then
    echo "skipped: the deadline of this run is near"
    exit 77
fi
shift
exec "$@"
