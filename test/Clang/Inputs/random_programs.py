"""Composes random C and C++ programs from fragments, with one fault or none.

A fragment is a block of statements. If it has a line `---`, then the text above that line goes to file scope.

    <<< a ||| b ||| c >>>     `a` is correct, and `b` and `c` are faults that can take its place.
    @name                     A name at file scope, which no other fragment or program has.
    $T, $S, $W, $F            Any integer type, a signed one that is not promoted, one that is wider than a byte, and a
                              floating-point type. $MIN, $MAX and $BITS describe $S.
    $N, $I, $K                A size from 2 to 9, an index below it, and a number from 1 to 9.
    $TEXT                     A string literal with $N letters.
    $any(a, b, ...)           One of the arguments.
    $value(type, constant)    The constant, which may come from a variable or a function.
    $int(constant)            Short for $value(int, constant).
    $array(name, type, size)  Declares an array of zeros, or a pointer to one, in any kind of storage.
    $raw(name, type, size)    Does the same, but leaves the elements without a value.
    use(number)               Branches on the number.
    exit_status               A variable that `main` returns.

The headers follow from the names that a program uses. Since all names at file scope but `main` are unique, many
programs fit into one translation unit.
"""

import dataclasses
import random
import re
import string
import textwrap

import c_fragments
import cxx_fragments

SHARE_WITHOUT_FAULT = 0.15
SITE = re.compile(r"<<<(.*?)>>>", re.DOTALL)
MACRO = re.compile(r"\$(any|value|int|array|raw)\(")
CLASSES_WITH_OWN_HEADER = [
    "array", "deque", "list", "map", "mutex", "optional", "set", "string", "string_view", "thread", "unordered_map",
    "vector",
]
HEADERS = {
    "assert.h": r"\bassert\(",
    "limits.h": r"_(MIN|MAX)\b",
    "math.h": r"\b(NAN|INFINITY)\b",
    "pthread.h": r"\bpthread_",
    "stdbool.h": r"\bbool\b",
    "stdio.h": r"printf\(|\b(sscanf|puts|fputs|fwrite)\(",
    "stdlib.h": r"alloca?\(|\b(free|abort|exit|_Exit|qsort|atoi|strtol)\(|\bEXIT_",
    "string.h": r"\b(mem|str)[a-z]+\(",
    "new": r"\bnew \(|\boperator (new|delete)\b",
    "algorithm": r"std::(sort|copy|find|lower_bound)\(",
    "memory": r"std::(make_unique|make_shared|unique_ptr)\b",
    "utility": r"std::move\(",
} | {name: rf"std::{name}\b" for name in CLASSES_WITH_OWN_HEADER}


@dataclasses.dataclass(frozen=True)
class Kind:
    """A kind of program. Its fault is in one of `subjects`, and its other fragments are among `fillers`."""

    share: int
    suffix: str
    subjects: dict[str, str]
    fillers: dict[str, str]


C_FRAGMENTS = c_fragments.COMMON | c_fragments.ONLY_C
CXX_FRAGMENTS = c_fragments.COMMON | cxx_fragments.LANGUAGE
KINDS = [
    Kind(60, ".c", C_FRAGMENTS, C_FRAGMENTS),
    Kind(12, ".cpp", c_fragments.COMMON, CXX_FRAGMENTS),
    Kind(16, ".cpp", cxx_fragments.LANGUAGE, CXX_FRAGMENTS),
    # The headers of the C++ library take most of the time, both in Tenon and in the native build.
    Kind(12, ".cpp", cxx_fragments.LIBRARY, CXX_FRAGMENTS),
]


@dataclasses.dataclass(frozen=True)
class Fault:
    fragment: str
    site: int
    alternative: int


@dataclasses.dataclass(frozen=True)
class Program:
    seed: int
    suffix: str
    text: str
    fault: str | None

    @property
    def file_name(self) -> str:
        return f"program{self.seed}{self.suffix}"


def faults_of(fragments: dict[str, str]) -> list[Fault]:
    return [
        Fault(name, site, alternative)
        for name, text in fragments.items()
        for site, alternatives in enumerate(SITE.findall(text))
        for alternative in range(1, alternatives.count("|||") + 1)
    ]


