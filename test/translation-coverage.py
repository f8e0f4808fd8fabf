#!/usr/bin/env python3
"""Says how much of the translation of components a run has executed, by gcov.

usage: test/translation-coverage.py BUILD [--lines]

BUILD is the folder of the preset `coverage`, after a run of tenon-unit-Check-Reference. A stretch of lines that never ran is
left out if it writes a message, since only a wrong model gets there. --lines lists the other lines that never ran.
"""

import argparse
import itertools
import json
import re
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path

TRANSLATION = re.compile(
    r"/lib/(Front/Sema/(Component\w+|AutomatonElaborator|Data(Places|Quantifiers|Syntax|Typer))"
    r"|Lower/\w+/(AtomicSteps|BodyLowering|ComponentBuilder|DataTerms|KeptLoops|LoopChoices"
    r"|Shared\w+|StepLoops|StepPaths|StepTransitions))\.cpp$"
)
MESSAGE = re.compile(r"\b(error|warning|note|reject|refuse\w*|report\w+|llvm_unreachable)\(")
TARGET = 0.95


def read_counts(build: Path) -> dict[Path, Counter[int]]:
    """How often each line with code has run, by file."""
    counts: dict[Path, Counter[int]] = defaultdict(Counter)
    for data in build.rglob("*.gcda"):
        report = subprocess.run(["gcov", "--json-format", "--stdout", data], capture_output=True, check=True).stdout
        for file in json.loads(report)["files"]:
            if TRANSLATION.search(file["file"]):
                for line in file["lines"]:
                    counts[Path(file["file"])][line["line_number"]] += line["count"]
    return counts


def missed_lines(text: list[str], counts: Counter[int]) -> list[int]:
    """The lines that never ran, without the stretches that write a message."""
    missed: list[int] = []
    for has_run, group in itertools.groupby(sorted(counts), key=lambda number: counts[number] > 0):
        stretch = list(group)
        if not has_run and not MESSAGE.search("\n".join(text[stretch[0] - 1 : stretch[-1]])):
            missed += stretch
    return missed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=Path)
    parser.add_argument("--lines", action="store_true")
    arguments = parser.parse_args()
    all_run = all_missed = all_lines = 0
    for path, counts in sorted(read_counts(arguments.build).items()):
        text = path.read_text(encoding="utf-8").split("\n")
        run, missed = sum(count > 0 for count in counts.values()), missed_lines(text, counts)
        print(f"{path.name:26} {run:4} of {run + len(missed):4}")
        for number in missed if arguments.lines else []:
            print(f"  {number}: {text[number - 1].strip()}")
        all_run += run
        all_missed += len(missed)
        all_lines += len(counts)
    if all_run == 0:
        parser.error(f"no run has left counts in {arguments.build}")
    share = all_run / (all_run + all_missed)
    print(f"{share:.1%} of {all_run + all_missed} lines; with messages, {all_run / all_lines:.1%} of {all_lines}")
    return 0 if share >= TARGET else 1


if __name__ == "__main__":
    sys.exit(main())
