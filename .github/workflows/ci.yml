# Runs .ci/run. The corpus of others' models is not in the repository, so the tests that need it are skipped and named.
name: CI

on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:12 # As root in Debian, ./dev installs what it needs.
      options: --init --shm-size=1g # Tests end processes that must be reaped, and the ranks of MPI share memory.
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 1G
    steps:
      - name: Install what the actions need
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git zstd
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The linter reads the files that are newer than the first release.
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ccache-
      - run: .ci/run
      # What a failed run has compiled is of use to the next one, too.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.cache.outcome == 'success' }}
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ${{ steps.cache.outputs.cache-primary-key }}
