"""Counts what was compared and what failed, and prints that as a table."""

import collections
from dataclasses import dataclass, field

from constructs import describe_missing
from trials import LAW_OF

COLUMNS = ["variants", "comparisons", "failed"]
SEEDS_SHOWN = 3


@dataclass
class Summary:
    # It counts `models`, `refused`, `failed` and the verdicts, and pairs of a transformation and a column.
    counts: collections.Counter = field(default_factory=collections.Counter)
    seeds: dict = field(default_factory=dict)  # Those of the failures, by transformation and kind of fault.
    pairs: set = field(default_factory=set)    # The constructs that have met.

    def add(self, other):
        self.counts.update(other.counts)
        self.pairs |= other.pairs
        for key, seeds in other.seeds.items():
            self.seeds.setdefault(key, []).extend(seeds)

    def add_variant(self, name, comparisons):
        self.counts.update({(name, "variants"): 1, (name, "comparisons"): comparisons})

    def add_failure(self, name, fault, seed):
        self.counts.update(["failed", (name, "failed")])
        self.seeds.setdefault((name, fault.kind), []).append(seed)

    def print_row(self, title, names):
        print(f"{title:26}" + "".join(f"{sum(self.counts[name, column] for name in names):13}" for column in COLUMNS))

    def print_faults(self, name):
        for (failed, kind), seeds in sorted(self.seeds.items()):
            if failed == name:
                print(f"      {len(seeds)} x {kind}: seed {', '.join(map(str, seeds[:SEEDS_SHOWN]))}")

    def print_table(self, names):
        """Prints a row for each law and transformation, and under it each kind of fault with its first seeds."""
        print(describe_missing(self.pairs))
        print(f"{'':26}" + "".join(f"{column:>13}" for column in COLUMNS))
        for law in dict.fromkeys(LAW_OF[name] for name in names):
            members = [name for name in names if LAW_OF[name] == law]
            self.print_row(law, members)
            for name in members:
                if name != law:
                    self.print_row("  " + name, [name])
                self.print_faults(name)
        if failed := [name for name in names if self.counts[name, "failed"]]:
            print(f"failing transformations: {','.join(failed)}")

    def print_total(self):
        counts = self.counts
        print(f"{counts['models']} models: {counts['failed']} failed, {counts['refused']} refused before any change; "
              f"goals: {counts['holds']} hold, {counts['violated']} violated, {counts['unknown']} unknown")
