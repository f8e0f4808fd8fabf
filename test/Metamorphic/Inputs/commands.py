"""The law that the command does not matter: each way to ask gives the goals of a random model the verdicts of `check`.

A repair takes long, so it gets the model with only one of its goals. What it prints with exit code 0 must pass `check`.
"""

import argparse
import collections
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

from trials import Trial
from verdicts import SECONDS_OF_A_HANG, verdict_of

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "Lsp/Inputs"))
import client  # noqa: E402

# The other laws allow these too. Here the results that they add are compared as well.
FAULTS = ["unchecked-error", "absent-action", "trivial-goal"]
SECONDS_OF_A_REPAIR = 5  # A repair that is not found by then is not compared.


class Commands:
    """Each method returns the exit code, if it depends on the verdicts alone, and the results."""

    def __init__(self, program, folder):
        self.program, self.file = program, pathlib.Path(folder, "model.fsp")
        client.SERVER = [program, "lsp"]

    def call(self, command, *options):
        done = subprocess.run([self.program, command, self.file, "--format=json", "--jobs=1", *options],
                              capture_output=True, text=True, timeout=SECONDS_OF_A_HANG)
        assert done.returncode in range(4), done.stderr
        return done.returncode, json.loads(done.stdout)

    def results(self, command, *options):
        code, report = self.call(command, *options)
        return code, report.get("results", [])

    def check(self, options):
        return self.results("check", *options)

    def verify(self, options):
        return self.results("verify", *options)

    def test(self, options):
        test = self.call("test", *options)[1]["tests"][0]
        return None, test.get("report", {}).get("results", [])

    def view(self, options):
        return None, self.results("view", *options)[1]

    def every(self, options):
        return self.results("check", "--every=Unused=1..1", *options)

    def lsp(self, options):
        editor, uri = client.Client(), self.file.as_uri()
        editor.open(uri, self.file.read_text())
        answer = editor.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [uri]},
                             timeout=SECONDS_OF_A_HANG)
        editor.finish()
        return None, answer["results"]


def verdicts(results):
    """Counts the verdicts of each question. Safety is named after whichever part fails first, so that name is left out."""
    counts = collections.defaultdict(list)
    for result in results:
        subject = "" if result["kind"] == "safety" else result.get("property") or ""
        counts[f"{result['system']} {result['kind']} {subject}".strip()].append(verdict_of(result))
    return {question: sorted(words) for question, words in counts.items()}


def disagreement(expected, found):
    """Returns the first difference between two answers, or None. An undecided goal agrees with everything."""
    old, new = verdicts(expected[1]), verdicts(found[1])
    if any("unknown" in words for words in [*old.values(), *new.values()]):
        questions = [one for one in old if one in new and "unknown" not in old[one] + new[one]]
    elif found[0] not in (None, expected[0]):
        return f"it exits with {found[0]}, and `check` with {expected[0]}"
    else:
        questions = sorted({*old, *new})
    return next((f"`{one}` is {new.get(one)}, but {old.get(one)} under `check`"
                 for one in questions if old.get(one) != new.get(one)), None)


def with_goals(model, goals):
    variant = model.copy()
    variant.dropped |= {goal.number for goal in model.goals} - {goal.number for goal in goals}
    variant.allowed = [name for name in model.allowed if name not in FAULTS]
    return variant


def compare_commands(commands, model, counts):
    commands.file.write_text("const Unused = 1\n" + model.text())
    expected = commands.check(model.options())
    counts.update(verdict_of(result) for result in expected[1])
    if expected[0] == 2:
        return
    for name in ["test", "view", "lsp", "every"] + ["verify"] * bool(model.goals):
        counts[name] += 1
        if difference := disagreement(expected, getattr(commands, name)(model.options())):
            yield f"{name}: {difference}"


def compare_repair(commands, model, counts):
    commands.file.write_text(model.text())
    before, repaired = commands.check(model.options())[0], commands.file.with_name("repaired.fsp")
    code = commands.call("repair", f"--emit-source={repaired}", f"--timeout={SECONDS_OF_A_REPAIR}")[0]
    if code == 1 and before == 0:
        yield "repair: it fails, but the model passes `check`"
    if code != 0:
        return
    counts["repair"] += 1
    repaired.replace(commands.file)
    if (after := commands.check(model.options())[0]) in (1, 2):
        yield f"repair: it succeeds, but `check` exits with {after} on this text:\n{commands.file.read_text()}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tenon", help="the program")
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--count", type=int, default=int(os.environ.get("TENON_RUNS") or 40), help="the number of seeds")
    arguments = parser.parse_args()
    counts = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        commands = Commands(shutil.which(arguments.tenon), folder)
        for seed in range(arguments.seed, arguments.seed + arguments.count):
            trial = Trial(seed)
            dice, goals = trial.dice("commands"), trial.original.goals
            repairable = [goal for goal in goals if goal.kind != "interface"]
            for compare, chosen in [(compare_commands, dice.some(goals, 2, 5)), (compare_repair, dice.some(repairable, 1, 1))]:
                model = with_goals(trial.original, chosen)
                for failure in compare(commands, model, counts):
                    counts["failed"] += 1
                    print(f"FAILED: --seed {seed} --count 1\n  {failure}\n--- the model\n{model.text()}", flush=True)
    print("compared:", ", ".join(f"{counts[name]} {name}" for name in ["test", "verify", "view", "lsp", "every", "repair"]))
    print(f"{counts['failed']} failed; {counts['holds']} hold, {counts['violated']} violated")
    sys.exit(1 if counts["failed"] else 0)


if __name__ == "__main__":
    main()
