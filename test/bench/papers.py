"""Repeats the experiments of the papers, and prints Tenon's results with the published ones in parentheses.

  circular   Table 1 of "Automated Circular Assume-Guarantee Reasoning", on our reconstructions of its models
  removal    Table 1 of "Assume, Guarantee or Repair", on the authors' files
  mutation   TCAS in section 2.7 of "Automated Program Repair Using Formal Verification Techniques", likewise

A dash means that there is no figure, as after a run that has reached its limit. A result that differs from the paper's
is no failure. Without the two checkouts, only the first table is printed. "Context Synthesis" has no table, and we lack
the models of OpenSSL on which the rule for simulation was measured.

circular: The models in Inputs/circular were written to come near the published sizes, so equal figures do not mean
equal models. `asym-learn` has the published size only for client_server.

removal: The paper names no files, so they are matched to its examples by their sizes. The same examples need a repair.
#15 and #16 have infinitely many error traces under the paper's definitions, so `exact` cannot end. Tenon aims at the
weakest assumption where there are no constraints, and counts the state that rejects everything. The components of #11
and #14 can never communicate, so one state is enough.

mutation: A repair has at most two changes. What AllRepair repairs is taken from the results in its repository. Of the
five versions that only Tenon repairs, one has `||` for `&&`, and four have a sum such as `640+50`, whose second
constant becomes 0.
"""

import argparse
import dataclasses
import json
import pathlib
import re
import shutil
import sys
import tempfile
from typing import Any

from timing import Timed, timed

FAMILIES = pathlib.Path(__file__).resolve().parent / "Inputs" / "circular"

# These are the paper's ACR, LangMSA and L*. It does not say which side a single assumption is about, so we take the
# sides with which its sizes come out.
RULES = {
    "circular": ["--method=circular"],
    "asym-sat": ["--method=asym-sat", "--assume=M1"],
    "asym-learn": ["--method=asym-learn", "--assume=M2", "--alphabet-refinement=off"],
}

# Each family and size has the published states of M1, of M2, and of the assumptions of each rule.
CIRCULAR = {
    ("gas_station", 3): (1715, 643, "3+3", 4, ">351"),
    ("gas_station", 4): (14406, 1623, "3+3", 4, ">381"),
    ("gas_station", 5): (117649, 3447, "3+3", 4, ">207"),
    ("chiron", 2): (176, 102, "2+2", 2, 9),
    ("chiron", 3): (364, 1122, "2+2", 2, 25),
    ("chiron", 4): (703, 5559, "2+2", 2, 45),
    ("chiron", 5): (1905, 129228, "2+2", 2, 122),
    ("client_server", 6): (729, 49, "7+2", 8, 256),
    ("client_server", 7): (2187, 64, "8+2", 9, 576),
    ("client_server", 8): (6561, 81, "9+2", 10, 1280),
    ("client_server", 9): (19683, 100, "10+2", 11, 2816),
    ("mer", 2): (225, 36, "5+2", 6, 46),
    ("mer", 3): (1625, 76, "7+2", 8, 274),
    ("mer", 4): (10625, 129, "9+2", 10, ">1210"),
}


@dataclasses.dataclass
class Removal:
    """An example of the table. The paper names no files, so the file and its copies are inferred from the sizes."""

    number: int
    file: str
    copies: tuple[int, int]
    # Each method has the states of the assumption, those of M2 afterwards, and the iterations.
    published: list[tuple[int | str, ...]]


REMOVAL_METHODS = ("aggressive", "approximate", "exact")

