"""Checks random models with --every N, and fails if the ordinary search at N = 1 to 7 contradicts a result."""

import argparse
import concurrent.futures
import functools
import os
import pathlib
import re
import shutil
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field

import verdicts
from models import random_model

REASONS_SHOWN = 10


@dataclass
class Outcome:
    """What has become of one model. Its `tags` name the counts of the summary that it adds to."""
    faults: list
    tags: list = field(default_factory=list)
    reasons: list = field(default_factory=list)


def tags_of_searches(histories):
    failing = [size for history in histories for size in verdicts.sizes_with("violated", history)]
    undecided = [size for history in histories for size in verdicts.sizes_with("unknown", history)]
    if not failing:
        return ["too large" if undecided else "correct"]
    return ["failing", f"first at {min(failing)}"] + (["late"] if min(failing + undecided) > 3 else [])


def tags_of_claims(results):
    found = {"unknown" if result["verdict"] == "holds" and not result["every"]["proved"] else result["verdict"]
             for result in results}
    tags = ["violated" if "violated" in found else "unknown" if "unknown" in found else "proved"]
    proofs = [result for result in results if result["every"]["proved"]]
    return tags + ["proofs"] * len(proofs) + ["certified" for proof in proofs if proof.get("certified")]


def reasons_for_unknown(results):
    """Numbers and quoted code are left out, so that like reasons are counted together."""
    return sorted({re.sub(r"`[^`]*`|'[\w.]+'|\d+", "_", result.get("reason", "none is given"))
                   for result in results if result["verdict"] == "unknown"})


def try_seed(arguments, seed):
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, "m.fsp")
        path.write_text(random_model(seed))
        options = ["--every", "N"] + ["--certify"] * arguments.certify
        try:
            results = None if arguments.exact_only else verdicts.check(arguments.tenon, path, *options)
            histories = verdicts.search_sizes(arguments.tenon, path, arguments.max_states)
        except verdicts.Malfunction as malfunction:
            return Outcome([str(malfunction)])
    if arguments.exact_only:
        return Outcome([], tags_of_searches(histories))
    return Outcome(verdicts.faults(results, histories), tags_of_searches(histories) + tags_of_claims(results),
                   reasons_for_unknown(results))


def print_summary(arguments, outcomes):
    counts = Counter(tag for outcome in outcomes.values() for tag in outcome.tags)
    print(f"models: {len(outcomes)}")
    print(f"at N = 1 to {verdicts.SIZES[-1]}: {counts['correct']} correct, {counts['failing']} failing, "
          f"{counts['too large']} correct as far as the limit of states allows")
    print("least failing size: " + ", ".join(f"{counts[f'first at {size}']} at {size}" for size in verdicts.SIZES))
    print(f"failing first above 3: {counts['late']}")
    if not arguments.exact_only:
        for tag in "proved", "violated", "unknown":
            print(f"{tag}: {counts[tag]}")
        print(f"goals proved: {counts['proofs']}" + f", of which {counts['certified']} certified" * arguments.certify)
    if reasons := Counter(reason for outcome in outcomes.values() for reason in outcome.reasons):
        print("the most frequent reasons for unknown:")
    for reason, count in reasons.most_common(REASONS_SHOWN):
        example = next(seed for seed, outcome in outcomes.items() if reason in outcome.reasons)
        print(f"{count:6}  {reason} (seed {example})")
    print(f"failures: {sum(bool(outcome.faults) for outcome in outcomes.values())}")


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tenon", help="the program")
    parser.add_argument("--count", type=int, default=int(os.environ.get("TENON_RUNS") or 100),
                        help="the number of models (default: TENON_RUNS or 100)")
    parser.add_argument("--first-seed", type=int, default=0, help="the seed of the first model")
    parser.add_argument("--jobs", type=int, default=1, help="the number of calls at a time")
    parser.add_argument("--show", type=int, metavar="SEED", help="only print the model of this seed")
    parser.add_argument("--max-states", type=int, default=200000,
                        help="the limit of each search at a fixed size (default: %(default)s)")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--certify", action="store_true", help="also require that no certificate of --every fails")
    mode.add_argument("--exact-only", action="store_true", help="leave out --every, to test the models themselves")
    arguments = parser.parse_args()
    if arguments.show is None:
        program = shutil.which(arguments.tenon) or parser.error(f"there is no program {arguments.tenon}")
        arguments.tenon = os.path.abspath(program)
    return arguments


def main():
    arguments = parse_arguments()
    if arguments.show is not None:
        print(random_model(arguments.show), end="")
        return
    seeds, outcomes = range(arguments.first_seed, arguments.first_seed + arguments.count), {}
    with concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        for seed, outcome in zip(seeds, pool.map(functools.partial(try_seed, arguments), seeds)):
            outcomes[seed] = outcome
            if outcome.faults:
                print(f"FAILED: seed {seed}", *outcome.faults, sep="\n  ")
                print(random_model(seed), flush=True)
    print_summary(arguments, outcomes)
    sys.exit(1 if any(outcome.faults for outcome in outcomes.values()) else 0)


if __name__ == "__main__":
    main()
