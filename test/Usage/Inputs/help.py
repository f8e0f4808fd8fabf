"""Checks the form of each command's help, and runs its example in the current folder, a copy of the examples."""

import pathlib
import re
import shutil
import subprocess


def output_of(*words: str) -> str:
    return subprocess.check_output(["tenon", *words], text=True)


pathlib.Path("submissions").mkdir()
shutil.copy("exercise.fsp", "submissions/ada.fsp")
pathlib.Path("server.jsonl").write_text('{"who": 1, "action": "ask"}\n')
pathlib.Path("adapter").write_text("#!/bin/sh\nexit 1\n")
pathlib.Path("adapter").chmod(0o755)
commands = re.findall(r"^  ([a-z]+) ", output_of("help"), re.M)
assert "check" in commands, commands
for command in commands:
    text = output_of("help", command)
    assert text == output_of(command, "--help"), command
    assert all(len(line) <= 80 for line in text.splitlines()), text
    summary, calls, *_, codes = text.split("\n\n")
    assert summary.endswith(".") and codes.startswith("Exit codes:\n  0  "), text
    assert calls.startswith(f"Example: tenon {command} "), text
    done = subprocess.run(calls.splitlines()[0].split()[1:], input="", capture_output=True, text=True)
    # No editor shuts the server down here, and the adapter dies.
    assert done.returncode == (1 if command in ("lsp", "drive") else 0), done
