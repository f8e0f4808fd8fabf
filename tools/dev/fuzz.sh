# shellcheck shell=bash
# `./dev fuzz` builds the fuzzers with Clang, and runs them.
# ./dev sources this script, which uses its variables and functions.

fuzz() {
  local clang=clang++-$clang_version sanitizers=libclang-rt-$clang_version-dev
  need_toolchain
  need "$clang:clang-$clang_version"
  "$clang" -fsanitize=address -x c++ -o /dev/null - <<<'int main() {}' 2>/dev/null || install_packages "$sanitizers" ||
    fail "$clang lacks the libraries of its sanitizers, which are $sanitizers in Debian"
  local seconds=${1:-60} only=${2:-} source name corpus dictionary folder status=0 seeds=() targets=()
  local options=(-max_total_time="${1:-60}" -timeout=60 -rss_limit_mb=2048 -print_final_stats=1)
  [[ $seconds =~ ^[0-9]+$ ]] || fail "fuzz: '$seconds' is not a number of seconds"
  for source in "$root"/test/fuzz/*Fuzzer.cpp; do
    name=$(basename "$source" .cpp)
    [[ -n $only && $only != "$name" ]] || targets+=("$name")
  done
  CXXFLAGS="${CXXFLAGS:-} $(library_of_gcc)" with_tests=1 build fuzz "${targets[@]}"
  for dictionary in "$root"/test/fuzz/*.dict; do
    [[ ! -f $dictionary ]] || options+=("-dict=$dictionary")
  done
  for folder in "$root"/test/fuzz/corpus "$root"/examples; do
    [[ ! -d $folder ]] || seeds+=("$folder")
  done
  for source in "$root"/test/fuzz/*Fuzzer.cpp; do
    name=$(basename "$source" .cpp)
    [[ -z $only || $only == "$name" ]] || continue
    corpus=$root/build/fuzz/corpus/$name
    mkdir -p "$corpus"
    say "$name: $seconds s; new inputs in $corpus"
    (cd "$root/build/fuzz" && TENON_EXPENSIVE_CHECKS=1 ASAN_OPTIONS=detect_container_overflow=0 "bin/$name" "${options[@]}" \
      "$corpus" "${seeds[@]}") || status=1
  done
  return $status
}
