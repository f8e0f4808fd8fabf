# shellcheck shell=bash
# `./dev lint` runs the format check, the linters and the type checkers.
# ./dev sources this script, which uses its variables and functions.

source "$root/tools/dev/format.sh"

# `./dev lint` fetches this, unless it is installed.
actionlint_version=1.7.12

# The first release. Files that are older are not linted.
released=96de849

# The sources that were added since the first release, committed or not. One that was moved or joined is not new.
# What Tenon only reads as its input has the style of a user.
new_sources() (
  cd "$root"
  if ! git cat-file -e "$released" 2>/dev/null; then
    say "this copy lacks the history back to $released, so clang-tidy reads only files that are named"
    return
  fi
  {
    git diff --name-only --find-renames=30% -l0 --diff-filter=A "$released" -- '*.cpp' '*.h'
    git ls-files --others --exclude-standard -- '*.cpp' '*.h'
  } | while IFS= read -r file; do [[ $file == */Inputs/* || $file == examples/mailbox/* ]] || echo "$root/$file"; done
)

# want_actionlint: sets `actionlint` to that program, which Debian lacks. Says whether it is there.
want_actionlint() {
  actionlint=$(command -v actionlint) || actionlint=$root/build/actionlint/bin/actionlint
  [[ -x $actionlint ]] || fetch_from_conda actionlint "actionlint=$actionlint_version"
}

lint() {
  need clang-format:clang-format "clang-tidy-$clang_version:clang-tidy-$clang_version"
  with_tests=1 build release tenonGrammar tenonCGrammar tenonRevision # the other sources include what they generate
  local status=0 file files=("$@") lintable=() actionlint
  check_format || status=1
  if (($# == 0)); then
    mapfile -t files < <(new_sources)
    npm_run tools/vscode check || status=1
    npm_run tools/web check || status=1
    if want_actionlint; then
      (cd "$root" && "$actionlint" .github/workflows/*.yml >&2) || status=1
    else
      say "the workflows are not linted without actionlint, or micromamba to fetch it"
      [[ -z $developer ]] || status=1
    fi
  fi
  for file in "${files[@]}"; do
    if grep -qs '^#include <mpi.h>' "$file" && ! knows_mpi release; then
      say "$file is not linted without MPI; ./dev test installs it for developers"
    elif grep -qs '^#include <emscripten.h>' "$file" && [[ ! -d $EMSCRIPTEN ]]; then
      say "$file is not linted without Emscripten; ./dev web fetches it"
    elif grep -qs '^#include <asmjit/' "$file" && [[ ! -d /usr/include/asmjit ]]; then
      say "$file is not linted without AsmJit"
    else
      lintable+=("$file")
    fi
  done
  python3 -B "$root/tools/tidy.py" --build "$root/build/release" --jobs "$jobs" --tidy "clang-tidy-$clang_version" \
    --clang-flag="$(library_of_gcc)" \
    --flag=-idirafter"$EMSCRIPTEN/cache/sysroot/include" "${lintable[@]}" || status=1
  return $status
}
