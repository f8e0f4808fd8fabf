#!/usr/bin/env python3
"""Shows that the size of a set's type decides neither the time to the first state nor the speed: loops.py TENON"""

import json
import pathlib
import re
import resource
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
REPEATS = 3


def check(tenon, model, **constants):
    """Returns the least CPU time of the whole default command, and the number of states. The goal has to hold."""
    command = [tenon, "check", str(model), "--jobs=1", "--format=json"]
    command += [f"-D{k}={v}" for k, v in constants.items()]
    times = []
    for _ in range(REPEATS):
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        report = json.loads(subprocess.run(command, check=True, capture_output=True, text=True).stdout)
        times.append(sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)
    return min(times), report["results"][0]["states"]


def first_states(tenon):
    text = (HERE.parent.parent / "examples" / "raft.fsp").read_text()
    print("servers  terms  slots  seconds to the first state")
    with tempfile.TemporaryDirectory() as folder:
        model = pathlib.Path(folder) / "raft.fsp"
        model.write_text(re.sub(r"(?m)^check .*\n", "", text) + "check Raft reaches [true];\n")
        for terms, slots in (2, 1), (6, 5):
            for servers in range(3, 8):
                seconds, _ = check(tenon, model, N=servers, Terms=terms, Slots=slots)
                print(f"{servers:7}  {terms:5}  {slots:5}  {seconds:7.2f}")


def speeds(tenon):
    print("possible members   states  seconds  states a second")
    for size in 100, 1000, 4000, 60000:
        seconds, states = check(tenon, HERE / "Inputs" / "two_members.fsp", Size=size)
        print(f"{size:16}  {states:7}  {seconds:7.2f}  {states / seconds:15,.0f}")


if __name__ == "__main__":
    first_states(sys.argv[1])
    print()
    speeds(sys.argv[1])
