"""Compares `tenon check` with native runs under the sanitizers, on random programs with one fault or none.

Tenon must not pass a program that a native run reports, must not find a violation in a program without a fault, and
must not crash. Each program with a wrong result is printed, and kept in the folder `wrong`.
"""

import argparse
import collections
import pathlib
import shutil
import subprocess
import sys

import native_runs
import random_programs

PROGRAMS_PER_BINARY = 200
VERDICTS = {0: "holds", 1: "violated", 2: "refused", 3: "unknown"}

# Far more programs than this are reported and found as long as the sanitizers and Tenon work at all.
LEAST_SHARE = 0.4


def check(tenon: str, path: pathlib.Path, seconds: int) -> tuple[str, str]:
    """Returns Tenon's verdict and its output."""
    try:
        run = subprocess.run([tenon, "check", path], timeout=seconds, capture_output=True, text=True, errors="replace")
    except subprocess.TimeoutExpired:
        return "unknown", "timeout"
    return VERDICTS.get(run.returncode, "crashed"), run.stderr + run.stdout


def complaint(program: random_programs.Program, report: str | None, verdict: str) -> str | None:
    if verdict == "crashed":
        return "Tenon crashes"
    if report and not program.fault:
        return "a fragment that should be correct is reported"
    if report and verdict == "holds":
        return "Tenon misses a fault"
    if not program.fault and verdict == "violated":
        return "Tenon gives a false alarm"
    return None


def compare(program: random_programs.Program, report: str | None, options: argparse.Namespace) -> tuple[str, bool]:
    """Returns Tenon's verdict, and whether it is wrong."""
    path = options.folder / program.file_name
    path.write_text(program.text)
    verdict, output = check(options.tenon, path, options.timeout)
    facts = f"fault: {program.fault or 'none'}; native run: {report or 'no report'}; Tenon: {verdict}"
    if options.verbose:
        print(f"{path.name}: {facts}", flush=True)
    if problem := complaint(program, report, verdict):
        shutil.copy(path, options.folder / "wrong")
        print(f"WRONG {path.name}: {problem} ({facts})\n{program.text}\n{output}", flush=True)
    return verdict, problem is not None


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tenon")
    parser.add_argument("folder", type=pathlib.Path, help="where the programs and binaries are written")
    parser.add_argument("--count", type=int, default=36, help="the number of programs")
    parser.add_argument("--seed", type=int, default=0, help="the seed of the first program")
    parser.add_argument("--timeout", type=int, default=300, help="the seconds after which Tenon's verdict is unknown")
    parser.add_argument("--verbose", action="store_true", help="print a line for each program")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    (options.folder / "wrong").mkdir(parents=True, exist_ok=True)
    runner = native_runs.find_runner(options.folder)
    if not runner:
        print("no installed Clang can link and run programs with the sanitizers")
        return 1

    reported, unreported = collections.Counter(), collections.Counter()
    wrong = 0
    seeds = range(options.seed, options.seed + options.count)
    for start in range(0, len(seeds), PROGRAMS_PER_BINARY):
        programs = list(map(random_programs.generate, seeds[start : start + PROGRAMS_PER_BINARY]))
        try:
            reports = runner.reports(programs)
        except subprocess.CalledProcessError as failure:
            print(f"{runner.compiler} cannot build the programs:\n{failure.stderr}")
            return 1
        for program in programs:
            verdict, is_wrong = compare(program, reports.get(program), options)
            (reported if program in reports else unreported)[verdict] += 1
            wrong += is_wrong

    print(f"{options.count} programs, built with {runner.compiler}; wrong results: {wrong}")
    for title, counts in ("reported natively", reported), ("not reported", unreported):
        verdicts = ", ".join(f"{counts[verdict]} {verdict}" for verdict in [*VERDICTS.values(), "crashed"])
        print(f"  {counts.total()} {title}: {verdicts}")
    if reported["violated"] < LEAST_SHARE * options.count:
        print("Too few programs were reported natively and found by Tenon, so the comparison shows nothing.")
        return 1
    return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main())