# A correct system has one row, because the method does not matter.
REMOVALS = [
    Removal(4, "client1_c", (6, 3), [(7, "-", 1)]),
    Removal(6, "simple_error", (1, 3), [(5, 27, 2), (6, 28, 2), (8, 81, 2)]),
    Removal(7, "simple_error", (1, 4), [(6, 81, 2), (7, 82, 2), (9, 243, 2)]),
    Removal(8, "simple_error", (1, 5), [(8, 243, 2), (8, 244, 2), (10, 729, 2)]),
    Removal(11, "client4", (1, 1), [(92, "-", 1)]),
    Removal(14, "client4_c", (1, 1), [(109, "-", 1)]),
    Removal(15, "client2_c_error", (1, 1), [(12, 16, 5), (13, 18, 3), (44, 864, 5)]),
    Removal(16, "client4_c_error", (1, 1), [(113, 256, 2), (113, 257, 2), (155, 1280, 2)]),
    Removal(19, "client2_c_error_constraints", (1, 1), [(18, 18, 3), (18, 18, 3), (18, 18, 3)]),
    Removal(22, "infinite_bugs_c1", (1, 1), [(1, 4, 4), (6, 8, 5), ("-", "-", "-")]),
]

TCAS_VERSIONS = range(1, 42)

# The paper counts the 18 of level 2. The versions are from the authors' scripts/Benchmarks/all_results.
TCAS_REPAIRED = {
    1: {1, 3, 6, 9, 10, 12, 20, 25, 31, 32, 39},
    2: {1, 3, 6, 9, 10, 12, 16, 17, 20, 25, 28, 31, 32, 35, 36, 39, 40, 41},
}


def run(*command: str | pathlib.Path) -> Timed:
    """Runs a command without its warnings, of which the authors' files cause hundreds."""
    with tempfile.TemporaryFile("w+") as errors:
        done = timed(list(command), errors=errors)
        if done.exit_code not in (0, 1, 3):
            errors.seek(0)
            sys.exit(f"{errors.read()}exit code {done.exit_code} from {' '.join(map(str, command))}")
    return done


def ask(options: argparse.Namespace, *arguments: str | pathlib.Path) -> tuple[dict[str, Any], float]:
    """Returns Tenon's answer to one question, and its processor time."""
    done = run(options.tenon, *arguments, "--format=json", "--jobs=1", f"--timeout={options.limit}")
    return json.loads(done.output)["results"][0], done.seconds


def assumption_sizes(result: dict[str, Any]) -> str:
    return "+".join(str(assumption["states"]) for assumption in result.get("assumptions", [])) or "-"


def beside(ours: list[int | str], published: tuple[int | str, ...]) -> list[str]:
    return [f"{own} ({theirs})" for own, theirs in zip(ours, published, strict=True)]


def print_row(name: str, *cells: str) -> None:
    print(f"{name:16}" + "".join(f"{cell:>16}" for cell in cells), flush=True)


def circular_table(options: argparse.Namespace) -> None:
    print("States of the sides and of the assumptions. The models are our reconstructions, and not the authors'.")
    print_row("family", "M1", "M2", *RULES)
    for (family, size), published in CIRCULAR.items():
        name = f"{family} {size}"
        if not re.fullmatch(options.only, name):
            continue
        model = [FAMILIES / f"{family}.lts", f"-DN={size}"]
        ours = []
        for side in ("M1", "M2"):
            sizes = run(options.tenon, "lts", *model, side, "--stats", "--format=json")
            ours.append(json.loads(sizes.output)["definitions"][0]["states"])
        for rule, flags in RULES.items():
            result, _ = ask(options, "verify", *model, "--system=SYS", "--property=P", *flags)
            if result["verdict"] not in ("holds", "unknown"):
                sys.exit(f"{name} is correct, but {rule} calls it {result['verdict']}")
            ours.append(assumption_sizes(result))
        print_row(name, *beside(ours, published))


def enlarged(tenon: pathlib.Path, file: pathlib.Path, copies: tuple[int, int]) -> str:
    """Returns the source of a benchmark whose components are composed with themselves, as the authors did."""
    source = run(tenon, "lts", file, "--emit=fsp").output
    if copies == (1, 1):
        return source
    # tenon-opt prints only the channels and components, so the property and the goal come from the translation.
    passes = f"--passes=power(M1,{copies[0]}),power(M2,{copies[1]})"
    return run(tenon.with_name("tenon-opt"), file, passes).output + source[source.index("observer P"):]


