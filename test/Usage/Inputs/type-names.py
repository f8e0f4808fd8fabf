"""Prints the types that two files define under one name: the linker would mix up their members without a word."""

import collections
import pathlib
import re
import sys

places = collections.defaultdict(set)
for pattern in ("include/tenon/*/*.h", "lib/*/*.h", "lib/*/*.cpp", "tools/tenon/*.h", "tools/tenon/*.cpp"):
    for path in pathlib.Path(sys.argv[1]).glob(pattern):
        namespaces = []
        for line in path.read_text(encoding="utf-8").splitlines():
            if opened := re.match(r"namespace (\S*) ?\{$", line):
                namespaces.append(opened[1])
            elif line.startswith("} // namespace"):
                namespaces.pop()
            elif (defined := re.match(r"(?:struct|class|enum class) (\w+) [^;]*\{", line)) and "" not in namespaces:
                places["::".join([*namespaces, defined[1]])].add(path.name)
twice = {name: files for name, files in places.items() if len(files) > 1}
print(f"{len(places)} types, defined twice: {twice}")
