"""verdicts.py TENON FOLDER FILE [OPTION...]: checks each program of a file with the options, and compares its report.

A program follows a line `//--- name: safety race deadlock [options]` with its verdicts, or with `refused` for exactly one
error. The fourth verdict, on stuck threads, may be left out if it holds, or if it is unknown beside another flaw. Each
line of a program that begins with `//> ` has a text that the report must have, and each with `//! ` one that it must not
have. A program that includes a header itself gets no others.
"""

import pathlib
import re
import subprocess
import sys

HEADERS = "assert errno pthread semaphore stdatomic stdio stdlib string unistd".split()
HEAD = "".join(f"#include <{name}.h>\n" for name in HEADERS) + (
    "#define BOTH(f, g) { pthread_t one, two; pthread_create(&one, 0, f, 0); pthread_create(&two, 0, g, 0);"
    " pthread_join(one, 0); pthread_join(two, 0); }\n"
    "#define LOCKED(s) { pthread_mutex_lock(&m); s; pthread_mutex_unlock(&m); }\n"
    "pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;\n"
)

tenon, folder, listing = sys.argv[1], pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3])
folder.mkdir(exist_ok=True)
programs = re.findall(r"(?ms)^//--- (\S+): ([a-z ]+)([^\n]*)\n(.*?)(?=^//---|\Z)", listing.read_text())
failures = 0
for name, wanted, options, text in programs:
    (folder / name).write_text(text if name.endswith(".i") or "#include" in text else HEAD + text)
    done = subprocess.run([tenon, "check", name, *options.split(), *sys.argv[4:]], cwd=folder,
                          capture_output=True, text=True)
    report = done.stderr + done.stdout
    verdicts = re.findall(r"(?m)^main  .*?  (holds|violated|unknown)", report) or ["refused"] * report.count("error:")
    if len(verdicts) == 4 and len(wanted.split()) == 3:
        if verdicts[3] == "holds" or (verdicts[3] == "unknown" and verdicts[:3] != ["holds"] * 3):
            verdicts.pop()
    parts = re.findall(r"(?m)^//([>!]) (.*)", text)
    if verdicts != wanted.split() or any((part in report) != (sign == ">") for sign, part in parts):
        print(f"{name} should be {wanted}:\n{report[:2500]}")
        failures += 1
sys.exit(failures > 0 or not programs)
