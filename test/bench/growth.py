"""How the time of a command grows with the number of goals, undefined names, composites and processes of a model.

usage: growth.py TENON [-n SIZE] [-c COMMAND]... [FAMILY...]    runs each family at SIZE and at twice and four times that
       growth.py --print FAMILY SIZE                            prints one model

The last column is the exponent of the growth: 1 is linear, 2 is quadratic. A FAMILY may be the beginning of a name.
"""

import argparse
import json
import math
import pathlib
import resource
import subprocess
import sys
import tempfile
from collections.abc import Callable

PLAIN = "P = (a -> b -> P).\n"
SAFE = "property Q = (a -> b -> Q).\n"
DATA = "component D { 0..1 x = 0; while (true) { a; b; } }\n"
OWN = "P# = (a# -> b# -> P#).\n"
OWN_DATA = "component D# { 0..1 x = 0; while (true) { a#; x = 1-x; b#; } }\n"

Family = Callable[[int], str]


def repeated(line: str, head: str = "", tail: str = "") -> Family:
    """`#` in the line is its number, from 1, and `^` is the number before. `#` in the tail is the last number."""
    return lambda n: (head + "".join(line.replace("#", str(i)).replace("^", str(i - 1)) + "\n" for i in range(1, n + 1)) +
                      tail.replace("#", str(n)) + "\n")


def nested(line: str, head: str = PLAIN, first: str = "P", tail: str = "") -> Family:
    return repeated(line, f"{head}||C0 = ({first}).\n", tail)


def wide(line: str, head: str = PLAIN) -> Family:
    return lambda n: repeated(line, head)(n) + "||All = (" + " || ".join(f"C{i}" for i in range(1, n + 1)) + ").\n"


FAMILIES: dict[str, Family] = {
    "goals-deadlock": repeated("check deadlockfree P;", PLAIN),
    "goals-safety": repeated("property Q# = (a -> b -> Q#).\ncheck P satisfies Q#;", PLAIN),
    "goals-violated": repeated("property Q# = (b -> a -> Q#).\ncheck P satisfies Q# expect violated;", PLAIN),
    "goals-vacuous": repeated("property Q# = (c# -> Q#).\ncheck P satisfies Q# expect vacuous;", PLAIN),
    "goals-progress": repeated("progress G# = {a}\ncheck P satisfies G#;", PLAIN),
    "goals-ltl": repeated("fluent F# = <a, b>\nassert A# = []<>F#\ncheck P satisfies A#;", PLAIN),
    "goals-unnamed": repeated("fluent F# = <a, b>\nassert A# = []<>F#\nprogress G# = {a}", PLAIN),
    "goals-refines": repeated(OWN + "check P# refines P#;\ncheck P# simulates P#;"),
    "goals-systems": repeated(OWN + "||S# = (P#).\ncheck deadlockfree S#;"),
    "goals-targets": repeated(OWN + "||S# = (P#)."),
    "goals-priority": repeated(OWN + "||S# = (P#).\n||T# = (S#) << {a#}.\ncheck deadlockfree T#;"),
    "goals-rule": repeated("||S# = (P || P).\ncheck S# satisfies Q using asym-learn;", PLAIN + SAFE),
    "goals-interface": repeated(OWN + "property Q# = (a# -> b# -> Q#).\ninterface P# for Q#;"),
    "goals-repair": repeated(OWN + "property Q# = (a# -> b# -> Q#).\n||S# = (P#).\nrepair P# in S# for Q#;"),
    "goals-data": repeated(OWN_DATA + "||S# = (D#).\ncheck deadlockfree S#;"),
    "goals-instances": repeated("||S# = (E(#)).\ncheck deadlockfree S#;", "component E(N=0) { while (true) a[N]; }\n"),
    "goals-observers": repeated("property Q# = (when (D.x <= #) a -> Q#).\ncheck D satisfies Q#;", DATA),
    "goals-channels": repeated("channel c# : 0..1;\ncomponent W# { while (true) c#!1; }\n"
                               "component R# { 0..1 x; while (true) c#?x; }\n||S# = (W# || R#).\ncheck deadlockfree S#;"),
    "goals-operations": repeated("component M# { operation void f#() {} }\ncomponent U# { while (true) f#(); }\n"
                                 "||S# = (M# || U#).\ncheck deadlockfree S#;"),
    "undefined-process": repeated(OWN + "||S# = (Missing#)."),
    "undefined-local": repeated("Proc# = (a -> Prok#)."),
    "undefined-state": repeated("State# = (a -> Stat#),", "P = State1,\n", "Last = STOP."),
    "undefined-call": repeated("Proc# = (a -> Prok#; END)."),
    "undefined-constant": repeated("const Size# = 1\nP# = (a[Sise#] -> P#)."),
    "undefined-range": repeated("range Range# = 0..1\nP# = (a[i:Ranje#] -> P#)."),
    "undefined-set": repeated("set Set# = {a}\nP# = (a -> P#) + Sat#."),
    "undefined-variable": repeated("P# = (a[i#] -> P#)."),
    "undefined-fluent": repeated("fluent Flag# = <a, b>\nassert A# = []Flak#", PLAIN),
    "undefined-goal": repeated(OWN + "property Q# = (a -> Q#).\ncheck Px# satisfies Qx#;"),
    "undefined-channel": repeated("channel chan# : 0..1;\ncomponent D# { chen#!1; }"),
    "undefined-function": repeated("int fun#() { return 1; }\ncomponent D# { int x = fon#(); }"),
    "undefined-data": repeated("int value# = valve#;", "component D {\n", "}"),
    "undefined-action": repeated("assert A# = []<>actiom#\ncheck P satisfies A#;", "P = (action[0..9] -> P).\n"),
    "undefined-progress": lambda n: repeated("progress G# = {actiom#}",
                                             "P = (" + " | ".join(f"action{i + 1} -> P" for i in range(n)) + ").\n")(n),
    "undefined-hidden": lambda n: ("P = (" + " | ".join(f"action{i} -> P" for i in range(n)) + ").\n||S = (P) \\ {" +
                                   ", ".join(f"actiom{i}" for i in range(n)) + "}.\n"),
    "undefined-watched": lambda n: ("P = (" + " | ".join(f"action{i} -> P" for i in range(n)) + ").\nproperty Q = (" +
                                    " | ".join(f"actiom{i} -> Q" for i in range(n)) + ").\ncheck P satisfies Q;\n"),
    "nested-plain": nested("||C# = (C^ || P)."),
    "nested-chain": nested("||C# = (C^)."),
    "nested-hiding": nested("P# = (a -> b -> P#) + {h#}.\n||C# = (C^ || P#) \\ {h#}."),
    "nested-relabel": nested("||C# = (C^ || P)/{a/a, b/b}."),
    "nested-priority": nested("||C# = (C^ || P) << {a}."),
    "nested-minimal": nested("minimal ||C# = (C^ || P)."),
    "nested-prefix": nested("||C# = (x:C^)."),
    "nested-data": nested("||C# = (C^ || D).", "// tenon: allow joint-action\n" + DATA, "D"),
    "nested-recursive": lambda n: PLAIN + f"||C(N={n}) = if N == 0 then P else (C(N-1) || P).\n",
    "wide-plain": wide("||C# = (P || P)."),
    "wide-hiding": wide("||C# = (R || R) \\ {h}.", "R = (a -> R) + {h}.\n"),
    "wide-relabel": wide(OWN + "||C# = (P#)/{a/a#, b/b#}."),
    "wide-priority": wide("||C# = (P || P) << {a}."),
    "wide-prefix": wide("||C# = (p#:P)/{a/p#.a, b/p#.b}."),
    "wide-data": wide("||C# = (D).", DATA),
    "separate-processes": repeated(OWN, tail="check deadlockfree P1;"),
    "separate-components": repeated(OWN_DATA, tail="check deadlockfree D1;"),
}


