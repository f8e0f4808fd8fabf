"""Checks the order in which reports tell the steps of random models and C programs.

usage: orders.py FOLDER COUNT

In the told order, each step has to read what was last written, all steps of the JSON have to be there, and the thread
must change no more often than in the order of the search. No line of the short report may be longer than the terminal.
"""

import itertools
import json
import os
import pathlib
import random
import re
import subprocess
import sys

CELLS = ["x", "y", "z", "a[0]", "a[1]"]
ROW = re.compile(r" +\d+  (\S+) +line \d+ +(.*)")
VALUE = re.compile(r"(?<![\w.])([xyz]|a\[\d\]) = (-?\d+)")


def statements(rng, locked):
    made = []
    for _ in range(rng.randint(2, 3)):
        target, source = rng.choice(CELLS), rng.choice(CELLS)
        plain = rng.choice([f"{target} = {source} + {rng.randint(1, 2)};",
                            f"if ({source} < {rng.randint(1, 2)})\n{target} = {source} + 1;"])
        made.append(locked(plain) if rng.random() < 0.3 else plain)
    return "\n".join(made)


def claim(rng):
    first, second = rng.sample(CELLS, 2)
    return f"assert({first} + {second} != {rng.randint(1, 3)});"


def model(rng):
    bodies = [statements(rng, lambda text: f"synchronized (m) {{\n{text}\n}}") for _ in range(3)]
    threads = "".join(f"component T{i} {{\n{body}\n}}\n" for i, body in enumerate(bodies))
    return ("shared int x = 0, y = 0, z = 0;\nshared int a[2] = {0, 0};\nshared mutex m;\n" + threads +
            f"component Main {{\nspawn T0;\nspawn T1;\nspawn T2;\njoinAll();\n{claim(rng)}\n}}\ncheck Main;\n")


def program(rng):
    bodies = [statements(rng, lambda text: f"pthread_mutex_lock(&m);\n{text}\npthread_mutex_unlock(&m);") for _ in range(3)]
    threads = "".join(f"void *t{i}(void *unused) {{\n{body}\nreturn 0;\n}}\n" for i, body in enumerate(bodies))
    starts = "".join(f"pthread_create(&t[{i}], 0, t{i}, 0);\n" for i in range(3))
    joins = "".join(f"pthread_join(t[{i}], 0);\n" for i in range(3))
    return ("#include <assert.h>\n#include <pthread.h>\n_Atomic int x, y, z, a[2];\n"
            "pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;\n" + threads +
            f"int main(void) {{\npthread_t t[3];\n{starts}{joins}{claim(rng)}\n}}\n")


def check(path, columns, *options):
    return subprocess.run(["tenon", "check", path, "--jobs=1", *options], capture_output=True, text=True, check=False,
                          env={**os.environ, "COLUMNS": str(columns)}).stdout


def changes_of_thread(steps):
    threads = [thread for thread, text in steps if not re.search(r"^spawn |\((starts|ends)", text)]
    return len(list(itertools.groupby(threads)))


def examine(path):
    """Returns by how much the report has lessened the changes of thread, or None if there is no trace."""
    found = json.loads(check(path, 80, "--format=json"))["results"][0]
    if found["verdict"] != "violated":
        return None
    told = [row.groups() for row in map(ROW.fullmatch, check(path, 400, "--verbose").splitlines()) if row]
    assert len(told) == len(found["trace"]), path
    memory = dict.fromkeys(CELLS, "0")
    for _, text in told:
        statement, _, effects = text.partition("//")
        for cell, value in VALUE.findall(statement.partition("(reads ")[2]):
            assert memory[cell] == value, f"{path}: `{text}` reads {cell} = {value}, which is {memory[cell]}"
        memory.update(VALUE.findall(effects))
    assert all(len(line) <= 60 for line in check(path, 60).splitlines()), path
    searched = [(movers[0], text) for movers, text in zip(found["movers"], found.get("shown", found["trace"]))]
    saved = changes_of_thread(searched) - changes_of_thread(told)
    assert saved >= 0, path
    return saved


folder, count = pathlib.Path(sys.argv[1]), int(sys.argv[2])
folder.mkdir(parents=True, exist_ok=True)
for suffix, make in ((".fsp", model), (".c", program)):
    savings = []
    for seed in range(count):
        source = folder / f"{seed}{suffix}"
        source.write_text(make(random.Random(seed)))
        savings.append(examine(source))
    traces = [saved for saved in savings if saved is not None]
    print(f"{suffix}: {len(traces)} traces, {sum(saved > 0 for saved in traces)} with fewer changes of thread")
