"""Times Tenon's default check beside Spin's search, on models of the BEEM benchmark by Radek Pelánek.

  git clone https://github.com/utwente-fmt/spins
  ./dev bench beem spins                       all 42 models
  ./dev bench beem spins --set held-out        the 21 that were not used in tuning
  ./dev bench beem spins rether.3 --repeat 5   one model, five times

Each model is translated by promela_to_fsp.py, with bytes that wrap around if an untimed check finds an overflow. If
Spin finds a deadlock, Tenon has to find one too, and the timed runs of both then ignore deadlocks. Both have to prove
each model, with their reductions on. If not, the model has no ratio, and the exit code is 1.

The tools run in turn, so that a change in the machine's speed affects both. Times are processor seconds with one job,
and medians over the pairs of runs. Tenon's time is its whole command. Spin's is its search alone, without generating
and compiling the verifier, and with a stack and a hash table that fit the model (spin_search.py). The ratio is Spin's
time over Tenon's. The counts of states differ with the reductions, and where a rendezvous is cut into several steps.
Memory is the peak resident size, which Linux never reports as less than that of this script, about 20 MiB.

Instead of a checkout, the folder may have your own NAME.pml and NAME.fsp for each row of its facts.tsv. The first line
of that names the columns `name` and `goal`. The goal is that of NAME.fsp: deadlockfree, or errorfree to ignore
deadlocks.
"""

import argparse
import csv
import dataclasses
import pathlib
import shutil
import statistics
import sys
import tempfile

import beem_instances
import promela_to_fsp
from beem_comparison import Comparison, Instance, Mismatch, Pair
from promela import Untranslatable
from spin_search import SpinFailure

TITLES = {"tuning": "Used in tuning", "held-out": "Not used in tuning", "other": "Other models"}
COLUMNS = "{:20} {:8} {:>11} {:>7} {:>5} {:>12} {:>7} {:>5} {:>6}"
HEAD = COLUMNS.format("model", "both say", "Spin states", "s", "MiB", "Tenon states", "s", "MiB", "ratio")


class WrongInput(Exception):
    """Nothing can be measured with these arguments."""


@dataclasses.dataclass
class Ratios:
    """Spin's figures over Tenon's."""

    time: float
    memory: float


def from_checkout(options: argparse.Namespace, translations: pathlib.Path) -> list[Instance]:
    """Reads all models before any is measured, so that a mistake shows at once."""
    checkout = options.folder
    if not (checkout / beem_instances.FOLDER).is_dir():
        raise WrongInput(f"{checkout} has neither {beem_instances.FOLDER} nor facts.tsv. "
                         f"To get the benchmark: git clone {beem_instances.REPOSITORY}")
    listed = [name for title, names in beem_instances.SETS.items() if options.set in (None, title) for name in names]
    instances = []
    for name in dict.fromkeys(options.models or listed):
        file = beem_instances.find(checkout, name)
        if not file:
            advice = "--list shows the usual models"
            if name in listed:
                advice = f"It is there at commit {beem_instances.COMMIT}"
            raise WrongInput(f"{checkout / beem_instances.FOLDER} has no model {name}. {advice}.")
        translation = translations / f"{file.stem}.fsp"
        instances.append(Instance(name, beem_instances.set_of(name), file, translation, promela_to_fsp.read(file)))
    return instances


def from_facts(options: argparse.Namespace) -> list[Instance]:
    facts = options.folder / "facts.tsv"
    if options.set or options.keep:
        raise WrongInput(f"--set and --keep need a checkout, but {options.folder} has its own facts.tsv")
    rows = list(csv.DictReader(facts.read_text().splitlines(), delimiter="\t"))
    if not rows or not all(row.get("name") and row.get("goal") for row in rows):
        raise WrongInput(f"{facts} needs the columns 'name' and 'goal', and a row for each model")
    goals = {row["name"]: row["goal"] for row in rows}
    instances = []
    for name in options.models or goals:
        if name not in goals:
            raise WrongInput(f"{facts} has no model {name}")
        pml, fsp = options.folder / f"{name}.pml", options.folder / f"{name}.fsp"
        for file in (pml, fsp):
            if not file.is_file():
                raise WrongInput(f"{file} is missing")
        instances.append(Instance(name, beem_instances.set_of(name), pml, fsp, goal=goals[name]))
    return instances


