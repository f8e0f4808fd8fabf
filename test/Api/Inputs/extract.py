"""Writes the examples of the header and of the manual as two CMake projects.

usage: extract.py HEADER PAGE FOLDER
"""

import pathlib
import re
import sys

header, page, folder = map(pathlib.Path, sys.argv[1:])
files = dict(re.findall(r"^```\w+ file=(\S+)\n(.*?)^```$", page.read_text(), re.DOTALL | re.MULTILINE))
example = re.search(r"^//   #include.*?^//   }\n", header.read_text(), re.DOTALL | re.MULTILINE)[0]
for project, source in ("page", files["example.cpp"]), ("header", re.sub(r"(?m)^//(   )?", "", example)):
    (folder / project).mkdir(parents=True)
    (folder / project / "CMakeLists.txt").write_text(files["CMakeLists.txt"])
    (folder / project / "example.cpp").write_text(source)
