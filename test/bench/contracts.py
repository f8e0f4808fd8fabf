"""Measures proofs and repairs by contracts: contracts.py TENON [SECONDS]

For six systems of Inputs/contracts, it prints the processor time of the proof and of the repair of one slip. For five
classic algorithms, it prints that of the proof with few threads. With SECONDS, it also tries more threads, and says
what the default method answers within that time. Their threads are equal, so the default can use symmetry and views, and
is often the faster.
"""

import json
import pathlib
import re
import resource
import subprocess
import sys
import tempfile
from typing import Any

# The right text and the wrong one.
SLIPS = {
    "wormhole": ("OPEN[i][o][r > 0]) else", "OPEN[i][o][r > 1]) else"),
    "snapshot": ("save -> out[0].marker -> out[1].marker", "save -> out[0].marker -> out[0].marker"),
    "shuffle": ("first <= second", "first <= second+1"),
    "simulation": ("left < above", "left > above"),
    "seqlock": ("late = now;\n      seq++;", "seq++;\n      late = now;"),
    "workqueue": ("while (q.count == 0)", "if (q.count == 0)"),
}
ALGORITHMS = ["caslock", "rwlock", "refcount", "barrier", "ticket"]
THREADS = [4, 8, 16, 32]


def processor_time() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run(command: str, text: str, seconds: str = "600") -> tuple[list[dict[str, Any]], str]:
    """Returns the results of a command, and its last verdict with its time."""
    with tempfile.TemporaryDirectory() as folder:
        model = pathlib.Path(folder, "model.fsp")
        model.write_text(text)
        before = processor_time()
        done = subprocess.run([sys.argv[1], command, model, "--format=json", "--jobs=1", "--timeout", seconds],
                              capture_output=True, text=True, check=False)
    results = json.loads(done.stdout)["results"]
    return results, f"{results[-1]['verdict']}, {processor_time() - before:.2f} s"


def read(name: str) -> tuple[str, str]:
    """Returns the text of a system, and the part of it that has the contracts."""
    text = (pathlib.Path(__file__).parent / "Inputs" / "contracts" / f"{name}.fsp").read_text()
    return text, text.partition("// Contracts\n")[2].partition("\ncheck ")[0]


def by_default(text: str) -> str:
    return run("check", text.replace(" using contracts", ""), sys.argv[2])[1] if sys.argv[2:] else "-"


def compare(name: str, threads: int) -> list[str]:
    text, contracts = read(name)
    text = re.sub(r"const int N = \d+", f"const int N = {threads}", text)
    return [name, str(threads), by_default(text.replace(contracts, "")), run("check", text)[1]]


def measure(name: str, right: str, wrong: str) -> list[str]:
    text, contracts = read(name)
    assert text.count(right) == 1
    repairs, repair = run("repair", text.replace(right, wrong))
    changes = "; ".join(repairs[0]["repaired"].get("remarks", []))
    return [name, str(contracts.count("\n")), by_default(text), run("check", text)[1], repair, changes]


print("| system | lines of contracts | default | contracts | repair | its change |\n|---|---|---|---|---|---|")
for system, slip in SLIPS.items():
    print("|", " | ".join(measure(system, *slip)), "|", flush=True)
print("\n| algorithm | threads | default | contracts |\n|---|---|---|---|")
for algorithm in ALGORITHMS:
    for count in THREADS if sys.argv[2:] else THREADS[:1]:
        print("|", " | ".join(compare(algorithm, count)), "|", flush=True)
