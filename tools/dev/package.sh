# shellcheck shell=bash
# `./dev package` packs the optimized build as an archive and as a Debian package.
# ./dev sources this script, which uses its variables and functions.

package() {
  local directory=$root/build/optimized output=$root/build/release generators=TGZ ways=(archive)
  if command -v dpkg >/dev/null && want dpkg-shlibdeps:dpkg-dev file:file; then
    generators+=";DEB" ways+=(package)
  else
    say "no Debian package is written without dpkg-shlibdeps and file"
  fi
  build optimized tenon-installed
  rm -f "$output"/tenon_*.deb "$output"/tenon-*.tar.gz
  (cd "$directory" && cpack -G "$generators" -B "$output" >package.log 2>&1) || {
    cat "$directory/package.log" >&2
    fail "packing failed"
  }
  find "$output" -maxdepth 1 \( -name 'tenon_*.deb' -o -name 'tenon-*.tar.gz' \) | LC_ALL=C sort
  [[ ${1:-} != --check ]] || "$root/test/installations.sh" "${ways[@]}"
}
