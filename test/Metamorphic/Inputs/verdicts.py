"""Asks `tenon check` about models, and compares its answers for a model and a variant."""

import json
import pathlib
import re
import subprocess
import tempfile
from dataclasses import dataclass

from words import respell

COMPLETE_METHODS = ["direct", "direct", "reduced", "compositional", "saturation", "parts"]
# These may leave a goal undecided.
PARTIAL_METHODS = ["counting", "symbolic", "asym-learn", "asym-sat", "symmetric", "circular", "nway"]

SECONDS_OF_A_HANG = 900


@dataclass
class Report:
    results: list
    errors: list = ()
    crash: str = ""


class Checker:
    def __init__(self, program):
        self.command = [program, "check", "--format=json", "--jobs=1"]

    def call(self, texts, options):
        """Returns one report for all the texts, whose files are called 0.fsp, 1.fsp and so on."""
        with tempfile.TemporaryDirectory() as folder:
            files = [f"{number}.fsp" for number in range(len(texts))]
            for file, text in zip(files, texts):
                pathlib.Path(folder, file).write_text(text)
            try:
                done = subprocess.run(self.command + options + files, cwd=folder, capture_output=True, text=True,
                                      timeout=SECONDS_OF_A_HANG)
            except subprocess.TimeoutExpired:
                return Report([], crash="it does not end")
        if done.returncode not in range(4) or not done.stdout:
            return Report([], crash=f"exit code {done.returncode}: {done.stderr[-1000:]}")
        answer = json.loads(done.stdout)
        errors = [one for one in answer.get("diagnostics", []) if one["severity"] == "error"]
        # A deadlock behind a property is an extra result, which has no goal.
        return Report([result for result in answer.get("results", []) if "without" not in result], errors)

    def check(self, model):
        return self.call([model.text()], model.options())

    def check_all(self, models):
        """Starting the program takes longer than checking a small model, so one call takes many."""
        reports = {}
        for options in {tuple(model.options()) for model in models}:
            group = [model for model in models if tuple(model.options()) == options]
            whole = self.call([model.text() for model in group], list(options)) if len(group) > 1 else Report([])
            for number, model in enumerate(group):
                file = f"{number}.fsp"
                own = [result for result in whole.results if result["file"] == file]
                if own and all(error.get("file", file) != file for error in whole.errors):
                    reports[model] = Report(own)
        return [reports.get(model) or self.check(model) for model in models]


def severity(result):
    return ["holds", "unknown", "violated"].index(result["verdict"])


def summary(result):
    return f"{result['verdict']} ({result['reason']})" if result.get("reason") else result["verdict"]


def reason_of(result):
    """The reason without the lists of labels and variables, whose order depends on their names."""
    reason = re.split("; |, where ", result.get("reason", ""))[0]
    return respell(reason, {result["system"]: "one", result["property"]: "other"})


def agree(before, after, variant):
    # A default check gives up if it meets ERROR before a violation.
    gives_up = any(result.get("reason", "").endswith("see its safety") for result in (before, after))
    may_be_unknown = variant.max_states or variant.method in PARTIAL_METHODS or gives_up
    if "unknown" in (before["verdict"], after["verdict"]) and may_be_unknown:
        return True
    if before["verdict"] != after["verdict"]:
        return False
    if before["kind"] not in ("refinement", "simulation") or before["verdict"] != "violated":
        return True
    # Another trace may be wrong for another reason.
    trace = [respell(step, variant.spellings) for step in before.get("trace", [])]
    return trace != after.get("trace", []) or reason_of(before) == reason_of(after)


def by_question(results, spellings):
    """Keys the results of the default checks. Those on safety name whichever part fails first, so the worst counts."""
    keyed = {}
    for result in sorted(results, key=severity):
        subject = "" if result["kind"] == "safety" else result["property"] or ""
        system = result["system"].strip("|()")  # It is called `||P` or `(DEFAULT)` if a process has its name.
        keyed[f"{result['kind']} {respell(f'{system} {subject}', spellings)}"] = result
    return keyed


def one_for_each_goal(results):
    """A progress test with indices has a result for each, such as `P.1`. The worst of them stands for the goal."""
    def test_of(result):
        return result["kind"] == "progress" and (result["system"], result["property"].split(".")[0])

    groups = []
    for result in results:
        first = groups[-1][0] if groups else None
        if first and test_of(result) and test_of(result) == test_of(first) and result["property"] != first["property"]:
            groups[-1].append(result)
        else:
            groups.append([result])
    return [max(group, key=severity) for group in groups]


def divided(model, report):
    """Returns the results of the goals, and those that Tenon gives unasked."""
    asked, unasked = [], []
    for result in report.results:
        (asked if model.goals and result["kind"] not in ("controller", "compatibility") else unasked).append(result)
    return one_for_each_goal(asked), unasked


def paired(original, before, variant, after):
    """Yields each question with its two results, of which one may be None."""
    (old_asked, old), (new_asked, new) = divided(original, before), divided(variant, after)
    for goal, result in zip(variant.goals, new_asked):
        if goal.origin is not None:
            yield respell(goal.text(), variant.spellings), old_asked[goal.origin], result
    old, new = by_question(old, variant.spellings), by_question(new, {})
    for question, result in {**old, **new}.items():
        # Tenon may skip the default progress test of a large system.
        is_optional = variant.max_states and result["kind"] == "progress" and not result["property"]
        if (question in old and question in new) or not is_optional:
            yield question.strip(), old.get(question), new.get(question)


def difference(original, before, variant, after):
    """Says what is wrong with the two reports, or returns None."""
    if before.crash or after.crash:
        return f"Tenon fails: {before.crash or after.crash}"
    if before.errors:
        return None
    if after.errors:
        return f"the variant is refused: {after.errors[0]['message']}"
    for model, report in (original, before), (variant, after):
        if len(divided(model, report)[0]) != len(model.goals):
            return f"{len(model.goals)} goals have {len(report.results)} results"
        for result in report.results:
            if "internal error" in result.get("reason", ""):
                return result["reason"]
    for question, old, new in paired(original, before, variant, after):
        if not old or not new:
            return f"`{question}` is asked of only one model"
        if not agree(old, new, variant):
            return f"`{question}` was {summary(old)}, and is {summary(new)}"
    return None
