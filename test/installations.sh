#!/usr/bin/env bash
# Installs Tenon in the ways of docs/install.md, and checks an example with each installation from another folder.
# usage: test/installations.sh [--keep FOLDER] [WAY...]     (all ways unless some are named)
#
#   dev        `cmake --install` of this clone's build
#   cmake      plain CMake
#   debian13   both commands of the README in a fresh Debian 13
#   conda      plain CMake with the toolchain of conda-forge, and the verdicts of all examples; it needs micromamba, and
#              MiniSat and dtl from the system
#   archive    the archive in bare Debian 12 and 13, for a user who is not root
#   package    the Debian package in a bare Debian 12
#   container  the Dockerfile
#
# A clean Debian gets this machine's micromamba where it builds Tenon, so that `./dev` can fetch GCC and CMake.
# `dev`, `archive` and `package` take the files as they are, and the others build the last commit. Whatever runs in
# another Debian needs root. With --keep, the systems and builds stay in FOLDER, and the next run goes on from them.
set -euo pipefail

root=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
if [[ ${1:-} == --keep ]]; then
  mkdir -p "$2"
  work=$(realpath "$2")
  shift 2
else
  work=$(mktemp -d)
  trap 'rm -rf --one-file-system "$work"' EXIT
fi
cd "$work"

# check PREFIX COMMAND...
check() { "${@:2}" check "$1/share/doc/tenon/examples/lock.fsp" | grep 'all as wanted$'; }

# last_commit FOLDER
last_commit() {
  git init -q "$1"
  git -C "$1" fetch -q "$root" HEAD
  git -C "$1" checkout -q --detach FETCH_HEAD
}

# clean_debian FOLDER [RELEASE]
clean_debian() {
  local release=${2:-bookworm}
  if [[ ! -d $release ]]; then
    command -v debootstrap >/dev/null || apt-get install -y -qq debootstrap
    rm -rf --one-file-system unfinished
    debootstrap --variant=minbase "$release" unfinished | tail -n 3
    # Debian's installer and its images have this source too. LLVM 22 has come to Debian 12 through it.
    echo "deb http://deb.debian.org/debian-security $release-security main" >>unfinished/etc/apt/sources.list
    cp -r /etc/apt/apt.conf.d/. unfinished/etc/apt/apt.conf.d/ # a proxy, where one is needed
    cp /etc/ssl/certs/ca-certificates.crt unfinished/etc/outer.crt # npm and micromamba trust what this machine trusts.
    mv unfinished "$release"
  fi
  rm -rf --one-file-system "$1"
  cp -a "$release" "$1"
}

# inside [OPTION...] FOLDER COMMAND...: like chroot, with /proc and /dev mounted for this command alone. Of the
# environment it gets only the number of jobs, the proxies and the certificates.
inside() {
  local options=() name variables=(HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin CMAKE_BUILD_PARALLEL_LEVEL="$jobs")
  variables+=({NODE_EXTRA_CA_CERTS,MAMBA_SSL_VERIFY}=/etc/outer.crt)
  while [[ $1 == --* ]]; do
    options+=("$1")
    shift
  done
  for name in http_proxy https_proxy no_proxy; do
    [[ -z ${!name:-} ]] || variables+=("$name=${!name}")
  done
  unshare --mount-proc="$1/proc" sh -c 'mount --rbind /dev "$0/dev" && exec "$@"' "$1" \
    env -i "${variables[@]}" chroot "${options[@]}" "$@"
}

# add_micromamba FOLDER
add_micromamba() { install "$(command -v micromamba)" "$1/usr/local/bin/micromamba"; }

by_dev() {
  "$root/dev" --version
  cmake --install "$root/build/release" --prefix "$work/dev" >/dev/null
  check "$work/dev" dev/bin/tenon
}

by_cmake() {
  last_commit clone
  (cd clone && cmake -B build && cmake --build build --parallel "$jobs" && cmake --install build --prefix "$work/cmake" >/dev/null)
  rm -rf clone
  check "$work/cmake" cmake/bin/tenon
}

