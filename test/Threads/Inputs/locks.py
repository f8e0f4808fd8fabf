"""Prints the verdicts on each lock, and fails where Tenon and Spin differ.

Usage: locks.py TENON SCRATCH_FOLDER
"""

import json
import re
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
THREADS = {
    "PETERSON": 2,
    "DEKKER": 2,
    "FILTER": 3,
    "TICKET": 3,
    "TEST_AND_SET": 3,
    "BURNS": 3,
    "LAMPORT": 2,
    "ANDERSON": 3,
    "PHILOSOPHERS": 3,
    "TOKEN": 3,
}
# Each question has its goal, and the options of Spin's verifier.
QUESTIONS = {
    "alone": ("satisfies Alone", "-a -N Alone"),
    "first": ("satisfies First fair weak", "-a -f -N First"),
    "last": ("satisfies Last fair weak", "-a -f -N Last"),
    "some": ("satisfies Some fair weak", "-a -f -N Some"),
}


def run(command, folder):
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False).stdout


def by_spin(lock, bug, folder):
    run(["spin", f"-D{lock}", f"-DN={THREADS[lock]}", f"-DBUG={bug}", "-a", str(HERE / "locks.pml")], folder)
    subprocess.run(["cc", "-w", "-DNFAIR=3", "-o", "pan", "pan.c"], cwd=folder, check=True)
    (folder / "pan.c").unlink()
    verdicts = []
    for _, options in QUESTIONS.values():
        output = run(["./pan", "-m1000000", "-w18", *options.split()], folder)
        holds = re.search(r"errors: (\d+)", output).group(1) == "0"
        assert not holds or "too small" not in output, output
        verdicts.append("holds" if holds else "violated")
    return verdicts


def by_tenon(tenon, lock, bug, method, folder):
    goals = "".join(f"check {lock} {goal};\n" for goal, _ in QUESTIONS.values())
    (folder / "goals.fsp").write_text((HERE / "locks.fsp").read_text() + goals)
    options = [f"-DN={THREADS[lock]}", f"-DBug={bug}", f"--method={method}", "--format=json"]
    report = json.loads(run([tenon, "check", "goals.fsp", *options], folder))
    return [result["verdict"] for result in report["results"]]


def main():
    tenon, folder = sys.argv[1], Path(sys.argv[2])
    folder.mkdir(parents=True, exist_ok=True)
    for lock in THREADS:
        for bug in (0, 1):
            expected = by_spin(lock, bug, folder)
            for method in ("auto", "reduced"):
                found = by_tenon(tenon, lock, bug, method, folder)
                assert found == expected, (lock, bug, method, found, expected)
            failing = [name for name, verdict in zip(QUESTIONS, expected) if verdict == "violated"]
            print(lock, "faulty" if bug else "correct", "fails:", " ".join(failing) or "nothing")


main()
