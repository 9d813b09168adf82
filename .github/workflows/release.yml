# Turns a tag of deploy/release.py into a draft release, whose files are those that the proof has tested.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    container:
      image: debian:12
      options: --init --privileged # the proof mounts clean roots
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates debootstrap git podman procps python3
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: deploy/prove.py --out build/dist image packages wheel
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.runner }}
          path: build/dist
          compression-level: 0
          if-no-files-found: error

  draft:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          path: dist
          merge-multiple: true
      - run: deploy/release.py --notes "${GITHUB_REF_NAME#v}" >notes.md
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file notes.md dist/*
        env:
          GH_TOKEN: ${{ github.token }}
