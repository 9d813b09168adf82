#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# run.sh sample|search PROGRAM CORPUS [SEEDS]: runs a fuzzer on the inputs of both folders and on mutations of them.
# A sample has a fixed seed and count. A search explores for ICA_FUZZ_SECONDS, and keeps in CORPUS the inputs that add
# coverage. A crashing input is saved as CORPUS-crash-...; pass it to PROGRAM to reproduce the crash.
set -eu
mode=$1
program=$2
corpus=$3
shift 3
mkdir -p "$corpus"
# libFuzzer cuts off what is longer than -max_len, seeds too. So each target gets room for its largest seed to
# grow by a quarter.
max_len=4096
if [ $# -gt 0 ]; then
    largest=$(find "$@" -type f -printf '%s\n' | sort -n | tail -n 1)
    needed=$((${largest:-0} * 5 / 4))
    max_len=$((needed > max_len ? needed : max_len))
fi
if [ "$mode" = search ]; then
    set -- "-max_total_time=${ICA_FUZZ_SECONDS:-300}" "$corpus" "$@"
else
    # Mutations start only from inputs that libFuzzer keeps, and the sample's build shows it too little to choose by.
    set -- -seed=1 "-runs=$(($(find "$corpus" "$@" -type f | wc -l) + 2000))" -keep_seed=1 "$corpus" "$@"
fi
# libFuzzer reports a crash with the exit code 77, which ctest takes for a skip.
exec "$program" "-max_len=$max_len" -timeout=60 -error_exitcode=1 -print_final_stats=1 "-artifact_prefix=$corpus-" "$@"
