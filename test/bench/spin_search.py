"""Builds Spin's verifier for a model, and finds the options with which its search is timed.

The verifier has partial-order reduction on, and is compiled for safety alone. Untimed runs find the depth and the
number of states. The timed search then gets a stack and a hash table that fit, so that Spin neither pays for memory
that it does not need, nor has to enlarge its table on the way.
"""

import dataclasses
import pathlib
import re
import shutil
import subprocess

from timing import Timed, timed

COMPILE = ["cc", "-w", "-O2", "-DSAFETY", "-DNOFAIR", "-DVECTORSZ=2048", "-o", "pan", "pan.c"]
FIRST_DEPTH = 100_000
SPARE_DEPTH = 10_000
LEAST_HASH_BITS = 16


class SpinFailure(Exception):
    """Spin has not come to a verdict."""


@dataclasses.dataclass
class Search:
    run: Timed
    verdict: str  # holds, deadlock, violated, or unknown after a search that was cut off
    states: int
    depth: int

    def is_too_deep(self) -> bool:
        return "depth too small" in self.run.output or "depth limit reached" in self.run.output


def build(model: pathlib.Path, folder: pathlib.Path) -> None:
    shutil.copyfile(model, folder / "model.pml")
    for command in (["spin", "-a", "model.pml"], COMPILE):
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise SpinFailure(f"{command[0]} has failed on {model.name}:\n{done.stdout}{done.stderr}")


def search(folder: pathlib.Path, options: list[str]) -> Search:
    """Runs the verifier that `build` has left in the folder."""
    run = timed(["./pan", "-n", *options], folder)
    summary = re.search(r"depth reached (\d+), errors: (\d+)\s+(\S+) states, stored", run.output)
    if not summary:
        raise SpinFailure(f"Spin's verifier has ended with code {run.exit_code} and no result:\n{run.output}")
    found = Search(run, "unknown", states=int(float(summary[3])), depth=int(summary[1]))
    if found.is_too_deep():
        return found
    if summary[2] != "0":
        found.verdict = "deadlock" if re.search(r"^pan:\d+: invalid end state", run.output, re.M) else "violated"
    elif "Search not completed" not in run.output and "out of memory" not in run.output:
        found.verdict = "holds"
    return found


def goal_options(goal: str) -> list[str]:
    return ["-E"] if goal == "errorfree" else []


def explore(folder: pathlib.Path, goal: str) -> Search:
    """Searches with ever larger stacks until one is enough. With -b, a search ends as soon as its stack is full."""
    depth = FIRST_DEPTH
    while (found := search(folder, [*goal_options(goal), "-b", f"-m{depth}"])).is_too_deep():
        depth *= 5
    return found


def fitted_options(explored: Search, goal: str, hash_bits: int | None) -> list[str]:
    """Unless its size is given, the hash table has between one and two slots for each state."""
    bits = hash_bits or max(LEAST_HASH_BITS, explored.states.bit_length())
    return [*goal_options(goal), f"-m{explored.depth + SPARE_DEPTH}", f"-w{bits}"]
