"""Changes what must not matter in models, and fails if a verdict changes or a changed model is refused.

Each seed gives one random model and one variant of it. With files or folders, it gives one variant of each model.
"""

import argparse
import collections
import concurrent.futures
import functools
import os
import pathlib
import shutil
import sys
from dataclasses import dataclass

import changes
import text_changes
from model import Dice
from random_goals import random_model
from verdicts import Checker, difference

LIBRARY = pathlib.Path(__file__).resolve().parents[3] / "lib/Front/Library"
TRIALS_OF_A_CALL = 25


@dataclass
class Trial:
    seed: int
    path: pathlib.Path = None

    def dice(self, purpose):
        """Each change has dice of its own, so that it does much the same when another is left out."""
        return Dice(f"{self.seed} {self.path.name if self.path else ''} {purpose}")

    def changes(self):
        dice, table, chosen = self.dice("changes"), (text_changes if self.path else changes).CHANGES, []
        while not chosen:
            chosen = [change for change, probability in table if dice.chance(probability)]
        return chosen

    def model(self, chosen=()):
        model = text_changes.read_model(self.path, LIBRARY) if self.path else random_model(self.dice("model"))
        for change in chosen:
            change(model, self.dice(change.__name__))
        return model


def needed(items, still_fails):
    """Leaves out as many items as a failure allows, first in large pieces."""
    size = len(items)
    while size:
        for start in reversed(range(0, len(items), size)):
            if still_fails(items[:start] + items[start + size:]):
                items = items[:start] + items[start + size:]
        size = min(size // 2, len(items))
    return items


def shrunk(trial, fault_of):
    """Returns the changes that a failure needs, and their variant with only the new names that it needs."""
    chosen = needed(trial.changes(), lambda fewer: fault_of(trial.model(fewer)))
    variant = trial.model(chosen)

    def fault_with(spellings):
        variant.spellings = dict(spellings)
        return fault_of(variant)

    if not trial.path:  # In a file, another name may have taken the old spelling.
        variant.spellings = dict(needed(list(variant.spellings.items()), fault_with))
    return chosen, variant


def describe_failure(trial, fault_of, shrinks):
    chosen, variant = shrunk(trial, fault_of) if shrinks else (trial.changes(), trial.model(trial.changes()))
    return (f"FAILED: {trial.path or 'random model'} --seed {trial.seed} --count 1\n"
            f"  fault: {fault_of(variant) or 'it fails only when one call checks several files'}\n"
            f"  changes: {' '.join([change.__name__ for change in chosen] + variant.options())}\n"
            f"  names: {' '.join(f'{old}={new}' for old, new in variant.spellings.items())}\n"
            f"--- the model\n{trial.model().text()}--- the variant\n{variant.text()}")


def run_trials(checker, shrinks, trials):
    """Returns the descriptions of the failures, and counts of what was compared."""
    originals, variants = [trial.model() for trial in trials], [trial.model(trial.changes()) for trial in trials]
    reports = checker.check_all(originals + variants)
    failures, counts = [], collections.Counter()
    for trial, original, variant, before, after in zip(trials, originals, variants, reports, reports[len(trials):]):
        compare = functools.partial(difference, original, before)
        counts.update(["refused"] if before.errors else [result["verdict"] for result in before.results])
        if compare(variant, after):
            failures.append(describe_failure(trial, lambda model: compare(model, checker.check(model)), shrinks))
    return failures, counts


def models_under(paths):
    files = [file for path in paths for file in (sorted(path.rglob("*")) if path.is_dir() else [path])]
    return [file for file in files if file.suffix in (".fsp", ".lts") and not text_changes.needs_other_files(file)]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tenon", help="the program")
    parser.add_argument("paths", nargs="*", type=pathlib.Path, help="models, or folders of them")
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--count", type=int, help="the number of seeds (default: 1 for files, else TENON_RUNS or 400)")
    parser.add_argument("--shrink", action="store_true", help="leave out the changes that a failure does not need")
    parser.add_argument("--jobs", type=int, default=1, help="the number of calls at a time")
    arguments = parser.parse_args()
    program = shutil.which(arguments.tenon) or parser.error(f"there is no program {arguments.tenon}")
    count = arguments.count or (1 if arguments.paths else int(os.environ.get("TENON_RUNS") or 400))
    paths = models_under(arguments.paths) if arguments.paths else [None]
    trials = [Trial(seed, path) for seed in range(arguments.seed, arguments.seed + count) for path in paths]
    checker = Checker(os.path.abspath(program))

    batches = [trials[start:start + TRIALS_OF_A_CALL] for start in range(0, len(trials), TRIALS_OF_A_CALL)]
    total = collections.Counter()
    with concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        for failures, counts in pool.map(functools.partial(run_trials, checker, arguments.shrink), batches):
            total.update(counts, failed=len(failures))
            for failure in failures:
                print(failure, flush=True)
    print(f"{len(trials)} models: {total['failed']} failed, {total['refused']} refused before any change; "
          f"goals: {total['holds']} hold, {total['violated']} violated, {total['unknown']} unknown")
    if total["refused"] * 5 >= len(trials):
        sys.exit("too few models were compared")
    sys.exit(1 if total["failed"] else 0)


if __name__ == "__main__":
    main()
