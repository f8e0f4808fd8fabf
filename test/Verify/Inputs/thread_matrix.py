"""Runs every proof by parts and every export on models with spawned threads, and reads each emitted file back.

    thread_matrix.py TENON [--times] MODEL...

A model has one invariant and `check Main;`. Its bug is behind the constant Bug, or in a file whose name ends in _bad.
The direct search says what is right. Nine in ten combinations have to give that, and the others have to decline for a
reason that is true. With --times, it lists the combinations that took more than two seconds.
"""

import json
import re
import shutil
import subprocess
import sys
import tempfile
import time
from functools import partial
from pathlib import Path
from xml.etree import ElementTree

RULES = ["asym-learn", "asym-sat", "symmetric", "circular", "nway", "simulation"]
EXPORTS = ["fsp", "aut", "dot", "hoa", "json", "svg", "promela"]
GENERATED_NAME = re.compile(r"_(runs|for|ended|started|turn)\d*(_|\b)|\bprobe\[")


class Declined(Exception):
    pass


def tenon(*arguments, codes=(0,)):
    done = subprocess.run([sys.argv[1], *map(str, arguments), "--jobs=1"], capture_output=True, text=True)
    done.text = done.stdout + done.stderr
    assert done.returncode in codes, f"{arguments} gave {done.returncode}:\n{done.text[:3000]}"
    assert not GENERATED_NAME.search(done.text), f"{arguments} shows a generated name:\n{done.text[:3000]}"
    return done


class Model:
    def __init__(self, name, text, has_bug, folder):
        self.name, self.text, self.has_bug = name, text, has_bug
        self.file, self.emitted = folder / "model.fsp", folder / "emitted.fsp"
        self.file.write_text(text)
        self.thread = re.findall(r"spawn (\w+)", text)[-1]
        self.invariant = re.search(r"invariant (\w+)", text)[1]
        self.code = (1,) if has_bug else (0,)
        tenon("verify", self.file, "--property", self.invariant, "--method=direct", codes=self.code)

    def read_emitted(self):
        text = self.emitted.read_text()
        assert not GENERATED_NAME.search(text), text[:3000]
        return text

    def is_endless(self):
        ask = ["--property=deadlockfree", "--method=direct", "--max-states=50000"]
        done = tenon("verify", self.file, *ask, codes=(0, 1, 3))
        return done.returncode == 3 or "has too many values" in done.stdout  # A prover has answered instead.


def rule(name, model):
    done = tenon("verify", model.file, "--method", name, "--emit-assumption", model.emitted, codes=(*model.code, 2))
    if done.returncode == 2:
        assert "cannot be divided" in done.text and "shared list" in model.text, done.text
        raise Declined("a thread that holds the copy of a shared list is too large by itself")
    assert model.emitted.exists() != model.has_bug
    if not model.has_bug:
        model.read_emitted()
        tenon("verify", model.file, "--assumption", model.emitted)


def interface(model):
    ask = ["interface", model.file, "--component", model.thread, "--property", model.invariant]
    done = tenon(*ask, "-o", model.emitted, codes=(0, *model.code))
    if done.returncode == 0:
        assert ("does not keep to it" in model.read_emitted()) <= model.has_bug
        tenon(*ask, "--given", model.emitted)


def removal(model):
    ask = ["repair", model.file, "--component", model.thread, "--method=approximate"]
    tenon(*ask, "--emit-source", model.emitted)
    assert (model.read_emitted() != model.text) == model.has_bug
    tenon("verify", model.emitted, "--property", model.invariant, "--method=direct")


def contracts(model):
    done = tenon("verify", model.file, "--emit-contracts", model.emitted, codes=(1,) if model.has_bug else (0, 2))
    assert model.emitted.exists() == (done.returncode == 0)
    if done.returncode == 2:
        raise Declined(re.search("the short clauses that were tried do not prove it|longer than the model", done.text)[0])
    if not model.has_bug:
        assert len(model.read_emitted()) < len(model.text)
        model.emitted.write_text(model.text + model.read_emitted())
        # A contract that does not limit an `int` proves the goal, but cannot be decided for all values itself.
        codes = (3,) if "as a goal by itself it is unknown" in done.text else (0,)
        proof = tenon("verify", model.emitted, "--method=contracts", codes=codes)
        assert re.search(r"holds +by contracts, in [2-9] premises", proof.text)
        tenon("check", model.emitted, "--strict", codes=codes)


def export(form, model):
    file = model.emitted.with_suffix("." + form)
    done = tenon("lts", model.file, "Main", "--emit", form, "-o", file, codes=(0, 2, 3))
    if done.returncode != 0:
        assert "keeps finding new ones" in done.text and model.is_endless(), done.text
        raise Declined("a number grows without end")
    if form == "json":
        assert json.loads(file.read_text())
    elif form == "svg":
        assert len(ElementTree.parse(file).getroot()) > 0
    elif form == "promela":
        assert "proctype" in file.read_text() and not GENERATED_NAME.search(file.read_text())
        if shutil.which("spin"):
            subprocess.run(["spin", "-a", file.name], cwd=file.parent, check=True, capture_output=True)
    else:
        fails = tenon("verify", model.file, "--property=errorfree", codes=(0, 1)).returncode == 1
        assert bool(re.search(r"safety.* violated", tenon("check", file, codes=(0, 1)).text)) == fails


FEATURES = {
    **{name: partial(rule, name) for name in RULES},
    "interface": interface,
    "removal": removal,
    "contracts": contracts,
    **{form: partial(export, form) for form in EXPORTS},
}


def versions(paths):
    for path in map(Path, paths):
        text = path.read_text()
        yield path.stem, text, path.stem.endswith("_bad")
        if "Bug = 0" in text:
            yield path.stem + "_bad", text.replace("Bug = 0", "Bug = 1"), True


def main():
    right = declined = wrong = 0
    for version in versions(argument for argument in sys.argv[2:] if argument != "--times"):
        with tempfile.TemporaryDirectory() as folder:
            model = Model(*version, Path(folder))
            for name, feature in FEATURES.items():
                model.emitted.unlink(missing_ok=True)
                start = time.monotonic()
                try:
                    feature(model)
                    right += 1
                except Declined as reason:
                    print(f"{model.name}: {name} declines: {reason}", flush=True)
                    declined += 1
                except AssertionError as failure:
                    print(f"{model.name}: {name} fails: {failure}", flush=True)
                    wrong += 1
                if "--times" in sys.argv and time.monotonic() - start > 2:
                    print(f"{model.name}: {name} takes {time.monotonic() - start:.1f} s", flush=True)
    print(f"{right} right, {declined} declined, {wrong} wrong")
    return 0 if wrong == 0 and right > 0 and right >= 9 * declined else 1


sys.exit(main())
