#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# sanitized.sh COMMAND...: runs a test of a build with sanitizers, and fails it if any of its processes reports an
# error. The reports go to files, because a test that expects a command to fail would accept a crash as well.
set -uo pipefail
suppressions=$(cd "$(dirname "${BASH_SOURCE[0]}")/../suppressions" && pwd)
reports=$(mktemp -d --tmpdir ica-reports.XXXXXX) || exit 1
trap 'rm -rf "$reports"' EXIT
chmod 1777 "$reports" # some tests run the program as another user

# The test's own options come last, and so win.
log=log_path=$reports/report
# By default ASan holds back 256 MB of freed memory, and faulting in new pages instead takes a sixth of the time.
cheaper=quarantine_size_mb=32:malloc_context_size=12
export ASAN_OPTIONS=$log:detect_leaks=1:$cheaper:${ASAN_OPTIONS:-}
export UBSAN_OPTIONS=$log:print_stacktrace=1
export LSAN_OPTIONS=suppressions=$suppressions/leak.txt
export TSAN_OPTIONS=$log:suppressions=$suppressions/thread.txt:halt_on_error=1:atexit_sleep_ms=0
export TBB_ENABLE_SANITIZERS=1 # else it loads a library in a way that ASan refuses

# The sanitizers of older clangs cannot start where the kernel randomises more than 28 bits of an address. Only root
# may read that number, so the randomising is turned off wherever that is allowed.
if setarch --addr-no-randomize true 2>/dev/null; then
    set -- setarch --addr-no-randomize "$@"
fi
"$@"
status=$?

# A process that is killed while it looks for leaks leaves other messages.
if grep -rlZE '(ERROR|WARNING|FATAL): \w+Sanitizer|: runtime error: |CHECK failed' "$reports" | xargs -0r cat | grep ''; then
    echo "A sanitizer reported the errors above."
    exit 1
fi
exit $status
