"""Checks on random functions that a call is strongly bisimilar to its body written out.

An assignment that is never reached makes a parameter a copy, so both ways to pass an argument are compared.
TENON_RUNS is the number of models.
Usage: written-out.py FILE
"""
import os
import pathlib
import random
import subprocess
import sys

# @ is the value in scope, and each # is a statement.
STEPS = ["c!@;", "a;", "c?y;", "y = @;", "when (@ > 0) b;", "assume(@ != y);", "assert(@ + y < 4);", "idle c!@;",
         "bell[@];", "y = ask(@);", "select { a; or ; }"]
NESTED = ["{ # # }", "select { # or # }", "if (@ == y) { # } else { # }", "while (ask(@) == 1) { # }",
          "while (true) { select { when (@ == 1) break; or b; } # }", "do { # } while (@ < y);"]


def statement(chance: random.Random, depth: int, functions: list[str]) -> tuple[str, str]:
    """Returns a statement with calls, and the same one without."""
    if depth and chance.random() < 0.45:
        called, written = statement(chance, depth - 1, functions)
        name, argument = f"f{len(functions)}", chance.choice(["@", "(2 - @)", "(@ / 2)"])
        copy = chance.choice(["", "if (false) v = 0;"])
        functions.append(f"void {name}(0..2 v) {{ {copy} {called.replace('@', 'v')} }}")
        return f"{name}({argument});", written.replace("@", argument)
    called = written = chance.choice(NESTED if depth else STEPS)
    while "#" in called:
        inner = statement(chance, depth - 1, functions)
        called, written = called.replace("#", inner[0], 1), written.replace("#", inner[1], 1)
    return called, written


def model(seed: int) -> str:
    functions: list[str] = []
    bodies = statement(random.Random(seed), 4, functions)
    return "channel c : 0..2;\noperation 0..2 ask(0..2);\n" + "".join(
        f"component {name} {{ 0..2 x = 0, y = 0;\n{' '.join(functions)}\nc?x; {body.replace('@', 'x')} }}\n"
        for name, body in zip(["Called", "Written"], bodies))


if __name__ == "__main__":
    for seed in range(int(os.environ.get("TENON_RUNS", 60))):
        pathlib.Path(sys.argv[1]).write_text(model(seed))
        run = subprocess.run(["tenon", "compare", sys.argv[1], "Called", "Written", "--relation=strong"],
                             capture_output=True, text=True)
        assert run.returncode == 0, f"seed {seed}\n{run.stderr}{run.stdout}"
