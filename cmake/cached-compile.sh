#!/bin/sh
# cached-compile.sh CCACHE COMPILER ARGUMENT...: compiles through the cache, after deleting the precompiled header that
# the command is about to write. ccache would otherwise look the result up by the old precompiled header, and not by
# the sources, and could return what another clone has made of other sources.
for argument; do
  case $argument in
    *.gch) rm -f -- "$argument" ;;
  esac
done
exec "$@"
