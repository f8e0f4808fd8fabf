"""Changes what must not matter in models, and fails if a verdict changes or a changed model is refused.

Each seed gives one random model and a few variants of it. One has another form, such as other names. Each of the others
comes from one transformation of a law. With files or folders, a seed gives one variant of the form of each model.
"""

import argparse
import concurrent.futures
import functools
import os
import pathlib
import shutil
import sys

import constructs
import text_changes
from shrinking import needed, shrink, shrink_names
from summary import Summary
from trials import FORM, LAW_OF, Trial
from verdicts import Checker, compare, malfunction

TRIALS_OF_A_CALL = 25


def describe_failure(checker, shrinks, trial, name, fault):
    original, chosen = trial.original.copy(), trial.changes_of(name)
    check = functools.lru_cache(None)(lambda text, options: checker.call([text], list(options)))

    def fault_of(variant):
        before, after = (check(model.text(), tuple(model.options())) for model in (original, variant))
        return compare(original, before, variant, after)[0]

    def fails(variant):
        return (found := fault_of(variant)) and found.kind == fault.kind

    if shrinks:
        chosen = needed(chosen, lambda fewer: fails(trial.variant(name, fewer)))
    variant = trial.variant(name, chosen)
    if shrinks and not trial.path:  # In a file, another name may have taken the old spelling.
        shrink_names(variant, lambda: fails(variant))
        shrink(original, variant, lambda: fails(variant))
    found = fault_of(variant)
    selection = "--quantifiers" if trial.is_about_quantifiers else f"--only {name}"
    return (f"FAILED: {trial.path or 'random model'} --seed {trial.seed} --count 1 {selection}\n"
            f"  law: {LAW_OF[name]}\n"
            f"  fault: {found.text if found else 'only if one call checks several files: ' + fault.text}\n"
            f"  changes: {' '.join([change.__name__ for change in chosen] + variant.options())}\n"
            f"  names: {' '.join(f'{old}={new}' for old, new in variant.spellings.items())}\n"
            f"--- the model\n{original.text()}--- the variant\n{variant.text()}")


def run_trials(checker, names, arguments, trials):
    """Returns the descriptions of the failures, and the summary."""
    failures, summary = [], Summary()
    cases = [(trial, variants) for trial in trials if (variants := trial.variants(names, arguments.variants))]
    reports = checker.check_all([trial.original for trial, _ in cases])
    reports |= checker.check_all([variant for trial, variants in cases if reports[trial.original].results
                                  for variant in variants.values()])
    for trial, variants in cases:
        original, before = trial.original, reports[trial.original]
        summary.counts.update(["models", *(result["verdict"] for result in before.results)])
        if before.errors:
            summary.counts["refused"] += 1
            continue
        summary.pairs |= constructs.pairs_in(original.text())
        for name, variant in variants.items():
            fault, comparisons = compare(original, before, variant, reports.get(variant))
            summary.add_variant(name, comparisons)
            if fault:
                summary.add_failure(name, fault, trial.seed)
                failures += [] if arguments.quiet else [describe_failure(checker, arguments.shrink, trial, name, fault)]
            if malfunction(original, before):  # Its other variants would say the same.
                break
    return failures, summary


def models_under(paths):
    files = [file for path in paths for file in (sorted(path.rglob("*")) if path.is_dir() else [path])]
    return [file for file in files if file.suffix in (".fsp", ".lts") and not text_changes.needs_other_files(file)]


def transformations(text):
    """Reads a list of laws and transformations."""
    words = text.split(",")
    if unknown := [word for word in words if word not in {*LAW_OF, *LAW_OF.values()}]:
        raise argparse.ArgumentTypeError(f"there is no law or transformation {unknown[0]}; --help lists them")
    return [name for name, law in LAW_OF.items() if name in words or law in words]


def parse_arguments():
    laws = [f"  {law}: {' '.join(transformations(law))}" for law in dict.fromkeys(LAW_OF.values())]
    parser = argparse.ArgumentParser(description=__doc__, epilog="\n".join(["laws and their transformations:", *laws]),
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("tenon", help="the program")
    parser.add_argument("paths", nargs="*", type=pathlib.Path, help="models, or folders of them")
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--count", type=int, help="the number of seeds (default: 1 for files, else TENON_RUNS or 250)")
    parser.add_argument("--only", type=transformations, default=list(LAW_OF), metavar="NAME,...",
                        help="use only these laws or transformations")
    parser.add_argument("--skip", type=transformations, default=[], metavar="NAME,...", help="leave these out")
    parser.add_argument("--quantifiers", action="store_true",
                        help="write models whose quantifiers take steps, and only raise their capacities")
    parser.add_argument("--variants", type=int, default=3, help="the most variants of a model under laws (default: 3)")
    parser.add_argument("--shrink", action="store_true", help="leave out what a failure does not need")
    parser.add_argument("--quiet", action="store_true", help="print only the summary, which has seeds of the failures")
    parser.add_argument("--jobs", type=int, default=1, help="the number of calls at a time")
    arguments = parser.parse_args()
    if arguments.quantifiers:
        if arguments.paths:
            parser.error("--quantifiers writes its own models, and takes no files")
        arguments.only = ["raise_capacity"]
    arguments.tenon = shutil.which(arguments.tenon) or parser.error(f"there is no program {arguments.tenon}")
    return arguments


def main():
    arguments = parse_arguments()
    names = [FORM] if arguments.paths else [name for name in arguments.only if name not in arguments.skip]
    count = arguments.count or (1 if arguments.paths else int(os.environ.get("TENON_RUNS") or 250))
    paths = models_under(arguments.paths) if arguments.paths else [None]
    seeds = range(arguments.seed, arguments.seed + count)
    trials = [Trial(seed, path, arguments.quantifiers) for seed in seeds for path in paths]
    run = functools.partial(run_trials, Checker(os.path.abspath(arguments.tenon)), names, arguments)

    batches = [trials[start:start + TRIALS_OF_A_CALL] for start in range(0, len(trials), TRIALS_OF_A_CALL)]
    total = Summary()
    with concurrent.futures.ProcessPoolExecutor(arguments.jobs) as pool:
        for failures, summary in pool.map(run, batches):
            total.add(summary)
            for failure in failures:
                print(failure, flush=True)
    if not arguments.paths and count > 1:
        total.print_table(names)
    total.print_total()
    if total.counts["refused"] * 5 >= total.counts["models"]:
        sys.exit("too few models were compared")
    sys.exit(1 if total.counts["failed"] else 0)


if __name__ == "__main__":
    main()
