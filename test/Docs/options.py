"""The manual has every command and option that `--help` lists, with all of its values, and no others.

usage: options.py ROOT

The paragraph that begins with `Options:` under `## tenon COMMAND` in docs/manual.md is compared with
`tenon COMMAND --help`; the one under `### Options of all commands` counts for each, and the one about the
commands that answer goals for those that it names. It lists `--name` or `--name=a|b`.
"""

import pathlib
import re
import subprocess
import sys

COMMON = "Options of all commands"
ASKING = "Options of the commands that answer goals"
# What LLVM adds to the options of every program.
GENERAL = ("--help", "--help-list", "--version")


def help_of(words):
    done = subprocess.run([*words, "--help"], text=True, stdout=subprocess.PIPE, check=True)
    return done.stdout


def commands():
    """The commands that `tenon --help` lists."""
    part = re.search(r"SUBCOMMANDS:\n(.*?)\n *Type ", help_of(["tenon"]), re.DOTALL)[1]
    return re.findall(r"^ +(\S+) +- ", part, re.MULTILINE)


def options_of(text):
    """Names, with dashes, and their values where the help lists them."""
    found, current = {}, None
    for line in text.splitlines():
        option = re.match(r"^ +(--?[A-Za-z][\w-]*)[ =<].*?- ", line)
        value = re.match(r"^ +=(\S+) ", line)
        if option:
            current = found.setdefault(option[1], set())
        elif value and current is not None:
            current.add(value[1])
    return {name: values for name, values in found.items() if name not in GENERAL}


def sections(text):
    """(title of a heading of level 2, or COMMON, what is below it)."""
    result = {}
    for part in re.split(r"^(?=## |### Options of )", text, flags=re.MULTILINE)[1:]:
        heading, _, rest = part.partition("\n")
        title = heading.lstrip("# ")
        if title in (COMMON, ASKING):
            rest = re.split(r"^###? ", rest, flags=re.MULTILINE)[0]
        result[title] = rest
    return result


def documented_in(text):
    """The options that a section lists, each with its values."""
    lists = "".join(part for part in text.split("\n\n") if part.lstrip().startswith("Options:"))
    options = re.findall(r"`(--?[A-Za-z][\w-]*)(?:=([^`]+))?`", lists)
    return {name: set(values.split("|")) - {""} for name, values in options}


def main():
    root = pathlib.Path(sys.argv[1])
    parts = sections((root / "docs/manual.md").read_text())
    problems = []
    names = commands()
    shown = {title.split()[1] for title in parts if title.startswith("tenon ")}
    problems += [f"the manual has no section '## tenon {name}'" for name in names if name not in shown]
    problems += [f"the manual has a section about 'tenon {name}', which is no command" for name in shown - set(names)]
    common = documented_in(parts[COMMON])
    for name in [name for name in names if name in shown] + ["tenon-opt"]:
        title = name if name == "tenon-opt" else f"tenon {name}"
        listed, own = options_of(help_of(title.split())), documented_in(parts[title])
        if f"`{name}`" in parts[ASKING]:
            own = documented_in(parts[ASKING]) | own
        if not listed:
            problems.append(f"'{title} --help' lists no options that could be read")
        for option, values in listed.items():
            if option not in own and option not in common:
                problems.append(f"{title}: the manual does not have {option}")
                continue
            said = own[option] if option in own else common[option]
            problems += [f"{title}: the manual does not have {option}={value}" for value in sorted(values - said)]
            problems += [f"{title}: there is no {option}={value}" for value in sorted(said - values)]
        problems += [f"{title}: the program does not have {option}" for option in own if option not in listed]
        if name != "tenon-opt":
            problems += [f"{title}: not all commands have {option}" for option in common if option not in listed]
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
