#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds and runs the tests, and ends with one line: N passed, N failed, N skipped.
#
#   ./test.sh                   the C tests, the quality floors, and the main job through each interface
#   ./test.sh all               what CI runs: the presets release, analyze, asan and tsan
#   ./test.sh quick             what a commit needs: the C tests, quality floors, the web client's modules, linters
#   ./test.sh long              the long searches, which a release needs: the presets stress and fuzz
#   ./test.sh coverage          the share of the lines of src/ that the tests run
#   ./test.sh asan tsan         one preset or several; debug has every test, built for a debugger
#   ./test.sh asan -R decode    ctest's own options come last, here a filter
#   ./test.sh -R decode         with options alone: any tests, in the release build
set -euo pipefail
# shellcheck source=tools/common.sh disable=SC2154
source "$(dirname "${BASH_SOURCE[0]}")/tools/common.sh"

unset ICA_MODELS_DIR # the tests must not see the user's models
ICA_TEST_PHOTOS=$(realpath -m "${ICA_TEST_PHOTOS:-$root/deps/photos}")
export ICA_TEST_PHOTOS

test_cache=${XDG_CACHE_HOME:-$HOME/.cache}/image-cluster-ai-tests
known_presets=(release analyze asan tsan stress fuzz debug coverage)
jobs=$(($(nproc) + 3)) # tests often wait, and the longest take two slots each

# What tests and linters remember goes by their inputs, so one checkout can use another's. So does ccache.
share_between_checkouts() {
    local name
    for name in inference passed published published-graphs; do
        if [[ ! -d $root/deps/$name ]]; then
            mkdir -p "$test_cache/$name"
            ln -sfn "$test_cache/$name" "$root/deps/$name"
        fi
    done
    # Results for earlier models and sources would pile up. Those still needed are made again.
    find "$root"/deps/{inference,passed}/ -type f -mtime +60 -delete
    if command -v ccache >/dev/null; then
        export CMAKE_C_COMPILER_LAUNCHER=ccache CCACHE_BASEDIR=$root CCACHE_NOHASHDIR=1
    fi
}

# The tests share the build of ./run.sh, so they run the very code that users get.
add_tests_to_release() {
    local cache=$root/build/release/CMakeCache.txt werror=${ICA_WERROR:-OFF}
    mkdir -p "$root/build"
    forget_moved_build "$root/build/release"
    if ! grep -qsx BUILD_TESTING:BOOL=ON "$cache" || ! grep -qx "ICA_WERROR:BOOL=$werror" "$cache"; then
        (cd "$root" && configure release -DBUILD_TESTING=ON "-DICA_WERROR=$werror")
    fi
}

# build_for PRESET: build what the tests of this preset need.
build_for() {
    case $1 in
        asan | tsan | fuzz) build_preset "$1" ;;
        debug | coverage) build_preset "$1" --target all benchmarks ;;
        release | any | stress) add_tests_to_release && build_preset release --target all benchmarks ;;
        analyze) add_tests_to_release ;; # the analyser needs only the compiler's flags
        *) add_tests_to_release && build_preset release --target all ;;
    esac
}

main() {
    local presets=() setup=(test all) results=() preset report status start build_seconds
    case ${1:-} in
        "") presets=(core) setup=(test) ;;
        -*) presets=(any) setup=(test) ;;
        quick) presets=(quick) && shift ;;
        all) presets=(release analyze asan tsan) && shift ;;
        long) presets=(stress fuzz) && shift ;;
        *)
            while (($# > 0)) && [[ $1 != -* ]]; do
                if [[ " ${known_presets[*]} " != *" $1 "* ]]; then
                    die "unknown tier or preset $1; expected one of: all quick long ${known_presets[*]}."
                fi
                presets+=("$1")
                shift
            done
            ;;
    esac
    "$root/tools/setup.sh" "${setup[@]}"
    share_between_checkouts

    for preset in "${presets[@]}"; do
        report=$root/build/$preset.junit.xml status=0 start=$SECONDS
        rm -f "$report"
        echo "== $preset"
        build_for "$preset" || status=$?
        build_seconds=$((SECONDS - start)) start=$SECONDS
        if ((status == 0)); then
            rm -rf "$root/build/$preset/profiles" # the line counts of an earlier run
            (cd "$root" && ctest --preset "$preset" --parallel "$jobs" --output-junit "$report" "$@") || status=$?
            if [[ $preset == coverage ]]; then
                python3 "$root/tests/runner/line_coverage.py" "$root/build/coverage" || status=$?
            fi
        fi
        results+=(--preset "$preset" "$status" "$report" "$build_seconds" "$((SECONDS - start))")
    done
    python3 "$root/tests/runner/summary.py" "${results[@]}"
}

main "$@"
