"""Runs a command of tenon and the same call of the library on each file, and prints where they differ.

usage: compare.py check|repair [NAME=VALUE...] FILE...
"""

import json
import subprocess
import sys


def answer(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    document = json.loads(done.stdout)
    document.pop("run")
    return done.returncode, document, done.stderr


command, *words = sys.argv[1:]
options = [word for word in words if "=" in word]
files = [word for word in words if "=" not in word]
for file in files:
    *wanted, _ = answer("tenon", command, file, "--format=json", *("--" + option for option in options))
    *got, printed = answer("tenon-client", command, file, "print=json", *options)
    if got != wanted or printed:
        sys.exit(f"{file}: the command says\n{wanted}\nand the library\n{got}\n{printed}")
print(f"{len(files)} agree")
