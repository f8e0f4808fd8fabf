"""Tests that what holds "in every environment" also holds beside random partners.

Usage: random_partners.py TENON FIRST_SEED COUNT

The subject Y has assertions and perhaps a property. Its partners cannot fail, so an ERROR of the whole system S is one
of Y. The partners meet Y through channels, buffers, operations, relabellings and `spawn`.
"""

import collections
import json
import pathlib
import random
import subprocess
import sys
import tempfile

CHANNELS = ["f", "g", "h"]
EXIT_CODES = (0, 1, 2, 3)


class RandomModel:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.kind = self.random.choice(["plain", "buffer", "buffer", "operation"])
        self.lines = []
        self.labels = []  # Those of the subject.

    def chance(self, probability):
        return self.random.random() < probability

    def declare(self):
        if self.kind == "operation":
            self.lines += [f"operation void {name}(0..1);" for name in CHANNELS]
        else:
            capacity = f" buffer {self.random.randint(1, 2)}" if self.kind == "buffer" else ""
            self.lines.append(f"channel {', '.join(CHANNELS)} : 0..1{capacity};")

    def channel(self):
        return self.random.choices(CHANNELS, weights=[5, 3, 1])[0]

    def label(self):
        suffixes = {"plain": ["", "", "", "[1]"], "buffer": ["", "", "", ".out", ".out", ".clear"], "operation": [""]}
        if self.chance(0.15):
            return self.random.choice(["a", "b"])
        return self.channel() + self.random.choice(suffixes[self.kind])

    def statement(self, is_own, offered):
        """The subject sends only 0, and may insist on receiving nothing else."""
        name = self.channel()
        value = 0 if is_own else 1
        test = " assert(x == 0);" if is_own and self.chance(0.5) else ""
        if self.chance(0.3):
            label = self.random.choice(["a", "b"] + ([f"{name}.clear"] * 2 if self.kind == "buffer" else []))
            text = f"step {label} {{}}" if label in ("a", "b") and self.chance(0.3) else f"{label};"
        elif self.chance(0.5) or name in offered:
            label = name
            text = f"{name}({value});" if self.kind == "operation" else f"{name}!{value};"
        elif self.kind == "operation":
            label = name
            offered[name] = f"operation void {name}(0..1 v) {{ x = v;{test} }}"
            text = ""
        else:
            label = f"{name}.out" if self.kind == "buffer" else name
            text = f"{name}?x;{test}"
        if is_own:
            self.labels.append(label)
        return text

    def component(self, name, is_own, start=""):
        offered = {}
        body = [self.statement(is_own, offered) for _ in range(self.random.randint(1, 3))]
        body = [text for text in body if text[:1] not in offered]
        self.lines.append(f"component {name} {{ 0..1 x = 0; {' '.join([*offered.values(), start, *body])} }}")
        return name

    def process(self, name, is_own):
        label = self.random.choice(self.labels) if is_own and self.labels else self.label()
        forms = [f"{name} = ({label} -> {name})."]
        if is_own:
            self.labels.append(label)
            forms += [f"{name} = ({label} -> {label} -> ERROR).", f"property {name} = ({label} -> STOP)."]
        self.lines.append(self.random.choice(forms))
        return name

    def relabelled(self, text, probability):
        if not self.chance(probability):
            return text
        pairs = [f"{self.label()}/{self.label()}" for _ in range(self.random.randint(1, 2))]
        return f"{text}/{{{', '.join(pairs)}}}"

    def part(self, name, is_own):
        return self.process(name, is_own) if self.chance(0.2) else self.component(name, is_own)

    def subject(self):
        """Returns whether it can be spawned."""
        shape = self.random.choice(["single", "parent", "composite", "composite"])
        if shape == "composite":
            parts = [self.relabelled(self.part(f"A{i}", True), 0.2) for i in range(self.random.randint(1, 3))]
            hiding = self.random.choice(["", "", "", "", f"\\{{{self.label()}}}", f"@{{{self.label()}}}"])
            self.lines.append(f"||Y = ({' || '.join(parts)}){hiding}.")
        else:
            self.component("Y", True, f"spawn {self.component('A', True)};" if shape == "parent" else "")
        return shape != "composite"

    def whole(self, can_spawn, keeps_names):
        count = self.random.randint(1, 2)
        if can_spawn and self.chance(0.3):
            names = ["Y"] + [self.component(f"V{i}", False) for i in range(count)]
            self.component("S", False, " ".join(f"spawn {name};" for name in names))
            return
        parts = [self.relabelled(self.part(f"V{i}", False), 0.5) for i in range(count)]
        if keeps_names:
            parts.append("Y")
        else:
            parts.append(self.random.choice([self.relabelled("Y", 0.3)] * 4 + ["{p, q}::Y", "Y || Y"]))
        self.random.shuffle(parts)
        self.lines.append(f"||S = ({' || '.join(parts)}).")

    def build(self):
        """Returns the text, and the options of `interface`."""
        self.declare()
        can_spawn = self.subject()
        labels = list(dict.fromkeys(self.labels))
        is_watched = len(labels) > 1 and self.chance(0.5)
        # The plain actions of a thread get its name as a prefix.
        self.whole(can_spawn and not (is_watched and {"a", "b"} & set(labels)), keeps_names=is_watched)
        if is_watched:
            first, second = self.random.sample(labels, 2)
            bodies = [
                f"({first} -> {second} -> P)",
                f"({first} -> {second} -> STOP)",
                f"({first} -> Q), Q = ({{{first}, {second}}} -> Q)",
            ]
            self.lines.append(f"property P = {self.random.choice(bodies)}.")
        self.lines.append("check S satisfies P;" if is_watched else "check errorfree S;")
        return "\n".join(self.lines) + "\n", ["--property", "P"] if is_watched else []


def outcome(tenon, seed, path):
    text, options = RandomModel(seed).build()
    path.write_text(text)
    method = ["--method", "maymust"] if seed % 8 == 0 else []
    alone = subprocess.run(
        [tenon, "interface", path, "--component", "Y", *options, *method], capture_output=True, text=True, check=False
    )
    if alone.returncode not in EXIT_CODES:
        return "FAILED"
    if alone.returncode != 0 or "holds     in every environment" not in alone.stdout:
        return "declined" if "is used both within" in alone.stdout else "other"
    if "it does not cover a composition" in alone.stdout:
        return "declined"
    whole = subprocess.run([tenon, "check", path, "--format=json"], capture_output=True, text=True, check=False)
    if whole.returncode not in EXIT_CODES:
        return "FAILED"
    if whole.returncode == 2 or "nobody offers" in whole.stdout:  # Such a call fails in a partner too.
        return "other"
    verdict = json.loads(whole.stdout)["results"][0]["verdict"]
    return "FAILED" if verdict == "violated" else "confirmed"


def main():
    tenon, first, count = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
    outcomes = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, "model.fsp")
        for seed in range(first, first + count):
            result = outcome(tenon, seed, path)
            outcomes[result] += 1
            if result == "FAILED":
                print(f"FAILED: seed {seed}\n{path.read_text()}")
    print(f"{outcomes['confirmed']} confirmed, {outcomes['declined']} declined, {outcomes['FAILED']} failed")
    return 1 if outcomes["FAILED"] else 0


if __name__ == "__main__":
    sys.exit(main())