def removal_row(options: argparse.Namespace, source: str, method: str) -> tuple[str, list[int | str]]:
    with tempfile.TemporaryDirectory() as scratch:
        model = pathlib.Path(scratch) / "model.fsp"
        model.write_text(source)
        result, _ = ask(options, "repair", model, "--component=M2", f"--method={method}", "--place=end",
                        "--constraints=interleaved", "--allow-trivial")
    outcome = result.get("repaired", {}).get("outcome", "unknown")
    if outcome not in ("verified", "repaired", "trivial"):
        return outcome, ["-", "-", "-"]
    states = "-" if outcome == "verified" else result["repaired"]["states"]
    return outcome, [assumption_sizes(result), states, result["iterations"]]


def removal_table(options: argparse.Namespace) -> None:
    if not options.agr:
        print("For the removal of traces, run `git clone https://github.com/hadarlh/AGR` and add `--agr AGR`.")
        return
    print_row("example", "outcome", "assumption", "repaired M2", "iterations")
    for example in REMOVALS:
        if not re.fullmatch(options.only, f"#{example.number}"):
            continue
        source = enlarged(options.tenon, options.agr / f"{example.file}.txt", example.copies)
        for method, published in zip(REMOVAL_METHODS, example.published):
            outcome, ours = removal_row(options, source, method)
            shown_method = method if len(example.published) > 1 else ""
            print_row(f"#{example.number} {shown_method}", outcome, *beside(ours, published))


def mutation_table(options: argparse.Namespace) -> None:
    if not options.allrepair:
        print("For TCAS, run `git clone https://github.com/batchenRothenberg/AllRepair`",
              "and add `--allrepair AllRepair`.")
        return
    versions = {version for version in TCAS_VERSIONS if re.fullmatch(options.only, f"v{version}")}
    print_row("TCAS", f"repaired of {len(versions)}", "mean seconds")
    for level, published in TCAS_REPAIRED.items():
        times: dict[int, float] = {}
        undecided = set()
        for version in sorted(versions):
            program = options.allrepair / "scripts" / "Benchmarks" / "Tcas" / f"tcas_v{version}.c"
            result, seconds = ask(options, "repair", program, f"--level={level}", "--max-size=2", "--unwind=5",
                                  "--no-mutate=main", "--undefined=ignore", "--first")
            if result.get("repairs"):
                times[version] = seconds
            elif result["verdict"] == "unknown":
                undecided.add(version)
        ours, theirs = set(times), published & versions
        mean = f"{sum(times.values()) / len(times):.2f}" if times else "-"
        print_row(f"level {level}", f"{len(ours)} ({len(theirs)})", mean)
        print_versions("only by Tenon", ours - theirs)
        print_versions("only by the authors", theirs - ours)
        print_versions("undecided", undecided)


def print_versions(title: str, versions: set[int]) -> None:
    if versions:
        print(f"  {title}:", *(f"v{version}" for version in sorted(versions)))


TABLES = {"circular": circular_table, "removal": removal_table, "mutation": mutation_table}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tenon", help="the program, with tenon-opt beside it")
    parser.add_argument("--agr", type=pathlib.Path, metavar="FOLDER", help="a checkout of hadarlh/AGR")
    parser.add_argument("--allrepair", type=pathlib.Path, metavar="FOLDER", help="one of batchenRothenberg/AllRepair")
    parser.add_argument("--table", choices=TABLES, help="print only this table")
    parser.add_argument("--only", default=".*", metavar="REGEX", help="the rows, such as 'mer 2|chiron.*|#19|v4'")
    parser.add_argument("--limit", default="30", help="seconds by the clock for one run (default: 30)")
    options = parser.parse_args()
    options.tenon = pathlib.Path(shutil.which(options.tenon) or options.tenon).resolve()
    for checkout in (options.agr, options.allrepair):
        if checkout and not checkout.is_dir():
            parser.error(f"there is no folder {checkout}")
    print("Published figures are in parentheses.")
    for name in [options.table] if options.table else TABLES:
        print()
        TABLES[name](options)


if __name__ == "__main__":
    main()