def inject(fragment: str, fault: Fault | None) -> str:
    """Takes the correct alternative at each site but that of the fault."""
    parts = SITE.split(fragment)
    for site, alternatives in enumerate(parts[1::2]):
        chosen = fault.alternative if fault and fault.site == site else 0
        parts[2 * site + 1] = alternatives.split("|||")[chosen].strip()
    return "".join(parts)


def split_arguments(text: str) -> tuple[list[str], str]:
    """Splits the text behind an opening parenthesis into the arguments and what follows the closing one."""
    arguments, start, depth = [], 0, 0
    for position, character in enumerate(text):
        if depth == 0 and character in ",)":
            arguments.append(text[start:position].strip())
            start = position + 1
            if character == ")":
                return arguments, text[start:]
        else:
            depth += (character == "(") - (character == ")")
    raise ValueError(f"a parenthesis is not closed in: {text}")


def braced(head: str, body: str, tail: str = "") -> str:
    return f"{head} {{\n{textwrap.indent(body, '  ')}\n}}{tail}".lstrip()


class Composer:
    """Collects the definitions and the statements of one program."""

    def __init__(self, seed: int, chance: random.Random, is_cxx: bool):
        self.seed = seed
        self.chance = chance
        self.is_cxx = is_cxx
        self.name_count = 0
        self.definitions: list[str] = []
        self.statements: list[str] = []
        self.releases: list[str] = []

    def new_name(self, stem: str) -> str:
        self.name_count += 1
        return f"{stem}_{self.seed}_{self.name_count}"

    def parameters(self) -> dict[str, object]:
        choice = self.chance.choice
        size = self.chance.randint(2, 9)
        signed, prefix, bits = choice([("int", "INT", 32), ("long", "LONG", 64), ("long long", "LLONG", 64)])
        wide = ["short", "int", "unsigned", "long", "unsigned long"]
        return {
            "T": choice(["char", "unsigned char", *wide]),
            "W": choice(wide),
            "F": choice(["float", "double"]),
            "S": signed,
            "MIN": f"{prefix}_MIN",
            "MAX": f"{prefix}_MAX",
            "BITS": bits,
            "N": size,
            "I": self.chance.randrange(size),
            "K": self.chance.randint(1, 9),
            "TEXT": f'"{string.ascii_lowercase[:size]}"',
        }

    def value(self, type_: str, constant: str) -> str:
        name = self.new_name("value")
        definition, expression = self.chance.choice([
            ("", f"(({type_})({constant}))"),
            (f"static {type_} {name} = {constant};", name),
            (f"static const {type_} {name}[] = {{0, {constant}}};", f"{name}[1]"),
            (f"static struct {{ char tag; {type_} member; }} {name} = {{0, {constant}}};", f"{name}.member"),
            (f"static {type_} {name}({type_} same) {{ return same; }}", f"{name}({constant})"),
        ])
        self.definitions.append(definition)
        return expression

    def array(self, name: str, type_: str, size: str, is_zeroed: bool) -> str:
        owner = self.new_name("storage")
        pointer = f"{type_} *{name}"
        size_in_bytes = f"({size}) * sizeof({type_})"
        zeros = " = {0}" if is_zeroed else ""
        clear = f"; memset({name}, 0, {size_in_bytes})" if is_zeroed else ""
        record = f"struct {{ long before; {type_} items[{size}]; }} {owner}"
        free = f"free({name});"
        # Each way consists of a definition at file scope, the declaration, and the statement that releases the array.
        ways = [
            ("", f"{type_} {name}[{size}]{zeros}", ""),
            ("", f"{type_} {owner}[{size}]{zeros}; {pointer} = {owner}", ""),
            ("", f"{record}{zeros}; {pointer} = {owner}.items", ""),
            ("", f"{type_} {name}[$any({size}, $int({size}))]{clear}", ""),
            ("", f"{pointer} = ({type_} *)alloca({size_in_bytes}){clear}", ""),
            ("", f"{pointer} = ({type_} *)malloc({size_in_bytes}){clear}", free),
            ("", f"{pointer} = ({type_} *)realloc(malloc($any(1, 200)), {size_in_bytes}){clear}", free),
        ]
        if is_zeroed:
            ways += [
                ("", f"{pointer} = ({type_} *)calloc({size}, sizeof({type_}))", free),
                ("", f"static {type_} {name}[{size}]; memset({name}, 0, sizeof {name})", ""),
                (f"static {type_} {owner}[{size}];", f"{pointer} = {owner}{clear}", ""),
                (f"static {record};", f"{pointer} = {owner}.items{clear}", ""),
            ]
        if self.is_cxx:
            ways.append(("", f"{pointer} = new {type_}[{size}]{'()' if is_zeroed else ''}", f"delete[] {name};"))
        definition, declaration, release = self.chance.choice(ways)
        self.definitions.append(definition)
        self.releases.append(release)
        return declaration

    def expand_macros(self, text: str) -> str:
        while call := MACRO.search(text):
            arguments, rest = split_arguments(text[call.end() :])
            match call[1]:
                case "any":
                    expansion = self.chance.choice(arguments)
                case "value":
                    expansion = self.value(*map(self.expand_macros, arguments))
                case "int":
                    expansion = self.value("int", *map(self.expand_macros, arguments))
                case macro:
                    expansion = self.array(*arguments, is_zeroed=macro == "array")
            text = text[: call.start()] + expansion + rest
        return text

    def wrap(self, body: str) -> str:
        """Returns statements that run the body in another context, such as a function or a thread."""
        name = self.new_name("part")
        function = braced(f"static void {name}(void)", body)
        ways = [
            (function, f"{name}();"),
            (function, f"void (*call)(void) = {name};\ncall();"),
            ("", braced(f"for (int round = 0; round < {self.chance.randint(1, 3)}; round++)", body)),
            ("", braced(f"for (int round = 0; round < 4; round++) if (round == {self.chance.randrange(4)})", body)),
            ("", braced("switch ($int(2))", braced("case 2:", body))),
            (
                braced(f"static void *{name}(void *unused)", f"{body}\nreturn unused;"),
                f"pthread_t runner;\npthread_create(&runner, 0, {name}, 0);\npthread_join(runner, 0);",
            ),
        ]
        if self.is_cxx:
            ways += [
                ("", braced("[]", body, "();")),
                (braced(f"struct {name}", braced(f"{name}()", body), ";"), f"{name} constructed;"),
                (braced(f"struct {name}", braced(f"~{name}()", body), ";"), f"{name} destroyed;"),
                ("", braced("try { throw 1; } catch (int)", body)),
            ]
        definition, statements = self.chance.choice(ways)
        self.definitions.append(definition)
        return self.expand_macros(statements)

    def add(self, fragment: str) -> None:
        text = string.Template(textwrap.dedent(fragment)).safe_substitute(self.parameters())
        text = re.sub(r"@(\w+)", r"\1" + self.new_name(""), text)
        text = re.sub(r"\b(use|exit_status)\b", rf"\1_{self.seed}", text)
        self.releases = []
        definitions, _, body = text.rpartition("---\n")
        self.definitions.append(self.expand_macros(definitions).strip())
        body = self.expand_macros(body)
        body = "\n".join(line for line in body.splitlines() + self.releases if line.strip())
        for _ in range(self.chance.choice([0, 0, 1, 1, 2])):
            body = self.wrap(body)
        self.statements.append(braced("", body))

    def text(self) -> str:
        common = [
            f"static int exit_status_{self.seed};",
            f"static int odd_{self.seed};",
            f"static void use_{self.seed}(long number) {{ if (number & 1) odd_{self.seed} = 1; }}",
        ]
        main = braced("int main(void)", "\n".join([*self.statements, f"return exit_status_{self.seed};"]))
        code = "\n".join(filter(None, [*common, *self.definitions, main]))
        includes = [f"#include <{header}>" for header, pattern in HEADERS.items() if re.search(pattern, code)]
        return "\n".join([*includes, code, ""])


def generate(seed: int) -> Program:
    chance = random.Random(seed)
    [kind] = chance.choices(KINDS, [kind.share for kind in KINDS])
    fault = chance.choice(faults_of(kind.subjects))
    is_faulty = chance.random() >= SHARE_WITHOUT_FAULT
    fragments = [inject(kind.subjects[fault.fragment], fault if is_faulty else None)]
    fragments += [inject(filler, None) for filler in chance.sample(list(kind.fillers.values()), chance.randint(0, 2))]
    chance.shuffle(fragments)
    composer = Composer(seed, chance, is_cxx=kind.suffix == ".cpp")
    for fragment in fragments:
        composer.add(fragment)
    description = f"{fault.fragment}, site {fault.site + 1}, fault {fault.alternative}" if is_faulty else None
    return Program(seed, kind.suffix, composer.text(), description)
