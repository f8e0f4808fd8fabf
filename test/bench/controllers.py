"""Whole runs of `tenon synthesize` on plants of a million states, with certificate and printing.

usage: controllers.py TENON [OPTION...]    -DN=5 makes the plants ten times smaller.
"""

import os
import pathlib
import re
import subprocess
import sys

model = pathlib.Path(__file__).parent / "Inputs/workshop.fsp"
print(f"{'game':16} {'CPU s':>6} {'MiB':>6} {'MB printed':>10}")
for name in re.findall(r"^controller \|\|(\w+)", model.read_text(), re.MULTILINE):
    run = subprocess.Popen([sys.argv[1], "synthesize", model, name, "--timeout=120", *sys.argv[2:]],
                           stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    verdict = run.stdout.readline().decode().strip().split("  ")[-1].strip()
    size = sum(map(len, iter(lambda: run.stdout.read(1 << 20), b"")))
    _, status, usage = os.wait4(run.pid, 0)
    print(f"{name:16} {usage.ru_utime + usage.ru_stime:6.2f} {usage.ru_maxrss >> 10:6} {size / 1e6:10.0f}  {verdict}", flush=True)
    if os.waitstatus_to_exitcode(status) != name.endswith("Lost"):
        sys.exit(f"{name} has the wrong exit code")
