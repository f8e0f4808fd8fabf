"""Compares Tenon with Spin on one model: first their verdicts, and then their times."""

import dataclasses
import json
import pathlib
import tempfile
from typing import Any

import promela
import promela_to_fsp
import spin_search
from timing import Timed, timed


class Mismatch(Exception):
    """The tools disagree, or one has no proof, so their times cannot be compared."""


@dataclasses.dataclass
class Instance:
    name: str
    group: str
    pml: pathlib.Path
    fsp: pathlib.Path
    source: promela.Model | None = None  # If there is one, `fsp` is written from it.
    goal: str = "deadlockfree"
    wraps: bool = False


@dataclasses.dataclass
class Check:
    run: Timed
    verdict: str  # holds, deadlock, overflow, violated or unknown
    states: int | None  # A symbolic proof may have no count.
    reason: str


@dataclasses.dataclass
class Pair:
    spin: spin_search.Search
    tenon: Check


def verdict_of(result: dict[str, Any]) -> str:
    if result["verdict"] != "violated":
        return result["verdict"]
    if result.get("ending") == "deadlock":
        return "deadlock"
    return "overflow" if result.get("failure", {}).get("kind") == "range" else "violated"


@dataclasses.dataclass
class Comparison:
    tenon: str
    limit: int
    repetitions: int
    hash_bits: int | None

    def check(self, instance: Instance, goal: str) -> Check:
        if instance.source:
            text = promela_to_fsp.translate(instance.source, instance.wraps)
            instance.fsp.write_text(f"{text}check {goal} S;\n")
        with tempfile.TemporaryFile("w+") as errors:
            options = ["--jobs=1", f"--timeout={self.limit}", "--format=json"]
            run = timed([self.tenon, "check", instance.fsp, *options], errors=errors)
            errors.seek(0)
            messages = errors.read()
        results = json.loads(run.output)["results"] if run.exit_code in (0, 1, 3) else []
        if not results:
            raise Mismatch(f"Tenon has no result on {instance.fsp.name}, and exit code {run.exit_code}:\n"
                           f"{messages or run.output}")
        decisive = next((result for result in results if result["verdict"] != "holds"), results[0])
        return Check(run, verdict_of(decisive), decisive.get("states"), decisive.get("reason", ""))

    def settle_wrapping(self, instance: Instance) -> None:
        """Bytes wrap around in Spin. That costs time, so a translation does it only if a byte overflows.

        This needs its own goal, because `deadlockfree` also holds if overflows end runs early and hide states.
        """
        check = self.check(instance, "errorfree")
        if check.verdict == "overflow":
            instance.wraps = True
            check = self.check(instance, "errorfree")
        require_tenons_proof(instance, check)

    def confirm_deadlock(self, instance: Instance) -> None:
        verdict = self.check(instance, "deadlockfree").verdict
        if verdict != "deadlock":
            raise Mismatch(f"Spin finds a deadlock in {instance.pml.name}, but Tenon's verdict is '{verdict}'.")

    def pair(self, instance: Instance, folder: pathlib.Path, options: list[str]) -> Pair:
        theirs = spin_search.search(folder, options)
        require_spins_proof(instance, theirs)
        ours = self.check(instance, instance.goal)
        require_tenons_proof(instance, ours)
        return Pair(theirs, ours)

    def measure(self, instance: Instance) -> list[Pair]:
        """Sets the goal of a translated instance, and whether it wraps. Raises Mismatch or SpinFailure."""
        if instance.source:
            self.settle_wrapping(instance)
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            spin_search.build(instance.pml, folder)
            explored = spin_search.explore(folder, instance.goal)
            if explored.verdict == "deadlock" and instance.source:
                # The time to the first deadlock is luck, so the timed searches ignore deadlocks and see all states.
                self.confirm_deadlock(instance)
                instance.goal = "errorfree"
                explored = spin_search.explore(folder, instance.goal)
            require_spins_proof(instance, explored)
            options = spin_search.fitted_options(explored, instance.goal, self.hash_bits)
            return [self.pair(instance, folder, options) for _ in range(self.repetitions)]


def require_spins_proof(instance: Instance, search: spin_search.Search) -> None:
    if search.verdict != "holds":
        raise Mismatch(f"Spin has not proved {instance.pml.name}:\n{search.run.output}")


def require_tenons_proof(instance: Instance, check: Check) -> None:
    if check.verdict != "holds":
        reason = f": {check.reason}" if check.reason else ""
        raise Mismatch(f"Tenon has not proved {instance.fsp.name}. Its verdict is '{check.verdict}'{reason}.")
