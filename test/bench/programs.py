"""Checks C programs whose answers are known, and fails if a verdict is wrong.

The list has tabs between its columns, and its first line names them:

  repository        OWNER/NAME, which is checked out as NAME in the folder
  path              the program within that repository
  question          assertions, race or deadlock
  answer            holds or violated
  flags, arguments  the options for Tenon and the arguments of the program, or - for none

The 60 programs of docs/benchmarks.md come unchanged from mc-imperial/sctbench, remzi-arpacidusseau/ostep-code,
goblint/analyzer and nidhugg/nidhugg. Each answer is that of the authors, from a file's name, a comment or their notes.
Where they name no question, a language model chose it.

That page's figure on libraries is a first try, which no script can repeat. A language model chose six small public
libraries in C and four in C++ that were not used in development, and gave each to `tenon check --timeout 10` unchanged,
with a short test program. It also judged the verdicts, and confirmed the two violations with ThreadSanitizer. Of the
three without a verdict, one called `localtime`, which was not modelled, and two in C++ needed more time.
"""

import argparse
import collections
import csv
import json
import pathlib
import shlex
import shutil
import sys

from timing import Timed, timed


def words(cell: str) -> list[str]:
    return [] if cell == "-" else shlex.split(cell)


def judge(run: Timed, question: str, answer: str) -> str:
    if run.exit_code not in (0, 1, 3):
        return "refused" if run.exit_code == 2 else "crashed"
    verdicts = {result["kind"]: result["verdict"] for result in json.loads(run.output)["results"]}
    verdict = verdicts.get("safety" if question == "assertions" else question)
    if verdict not in ("holds", "violated"):
        return "undecided"
    return "right" if verdict == answer else "wrong"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tenon")
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("list", type=argparse.FileType())
    parser.add_argument("--limit", default="10", help="seconds by the clock for one program")
    options = parser.parse_args()
    tenon = pathlib.Path(shutil.which(options.tenon) or options.tenon).resolve()
    counts: collections.Counter[str] = collections.Counter()
    for row in csv.DictReader(options.list, delimiter="\t"):
        checkout = options.folder / pathlib.PurePath(row["repository"]).name
        if not (checkout / row["path"]).is_file():
            parser.error(f"{checkout / row['path']} is missing")
        command = [tenon, "check", row["path"], "--format=json", f"--timeout={options.limit}"]
        run = timed([*command, *words(row["flags"]), "--", *words(row["arguments"])], checkout)
        outcome = judge(run, row["question"], row["answer"])
        counts[outcome] += 1
        print(f"{outcome:9} {run.seconds:6.2f} s  {row['path']}", flush=True)
    print(f"{counts.total()} programs:", ", ".join(f"{count} {outcome}" for outcome, count in counts.most_common()))
    return 1 if counts["wrong"] or counts["crashed"] else 0


if __name__ == "__main__":
    sys.exit(main())
