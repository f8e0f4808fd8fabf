# shellcheck shell=bash
# `./dev format` puts the sources into the standard layout, or checks that they are in it.
# ./dev sources this script, which uses its variables and functions.

sources() {
  find "$root"/{lib,include,tools,test} -name node_modules -prune -o \( -name '*.cpp' -o -name '*.h' \) -print |
    LC_ALL=C sort
}

# Everything that a person writes by hand, but for the inputs of tests, which may be ill-formed on purpose.
texts() {
  sources
  find "$root"/{lib,include,tools,test,grammar,docs,examples} -not -path '*/corpus/*' \
    -not -path '*/vendor/*' -not -path '*/dist/*' -not -path '*/node_modules/*' \( -name CMakeLists.txt -o -name '*.g4' -o -name '*.md' -o -name '*.py' -o -name '*.sh' \
    -o -name '*.in' -o -name '*.mjs' -o -name '*.ts' -o -name '*.mts' -o -path '*/page/*' -type f \)
  find "$root"/examples -name '*.fsp'
  printf '%s\n' "$root"/cmake/*.cmake "$root"/{CMakeLists.txt,CMakePresets.json,README.md,dev,.ci/run}
  find "$root"/.github -type f
}

check_format() {
  local status=0 hits
  # Starting clang-format takes longer than most files, so they are tried one by one only in a batch that differs.
  hits=$(sources | xargs -r -d '\n' -n 32 -P "$jobs" bash -c 'clang-format "$@" | cmp -s - <(cat "$@") ||
    for file; do clang-format "$file" | cmp -s - "$file" || echo "$file"; done' bash)
  if [[ -n $hits ]]; then
    printf 'not in the standard layout: %s\n' $hits >&2
    status=1
  fi
  hits=$(texts | xargs -r -d '\n' grep -nHP '[ \t\r]+$|\t' || true)
  if [[ -n $hits ]]; then
    printf '%s\n' "$hits" >&2
    say "white space at the end of a line, or a tab"
    status=1
  fi
  return $status
}

format() {
  need clang-format:clang-format
  if [[ ${1:-} == --check ]]; then
    check_format
  else
    sources | xargs -r -d '\n' -n 16 -P "$jobs" clang-format -i
  fi
}
