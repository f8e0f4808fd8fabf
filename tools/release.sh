#!/usr/bin/env bash
# Makes what is published for a tag. It publishes nothing itself.
# usage: tools/release.sh check TAG        fails unless TAG is `v` and the version of the sources, and that has notes
#        tools/release.sh notes TAG URL    prints these notes, with links into the repository at URL
#        tools/release.sh build TAG        puts the archive, the Debian package, the extension and the workbench into
#                                          build/published
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."

version=$(sed -n 's/^project(tenon VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt)

fail() {
  printf 'release: %s\n' "$*" >&2
  exit 2
}

# The section of the release notes that has the version as its heading, without that heading.
section() { awk -v heading="## $version" '/^## / { inside = $0 == heading; next } inside' docs/releases.md; }

# check TAG
check() {
  [[ $1 == "v$version" ]] || fail "the tag is $1, but CMakeLists.txt has the version $version"
  [[ -n $(section) ]] || fail "docs/releases.md has no notes under '## $version'"
}

# notes URL: the page of a release is not in the folder docs, so relative links would lead nowhere from there.
notes() {
  local docs=$1/blob/v$version/docs
  section | sed -E -e 's|\]\(#|](releases.md#|g' -e "s|\]\(([^):]+)\)|]($docs/\1)|g"
}

build() {
  local folder=build/published file
  rm -rf "$folder"
  ./dev package
  ./dev web
  local files=(build/release/tenon-"$version"-*.tar.gz build/release/tenon_"$version"_*.deb build/web/tenon.{vsix,html})
  # `./dev package` succeeds without a Debian package where it cannot make one.
  for file in "${files[@]}"; do
    [[ -s $file ]] || fail "$file has not been built"
  done
  mkdir "$folder"
  cp "${files[@]}" "$folder"
}

case ${1:-},$# in
check,2 | notes,3 | build,2) check "$2" ;;
*) fail "usage: tools/release.sh check TAG | notes TAG URL | build TAG" ;;
esac
case $1 in
notes) notes "$3" ;;
build) build ;;
esac
