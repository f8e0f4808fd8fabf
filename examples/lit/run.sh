#!/bin/sh
# Runs the tests in this folder with whichever lit is installed. The arguments go to lit.
here=$(dirname "$0")
for name in lit llvm-lit /usr/bin/lit-[0-9]*; do
  if command -v "$name" >/dev/null; then
    exec "$name" -v "$here" "$@"
  fi
done
# Debian's packages of older versions of LLVM do not put lit on PATH.
for script in /usr/lib/llvm-*/build/utils/lit/lit.py; do
  newest=$script
done
if [ -f "$newest" ] && command -v python3 >/dev/null; then
  exec python3 -B "$newest" -v "$here" "$@"
fi
echo "run.sh: lit was not found: it needs Python 3, and comes with 'pip install lit' or Debian's llvm-22-tools" >&2
exit 2
