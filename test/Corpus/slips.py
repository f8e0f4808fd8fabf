#!/usr/bin/env python3
"""Measures the warnings about actions that lack their partner, on right models and on the same with one slip each.

usage: slips.py TENON FOLDER... [--seed N] [--every N] [--verbose]

A slip misspells a name, drops a prefix or shifts an index at one place. It counts if the model still compiles, and
if the name stands in two definitions or in a composition: to rename an action
that was private is no mistake. TENON_RUNS says how many slips of each kind are tried on a model;
without it, one is. With --every, only each Nth model gets slips.
"""

import argparse
import collections
import os
import pathlib
import random
import re
import subprocess
import tempfile

OURS = re.compile(r"\[lone-action\]|only the property|of property '\w+' never occur|(?<!as expected; )nothing was checked")
WORDS = set("const range set property progress menu when if then else forall assert fluent minimal compose".split())
DEFINITION = re.compile(r"^\s*(?:property\s+|minimal\s+|compose\s+)?(?:\|\|\s*)?[A-Z]\w*(?:\([^)]*\))?\s*=.*?\.(?=\s)", re.M | re.S)


def complaints(tenon, path):
    """The warnings, or None after an error. They do not depend on the searches, which therefore get little room."""
    done = subprocess.run([tenon, "check", path, "--max-memory=0.04", "--jobs=1"], capture_output=True, encoding="latin-1")
    lines = (done.stderr + done.stdout).splitlines()
    return None if done.returncode == 2 else {line.split(": ", 1)[-1] if "warning: " in line else "nothing was checked"
                                              for line in lines if "warning: " in line or OURS.search(line)}


def misspelt(name, dice):
    at, letter = dice.randrange(1, len(name)), dice.choice("abcdefghijklmnopqrstuvwxyz")
    head, tail = name[:at], name[at + 1:]
    return dice.choice([head + tail, head + name[at] * 2 + tail, head + letter + tail, head[:-1] + name[at] + head[-1] + tail])


def slips(text, dice):
    """(kind, begin, end, replacement) for each place."""
    definitions = list(DEFINITION.finditer(text))
    owners = collections.Counter(name for found in definitions for name in set(re.findall(r"\w+", found[0])))
    for definition in definitions:
        labels = re.compile(r"(?<![\w.\]'])[a-z]\w*(?:\[[^\]\[]*\]|\.[a-z]\w*)*(?=\s*(?:->|[/}]|:+\s*[A-Z(]\w*\s*[(|).]\D))")
        for label in labels.finditer(text, *definition.span()):
            names = [m for m in re.finditer(r"\[[^\]]*\]|\w+", label[0]) if m[0][0] != "["]
            if owners[names[-1][0]] < 2 and "||" not in definition[0].split("=")[0] or names[0][0] in WORDS:
                continue
            at = label.start()
            for name in names:
                if len(name[0]) > 2 and owners[name[0]] > 1 and (wrong := misspelt(name[0], dice)) not in owners:
                    yield "misspelt", at + name.start(), at + name.end(), wrong
            if len(names) > 1:
                yield "prefix", at, at + names[1].start(), ""
            for index in re.finditer(r"\[([a-z\d][^\]:]*|[^\]]*\.\.[^\]]*)\]", label[0]):
                yield "index", at + index.end(1), at + index.end(1), "+1"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("tenon")
    parser.add_argument("folders", nargs="+", type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--every", type=int, default=1)
    parser.add_argument("--verbose", action="store_true")
    options = parser.parse_args()
    paths = sorted(path for folder in options.folders for path in folder.iterdir() if path.suffix in (".lts", ".fsp"))
    tried, warned, disturbed = collections.Counter(), collections.Counter(), 0
    with tempfile.TemporaryDirectory() as work:
        for number, path in enumerate(paths):
            before = complaints(options.tenon, path)
            for line in (false := sorted(filter(OURS.search, before))):
                print(f"{path.name}: {line}")
            disturbed += bool(false)
            if number % options.every:
                continue
            text = re.sub(r"/\*.*?\*/|//[^\n]*", "", path.read_text(encoding="latin-1"), flags=re.S) + "\n"
            dice = random.Random(f"{options.seed} {path.name}")
            places = list(slips(text, dice)) if re.search(r"\|\|\s*\w+[^|]*=[^=]*\|\|", text) else []
            dice.shuffle(places)
            own = collections.Counter()
            for kind, begin, end, replacement in places:
                if own[kind] >= int(os.environ.get("TENON_RUNS", 1)):
                    continue
                wrong = pathlib.Path(work, path.name)
                wrong.write_text(text[:begin] + replacement + text[end:], encoding="latin-1")
                if (after := complaints(options.tenon, wrong)) is None:
                    continue
                own[kind] += 1
                warned[kind] += bool(after - before)
                if options.verbose and not after - before:
                    around = f"{text[max(begin - 25, 0):begin]}<{text[begin:end]}|{replacement}>{text[end:end + 20]}"
                    print("  missed", kind, path.name, *around.split())
            tried += own
    print(f"{disturbed} of {len(paths)} right models get a warning")
    print(", ".join(f"{kind} {warned[kind]} of {tried[kind]}" for kind in sorted(tried)), "are warned about")
    return 0 if 20 * disturbed <= len(paths) and 4 * warned.total() >= 3 * tried.total() > 0 else 1


raise SystemExit(main())
