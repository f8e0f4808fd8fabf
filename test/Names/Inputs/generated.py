"""Looks for names that lowering has invented in what Tenon shows to people.

usage: generated.py TENON [--pages FOLDER] [--repairs] MODEL...

JSON keeps the invented names of variables, components and locations. So a name is generated if the JSON of `tenon view`
has it and the model's text does not. A word with an underscore that the text lacks counts too, because some systems,
such as that of a search for races, are not in the JSON.
"""

import argparse
import json
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).parent
WORD = re.compile(r"[A-Za-z_]\w*")
# Lowering also calls locations so, but these are words of the language, or stand on buttons and begin sentences.
PLAIN_WORDS = {"END", "ERROR", "STOP", "Choose", "End", "Next", "Start", "Step"}
LIMIT = "--max-states=2000"


def run(tenon, *arguments, script=""):
    done = subprocess.run([tenon, *map(str, arguments)], input=script, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1, 2, 3):
        sys.exit(f"tenon {arguments} has ended with {done.returncode}:\n{done.stderr}")
    return done


def internal_names(data):
    """The names of all locations, and those of all variables."""
    # The states of a process have numbers, which exports write as Q1.
    locations = {name for automaton in data.get("automata", []) for name in automaton.get("names", [])
                 if not re.fullmatch(r"Q\d+", name)}
    variables = set()
    for owner in data.get("systems", []) + data["runs"]:
        variables.update((owner.get("stepping") or {}).get("variables", []))
        for component in owner.get("components", []):
            variables.update(component.get("lane", {}).get("variables", []))
    return locations, variables


class Detector:
    def __init__(self, model, data):
        texts = [str(model), *(source["text"] for source in data["sources"])]
        if model.suffix == ".c":  # A patch is source text, and may declare a lock.
            texts += [patch["diff"] for goal in data.get("repairs", []) for patch in goal.get("repairs", [])]
        self.written = set(WORD.findall(" ".join(texts)))
        locations, variables = internal_names(data)
        self.words = {name for name in locations if WORD.fullmatch(name)} - self.written - PLAIN_WORDS
        # A column such as `jobs.length` ends in an English word, so it is only known together with its variable.
        self.columns = set()
        for variable in variables:
            parts = variable.split(".")
            self.columns.update(f"{outer}.{inner}" for outer, inner in zip(parts, parts[1:])
                                if WORD.fullmatch(inner) and inner not in self.written)

    def find(self, text):
        words = {word for word in WORD.findall(text)
                 if word in self.words or ("_" in word.strip("_") or re.match(r"_\w", word)) and word not in self.written}
        # A controller is a new model, whose text defines the names of its local processes.
        words -= set(re.findall(r"\b([A-Z]\w*_\w*) = \(", text)) - self.words
        return words | {column for column in self.columns if re.search(re.escape(column) + r"\b", text)}


def commands(model, data, with_repairs):
    """Each is a list of arguments, and what it reads from standard input."""
    yield ["check", model, LIMIT, "--jobs=1"], ""
    yield ["check", model, LIMIT, "--jobs=1", "--verbose"], ""
    yield ["verify", model, LIMIT, "--jobs=1", "--verbose"], ""
    for system in data.get("systems", [])[-1:]:
        yield ["lts", model, system["name"], LIMIT, "--emit=fsp"], ""
        yield ["animate", model, system["name"]], "state\n" + "random 3\nstate\n" * 10 + "trace\n"
    if with_repairs:
        yield ["repair", model, LIMIT, "--jobs=1"], ""


def report(where, text, detector):
    """Prints each generated name with a line that has it, and returns their number."""
    names = sorted(detector.find(text))
    for name in names:
        line = next(line for line in text.splitlines() if name in line)
        start = max(0, line.index(name) - 60)
        print(f"{where}: {name} in: {line[start:start + 150].strip()}")
    return len(names)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("tenon")
    parser.add_argument("models", nargs="+", type=pathlib.Path)
    parser.add_argument("--pages", type=pathlib.Path, help="read HTML reports in a browser instead, and keep them here")
    parser.add_argument("--repairs", action="store_true", help="also run `tenon repair`")
    options = parser.parse_args()

    found, texts, pages = 0, 0, {}
    for number, model in enumerate(options.models):
        data = json.loads(run(options.tenon, "view", model, LIMIT, "--format=json").stdout)
        detector = Detector(model, data)
        if options.pages:
            page = options.pages / f"{number}-{model.stem}.html"
            run(options.tenon, "view", model, LIMIT, "-o", page)
            pages[str(page)] = detector
            continue
        for arguments, script in commands(model, data, options.repairs):
            done = run(options.tenon, *arguments, script=script)
            texts += 1
            found += report(" ".join(map(str, arguments)), done.stdout + done.stderr, detector)
    if pages:
        views = subprocess.run(["node", HERE / "shown.mjs", *pages], stdout=subprocess.PIPE, text=True, check=True)
        for page, route, text in map(json.loads, views.stdout.splitlines()):
            texts += 1
            found += report(page + route, text, pages[page])
    print(f"{found} generated names in {texts} texts")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
