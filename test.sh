#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds and runs the tests, and ends with one line: N passed, N failed, N skipped.
#
#   ./test.sh                   all functional tests, in one build: debug (gcc)
#   ./test.sh all               also the release build, sanitizers, fuzzers, linters, analyser, load tests, large models
#   ./test.sh quick             what a commit needs: the C tests, quality floors, the web client's modules, linters
#   ./test.sh analyze           clang's static analyser; tests/style/analyze.py takes single files
#   ./test.sh debug             every test of one preset (release, debug, asan, tsan), or of several
#   ./test.sh asan -R decode    ctest's own options come last, here a filter
set -euo pipefail
# shellcheck source=tools/common.sh disable=SC2154
source "$(dirname "${BASH_SOURCE[0]}")/tools/common.sh"

unset ICA_MODELS_DIR # the tests must not see the user's models
ICA_TEST_PHOTOS=$(realpath -m "${ICA_TEST_PHOTOS:-$root/deps/photos}")
export ICA_TEST_PHOTOS

all_presets=(release debug analyze asan tsan)
jobs=$(($(nproc) + 3)) # tests often wait, and the longest take two slots each
slow_labels='^(integration|browser|fuzz|python|clients|published)$'

# run_ctest PRESET [ctest options]. The thread sanitizer of older clangs cannot start where the
# kernel randomises more than 28 bits of an address.
run_ctest() {
    local preset=$1 bits command=(ctest --preset "$1" --parallel "$jobs")
    shift
    bits=$(cat /proc/sys/vm/mmap_rnd_bits 2>/dev/null || echo 0)
    if [[ $preset == tsan ]] && ((bits > 28)) && setarch --addr-no-randomize true 2>/dev/null; then
        command=(setarch --addr-no-randomize "${command[@]}")
    fi
    (cd "$root" && "${command[@]}" "$@")
}

main() {
    local presets=() filter=() setup=(test all) debug_targets=(all benchmarks) results=()
    local preset build targets report status start build_seconds
    case ${1:-} in
        "" | -*)
            presets=(debug) filter=(--label-exclude '^extended$') setup=(test) debug_targets=(all)
            ;;
        quick)
            presets=(debug) filter=(--label-exclude "$slow_labels")
            shift
            ;;
        all)
            presets=("${all_presets[@]}")
            shift
            ;;
        *)
            while (($# > 0)) && [[ $1 != -* ]]; do
                if [[ " ${all_presets[*]} " != *" $1 "* ]]; then
                    die "unknown tier or preset $1; expected one of: all quick ${all_presets[*]}."
                fi
                presets+=("$1")
                shift
            done
            ;;
    esac
    "$root/tools/setup.sh" "${setup[@]}"
    if command -v ccache >/dev/null; then # with relative paths, all checkouts share its objects
        export CMAKE_C_COMPILER_LAUNCHER=ccache CCACHE_BASEDIR=$root CCACHE_NOHASHDIR=1
    fi
    for preset in "${presets[@]}"; do
        report=$root/build/$preset.junit.xml build=$preset targets=(all) status=0
        if [[ $preset == debug ]]; then
            targets=("${debug_targets[@]}")
        elif [[ $preset == analyze ]]; then
            build=debug targets=(build.ninja) # The analyser needs only the compiler flags.
        elif [[ $preset == ?san ]] && ! "$root/tests/runner/if_time_left.sh" 5 true; then
            targets=(build.ninja) # Every test will be skipped, and counted as such.
        fi
        rm -f "$report"
        echo "== $preset"
        start=$SECONDS
        build_preset "$build" --target "${targets[@]}" || status=$?
        build_seconds=$((SECONDS - start)) start=$SECONDS
        if ((status == 0)); then
            run_ctest "$preset" --output-junit "$report" "${filter[@]}" "$@" || status=$?
        fi
        results+=(--preset "$preset" "$status" "$report" "$build_seconds" "$((SECONDS - start))")
    done
    python3 "$root/tests/runner/summary.py" "${results[@]}"
}

main "$@"
