"""Repairs the exercises by their tests, and lets the C compiler judge the first three repairs of each.

usage: exercises.py TENON FOLDER INPUTS [--few | --reference] [NAME...]

Every repair has to pass the tests. One is right if it also prints what the program without the slip does on so many
random inputs. Four of five exercises need a right one.
With --few there are only three tests, and only the repair of --first is judged. --reference also gives the right program.
"""
import json
import pathlib
import random
import re
import subprocess
import sys

tenon, work, count, *chosen = sys.argv[1:]
mode = chosen.pop(0) if chosen and chosen[0].startswith("--") else None
HEADERS = "#include <math.h>\n#include <stdio.h>\n#include <stdlib.h>\n#include <string.h>\n"
DRAWS = {
    "r": random.randint,
    "pick": random.choice,
    "row": lambda n, low, high: [n] + [random.randint(low, high) for _ in range(n)],
    "word": lambda n, letters: "".join(random.choices(letters, k=n)),
}


def flat(value):
    return " ".join(map(flat, value)) if isinstance(value, (list, tuple)) else str(value)


def outputs(source, inputs):
    binary = source.with_suffix("")
    subprocess.run(["cc", "-w", "-fsanitize=undefined", "-fsanitize-undefined-trap-on-error", source, "-o", binary, "-lm"], check=True)
    for text in inputs:
        run = subprocess.run([binary], input=text, capture_output=True, text=True, timeout=60)
        yield "\n".join(map(str.rstrip, run.stdout.rstrip().split("\n"))) if run.returncode >= 0 else None


def rank(name, draw, text):
    random.seed(name)
    folder = pathlib.Path(work).resolve() / name
    folder.mkdir(parents=True, exist_ok=True)
    right, slip, repaired = (folder / file for file in ("right.c", "slip.c", "repaired.c"))
    for file, part in (right, r"\1"), (slip, r"\2"):
        file.write_text(HEADERS + re.sub("«(.*?)¦(.*?)»", part, text))
    inputs = [flat(eval(draw, DRAWS)) + "\n" for _ in range(20 + int(count))]
    tests = set(inputs[: 3 if mode else 20])
    inputs = list(dict.fromkeys(inputs))
    wanted = list(outputs(right, inputs))
    options = ["--first"] * bool(mode) + ["--reference", right] * (mode == "--reference")
    for i in range(len(tests)):
        (folder / f"{i}.in").write_text(inputs[i])
        (folder / f"{i}.out").write_text(wanted[i] + "\n")
    run = subprocess.run([tenon, "repair", slip, "--tests", folder, "--format=json", *options], capture_output=True, text=True)
    assert run.returncode in (0, 1), (name, run.stdout, run.stderr)
    found = None
    for number, repair in enumerate(json.loads(run.stdout)["results"][0]["repairs"][:3], 1):
        subprocess.run(["patch", "-s", "-o", repaired, slip], input=repair["diff"], text=True, check=True)
        same = (got == expected for got, expected in zip(outputs(repaired, inputs), wanted))
        assert all(next(same) for _ in tests), repair["diff"]
        if not found and all(same):
            found = number
    print(f"{name}: " + (f"repair {found} is right" if found else "missed"), flush=True)
    return found


parts = re.split(r"=== (\w+): (.*)\n", pathlib.Path(__file__).with_suffix(".txt").read_text(encoding="utf-8"))[1:]
ranks = [rank(*parts[i : i + 3]) for i in range(0, len(parts), 3) if not chosen or parts[i] in chosen]
print(f"{len(ranks) - ranks.count(None)} of {len(ranks)} are repaired, {ranks.count(1)} by the first repair")
sys.exit(mode != "--few" and 5 * ranks.count(None) > len(ranks))
