#!/usr/bin/env python3
"""Checks that tenon's own outputs read back: for every model of the folders, `tenon fmt` twice is `tenon fmt`
once, the formatted model denotes the same LTSs, and every LTS printed as FSP denotes itself again.

usage: roundtrip.py TENON FOLDER... [--every N]

With --every, only each Nth model is taken. Exits with 1 at a difference.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile

# Reading an LTS of a million states takes a minute and gigabytes; these are left to a run by hand (--limit).
LIMIT = 20000
# Models with a definition that does not end; it is left out.
ENDLESS = {"chapter11_lts__AbstractPrimes.lts": ["--max-memory=0.1"]}


def run(*command, text=None):
    return subprocess.run(command, capture_output=True, input=text, encoding="latin-1", timeout=300)

def definitions(tenon, path, extra=()):
    done = run(tenon, "lts", path, "--stats", "--format=json", *extra)
    if done.returncode not in (0, 3) or not done.stdout:
        return None
    return [row for row in json.loads(done.stdout)["definitions"] if "states" in row]

def check_file(options, path, work, problems):
    tenon = options.tenon
    extra = ENDLESS.get(os.path.basename(path), [])
    rows = definitions(tenon, path, extra)
    if rows is None:
        return 0
    folder, base = os.path.dirname(path), os.path.basename(path)
    once = run(tenon, "fmt", path)
    twice = run(tenon, "fmt", "-", text=once.stdout)
    if once.returncode or once.stdout != twice.stdout:
        problems.append(f"{base}: fmt is not idempotent {once.stderr}{twice.stderr}")
        return 0
    formatted = os.path.join(work, "formatted.lts")
    with open(formatted, "w", encoding="latin-1") as file:
        file.write(re.sub(r'import (\w+) = "', rf'import \1 = "{folder}/', once.stdout))
    for before, after in zip(rows, definitions(tenon, formatted, extra) or [None] * len(rows)):
        if before != after:
            problems.append(f"{base}: fmt changes {before} into {after}")
    emitted = os.path.join(work, "emitted.lts")
    count = 0
    for row in rows:
        name = row["name"]
        if row["states"] > options.limit:
            continue
        fsp = run(tenon, "lts", path, name, "--emit=fsp", *extra)
        if fsp.returncode:
            problems.append(f"{base}: {name}: {fsp.stderr}")
            continue
        with open(emitted, "w", encoding="latin-1") as file:
            file.write(fsp.stdout)
        again = definitions(tenon, emitted)
        stated = {r["alphabet"] for r in rows if r["name"] == name}
        if not again or again[0]["alphabet"] not in stated:
            problems.append(f"{base}: {name}: {row} printed as FSP reads as {again}")
            continue
        # Both LTSs in one model, through Aldebaran, and compared; END is not in that format, but --stats tells it.
        run(tenon, "lts", path, name, "--emit=aut", "-o", os.path.join(work, "a.aut"), *extra)
        run(tenon, "lts", emitted, name, "--emit=aut", "-o", os.path.join(work, "b.aut"))
        pair = os.path.join(work, "pair.lts")
        with open(pair, "w", encoding="latin-1") as file:
            file.write('import A = "a.aut"\nimport B = "b.aut"\n')
        compared = run(tenon, "compare", pair, "A", "B", "--relation=strong")
        if compared.returncode:
            problems.append(f"{base}: {name}: {compared.stdout}{compared.stderr}")
        count += 1
    return count

def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("tenon")
    parser.add_argument("folders", nargs="+")
    parser.add_argument("--only", default="")
    parser.add_argument("--every", type=int, default=1)
    parser.add_argument("--limit", type=int, default=LIMIT)
    options = parser.parse_args()
    problems, count, files = [], 0, 0
    with tempfile.TemporaryDirectory() as work:
        for folder in options.folders:
            for name in sorted(os.listdir(folder))[::options.every]:
                if name.endswith((".lts", ".fsp")) and options.only in name:
                    files += 1
                    count += check_file(options, os.path.join(folder, name), work, problems)
    print("\n".join(problems))
    print(f"{files} models, {count} definitions read back, {len(problems)} problems")
    return 1 if problems or not count else 0

sys.exit(main())
