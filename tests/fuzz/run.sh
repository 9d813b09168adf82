#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# run.sh PROGRAM CORPUS [SEEDS]: fuzzes with the inputs of both folders and their mutations. A test uses a
# fixed seed and count; ICA_FUZZ_SECONDS explores new inputs for that long. Inputs that add coverage go into
# CORPUS. A crashing input is saved as CORPUS-crash-...; pass it to PROGRAM to reproduce the crash.
set -eu
program=$1
corpus=$2
shift 2
mkdir -p "$corpus"
# libFuzzer cuts off what is longer than -max_len, seeds too. So each target gets room for its largest seed to
# grow by a quarter.
max_len=4096
if [ $# -gt 0 ]; then
    largest=$(find "$@" -type f -printf '%s\n' | sort -n | tail -n 1)
    needed=$((${largest:-0} * 5 / 4))
    max_len=$((needed > max_len ? needed : max_len))
fi
if [ -n "${ICA_FUZZ_SECONDS:-}" ]; then
    set -- "-max_total_time=$ICA_FUZZ_SECONDS" "$corpus" "$@"
else
    set -- -seed=1 -runs=20000 "$corpus" "$@"
fi
exec "$program" "-max_len=$max_len" -timeout=60 -print_final_stats=1 "-artifact_prefix=$corpus-" "$@"
