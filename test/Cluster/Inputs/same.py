"""usage: same.py FOLDER RANKS [ARGUMENT...]: tenon-mpi answers as the direct search does, also of random systems."""

import json
import os
import pathlib
import random
import re
import subprocess
import sys


def random_system(rng):
    """It has choices between equal labels and between silent steps, where the least trace is hardest to agree on."""
    text = ""
    for name in "PQR":
        labels = rng.sample("abcdefg", 4)
        targets = [f"S{s}" for s in range(5)] * 5 + rng.sample(["STOP", "END", "ERROR", "S0"], 2)
        rows = [" | ".join(f"{rng.choice(labels)} -> {rng.choice(targets)}" for _ in range(3)) for _ in range(5)]
        text += f"{name} = S0" + "".join(f", S{s} = ({row})" for s, row in enumerate(rows))
        text += rng.choice(["", "\\{%s}" % labels[0]]) + ".\n"
    text += "||ALL = (P || Q || R)" + rng.choice(["", "<<{a}", ">>{b}"]) + rng.choice(["", "\\{c}", "@{a,d}"]) + ".\n"
    return text + "assert APART = [](a -> X !c)\n"


def answer(*command):
    done = subprocess.run([*command, "--format=json", "--verbose", *arguments], capture_output=True, text=True, timeout=600)
    assert done.returncode == 1, done.stderr
    report = json.loads(done.stdout)
    return [(result, run["states"], run["depth"]) for result, run in zip(report["results"], report["run"]["results"])], done.stderr


folder, ranks, *arguments = sys.argv[1:]
os.makedirs(folder, exist_ok=True)
for seed in range(max(30, int(os.environ.get("TENON_RUNS") or 0))):
    arguments.append(pathlib.Path(folder, f"{seed}.fsp"))
    arguments[-1].write_text(random_system(random.Random(seed)))
direct, _ = answer("tenon", "check", *{"--method=direct"} - set(arguments))
shared, log = answer("mpirun", "--oversubscribe", "-n", ranks, "tenon-mpi", "check")
for wanted, found in zip(direct, shared, strict=True):
    assert wanted == found, f"\n{wanted}\n{found}"
searches = len(re.findall(r"rank 1 has [1-9]", log))
assert searches >= 20, log
shares = [int(states) for states in re.findall(r"BROAD: rank \d has (\d+)", log)]
assert all(abs(states * len(shares) / sum(shares) - 1) < 0.05 for states in shares), shares
print(f"{len(direct)} results are the same; rank 1 had states in {searches} searches")