def print_row(instance: Instance, pairs: list[Pair]) -> Ratios:
    verdict = "deadlock" if instance.source and instance.goal == "errorfree" else "holds"
    cells = [instance.name, verdict]
    for results in ([pair.spin for pair in pairs], [pair.tenon for pair in pairs]):
        seconds = statistics.median(result.run.seconds for result in results)
        mib = statistics.median(result.run.mib for result in results)
        cells += [str(results[0].states or "-"), f"{seconds:.2f}", f"{mib:.0f}"]
    ratios = Ratios(statistics.median(pair.spin.run.seconds / pair.tenon.run.seconds for pair in pairs),
                    statistics.median(pair.spin.run.mib / pair.tenon.run.mib for pair in pairs))
    print(COLUMNS.format(*cells, f"{ratios.time:.2f}") + ("  bytes wrap" if instance.wraps else ""), flush=True)
    return ratios


def print_totals(measured: list[Ratios], count: int) -> None:
    print(f"Both tools have proved {len(measured)} of {count}.")
    if measured:
        times = [ratios.time for ratios in measured]
        print(f"Spin takes {statistics.geometric_mean(times):.1f} times as long in the geometric mean,",
              f"from {min(times):.2f} to {max(times):.2f},",
              f"and {statistics.median(ratios.memory for ratios in measured):.1f} times the memory in the median.")
        print(f"Tenon is slower on {sum(time < 1 for time in times)} of {len(times)}.")


def print_table(title: str, instances: list[Instance], comparison: Comparison) -> bool:
    """Returns whether both tools have proved all instances."""
    print(f"{title}:\n{HEAD}", flush=True)
    measured = []
    for instance in instances:
        try:
            measured.append(print_row(instance, comparison.measure(instance)))
        except (Mismatch, SpinFailure) as failure:
            print(f"{instance.name:20} {failure}", flush=True)
    print_totals(measured, len(instances))
    print(flush=True)
    return len(measured) == len(instances)


def positive(text: str) -> int:
    if not text.isdecimal() or int(text) == 0:
        raise argparse.ArgumentTypeError(f"'{text}' is not a positive whole number")
    return int(text)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tenon", help="the program, which ./dev supplies")
    parser.add_argument("folder", type=pathlib.Path, metavar="CHECKOUT", help="a checkout of utwente-fmt/spins")
    parser.add_argument("models", nargs="*", default=[], metavar="MODEL", help="only these, such as peterson.4")
    parser.add_argument("--set", choices=beem_instances.SETS, help="only the models of this set")
    parser.add_argument("--repeat", type=positive, default=1, metavar="N", help="pairs of runs (default: 1)")
    parser.add_argument("--limit", type=positive, default=600, metavar="S", help="seconds for Tenon (default: 600)")
    parser.add_argument("--hash-bits", type=positive, metavar="N", help="Spin's -w, whose own default is 24")
    parser.add_argument("--keep", type=pathlib.Path, metavar="FOLDER", help="leave the translations there")
    parser.add_argument("--list", action="store_true", help="only read the models, and print their sets and files")
    options = parser.parse_intermixed_args()
    if options.set and options.models:
        parser.error("give either --set or models")
    return options


def require_programs(tenon: str) -> None:
    needs = {
        tenon: "./dev build makes it",
        "spin": "In Debian, install the package spin",
        "cc": "Spin needs a C compiler. In Debian, install the package gcc",
    }
    for program, advice in needs.items():
        if not shutil.which(program):
            raise WrongInput(f"there is no program {program}. {advice}.")


def benchmark(options: argparse.Namespace, translations: pathlib.Path) -> int:
    if not options.folder.is_dir():
        raise WrongInput(f"there is no folder {options.folder}. "
                         f"To get the benchmark: git clone {beem_instances.REPOSITORY}")
    has_facts = (options.folder / "facts.tsv").is_file()
    instances = from_facts(options) if has_facts else from_checkout(options, translations)
    if options.list:
        for instance in instances:
            print(f"{instance.name:20} {instance.group:9} {instance.pml}")
        return 0
    require_programs(options.tenon)
    translations.mkdir(parents=True, exist_ok=True)
    comparison = Comparison(options.tenon, options.limit, options.repeat, options.hash_bits)
    is_complete = True
    for group, title in TITLES.items():
        if members := [instance for instance in instances if instance.group == group]:
            is_complete &= print_table(title, members, comparison)
    return 0 if is_complete else 1


def main() -> int:
    options = read_options()
    try:
        with tempfile.TemporaryDirectory() as scratch:
            return benchmark(options, options.keep or pathlib.Path(scratch))
    except (WrongInput, Untranslatable, OSError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
