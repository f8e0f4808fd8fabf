#!/usr/bin/env python3
"""Seeds bugs into each example that is right, one at a time, and counts how often `tenon repair` undoes them.

A slip is such a bug here, like a wrong operator or a missing step. It need not get a repair of the kind `slip`.
Behavior is compared by the visible actions, so nearly any repair counts in a protocol that has none.

An example keeps its `check` goals that hold. A slip counts if one of them is violated with it. The outcomes are:

  same, second, third  this alternative is weakly equivalent to the example, or has its text
  fits                 all goals hold, with another behavior
  told, lost           an action of the example can no longer happen; the repair names a cost, or names none
  none, slow, wrong    there is no repair, none in time, or one with which a goal does not hold

The exit code is 1 if an outcome is lost or wrong.
"""

import argparse
import collections
import json
import pathlib
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "examples"
ACTION = r"(?<![\w.\]?!])[a-z][\w.]*(?:\[[^\]:]*\][\w.]*)*\s*->\s*"
STATEMENT = r"^ +(?!(?:int|bool|real|bits|return|assert|break|continue|else|or)\b)[a-z][^;{}\n]*;\n"
CONFUSED = {"<": "<=", "<=": "<", ">": ">=", ">=": ">", "==": "!=", "!=": "==", "+": "-", "-": "+"}
SLIPS = [
    ("missing step", f"{ACTION}|{STATEMENT}", lambda found: ""),
    ("order", f"({ACTION}|{STATEMENT})({ACTION}|{STATEMENT})", lambda found: found[3] + found[2]),
    ("comparison", r"(?<![-<>])[<>]=?(?![<>])|[=!]=", lambda found: CONFUSED[found[1]]),
    ("sign", r"(?<=[\w)])[-+](?=\d)", lambda found: CONFUSED[found[1]]),
    ("off by one", r"(?<![\w.\[])\d+\b(?!\.)", lambda found: str(int(found[1]) + 1)),
    ("no guard", r"\bwhen \((?:[^()]|\([^()]*\))*\)", lambda found: ""),
]


def slips_of(text):
    """Yields the kind and the text for each slip in a process or component."""
    for definition in re.finditer(r"^\S.*?(?:[.;]$|^}$)(?!\n[ }])|^\S[^\n]*", text, re.M | re.S):
        head = re.match(r"(?:(?:const|range|set) .*\n+)*(?=component |[A-Z])", definition[0])
        for kind, pattern, change in SLIPS if head else []:
            overlapping = re.compile(f"(?=({pattern}))", re.M)
            for found in overlapping.finditer(text, definition.start() + head.end(), definition.end()):
                yield kind, text[: found.start(1)] + change(found) + text[found.end(1) :]


class Trial:
    """The files of one example."""

    def __init__(self, options, folder, text):
        self.options, self.text = options, text
        self.right, self.version = folder / "right.fsp", folder / "version.fsp"
        self.right.write_text(text)
        self.systems = sorted(set(re.findall(r"^check (?:(?:deadlock|error|stuck)free )?(\w+)", text, re.M)))

    def run(self, text, *arguments):
        """The exit code, which is None after the limit of time, and the output of a command about a text."""
        self.version.write_text(text)
        command = [self.options.tenon, *arguments, self.version]
        try:
            done = subprocess.run(command, capture_output=True, text=True, timeout=self.options.limit, check=False)
        except subprocess.TimeoutExpired:
            return None, ""
        return done.returncode, done.stdout

    def comparisons(self, text):
        for system in self.systems:
            yield self.run(text, "compare", "--relation=weak", "--format=json", "--system", system, self.right)

    def outcome(self, code, report):
        if code != 0:
            return "slow" if code is None else "none"
        repairs = [result["repaired"] for result in json.loads(report)["results"] if "source" in result["repaired"]]
        if not repairs or self.run(repairs[-1]["source"], "check")[0] != 0:
            return "wrong"
        for place, alternative in zip(["same", "second", "third"], repairs[-1]["alternatives"]):
            text = alternative["source"]
            if "".join(text.split()) == "".join(self.text.split()) or all(c == 0 for c, _ in self.comparisons(text)):
                return place
        if any("can no longer happen:" in said for _, said in self.comparisons(repairs[-1]["source"])):
            return "told" if any(repair["costs"] for repair in repairs) else "lost"
        return "fits"

    def rows(self):
        if not self.systems or self.run(self.text, "check")[0] != 0:
            return
        slips = list(slips_of(self.text))
        random.Random(self.options.seed).shuffle(slips)
        harmful = (slip for slip in slips if self.run(slip[1], "check")[0] == 1)
        for _, (kind, text) in zip(range(self.options.per), harmful):
            start = time.monotonic()
            answer = self.run(text, "repair", "--alternatives=3", "--format=json")
            seconds = time.monotonic() - start
            yield kind, self.outcome(*answer), seconds


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tenon")
    parser.add_argument("--per", type=int, default=2, help="slips in each example")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--limit", type=float, default=20, help="seconds for one call")
    parser.add_argument("--only", default="", help="how the names of the examples begin")
    options = parser.parse_args()
    counts, times = collections.Counter(), []
    for example in sorted(EXAMPLES.glob(options.only + "*.fsp")):
        text = re.sub(r" *//.*", "", example.read_text())
        text = re.sub(r"^(?:check [^;]*expect violated|(?:repair|interface) [^;]*);", "", text, flags=re.M)
        with tempfile.TemporaryDirectory() as folder:
            for kind, outcome, seconds in Trial(options, pathlib.Path(folder), text).rows():
                print(f"{example.stem:20} {kind:14} {outcome:8} {seconds:5.1f} s", flush=True)
                counts[outcome] += 1
                times.append(seconds)
    shares = ", ".join(f"{count} {outcome}" for outcome, count in counts.most_common())
    print(f"{len(times)} slips: {shares}; median {statistics.median(times or [0]):.1f} s")
    return 1 if counts["lost"] or counts["wrong"] else 0


if __name__ == "__main__":
    sys.exit(main())
