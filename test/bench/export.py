#!/usr/bin/env python3
"""usage: export.py TENON [STUDENTS]

Grades a Moodle export for examples/exercise.fsp with hints, in each mode, and prints the time. No two texts are equal.
A student makes up to three slips, and some hand in a stub, use other names, or pack their files.
"""

import collections
import io
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import time
import zipfile

EXERCISE = pathlib.Path(__file__).resolve().parents[2] / "examples/exercise.fsp"
SOLUTIONS = [
    """const MAX = 4
Crossing = IN[0],
IN[k:0..MAX] = (when (k < MAX) board -> IN[k+1] | when (k > 0) sail -> dock -> OUT[k]),
OUT[k:0..MAX] = (when (k > 0) leave -> OUT[k-1] | when (k == 0) back -> Crossing).
""",
    """const MAX = 4
DECK = CARS[0],
CARS[k:0..MAX] = (when (k < MAX) board -> CARS[k+1] | when (k > 0) leave -> CARS[k-1]
  | when (k > 0) sail -> CARS[k] | when (k == 0) back -> DECK).
TRIP = (board -> TRIP | sail -> dock -> THERE), THERE = (leave -> THERE | back -> TRIP).
||Crossing = (DECK || TRIP).
""",
]
STUBS = ["Crossing = (board -> sail -> dock -> leave -> back -> Crossing).", "Crossing = (board -> leave -> Crossing)."]
SLIPS = [
    ("k < MAX", "k <= MAX"), ("when (k > 0) sail", "sail"), ("MAX = 4", "MAX = 5"), ("MAX = 4", "MAX = 3"),
    ("sail -> dock", "dock -> sail"), ("dock -> ", ""), ("when (k == 0) ", ""), ("(k > 0) leave", "(k > 1) leave"),
    ("[0],", "[1],"), ("[0],", "[0]"), ("k-1", "k"), ("k+1", "k+2"),
]  # fmt: skip
SYNONYMS = {"Crossing": "FERRY", "board": "embark", "sail": "depart", "dock": "arrive", "leave": "exit", "back": "home"}


def submission(number: int) -> str:
    text = random.choice(STUBS if random.random() < 0.08 else SOLUTIONS)
    for old, new in random.sample(SLIPS, random.choices([0, 1, 2, 3], [35, 40, 18, 7])[0]):
        text = text.replace(old, new, 1)
    if random.random() < 0.25:
        names = dict(random.sample(sorted(SYNONYMS.items()), random.randint(1, len(SYNONYMS))))
        text = re.sub(r"\w+", lambda word: names.get(word[0], word[0]), text)
    return f"// Student {number}\n{text}"


def packed(files: dict[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return buffer.getvalue()


def main(tenon: str, students: str = "300") -> None:
    random.seed(1)
    files = {}
    for number in range(int(students)):
        own = {"ferry.lts": submission(number).encode(), "report.pdf": random.randbytes(50_000)}
        for name, content in ({"work.zip": packed(own)} if number % 5 == 0 else own).items():
            files[f"Student {number}_{1000 + number}_assignsubmission_file_/{name}"] = content
    with tempfile.TemporaryDirectory() as folder:
        export = pathlib.Path(folder, "export.zip")
        export.write_bytes(packed(files))
        for modes in [], ["--lenient", "--partial-credit"]:
            start, before = time.monotonic(), sum(os.times()[2:4])
            options = ["--by-student", "--hints=3", "--format=json", "--pages", f"{folder}/pages", *modes]
            output = subprocess.run([tenon, "grade", EXERCISE, export, *options], stdout=subprocess.PIPE).stdout
            seconds, processor = time.monotonic() - start, sum(os.times()[2:4]) - before
            rows = json.loads(output)["submissions"]
            counts = collections.Counter(row["status"] for row in rows)
            counts["with hints"] = sum(bool(row["hints"]) for row in rows)
            print(f"{' '.join(modes) or 'strict'}: {seconds:.1f} s, {processor:.1f} s of processor time, {dict(counts)}")


if __name__ == "__main__":
    main(*sys.argv[1:])
