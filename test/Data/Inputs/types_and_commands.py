"""types_and_commands.py TENON FOLDER [--calls N] [--only TEXT]: runs every command on models of every data type.

The models are the same for all types, so each call has to give the same answer for all of them. Only a call that
enumerates values, or reads them from a log, may decline a type that has too many. With --calls, each call is tried on N
types, in rotation.
"""
import argparse
import dataclasses
import json
import pathlib
import shlex
import subprocess
import sys


@dataclasses.dataclass
class Type:
    name: str
    declaration: str  # It declares T.
    values: tuple  # Three values, of which the first two differ, and the last two.
    logged: tuple  # The first two of them in JSON.
    successor: str = ""  # The value after {x}. By default, it is chosen among the three.
    is_small: bool = True


def scalar(name, values, is_small=True):
    return Type(name, f"typedef {name} T;", tuple(map(str, values)), values[:2], f"{{x}} + {values[1] - values[0]}", is_small)


TYPES = [
    scalar("int", (0, 1, 2), is_small=False),
    scalar("0..2", (0, 1, 2)),
    scalar("-3..-1", (-3, -2, -1)),
    scalar("0..4000000000", (3999999998, 3999999999, 4000000000), is_small=False),
    scalar("bits[2]", (0, 1, 2)),
    scalar("bits[32]", (0, 1, 2), is_small=False),
    scalar("bits[64]", (2**64 - 3, 2**64 - 2, 2**64 - 1), is_small=False),
    scalar("bits[100]", (0, 1, 2), is_small=False),
    Type("long int", "typedef int T;", tuple(str(10**20 + i) for i in range(3)), (str(10**20), str(10**20 + 1)), "{x} + 1", False),
    Type("real", "typedef real T;", ("0", "0.5", "1"), (0, 0.5), "{x} + 0.5", False),
    Type("bool", "typedef bool T;", ("false", "true", "false"), (False, True), "!{x}"),
    Type("enum", "enum T { RED, AMBER, GREEN }", ("RED", "AMBER", "GREEN"), ("RED", "AMBER")),
    Type("enum with gaps", "enum T { OK = 200, GONE = 204, MOVED = 207 }", ("OK", "GONE", "MOVED"), (200, 204)),
    Type("record", "struct T { 0..1 key; bool on; }", ("{0, false}", "{1, false}", "{1, true}"),
         ({"key": 0, "on": False}, {"key": 1, "on": False})),
    Type("wide record", "struct T { real share; bits[32] mask; int count; }", ("{0, 0, 0}", "{0.5, 1, 1}", "{1, 2, 2}"),
         ({"share": 0, "mask": 0, "count": 0}, {"share": 0.5, "mask": 1, "count": 1}), is_small=False),
    Type("array", "typedef bool[2] T;", ("{false, false}", "{true, false}", "{true, true}"), ([False, False], [True, False])),
    Type("array of reals", "typedef real[2] T;", ("{0, 0}", "{0.5, 0}", "{0.5, 1}"), ([0, 0], [0.5, 0]), is_small=False),
    Type("matrix", "typedef bool[1][2] T;", ("{{false, false}}", "{{true, false}}", "{{true, true}}"),
         ([[False, False]], [[True, False]])),
    Type("set", "typedef set<0..1> T;", ("{}", "{1}", "{0, 1}"), ([], [1])),
    Type("bounded set", "typedef set<int, 2> T;", ("{}", "{7}", "{7, 9}"), ([], [7]), is_small=False),
    Type("list", "typedef list<bool, 2> T;", ("{}", "{true}", "{true, false}"), ([], [True])),
    Type("list of words", "typedef list<bits[32], 2> T;", ("{}", "{7}", "{7, 9}"), ([], [7]), is_small=False),
    Type("option", "typedef 0..1? T;", ("none", "0", "1"), ("none", 0)),
    Type("option of a real", "typedef real? T;", ("none", "0.5", "1"), ("none", 0.5), is_small=False),
    Type("union", "union T { get { bool key; } put { 0..1 value; } }", ("get{false}", "get{true}", "put{1}"),
         ({"get": {"key": False}}, {"get": {"key": True}})),
    Type("wide union", "union T { get { int key; } put { real value; } }", ("get{0}", "get{7}", "put{0.5}"),
         ({"get": {"key": 0}}, {"get": {"key": 7}}), is_small=False),
]

