"""Names the tests that the last run of ctest has skipped, and why, because ctest shows nothing of a test that passes.

usage: skipped.py BUILD-FOLDER SUITE
"""

import pathlib
import re
import sys
from xml.etree import ElementTree

REMEDIES = {
    "autfilt": "put Spot, from conda-forge, into PATH",
    "browser": "install Chromium and Node.js",
    "code-server": "put code-server, from npm or conda-forge, into PATH",
    "corpus": "set TENON_CORPUS",
    "mpi": "./dev mpi installs it",
    "sarif-schema": "install jsonschema, and set TENON_SARIF_SCHEMA",
    "soak": "set TENON_RUNS=1",
    "web": "./dev web builds it",
}


def explained(features: list[str]) -> str:
    """lit names the features that are missing, but not the one that UNSUPPORTED excludes."""
    if not features:
        return "its UNSUPPORTED line excludes this build"
    return "it needs " + ", ".join(f"{f} ({REMEDIES[f]})" if f in REMEDIES else f for f in features)


def main() -> None:
    build, suite = pathlib.Path(sys.argv[1]), sys.argv[2]
    log = (build / "Testing/Temporary/LastTest.log").read_text(errors="replace")
    skipped = {name: why for why, name in re.findall(r": Skipped\n(.*)\n+\[  SKIPPED \] ([^\s,]+)", log)}
    skipped = {name: why for name, why in skipped.items() if why != "it belongs to the long suite"}
    for area in re.findall(r"^\d+/\d+ Test: lit\.(\w+)$", log, re.M):
        results = build / "test" / area / "results.xml"
        for case in ElementTree.parse(results).iterfind(".//testcase[skipped]") if results.exists() else []:
            missing = case.find("skipped").get("message").partition(": ")[2]
            features = missing.split(", ") if missing else []
            belongs_to_other_suite = "long" in features or (suite == "long-only" and not features)
            if not belongs_to_other_suite:
                skipped[f"{area}/{case.get('name')}"] = explained(features)
    print(f"skipped tests: {len(skipped) or 'none'}")
    for name, why in sorted(skipped.items()):
        print(f"  {name}: {why}")
    if suite == "short":
        print("This was the short suite. `./dev test --long` has more random models and larger sizes.")


main()
