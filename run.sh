#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# From a fresh checkout to the running program: set up, build what changed, start.
#
#   ./run.sh                   serve the API on port 8001 and the web client on port 8082
#   ./run.sh cluster DIR       any command of the program; see ./run.sh --help
#   ./run.sh --no-siglip ...   do not download SigLIP (815 MB); or set ICA_SKIP_SIGLIP=1
set -euo pipefail
# shellcheck source=tools/common.sh disable=SC2154
source "$(dirname "${BASH_SOURCE[0]}")/tools/common.sh"

program=$root/build/release/bin/image-cluster-ai
arguments=()
for argument in "$@"; do
    if [[ $argument == --no-siglip ]]; then
        export ICA_SKIP_SIGLIP=1
    else
        arguments+=("$argument")
    fi
done
set -- "${arguments[@]}"

"$root/tools/setup.sh" run
build_preset release || die "the build failed; see the messages above."

if (($# == 0)); then
    set -- serve
fi
trap : INT # Ctrl-C skips the download, and the program starts
"$root/tools/setup/install_siglip.sh" "$program" "$root/build/siglip.stamp" "$@" || true
trap - INT
exec "$program" "$@"
