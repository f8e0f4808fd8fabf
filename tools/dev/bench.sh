# shellcheck shell=bash
# `./dev bench` builds what a benchmark needs, and runs it.
# ./dev sources this script, which uses its variables and functions.

bench() {
  local bin=$root/build/$chosen_preset/bin
  with_tests=1
  if [[ "${1:-}" =~ ^(slips|controllers|methods|loops|twins|work|engines|beem|programs|contracts|export)$ ]]; then
    build "$chosen_preset" tenon
    exec python3 -B "$root/test/bench/$1.py" "$bin/tenon" "${@:2}"
  fi
  if [[ "${1:-}" == papers ]]; then
    with_tests= build "$chosen_preset" tenon tenon-opt
    exec python3 -B "$root/test/bench/papers.py" "$bin/tenon" "${@:2}"
  fi
  if [[ "${1:-}" == web ]]; then
    need chromium:chromium
    build "$chosen_preset" tenon
    web >/dev/null
    exec node "$root/test/bench/web.mjs" "$root/build/web/tenon.html" "$bin/tenon"
  fi
  build "$chosen_preset" tenon-bench tenon
  if [[ "${1:-}" == spin ]]; then
    "$bin/tenon-bench" "$@"
    exec python3 -B "$root/test/bench/data.py" "$bin/tenon"
  fi
  exec "$bin/tenon-bench" "$@"
}
