"""Models of MTSA get the answers of their facts.tsv, each with a certificate.

usage: controllers.py TENON FOLDER
"""

import csv
import pathlib
import subprocess
import sys

folder = pathlib.Path(sys.argv[2])
rows = list(csv.DictReader((folder / "facts.tsv").read_text().splitlines(), delimiter="\t"))
wrong = 0
for row in rows:
    call = [sys.argv[1], "synthesize", folder / row["file"], row["composition"], *(row["tenon_option"] or "").split()]
    run = subprocess.run(call, capture_output=True, text=True, errors="replace", timeout=60)
    if run.returncode != (row["controller"] == "no") or "; certified" not in run.stdout:
        wrong += 1
        print(f"{row['file']}: {row['controller']}, but exit code {run.returncode}\n{run.stdout[:300]}{run.stderr[:1000]}")
print(f"{len(rows)} models, {wrong} wrong")
sys.exit(wrong != 0 or not rows)
