#!/usr/bin/env python3
"""Compares the work that each engine counts with the time of its turns: work.py TENON [MODEL...]

The default method checks each model with one job, so on an idle machine the time of a turn is processor time. The
script fails if an engine's sum is wrong by more than a factor of three."""

import collections
import os
import pathlib
import re
import subprocess
import sys
from typing import Iterator, NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
TURN = re.compile(r"  (.+) gets .* has used ([\d.]+) ms in all \(([\d.]+) s\)")
END = re.compile(r"(\S+) ends after ([\d.]+) ms")
LEAST_SECONDS = 0.03  # Shorter runs say more about the start of a thread than about an engine.
TOLERANCE = 3


class Reading(NamedTuple):
    engine: str
    counted: float
    seconds: float


def readings(tenon: str, model: pathlib.Path) -> Iterator[Reading]:
    """Reads the log of the schedule. The engine that begins has had the time that the others have not."""
    command = [tenon, "check", str(model), "--jobs=1", "--timeout=4"]
    log = subprocess.run(command, env={**os.environ, "TENON_LOG": "schedule"}, capture_output=True, text=True).stderr
    outermost, began = "", 0.0
    rivals: dict[str, Reading] = {}
    for clock, task, line in re.findall(r"(?m)^\[schedule ([\d.]+)\] task (\d+): (.*)", log):
        if " begins, for " in line and outermost in ("", task):
            outermost, began, rivals = task, float(clock), {}
        elif task != outermost:
            continue
        elif turn := TURN.match(line):
            rivals[turn[1]] = Reading(turn[1], float(turn[2]) / 1000, float(turn[3]))
        elif end := END.match(line):
            yield from rivals.values()
            yield Reading(end[1], float(end[2]) / 1000, float(clock) - began - sum(r.seconds for r in rivals.values()))
            outermost = ""


def main() -> int:
    own = [model for folder in ("large", "data", "solver") for model in sorted((HERE / "Inputs" / folder).glob("*.fsp"))]
    runs: dict[str, list[Reading]] = collections.defaultdict(list)
    for model in [pathlib.Path(name) for name in sys.argv[2:]] or own:
        for reading in readings(sys.argv[1], model):
            if reading.seconds >= LEAST_SECONDS:
                runs[reading.engine].append(reading)
    print("engine          runs  counted s  taken s  ratio  least   most")
    is_honest = bool(runs)
    for engine, all_runs in sorted(runs.items()):
        counted, seconds = sum(r.counted for r in all_runs), sum(r.seconds for r in all_runs)
        ratios = [r.counted / r.seconds for r in all_runs]
        print(f"{engine:14} {len(ratios):5} {counted:10.2f} {seconds:8.2f} {counted / seconds:6.2f} "
              f"{min(ratios):6.2f} {max(ratios):6.2f}")
        is_honest &= 1 / TOLERANCE <= counted / seconds <= TOLERANCE
    return 0 if is_honest else 1


if __name__ == "__main__":
    sys.exit(main())
