"""usage: course.py EXERCISE

Writes 100 submissions to examples/exercise.fsp into the folder `course`, grades them, and compares groups, points and
hints with the slips that were made. No two texts are equal. Prints the processor time.
"""

import json
import os
import pathlib
import subprocess
import sys

SOLUTION = """const MAX = 4
BOAT = IN[0],
IN[k:0..MAX] = (when (k < MAX) board -> IN[k+1]
  | when (k > 0) sail -> dock -> OUT[k]),
OUT[k:0..MAX] = (when (k > 0) leave -> OUT[k-1]
  | when (k == 0) back -> BOAT).
"""
SYSTEMS = [
    "||Crossing = (BOAT).",
    "CAR = (honk -> board -> CAR).\n||Crossing = (BOAT || CAR).\ncheck Crossing satisfies Dry;",
    "property Capacity = (board -> STOP).\n||Crossing = (BOAT || Capacity).",
]
# How many make a slip, what they write instead of what, their points, and the lines and a part of the hint or error.
KINDS = {
    "right": (22, {}, 10, [], ""),
    "full": (12, {"k < MAX": "k <= MAX"}, 1, [3], "(k < MAX)"),
    "empty": (9, {"when (k > 0) sail": "sail"}, 6, [4], "when (k > 0) sail"),
    "five": (8, {"MAX = 4": "MAX = 5"}, 4, [1], "MAX = 4"),
    "three": (7, {"MAX = 4": "MAX = 3"}, 6, [1], "MAX = 4"),
    "order": (6, {"sail -> dock": "dock -> sail"}, 4, [4], "sail -> dock"),
    "forgotten": (5, {"dock -> ": ""}, 4, [4], "sail -> dock"),
    "misspelt": (5, {"back": "bak"}, 6, [6], "back"),
    "once": (4, {"back -> BOAT": "back -> STOP"}, 4, [6], "back -> BOAT"),
    "early": (4, {"when (k == 0) ": ""}, 4, [6], "when (k"),
    "stuck": (3, {"(k > 0) leave": "(k > 1) leave"}, 4, [5], "leave"),
    "start": (3, {"IN[0]": "IN[1]"}, 4, [2], "IN[0]"),
    "two": (3, {"k < MAX": "k <= MAX", "(k > 0) sail": "(k >= 0) sail"}, 1, [3, 4], "(k > 0) sail"),
    "hidden": (3, {"BOAT).": "BOAT)\\{leave}."}, 0, [5], "must not be hidden"),
    "comma": (3, {"IN[0],": "IN[0]"}, 0, [3], "`,`"),
    "undefined": (3, {"OUT[k-1]": "UOT[k-1]"}, 0, [5], "UOT"),
}
ENCODINGS = ["utf-8", "utf-8-sig", "utf-16", "latin-1", "utf-16-be"]

made = {}
for kind, (count, slips, *_) in KINDS.items():
    for _ in range(count):
        number = len(made)
        text, shift = SOLUTION, 1 + number % 7
        for old, new in slips.items():
            text = text.replace(old, new)
        text = f"// Zoë {number}" + "\n" * shift + text + SYSTEMS[number % 3]
        path = pathlib.Path("course", ["{}.fsp", "{} (1).LTS", "{}/a/ferry.lts.txt", "-'{}'"][number % 4].format(number))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.replace("\n", ["\n", "\r\n", "\r"][number // 2 % 3]).encode(ENCODINGS[number % 5]))
        made[str(path)] = kind, shift

subprocess.run(["tenon", "grade", sys.argv[1], "course", "--hints=3", "--format=json", "-o", "grades.json"])
rows = json.loads(pathlib.Path("grades.json").read_bytes())["submissions"]
groups, wrong = {}, 0
for row in rows:
    kind, shift = made.pop(row["file"])
    groups.setdefault(row["group"], []).append(kind)
    _, _, points, lines, part = KINDS[kind]
    errors = [one for one in row["diagnostics"] if one["severity"] == "error"][:1]
    added = [line for line in row.get("diff", "").splitlines() if line.startswith("+")]
    said = " ".join(added + [one["message"] for one in errors])
    places = sorted(one["line"] - shift for one in row["hints"] + errors)
    if (row["points"], places) != (points, lines) or part not in said:
        wrong += 1
        print(kind, row["file"], row["points"], places, said)
assert sorted(groups.values()) == sorted([kind] * KINDS[kind][0] for kind in KINDS), groups
assert list(groups.values()) == sorted(groups.values(), key=len, reverse=True)
print(f"{len(rows)} submissions, {len(groups)} groups, {wrong} wrong, {sum(os.times()[2:4]):.2f} s")