# The functions a(), b() and c() return the three values, and after(x) the one after x.
RACE = """shared T hits = $A;
component Visitor { %s }
component Main { spawn Visitor; spawn Visitor; joinAll(); assert(hits == c()); }
check Main;
"""
PIPE = """channel link : T;
component Writer { while (true) { send; link!a(); link!%s; wait; } }
component Reader { T got = $A; while (true) { link?got; if (got == a()) opening; else closing; } }
property Order = (opening -> closing -> Order).
||Main = (Writer || Reader).
check Main satisfies Order;
"""
MODELS = {
    "race.fsp": RACE % "hits = after(hits);",
    "fixed.fsp": RACE % "atomic { hits = after(hits); }",
    "pipe.fsp": PIPE % "b()",
    "slip.fsp": PIPE % "a()",
    "threads.fsp": """const int N = 2;
shared T value = $A;
component Setter { value = b(); }
component Main { for (int i = 0; i < N; i++) spawn Setter; }
invariant Known = value == a() || value == b();
check Main satisfies Known;
""",
    "rely.fsp": """shared T value = $A;
component Setter { value = b(); assert(value == b()); }
contract Setter assumes [value == old(value) || value == b()] guarantees [value == old(value) || value == b()];
""",
    "late.fsp": """shared T value = $A;
component Main { while (true) value = b(); }
assert Set = [][value == b()]
check Main satisfies Set;
""",
    "live.fsp": """shared T value = $A;
component Main { while (true) { value = a(); value = b(); } }
assert Again = []<>[value == b()]
check Main satisfies Again;
""",
    "cell.fsp": """component Cell {
  T held = $A;
  operation void store(T value) { held = value; }
  operation T load() { return held; }
}
""",
    "input.fsp": """channel in : T;
component Main { T got = $A; in?got; assert(got != b()); }
check errorfree Main;
""",
}

ADAPTER = """import json, sys
for line in sys.stdin:
    call = json.loads(line)
    if call.get("reset"):
        held = json.loads(sys.argv[1])
    elif call["action"] == "store":
        held = call["values"][0]
    print(json.dumps({"result": held} if call.get("action") == "load" else {}), flush=True)
"""


@dataclasses.dataclass
class Call:
    words: str
    codes: tuple
    needs_small_type: bool = False
    input: str = ""


def bounded(words, *codes):
    """A call that may decline a type with many values."""
    return Call(words, codes, needs_small_type=True)


def call(words, *codes):
    return Call(words, codes)


