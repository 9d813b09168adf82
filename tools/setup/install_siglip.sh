#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# The last step of the set-up: install SigLIP into the model store, if the hub can be reached.
#
#   tools/setup/install_siglip.sh PROGRAM STAMP COMMAND [ARGUMENT...]
#
# COMMAND and its arguments are what PROGRAM is about to run. The file STAMP records the outcome: a
# failed download is tried again after a day, and a model that the user has removed stays removed.
# ICA_SKIP_SIGLIP=1 skips the step.
set -euo pipefail
# shellcheck source=tools/common.sh disable=SC2154
source "$(dirname "${BASH_SOURCE[0]}")/../common.sh"

model=siglip-base-patch16-224
retry_minutes=$((24 * 60))

# wants_model COMMAND [ARGUMENT...]: whether the command names or searches images.
wants_model() {
    [[ $1 =~ ^(serve|cluster|search|index|collections?|worker)$ && ! " $* " =~ \ (--help|--help-all|-h)\  ]]
}

# adopt_store ARGUMENT...: use the model store that the command names.
adopt_store() {
    while (($# > 0)); do
        case $1 in
            --models-dir) export ICA_MODELS_DIR=${2:-} ;;
            --models-dir=*) export ICA_MODELS_DIR=${1#*=} ;;
        esac
        shift
    done
}

is_due() {
    [[ ! -f $stamp ]] ||
        [[ $(<"$stamp") != installed && -n $(find "$stamp" -mmin "+$retry_minutes") ]]
}

is_installed() {
    "$program" models show "$model" --format table 2>/dev/null | grep '^installed: *yes' >/dev/null
}

download() {
    say "Installing SigLIP for better group names and text search: 815 MB to download, 1 GB on disk."
    say "To skip it, use ./run.sh --no-siglip or ICA_SKIP_SIGLIP=1, or press Ctrl-C now."
    trap : INT
    "$program" models pull "$model" --fail-fast >/dev/null </dev/null
}

program=$1 stamp=$2
shift 2
if [[ ${ICA_SKIP_SIGLIP:-} == 1 ]] || ! wants_model "$@" || ! is_due; then
    exit 0
fi
adopt_store "$@"
if is_installed || download; then
    echo installed >"$stamp"
else
    echo failed >"$stamp"
    say "Continuing without SigLIP. To install it later, use the web page or: ./run.sh models pull $model"
fi
