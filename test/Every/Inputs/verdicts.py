"""Calls Tenon, and finds where its claims for every N contradict its searches at fixed sizes."""

import json
import subprocess

SIZES = range(1, 8)


class Malfunction(Exception):
    """Tenon has crashed, rejected a model, or left out a result."""


def check(tenon, path, *options):
    """Returns one result for each goal of the model."""
    call = subprocess.run([tenon, "check", path.name, "--format=json", "--jobs=1", *options], cwd=path.parent,
                          capture_output=True, text=True)
    context = f"with {' '.join(options)}, tenon"
    try:
        report = json.loads(call.stdout)
    except ValueError:
        raise Malfunction(f"{context} exits with {call.returncode} and no report: {call.stderr.strip()}") from None
    if call.returncode not in (0, 1, 3):
        errors = [entry["message"] for entry in report.get("diagnostics", []) if entry["severity"] == "error"]
        raise Malfunction(f"{context} exits with {call.returncode}: {'; '.join(errors) or call.stderr.strip()}")
    results, goals = report["results"], path.read_text().count("\ncheck ")
    if len(results) != goals:
        raise Malfunction(f"{context} has {len(results)} results for {goals} goals")
    for result in results:
        if "internal error" in result.get("reason", ""):
            raise Malfunction(f"{context} says: {result['reason']}")
    return results


def sizes_with(verdict, history):
    return [size for size, found in history.items() if found == verdict]


def search_sizes(tenon, path, max_states):
    """Returns the history of each goal, which maps sizes to verdicts. They end once every goal has been violated."""
    histories = []
    for size in SIZES:
        results = check(tenon, path, "-D", f"N={size}", f"--max-states={max_states}")
        histories = histories or [{} for _ in results]
        for history, result in zip(histories, results):
            history[size] = result["verdict"]
        if all(sizes_with("violated", history) for history in histories):
            break
    return histories


def inconsistency(result):
    """Says what is wrong with a result of --every by itself, or returns None."""
    every = result.get("every", {})
    if (every.get("constant"), every.get("from")) != ("N", 1) or "proved" not in every:
        return "the result does not say that it is about every N from 1 on"
    if "at" in every and (every["proved"] or every.get("up_to", 0) >= every["at"]):
        return "it is said to hold at the size of its violation"
    # A goal that has checked nothing at any size needs no proof to be reported as vacuous.
    wanted = "holds" if every["proved"] or result.get("vacuous") else "violated" if "at" in every else "unknown"
    if result["verdict"] != wanted:
        return f"the verdict is {result['verdict']} instead of {wanted}"
    if result.get("certified") is False:
        return "its certificate fails"
    return None


def contradiction(every, history):
    """Says how the searches refute a claim, or returns None. A search that met its limit refutes nothing."""
    if failing := sizes_with("violated", history):
        if every["proved"]:
            return f"it is proved, but fails at N = {failing[0]}"
        if every.get("at", 0) > failing[0]:
            return f"it is said to fail first at N = {every['at']}, but fails at N = {failing[0]}"
        if every.get("up_to", 0) >= failing[0]:
            return f"it is said to hold up to N = {every['up_to']}, but fails at N = {failing[0]}"
    if history.get(every.get("at")) == "holds":
        return f"it is said to fail at N = {every['at']}, but holds there"
    return None


def faults(results, histories):
    return [f"goal {number}: {fault} ({json.dumps(result.get('every'))})"
            for number, (result, history) in enumerate(zip(results, histories), 1)
            if (fault := inconsistency(result) or contradiction(result["every"], history))]