def edit(tenon: str, model: pathlib.Path, limit: int) -> None:
    """Opens the model as an editor does, and checks all its goals."""
    uri = model.as_uri()
    server = subprocess.Popen([tenon, "lsp", f"--timeout={limit}"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    assert server.stdin and server.stdout
    source, sink = server.stdout, server.stdin

    def say(method: str, params: object, until: str = "") -> None:
        identity = {"id": 1} if until == "id" else {}
        text = json.dumps({"jsonrpc": "2.0", "method": method, "params": params, **identity}).encode()
        sink.write(b"Content-Length: %d\r\n\r\n%s" % (len(text), text))
        sink.flush()
        while until:
            length = int(source.readline().split()[1])
            message = json.loads(source.read(length + 2))
            if message.get("method", "id") == until:
                break

    say("initialize", {"capabilities": {}}, "id")
    say("textDocument/didOpen", {"textDocument": {"uri": uri, "languageId": "fsp", "version": 1, "text": model.read_text()}},
        "textDocument/publishDiagnostics")
    say("textDocument/codeLens", {"textDocument": {"uri": uri}}, "id")
    say("workspace/executeCommand", {"command": "tenon.check", "arguments": [uri, None]}, "id")
    server.communicate()


def seconds(tenon: str, command: str, model: pathlib.Path, limit: int) -> float:
    """The processor time of one run, which depends less on other programs than its duration does."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    if command == "lsp":
        edit(tenon, model, limit)
    else:
        subprocess.run([tenon, command, model, f"--timeout={limit}", *(["--stats"] if command == "lts" else [])],
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> None:
    if sys.argv[1:2] == ["--print"]:
        print(FAMILIES[sys.argv[2]](int(sys.argv[3])), end="")
        return
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("tenon")
    parser.add_argument("families", nargs="*", default=[""])
    parser.add_argument("-n", dest="size", type=int, default=400)
    parser.add_argument("-c", dest="commands", action="append", choices=["check", "view", "lts", "lsp"])
    parser.add_argument("--timeout", type=int, default=10)
    options = parser.parse_intermixed_args()
    with tempfile.TemporaryDirectory() as folder:
        model = pathlib.Path(folder) / "model.fsp"
        for name in (name for name in FAMILIES if name.startswith(tuple(options.families))):
            for command in options.commands or ["check", "view"]:
                times = []
                for factor in (1, 2, 4):
                    model.write_text(FAMILIES[name](options.size * factor))
                    times.append(seconds(options.tenon, command, model, options.timeout))
                exponent = math.log2(times[2] / times[1])
                print(f"{name:20} {command:6}", *(f"{time:7.3f} s" for time in times), f"{exponent:5.1f}", flush=True)


if __name__ == "__main__":
    main()
