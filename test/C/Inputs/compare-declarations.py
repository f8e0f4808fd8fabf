"""Compares `tenon check` with GCC on random declarations in nested scopes.

A few names serve in turn as variables, parameters, types, constants, tags and members. A program shows the value, size
and sign of what they mean in many places. Tenon must prove that it shows what the compiled program prints.
TENON_RUNS is the number of programs.
Usage: compare-declarations.py FOLDER [FIRST-SEED]
"""
import collections
import contextlib
import os
import pathlib
import random
import subprocess
import sys
from collections.abc import Iterator

NAMES = ["a", "b", "c", "d", "e"]
NUMBERS = ["char", "unsigned char", "short", "int", "unsigned", "long", "unsigned long", "_Bool"]
WIDE = ["0x80000000", "2147483648", "0xfffffff0u", "1L << 40", "-2147483659"]
SHOW = "#define SHOW(e) show(e), show(sizeof(e)), show((e) * 0 - 1 < 0)\n"


class Generator:
    """Writes a valid program from left to right, and tracks what each name means."""

    def __init__(self, seed: int) -> None:
        self.chance = random.Random(seed)
        self.names: collections.ChainMap[str, str] = collections.ChainMap()
        self.tags: collections.ChainMap[str, str] = collections.ChainMap()
        self.linked: list[str] = []
        self.count = 0

    @contextlib.contextmanager
    def scope(self) -> Iterator[None]:
        self.names, self.tags = self.names.new_child(), self.tags.new_child()
        yield
        self.names, self.tags = self.names.parents, self.tags.parents

    def fresh(self, table: collections.ChainMap[str, str]) -> str:
        self.count += 1
        free = [name for name in NAMES if table.maps[0].get(name) in (None, "incomplete")]
        return self.chance.choice(free or [f"n{self.count}"])

    def declare(self, kind: str) -> str:
        name = self.fresh(self.names)
        self.names[name] = kind
        return name

    def named(self, *kinds: str) -> list[str]:
        return [name for name, kind in self.names.items() if kind in kinds]

    def tagged(self, kind: str) -> list[str]:
        return [f"{kind} {tag}" for tag, known in self.tags.items() if known == kind]

    def length(self) -> str:
        sized = self.named("number", "object", "number type", "object type") + self.tagged("struct")
        return self.chance.choice([str(self.chance.randint(1, 5))] + [f"sizeof({name}) % 7 + 1" for name in sized] +
                                  [f"({name} & 3) + 1" for name in self.named("constant")])

    def enumeration(self) -> str:
        tag = self.chance.choice(["", self.fresh(self.tags)])
        if tag in self.tags.maps[0]:
            tag = ""
        if tag:
            self.tags[tag] = "open"
        # Since version 13, GCC widens the small constants beside a wide one. So those get no name that is used.
        is_wide = self.chance.random() < 0.3
        items = [f"small{self.count} = {self.chance.randint(-1, 1)}"] if is_wide else []
        for position in range(self.chance.randint(1, 2)):
            value = self.chance.choice(WIDE if is_wide else [self.length(), self.length(), "-2", "3L", "4u"])
            is_given = position == 0 or self.chance.random() < 0.5
            items.append(self.declare("constant") + (f" = {value}" if is_given else ""))
        if tag:
            self.tags[tag] = "enum"
        return f"enum {tag} {{ {', '.join(items)} }}"

    def structure(self) -> str:
        tag = self.fresh(self.tags)
        self.tags[tag] = "open"
        members = [f"{self.type()[0]} {name}[{self.length()}];" for name in self.chance.sample(NAMES, 2)]
        self.tags[tag] = "struct"
        return f"struct {tag} {{ {' '.join(members)} {self.chance.choice(['', f'struct {tag} *next;'])} }}"

    def number_type(self) -> str:
        return self.chance.choice(self.chance.sample(NUMBERS, 2) + self.named("number type") + self.tagged("enum"))

    def type(self) -> tuple[str, str]:
        roll, objects = self.chance.random(), self.named("object type") + self.tagged("struct")
        if roll < 0.15 and list(self.tags.values()).count("open") < 2:
            return self.structure(), "object"
        if roll < 0.3 and objects:
            return self.chance.choice(objects), "object"
        return self.enumeration() if roll < 0.45 else self.number_type(), "number"

    def forward(self) -> str:
        """A pointer gets its struct only later, although an outer scope may have the same tag."""
        tag = self.fresh(self.tags)
        self.tags[tag] = "incomplete"
        text = f"struct {tag}; struct {tag} *{self.declare('pointer')}; struct {tag} {{ char x[{self.length()}]; }};"
        self.tags[tag] = "struct"
        return text

    def declaration(self) -> str:
        roll = self.chance.random()
        if roll < 0.3:
            return self.chance.choice([self.structure, self.enumeration])() + ";" if roll < 0.2 else self.forward()
        if roll < 0.4 and (hidden := [name for name in self.linked if name not in self.names.maps[0]]):
            self.names[hidden[0]] = "number"
            return f"extern int {hidden[0]};"
        storage, (base, kind), items = self.chance.choice(["", "", "static", "typedef", "typedef"]), self.type(), []
        for _ in range(self.chance.randint(1, 2)):
            suffix = self.chance.choice(["", f"[{self.length()}]"])
            own = "object" if suffix else kind
            name = self.declare(own + " type" * (storage == "typedef"))
            value = f" = -({self.length()})" if self.names[name] == "number" else ""
            items.append(self.chance.choice([name, name, f"({name})"]) + suffix + value)
        return f"{storage} {base} {', '.join(items)};"

    def probe(self) -> str:
        probes = [f"SHOW({name})" for name in self.named("number", "constant")]
        probes += [f"SHOW(({name}) - 1)" for name in self.named("number type") + self.tagged("enum")]
        probes += [f"show(sizeof({name}))" for name in self.named("object", "object type") + self.tagged("struct")]
        probes += [f"show(sizeof *{name})" for name in self.named("pointer")]
        return ", ".join(self.chance.sample(probes, min(3, len(probes)))) + ";"

    def items(self, depth: int) -> str:
        return "".join(f"\n{self.statement(depth, 1) if depth and self.chance.random() < 0.5 else self.declaration()}"
                       f"\n{self.probe()}" for _ in range(self.chance.randint(1, 3)))

    def statement(self, depth: int, first_form: int = 0) -> str:
        """Form 0 is a scope only within another statement, so a block leaves it out."""
        with self.scope():
            form = self.chance.randrange(first_form, 7) if depth else 0
            if form == 0:
                return f"show(sizeof({self.type()[0]}));"
            if form == 1:
                base, name = self.chance.choice(["int", "long"]), self.declare("number")
                return f"for ({base} {name} = 0; {name} < 2; {name}++) {self.statement(depth - 1)}"
            if form == 2:
                return f"if (sizeof({self.type()[0]}) & 4) {self.statement(depth - 1)} else {self.probe()}"
            if form == 3:
                return f"switch (2) {{ {self.enumeration()}; case {self.length()}: show(1); default: {self.probe()} }}"
            if form == 4:
                return f"do {self.statement(depth - 1)} while (show({self.length()}), 0);"
            return f"{{ {self.items(depth - 1)} }}"

    def program(self) -> str:
        self.linked = [self.declare("number")]
        text = f"int {self.linked[0]} = 77;\n"
        for number in range(3):
            text += self.declaration() + "\n"
            with self.scope():
                head = f"void f{number}({self.number_type()} {self.declare('number')})"
                text += f"{head};\n{head} {{ {self.items(3)} }}\n"
        return SHOW + text + "void run(void) { f0(-1); f1(300); f2(2); }\n"


