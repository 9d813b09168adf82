name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        preset: [release, analyze, asan, tsan] # together, ./test.sh all
    name: ${{ matrix.preset }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      options: --init --privileged # tests mount disks and create network namespaces
    env:
      CCACHE_MAXSIZE: 500M
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates zstd # to unpack micromamba and the caches
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2 # the set-up fetches Python, Node.js and servers with it
        with:
          init-shell: none
      - name: Cache of what the set-up and the tests download
        uses: actions/cache@v5
        with:
          path: |
            ~/.cache/image-cluster-ai-tests/deps
            ~/.cache/image-cluster-ai-tests/published
          key: deps-${{ matrix.preset }}-${{ hashFiles('tools/setup/*', 'models/*.json', 'tests/**/package-lock.json') }}
          restore-keys: deps-${{ matrix.preset }}-
      - name: Cache of object files, outputs of models and passes of linters
        uses: actions/cache@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/image-cluster-ai-tests/inference
            ~/.cache/image-cluster-ai-tests/passed
          key: work-${{ matrix.preset }}-${{ github.sha }}
          restore-keys: work-${{ matrix.preset }}-
      - run: .ci/run ${{ matrix.preset }}