by_debian13() {
  [[ -d debian13 ]] || clean_debian debian13 trixie
  last_commit debian13/tenon
  add_micromamba debian13
  inside debian13 sh -c 'cd /tenon && ./dev check examples/lock.fsp && ./dev test'
}

by_conda() {
  local example run=(micromamba run --prefix "$work/conda")
  [[ -d conda ]] || micromamba create --yes --quiet --prefix "$work/conda" --override-channels --channel conda-forge \
    'gxx>=16' 'cmake>=4.4' ninja ccache 'llvmdev>=22' antlr antlr-cpp-runtime libz3 libarchive \
    liblzma-devel libutf8proc re2 zlib esbuild graphviz
  last_commit conda-source
  "${run[@]}" cmake -S conda-source -B conda-build -G Ninja
  "${run[@]}" cmake --build conda-build --parallel "$jobs"
  "${run[@]}" cmake --install conda-build --prefix "$work/conda-prefix" >/dev/null
  conda-prefix/bin/tenon --version
  for example in conda-prefix/share/doc/tenon/examples/*.fsp; do
    conda-prefix/bin/tenon check "$example" >verdicts 2>&1 || { echo "$example:" && cat verdicts && exit 1; }
  done
}

by_archive() {
  local archive release
  archive=$("$root/dev" package | grep '[.]tar[.]gz$')
  for release in bookworm trixie; do
    clean_debian archive "$release"
    install -m 644 "$archive" archive/tmp/tenon.tar.gz
    inside --userspec=nobody:nogroup archive env HOME=/tmp sh -e <<'END'
mkdir "/tmp/my tools" /tmp/bin
tar -xzf /tmp/tenon.tar.gz -C "/tmp/my tools" --strip-components=1
ln -s "/tmp/my tools/bin/tenon" /tmp/bin/tenon
cd "/tmp/my tools/share/doc/tenon"
test -s licenses/z3.txt
if ldd ../../../bin/* 2>&1 | grep 'not found'; then exit 1; fi
# The library also needs the C++ library of its compiler, which a program that links it brings along.
if ldd ../../../lib*/*.so* 2>&1 | grep -v 'libstdc++' | grep 'not found'; then exit 1; fi
"/tmp/my tools/bin/tenon" check examples/lock.fsp | grep 'all as wanted$'
/tmp/bin/tenon repair examples/password.fsp -o /tmp/repaired.fsp >/dev/null
/tmp/bin/tenon verify /tmp/repaired.fsp --system Protocol --property Encrypts
END
  done
}

by_package() {
  clean_debian package
  cp "$("$root/dev" package | grep '[.]deb$')" package/tmp/tenon.deb
  inside package sh -c 'apt-get update -qq && apt-get install -y -qq --no-install-recommends /tmp/tenon.deb' >/dev/null
  check /usr inside package tenon
}

# Without a Docker engine, the lines of the Dockerfile are carried out here, each stage in a clean Debian.
by_container() {
  last_commit context
  if docker info >/dev/null 2>&1; then
    check /usr/local docker run --rm "$(docker build -q -f context/tools/docker/Dockerfile context)"
    return
  fi
  local instruction rest words stage folder
  while read -r -u 3 instruction rest; do
    read -r -a words <<<"$rest"
    case "$instruction $rest" in
    FROM*) stage=${words[2]:-image} folder=/ && clean_debian "$stage" ;;
    WORKDIR*) folder=$rest && mkdir -p "$stage$folder" ;;
    RUN*) inside "$stage" sh -c "cd $folder && $rest" ;;
    'COPY --from=mambaorg/micromamba'*) add_micromamba "$stage" ;;
    'COPY --from='*) cp -a "${words[0]#--from=}${words[1]}/." "$stage${words[2]}" ;;
    COPY*) cp -a "context/${words[0]}" "$stage${words[1]}" ;;
    esac
  done 3<context/tools/docker/Dockerfile
  check /usr/local chroot "$stage" /usr/local/bin/tenon
}

(($#)) || set -- dev cmake debian13 conda archive package container
for way; do
  declare -F "by_$way" >/dev/null || { echo "'$way' is none of the ways at the top of $0" >&2 && exit 2; }
  "by_$way"
  echo "$way: the installation works"
done
