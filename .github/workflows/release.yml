# Publishes the archive, the Debian package, the extension and the workbench for a tag, if CI passes on it.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    permissions:
      contents: read

  # This job takes nothing from a cache, so that all that is published comes from the sources of the tag.
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container: debian:12 # The archive runs on systems at least as new as this one.
    permissions:
      contents: read
    steps:
      - name: Install what the actions need
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: tools/release.sh check "$GITHUB_REF_NAME"
      - uses: ./.github/actions/prepare
      - run: tools/release.sh build "$GITHUB_REF_NAME"
      - run: tools/release.sh notes "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" > build/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            build/published
            build/notes.md
          if-no-files-found: error

  # Only this job may write, and it runs no code of the project or of its dependencies.
  publish:
    needs: [test, build]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" published/* --verify-tag --title "Tenon ${GITHUB_REF_NAME#v}" --notes-file notes.md
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
