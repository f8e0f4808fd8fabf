"""Puts a slip into random functions, repairs them, and runs each repair as the C compiler reads it."""
import json
import os
import pathlib
import random
import re
import subprocess
import sys

tenon, work = sys.argv[1], pathlib.Path(sys.argv[2]).resolve()
work.mkdir(parents=True, exist_ok=True)
HEAD = "#define TWICE(e) (2 * (e))\nstruct pair { int first, rest[2]; };\n"
MAIN = """int main(void) {
  int x = nondet_uchar() & 3, y = nondet_uchar() & 3;
  assert(f(x, y) == wanted(x, y));
}
"""
SLIPS = {" + ": " - ", " - ": " + ", " < ": " <= ", " / ": " % ", " & ": " | ", " += ": " -= "}


def place():
    index = f"{random.choice('xy')} & 1"
    return random.choice(["v", "*p", "s.first", f"q->rest[{index}]", f"m[1][{index}]", f"m[{index}][0]", f"*(p + ({index}))"])


def value(depth):
    if depth == 0:
        return random.choice(["x", "y", "1", "2", place(), place()])
    shape = random.choice(["({} + {})", "({} - {})", "({} < {})", "TWICE({} + {})", "({} / (y + 1))", "(1 << x)"])
    return shape.format(value(depth - 1), value(0))


def statement():
    head = random.choice(["", f"if (x < {value(0)}) ", "for (int i = 0; i < y; i++) "])
    return f"  {head}{place()} {random.choice(['=', '+='])} {value(random.randint(1, 2))};\n"


def function(name, body):
    return f"""int {name}(int x, int y) {{
  int v = x, m[2][2] = {{{{x, y}}, {{y, 3}}}}, *p = m[1];
  struct pair s = {{y, {{x, 2}}}}, *q = &s;
{body}  return v + m[0][0] + p[0] + p[1] + s.first + s.rest[0] + s.rest[1];
}}
"""


texts, calls, repaired = [], [], 0
for seed in range(int(os.environ.get("TENON_RUNS") or 3)):
    random.seed(seed)
    body = statement() + statement() + "  v += y;\n"
    site = random.choice(list(re.finditer("|".join(map(re.escape, SLIPS)), body)))
    source = work / f"{seed}.c"
    slipped = body[: site.start()] + SLIPS[site[0]] + body[site.end() :]
    source.write_text(HEAD + function("f", slipped) + function("wanted", body) + MAIN)
    run = subprocess.run([tenon, "repair", source, "--no-mutate=main", "--max-size=1", "--format=json"], capture_output=True, text=True)
    assert run.returncode == 0, (source, run.stdout, run.stderr)
    repairs = json.loads(run.stdout)["results"][0]["repairs"]
    repaired += bool(repairs)
    for number, repair in enumerate(repairs):
        text = subprocess.check_output(["patch", "-s", "-o", "-", source], input=repair["diff"], text=True)
        texts.append(re.sub(r"\b(f|wanted|pair|TWICE)\b", rf"\1_{seed}_{number}", text.replace(MAIN, "")))
        calls.append(f"assert(f_{seed}_{number}(i / 4, i % 4) == wanted_{seed}_{number}(i / 4, i % 4));\n")
assert repaired
(work / "all.c").write_text(f"#include <assert.h>\n{''.join(texts)}int main(void) {{ for (int i = 0; i < 16; i++) {{\n{''.join(calls)}}} }}\n")
subprocess.run(["cc", "-w", "-fsanitize=address,undefined", "-fno-sanitize-recover=all", "all.c", "-o", "all"], cwd=work, check=True)
subprocess.run([work / "all"], env={"ASAN_OPTIONS": "detect_leaks=0"}, check=True, timeout=60)
print(f"{len(calls)} repairs of {repaired} programs are right when they are compiled")