def agrees(seed: int) -> bool:
    program = Generator(seed).program()
    compiled = '#include <stdio.h>\nvoid show(unsigned long n) { printf("%luu,", n); }\n'
    subprocess.run("gcc -std=c11 -w -xc - -o compiled".split(), input=compiled + program + "int main(void) { run(); }",
                   text=True, check=True)
    shown = subprocess.check_output("./compiled", text=True)
    path = pathlib.Path(f"declarations{seed}.c")
    path.write_text(f"unsigned long wanted[] = {{{shown} 0}}, shown;\n"
                    "void show(unsigned long n) { assert(n == wanted[shown++]); }\n"
                    f"{program}int main(void) {{ run(); assert(shown == {shown.count(',')}); }}\n")
    run = subprocess.run(["tenon", "check", path], capture_output=True, text=True)
    if run.returncode:
        print(path, (run.stderr + run.stdout).partition("\n")[0], flush=True)
    return run.returncode == 0


def main() -> bool:
    os.makedirs(sys.argv[1], exist_ok=True)
    os.chdir(sys.argv[1])
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    wrong = sum(not agrees(seed) for seed in range(first, first + int(os.environ.get("TENON_RUNS", 30))))
    print("differences:", wrong)
    return wrong > 0


if __name__ == "__main__":
    sys.exit(main())
