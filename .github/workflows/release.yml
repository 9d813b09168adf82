# Turns a tag of deploy/release.py into a draft release, whose files are those that the proof has tested.
# Started by hand, it builds and tests the same files, and drafts nothing.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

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
      - uses: mamba-org/setup-micromamba@v2 # the wheel needs a newer Python than Debian's
        with:
          init-shell: none
      # In cgroup v2, a group that has processes cannot hand its controllers to the groups that podman and systemd
      # create. So the container's processes move into a group of their own first. Some end before they are moved.
      - name: Build and prove
        run: |
          cgroup=/sys/fs/cgroup
          if [ -f "$cgroup/cgroup.controllers" ]; then
            mkdir -p "$cgroup/job"
            processes=$(cat "$cgroup/cgroup.procs")
            for process in $processes; do
              echo "$process" >"$cgroup/job/cgroup.procs" || true
            done
          fi
          deploy/prove.py --out build/dist image packages wheel
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.runner }}
          path: build/dist
          compression-level: 0
          if-no-files-found: error

  draft:
    if: github.event_name == 'push'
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
