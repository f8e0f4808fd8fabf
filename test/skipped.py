"""Names the tests that the last run of ctest has skipped, and why, because ctest shows nothing of a test that passes.

usage: skipped.py BUILD-FOLDER
"""

import pathlib
import re
import sys
from xml.etree import ElementTree

REMEDIES = {
    "browser": "install Chromium and Node.js",
    "code-server": "put code-server, from npm or conda-forge, into PATH",
    "corpus": "set TENON_CORPUS",
    "long-run": "set TENON_RUNS=1",
    "mpi": "./dev mpi installs it",
    "web": "./dev web builds it",
}


def explained(message: str) -> str:
    """lit names the features that are missing, but not the one that UNSUPPORTED excludes."""
    features = message.partition(": ")[2]
    if not features:
        return "its UNSUPPORTED line excludes this build"
    return "it needs " + ", ".join(f"{f} ({REMEDIES[f]})" if f in REMEDIES else f for f in features.split(", "))


def main() -> None:
    build = pathlib.Path(sys.argv[1])
    log = (build / "Testing/Temporary/LastTest.log").read_text(errors="replace")
    skipped = {name: why for why, name in re.findall(r": Skipped\n(.*)\n+\[  SKIPPED \] ([^\s,]+)", log)}
    for area in re.findall(r"^\d+/\d+ Test: lit\.(\w+)$", log, re.M):
        results = build / "test" / area / "results.xml"
        for case in ElementTree.parse(results).iterfind(".//testcase[skipped]") if results.exists() else []:
            skipped[f"{area}/{case.get('name')}"] = explained(case.find("skipped").get("message"))
    print(f"skipped tests: {len(skipped) or 'none'}")
    for name, why in sorted(skipped.items()):
        print(f"  {name}: {why}")


main()