CALLS = [
    call("check race.fsp --certify --verbose", 1),
    call("check race.fsp --format=json", 1),
    call("check race.fsp --format=sarif", 1),
    bounded("check fixed.fsp --certify --coverage", 0),
    call("check pipe.fsp --certify", 0),
    call("check slip.fsp --certify", 1),
    bounded("check late.fsp --certify", 1),
    bounded("check live.fsp --certify", 0),
    call("check input.fsp --certify", 1),
    bounded("check rely.fsp", 0),
    bounded("check threads.fsp --every N", 0),
    *(bounded(f"check {model} --method={method}", code, 3) for model, code in (("race.fsp", 1), ("fixed.fsp", 0))
      for method in ("direct", "saturation", "walk", "reduced", "compositional", "parts", "counting", "symbolic")),
    call("test threads.fsp pipe.fsp --junit results.xml", 0),
    *(bounded(f"verify {model} --method={rule}", code) for model, code in (("slip.fsp", 1), ("pipe.fsp", 0))
      for rule in ("asym-learn", "asym-sat", "symmetric", "circular", "nway", "simulation")),
    bounded("verify threads.fsp --emit-contracts contracts.fsp", 0),
    *(bounded(f"interface pipe.fsp --component Reader --property Order --method={method}", 0)
      for method in ("construct", "learn", "maymust")),
    bounded("interface cell.fsp --component Cell", 0),
    bounded("repair race.fsp --emit-source repaired.fsp", 0),
    call("repair race.fsp --try fixed.fsp", 0, 3),
    call("repair slip.fsp --try pipe.fsp", 0, 1, 3),
    bounded("repair race.fsp --method=mutation --max-size 1", 0, 1),
    *(call(f"repair {model} --method={method}", 0, 1, 2, 3) for model in ("late.fsp", "input.fsp")
      for method in ("exact", "aggressive")),
    bounded("compare race.fsp fixed.fsp --system Main", 1),
    bounded("compare pipe.fsp pipe.fsp --system Main --relation weak", 0),
    bounded("lts fixed.fsp --stats", 0),
    bounded("lts pipe.fsp Main --minimize=branching", 0),
    *(bounded(f"lts pipe.fsp Main --emit {form}", 0) for form in ("aut", "dot", "hoa", "svg", "json", "promela")),
    bounded("lts race.fsp Main --emit promela", 0),
    Call("animate race.fsp Main", (0,), input="random 3\nstate\nviolation\nsave run.txt\nload run.txt\n"),
    Call("animate cell.fsp Cell --format=json", (0,), input="random 5\nstate\nundo\n"),
    call("view race.fsp -o race.html", 0),
    call("view input.fsp -o input.html", 0),
    bounded("follow cell.fsp right.jsonl --certify --coverage", 0),
    bounded("follow cell.fsp wrong.jsonl --page wrong.html --explain", 1),
    bounded("drive cell.fsp --calls 20 --reply-timeout 600 -- $PYTHON adapter.py $FIRST", 0),
    bounded("grade fixed.fsp race.fsp --hints 3 --pages pages", 1),
    bounded("grade pipe.fsp slip.fsp --partial-credit", 1),
    call("fmt race.fsp", 0),
]


def write_files(kind, folder):
    first, second, third = kind.values
    after = (f"return {kind.successor.format(x='x')};" if kind.successor
             else "if (x == a()) return b(); return c();")
    head = (f"{kind.declaration}\nT a() {{ return {first}; }}\nT b() {{ return {second}; }}\nT c() {{ return {third}; }}\n"
            f"T after(T x) {{ {after} }}\n")
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in MODELS.items():
        (folder / name).write_text(head + text.replace("$A", first))
    for name, result in (("right.jsonl", kind.logged[1]), ("wrong.jsonl", kind.logged[0])):
        events = [{"action": "store", "values": [kind.logged[1]]}, {"action": "load", "result": result}]
        (folder / name).write_text("".join(json.dumps(event) + "\n" for event in events))
    (folder / "adapter.py").write_text(ADAPTER)


def fault_of(tenon, one, kind, folder):
    """Returns what is wrong with the answer, or None."""
    names = {"$PYTHON": sys.executable, "$FIRST": json.dumps(kind.logged[0])}
    words = [names.get(word, word) for word in shlex.split(one.words)]
    done = subprocess.run([tenon, *words], cwd=folder, input=one.input, capture_output=True, text=True)
    said = done.stdout + done.stderr
    is_declined = one.needs_small_type and not kind.is_small and done.returncode in (2, 3) and said.strip()
    has_crashed = any(sign in said for sign in ("Assertion `", "Sanitizer", "runtime error:", "broke down", "internal error"))
    if (done.returncode in one.codes or is_declined) and not has_crashed:
        return None
    return f"{kind.name}: tenon {one.words}: exit code {done.returncode}, and not {one.codes}\n{said[-1500:]}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tenon")
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--calls", type=int, default=len(TYPES))
    parser.add_argument("--only", default="", help="only the calls that contain this text")
    options = parser.parse_args()
    folders = [options.folder / kind.name.replace(" ", "_") for kind in TYPES]
    for kind, folder in zip(TYPES, folders):
        write_files(kind, folder)
    tried = faults = 0
    for one in filter(lambda one: options.only in one.words, CALLS):
        for _ in range(min(options.calls, len(TYPES))):
            turn = tried % len(TYPES)
            tried += 1
            if fault := fault_of(options.tenon, one, TYPES[turn], folders[turn]):
                faults += 1
                print(fault, flush=True)
    print(f"{tried - faults} of {tried} calls answer as they should")
    return 1 if faults or not tried else 0


sys.exit(main())
