#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds and runs the tests, and ends with one line: N passed, N failed, N skipped.
#
#   ./test.sh                          all presets: debug (gcc), asan and tsan (clang's sanitizers)
#   ./test.sh quick                    what a commit needs: debug without the slow tests
#   ./test.sh debug                    one preset, or several
#   ./test.sh asan -R decode           ctest's own options after the presets, here a filter
set -euo pipefail
# shellcheck source=tools/common.sh disable=SC2154
source "$(dirname "${BASH_SOURCE[0]}")/tools/common.sh"

all_presets=(debug asan tsan)
slow_tests='^(integration|browser|fuzz|python|clients|published)/'
passed=0
failed=0
skipped=0

# attribute NAME FILE: a number from the first <testsuite> of a JUnit report.
attribute() {
    local value
    value=$(grep -m 1 -o "\b$1=\"[0-9]*\"" "$2" | tr -dc 0-9) || true
    echo "${value:-0}"
}

# run_ctest PRESET [ctest options]. The thread sanitizer of older clangs cannot start where the
# kernel randomises more than 28 bits of an address.
run_ctest() {
    local preset=$1 bits command=(ctest --preset "$1" --parallel "$(nproc)")
    shift
    bits=$(cat /proc/sys/vm/mmap_rnd_bits 2>/dev/null || echo 0)
    if [[ $preset == tsan ]] && ((bits > 28)) && setarch --addr-no-randomize true 2>/dev/null; then
        command=(setarch --addr-no-randomize "${command[@]}")
    fi
    (cd "$root" && "${command[@]}" "$@")
}

# run_tests PRESET [ctest options]: leaves a report. Several presets are tested side by side, for tests
# often wait; then each line says whose it is.
run_tests() {
    local preset=$1
    shift
    if ((${#presets[@]} > 1)); then
        run_ctest "$preset" --output-junit "$(report_of "$preset")" "$@" 2>&1 | sed -u "s/^/$preset: /"
    else
        run_ctest "$preset" --output-junit "$(report_of "$preset")" "$@"
    fi
}

report_of() {
    echo "$root/build/$1.junit.xml"
}

# count_tests PRESET OK: a preset that did not build, or that fails without naming a test (OK is 0 for
# both), counts as one failed test.
count_tests() {
    local preset=$1 ok=$2 report failures=0 others=0 total=0
    report=$(report_of "$preset")
    if [[ -s $report ]]; then
        total=$(attribute tests "$report")
        failures=$(attribute failures "$report")
        others=$(($(attribute skipped "$report") + $(attribute disabled "$report")))
    fi
    passed=$((passed + total - failures - others))
    if ((!ok && failures == 0)); then
        say "$preset did not run properly."
        failures=1
    fi
    failed=$((failed + failures))
    skipped=$((skipped + others))
}

main() {
    local presets=() preset ok
    local -A tests=()
    if [[ ${1:-} == quick ]]; then
        shift
        set -- debug --exclude-regex "$slow_tests" "$@"
    fi
    while (($# > 0)) && [[ $1 != -* ]]; do
        if [[ " ${all_presets[*]} " != *" $1 "* ]]; then
            die "there is no test preset $1; there are: ${all_presets[*]}."
        fi
        presets+=("$1")
        shift
    done
    "$root/tools/setup.sh" test
    presets=("${presets[@]:-${all_presets[@]}}")
    for preset in "${presets[@]}"; do
        rm -f "$(report_of "$preset")"
        if build_preset "$preset"; then
            run_tests "$preset" "$@" &
            tests[$preset]=$!
        fi
    done
    for preset in "${presets[@]}"; do
        ok=0
        if [[ -n ${tests[$preset]:-} ]] && wait "${tests[$preset]}"; then
            ok=1
        fi
        count_tests "$preset" "$ok"
    done
    printf '%d passed, %d failed, %d skipped\n' "$passed" "$failed" "$skipped"
    ((failed == 0 && passed > 0))
}

main "$@"
