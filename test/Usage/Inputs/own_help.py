"""Compares the help of each command with what the command does with its options."""

import re
import subprocess


def help_of(command: str) -> str:
    return subprocess.check_output(["tenon", command, "--help"], text=True)


def options_of(command: str) -> dict[str, str]:
    """The text of each option, with its values, on one line."""
    rows = re.findall(r"^  (--[A-Za-z-]+|-[A-Za-z])(.*(?:\n   .*)*)", help_of(command), re.M)
    return {name: " ".join(text.split()) for name, text in rows}


CALLS = {"check": "m.fsp", "test": "m.fsp", "verify": "m.fsp", "repair": "m.fsp", "lts": "m.fsp A", "compare": "m.fsp A A",
         "animate": "m.fsp", "view": "m.fsp", "follow": "m.fsp empty.jsonl", "grade": "m.fsp m.fsp", "fmt": "--check m.fsp",
         "lsp": "", "guide": "", "help": "", "completion": "bash", "man": ""}
COMMON = {"--quiet": "", "--verbose": "", "--timeout": "=600", "--max-memory": "=4", "--max-states": "=99", "--jobs": "=1",
          "--compat": "=ltsa", "-D": "N=1"}
open("m.fsp", "w").write("const N = 1\nA = (a -> A).\nproperty P = (a -> P).\ncheck A satisfies P;\n")
open("empty.jsonl", "w").close()
for command, arguments in CALLS.items():
    def stderr_of(*options):
        call = ["tenon", command, *arguments.split(), *options]
        return subprocess.run(call, input="", capture_output=True, text=True).stderr

    shown = options_of(command)
    # A command accepts exactly the options that its help shows.
    said = stderr_of(*(name + value for name, value in COMMON.items() if name in shown))
    assert "tenon help COMMAND" not in said and "Unknown" not in said and "has no effect" not in said, (command, said)
    for name in COMMON.keys() - shown.keys():
        assert f"{command} has no option {name}; it is for" in stderr_of(name + COMMON[name]), (command, name)
    for value in "json", "sarif", "csv", "markdown":
        refusal = f"--format={value} is for" if "--format" in shown else "has no option --format"
        is_refused = refusal in stderr_of(f"--format={value}")
        assert is_refused != (value in shown.get("--format", "")), (command, value)

# No option speaks of another command.
commands = re.findall(r"^  ([a-z]+) ", help_of("--help"), re.M)
for command in commands:
    for name, text in options_of(command).items():
        others = "|".join(other for other in commands if other != command)
        assert not re.search(rf"\b(in|for|tenon) ({others})\b", text), (command, name, text)
assert "mutation" not in help_of("follow") and "accepted log" in options_of("follow")["--explain"]
for command, default in ("check", "no limit"), ("test", "60"), ("grade", "10"), ("lsp", "60"):
    assert f"(default: {default})" in options_of(command)["--timeout"], command
