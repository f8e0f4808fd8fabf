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

# For each claim about a variant, the pairs of an old and a new verdict that contradict it. A vacuous goal holds too,
# and Tenon does not notice every such case.
WORSE = {("holds", "violated"), ("vacuous", "violated")}
BETTER = {("violated", "holds"), ("violated", "vacuous")}
CONTRADICTIONS = {
    "same": WORSE | BETTER,
    "same or vacuous": (WORSE | BETTER) - {("violated", "vacuous")},
    "just the same": WORSE | BETTER | {("holds", "vacuous"), ("vacuous", "holds")},
    "opposite": {("violated", "violated"), ("holds", "holds"), ("holds", "vacuous")},
    "still holds": WORSE,
    "stays violated": {("violated", "holds")},
}
# The kinds of result that `check S;` has for these kinds of goal.
BUNDLED_KINDS = {"errorfree": "safety", "deadlockfree": "deadlock", "stuckfree": "stuck", "invariant": "invariant"}


@dataclass
class Report:
    results: list
    errors: list = ()
    crash: str = ""


@dataclass
class Fault:
    kind: str  # Shrinking keeps it, and the summary counts by it.
    text: str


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
        """Returns the report of each model. Starting the program takes long, so one call takes many."""
        reports = {}
        for options in {tuple(model.options()) for model in models}:
            group = [model for model in models if tuple(model.options()) == options]
            whole = self.call([model.text() for model in group], list(options)) if len(group) > 1 else Report([])
            for number, model in enumerate(group):
                file = f"{number}.fsp"
                own = [result for result in whole.results if result["file"] == file]
                if own and all(error.get("file", file) != file for error in whole.errors):
                    reports[model] = Report(own)
        return {model: reports.get(model) or self.check(model) for model in models}


def severity(result):
    return ["holds", "unknown", "violated"].index(result["verdict"])


def verdict_of(result):
    """A violated goal can be vacuous too, if its names look misspelled."""
    return "vacuous" if result.get("vacuous") and result["verdict"] == "holds" else result["verdict"]


def summary(result):
    return f"{verdict_of(result)} ({result['reason']})" if result.get("reason") else verdict_of(result)


def reason_of(result):
    """The reason without the lists of labels and variables, whose order depends on their names."""
    reason = re.split("; |, where ", result.get("reason", ""))[0]
    return respell(reason, {result["system"]: "one", result["property"]: "other"})


def agree(before, after, variant, goal):
    # A default check gives up if it meets ERROR before a violation, and any check at the usual limit of states.
    gives_up = any(re.search("see its safety$|--max-states", result.get("reason", "")) for result in (before, after))
    # ERROR can leave a formula undecided, unless a method sees without a search that nothing violates it.
    gives_up |= (any(result.get("reason", "").startswith("no violation was found") for result in (before, after))
                 and "violated" not in (before["verdict"], after["verdict"]))
    may_be_unknown = variant.is_under_law or variant.max_states or variant.method in PARTIAL_METHODS or gives_up
    if "unknown" in (before["verdict"], after["verdict"]):
        return may_be_unknown or before["verdict"] == after["verdict"]
    if (verdict_of(before), verdict_of(after)) in CONTRADICTIONS[goal.claim if goal else "same"]:
        return False
    if before["kind"] not in ("refinement", "simulation") or before["verdict"] != "violated":
        return True
    # Another trace may be wrong for another reason. That of a mapping names variables and values.
    if variant.is_under_law or " with " in goal.form:
        return True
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


def bundled_result(goal, results):
    """Finds a goal among the results of `check S;`."""
    return next((result for result in results if result["kind"] == BUNDLED_KINDS[goal.kind]
                 and (goal.kind != "invariant" or goal.form.endswith(" " + result["property"]))), None)


def answered(model, report):
    """Returns pairs of a goal and its result."""
    goals, results = model.printed_goals(), divided(model, report)[0]
    if model.is_bundled:
        return [(goal, result) for goal in goals if (result := bundled_result(goal, results))]
    return list(zip(goals, results))


def paired_goals(original, before, variant, after):
    """Yields each goal of the variant with the old and the new result. Of two halves, the worse one counts."""
    old, new = {goal.number: result for goal, result in answered(original, before)}, answered(variant, after)
    excluded = {goal.system.text for goal, result in new if goal.is_premise and result["verdict"] != "holds"}
    for goal, result in new:
        if goal.origin in old and goal.system.text not in excluded:
            halves = [other for half, other in new if half.origin == goal.origin] if goal.operands else []
            if all(severity(result) >= severity(other) for other in halves):
                yield goal, old[goal.origin], result


def paired(original, before, variant, after):
    """Yields each question with its goal, if it has one, and its two results, of which one may be None."""
    for goal, old, new in paired_goals(original, before, variant, after):
        yield variant.spelled(goal.text()), goal, old, new
    old = by_question(divided(original, before)[1], variant.spellings)
    new = by_question(divided(variant, after)[1], {})
    for question, result in {**old, **new}.items():
        # Tenon may skip the default progress test of a large system.
        is_optional = variant.max_states and result["kind"] == "progress" and not result["property"]
        if (question in old and question in new) or not is_optional:
            yield question.strip(), None, old.get(question), new.get(question)


def malfunction(model, report):
    """Says what is wrong with a report by itself, or returns None."""
    if report.crash:
        return Fault("crash", f"Tenon fails: {report.crash}")
    goals = model.printed_goals()
    if not report.errors and not model.is_bundled and len(divided(model, report)[0]) != len(goals):
        return Fault("count", f"{len(goals)} goals have {len(report.results)} results")
    if denied := [result for result in report.results if result.get("certified") is False]:
        return Fault("not certified", f"{denied[0]['kind']} {denied[0]['property'] or ''} is {summary(denied[0])}, "
                     "but its certificate fails")
    reasons = [result["reason"] for result in report.results if "internal error" in result.get("reason", "")]
    return Fault("internal error", reasons[0]) if reasons else None


def compare(original, before, variant, after):
    """Returns the first fault or None, and the number of goals that both reports decide."""
    if (fault := malfunction(original, before) or malfunction(variant, after)) or before.errors:
        return fault, 0
    if after.errors and variant.may_be_refused:
        return None, 0
    if after.errors:
        return Fault("refused", f"the variant is refused: {after.errors[0]['message']}"), 0
    faults, decided = [], 0
    for question, goal, old, new in paired(original, before, variant, after):
        if not old or not new:
            faults.append(Fault("missing", f"`{question}` is asked of only one model"))
            continue
        decided += "unknown" not in (old["verdict"], new["verdict"])
        if not agree(old, new, variant, goal):
            faults.append(Fault(f"{old['kind']} {verdict_of(old)} to {verdict_of(new)}",
                                f"`{question}` was {summary(old)}, and is {summary(new)}"
                                + (", but should be the opposite" if goal and goal.claim == "opposite" else "")))
    return (faults[0] if faults else None), decided
