"""Repairs random faulty models, and checks the results as a user would.

The source that a successful repair emits must pass `tenon check`. Each run that the report prints must be a run of
the faulty system's exported automaton, and must end in the deadlock or the ERROR that the report names.
"""

import argparse
import collections
import json
import pathlib
import random
import re
import subprocess
import sys
import tempfile

SECONDS_OF_A_HANG = 120
SECONDS_OF_A_REPAIR = 5  # A repair that is not found by then is not checked.
PRINTED_RUN = re.compile(r"^  S (deadlocks|violates \w+|comes to ERROR in \S+) after (?!\d+ steps?$)(.*)$", re.M)
WATCHER = " || ALONE"


def job(dice, acquire, release, work):
    """Returns the steps of a worker that takes two tools in a random order, and may do its work too early."""
    first, second = dice.sample(["saw", "axe"], 2)
    steps = [acquire(first), acquire(second), release(second), release(first)]
    place = dice.choice([0, 2, 2])
    return steps[:place] + work + steps[place:]


def processes(dice):
    """The unused process comes first, so that the system's labels are not the first of the file."""
    text = "SPARE = (rest -> yawn -> SPARE).\nTOOL = (get -> put -> TOOL).\n"
    for name in ["ANN", "BEN"]:
        steps = job(dice, "{}.get".format, "{}.put".format, ["enter", "leave"])
        text += f"{name} = (wake -> {' -> '.join(steps)} -> {name}).\n"
    tools = " || ".join(dice.choice(["{a, b}::", "{a, b}::", "{a, b}::", ""]) + f"{tool}:TOOL" for tool in ["saw", "axe"])
    if dice.random() < 0.3:  # Without the prefixes, the property moves alone, and so hides any deadlock.
        text += "property ALONE = (enter -> leave -> ALONE).\n"
        return text + f"||S = (a:ANN || b:BEN || {tools}{WATCHER}).\ncheck deadlockfree S;\n"
    text += "property ALONE = (a.enter -> a.leave -> ALONE | b.enter -> b.leave -> ALONE).\n"
    return text + f"||S = (a:ANN || b:BEN || {tools}{WATCHER}).\n"


def components(dice):
    text = "shared mutex saw;\nshared mutex axe;\nshared 0..2 inside = 0;\n"
    for name in ["Ann", "Ben"]:
        work = ["atomic { inside++; }", f"work{name};", "assert(inside == 1);", "atomic { inside--; }"]
        steps = job(dice, "{}.lock();".format, "{}.unlock();".format, work)
        text += f"component {name} {{\n  while (true) {{\n    wake{name};\n    " + "\n    ".join(steps) + "\n  }\n}\n"
    return text + "||S = (Ann || Ben).\n" + dice.choice(["", "check S;\n"])


class Automaton:
    """A system in the format aut, where ERROR is the state -1."""

    def __init__(self, text):
        self.moves = collections.defaultdict(list)
        for source, label, target in re.findall(r'^\((\d+),"?(.*?)"?,(-?\d+)\)$', text, re.M):
            self.moves[source].append((label, target))

    def closure(self, states):
        pending = list(states)
        while pending:
            new = {target for label, target in self.moves[pending.pop()] if label == "tau"} - states
            states |= new
            pending += new
        return states

    def fails_after(self, actions, is_deadlock):
        states = self.closure({"0"})
        for action in actions:
            states = self.closure({target for state in states for label, target in self.moves[state] if label == action})
        return any(state != "-1" and not self.moves[state] for state in states) if is_deadlock else "-1" in states


class Trial:
    def __init__(self, program, folder, counts):
        self.program, self.file, self.counts = program, pathlib.Path(folder, "model.fsp"), counts

    def call(self, text, command, *options):
        self.file.write_text(text)
        return subprocess.run([self.program, command, self.file, *options], capture_output=True, text=True,
                              timeout=SECONDS_OF_A_HANG, check=False)

    def repair(self, text, *options):
        return self.call(text, "repair", "--jobs=1", f"--timeout={SECONDS_OF_A_REPAIR}", *options)

    def failures(self, text, kind):
        if self.call(text, "check", "--jobs=1").returncode != 1:
            return
        report = self.repair(text, "--diff").stdout
        # Only the first repair of a report is about the text as it was written.
        if run := PRINTED_RUN.search(re.split(r"\n(?=S  )", report)[0]):
            self.counts[f"runs {kind}"] += 1
            system = text.replace(WATCHER, "") if "only without ALONE" in report else text
            automaton = Automaton(self.call(system, "lts", "S", "--emit=aut").stdout)
            if not automaton.fails_after(run[2].split(", "), run[1] == "deadlocks"):
                yield f"this does not replay: {run[0]}"
        done = self.repair(text, "--format=json")
        if done.returncode != 0:
            return
        repairs = [result["repaired"] for result in json.loads(done.stdout)["results"] if "source" in result["repaired"]]
        if not repairs:
            yield "`repair` finds nothing to repair"
            return
        self.counts[f"sources {kind}"] += 1
        if (checked := self.call(repairs[-1]["source"], "check", "--jobs=1")).returncode != 0:
            yield f"`check` fails on this source:\n{repairs[-1]['source']}{checked.stdout}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tenon", help="the program")
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--count", type=int, default=40, help="the number of seeds")
    arguments = parser.parse_args()
    counts = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        trial = Trial(arguments.tenon, folder, counts)
        for seed in range(arguments.seed, arguments.seed + arguments.count):
            for write in [processes, components]:
                text = write(random.Random(seed))
                for failure in trial.failures(text, write.__name__):
                    counts["failed"] += 1
                    print(f"FAILED: --seed {seed} --count 1\n  {failure}\n--- the model\n{text}", flush=True)
    for kind in ["processes", "components"]:
        print(f"{kind}: {counts[f'sources {kind}']} sources, {counts[f'runs {kind}']} runs")
    print(f"{counts['failed']} failed")
    return 1 if counts["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
