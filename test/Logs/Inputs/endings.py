"""Asks of short logs whether they are finished, event by event and in one search, with and without sessions."""
import json
import pathlib
import subprocess
import sys

tenon = sys.argv[1]
# Each model has logs that are finished, and logs that are not.
CASES = [
    ("P = (open -> close -> P).", ["open close"], ["open", "open close open"]),
    ("P = (go -> STOP | go -> on -> END | go -> off -> END).", ["go on"], ["go"]),
    ("A = (go -> x -> y -> A). B = (go -> y -> x -> B). ||S = (A || B).", [], ["go"]),
    ("J = (go -> STOP). T = (tick -> T). ||S = (J || T).", ["tick"], ["go"]),
    ("A = (go -> x -> y -> END). B = (go -> y -> x -> END). T = (tick -> T). ||S = (A || B || T) \\ {x, y}.", [], ["go"]),
    ("component P { for (0..3 i = 0; i < 3; i++) ack; }", ["ack ack ack"], ["ack"]),
    ("component P { while (true) for (int i = 0; i < 2; i++) ack; }", ["ack ack"], ["ack", "ack ack ack"]),
    ("component P { bool w; if (w) { begin; write; } commit; }", ["commit"], ["begin write"]),
    ("component P { while (true) { if (any(bool)) { begin; write; } commit; } }",
     ["commit", "begin write commit"], ["begin write"]),
    ("component P { int n = any(0..3); while (n > 0) { chunk; n--; } commit; }", ["chunk commit"], ["chunk"]),
    ("P = (open -> W | h -> W), W = (close -> END) \\ {h}.", ["close"], ["open"]),
    ("component P { bool w; if (w) a; else b; } component Q { tick; } ||S = (P || Q).", ["tick"], []),
    ("shared mutex m; component W { while (true) { synchronized (m) enter; leave; } } or crash;"
     "component Main { for (int i = 0; i < 2; i++) spawn W; }", ["enter leave"], ["enter"]),
    ("component J { 0..1 n = 0; go; assume(n == 1); } T = (tick -> T). ||S = (J || T).", ["tick"], ["go"]),
    ("shared 0..3 n = 0; component P { while (true) select { when (n < 3) up; n++; or when (n > 0) down; n--; } }",
     ["up down"], ["up", "up up down"]),
    ("shared 0..3 n = 0; component P { while (true) { open; n = 2; close; } }", ["open close"], ["open"]),
    ("shared 0..3 n = 0; component P { up; n++; }", ["up"], []),
    ("shared bool bad = false; component C { up; select { down; or bad = true; } } invariant Ok = !bad;",
     ["up down"], ["up"]),
    ("P = (go -> on -> END | go -> END).", ["go"], []),
    ("P = (go -> END | go -> on -> END).", ["go"], []),
    ("J = (lock -> unlock -> END). T = (tick -> T). ||S = (J || T).", ["lock tick unlock"], ["lock tick"]),
    ("component P { 0..3 n = 0; while (true) { open; n = 2; close; } }", ["open close"], ["open"]),
    ("component P { 0..3 n = 0; while (true) select { when (n < 3) up; n++; or when (n > 0) down; n--; } }",
     ["up down"], ["up", "up up down"]),
    ("component P { 0..3 n = 0; while (true) { idle when (n < 3) open; n++; close; } }",
     ["open close"], ["open close open"]),
    ("component C { ask; pass; } component S { while (true) { pass; reply; } } ||A = (C || S) \\ {pass}.",
     ["ask reply"], ["ask"]),
    ("component W { begin; end; } component Main { spawn W; }", ["begin end"], ["begin"]),
    ("channel c : bool buffer 2; component A { go; c!true; } component B { bool b; while (true) { c?b; got; } }"
     "||S = (A || B) @ {go, got}. // tenon: allow lone-action", ["go got"], ["go"]),
]
for model, finished, unfinished in CASES:
    pathlib.Path("model.fsp").write_text(model)
    for log in finished + unfinished:
        text = "".join(json.dumps({"action": action, "id": 1}) + "\n" for action in log.split())
        for options in (["--by=id"], ["--by=id", "--explain"], ["--require-end"], ["--require-end", "--explain"]):
            command = [tenon, "follow", "model.fsp", "-", "--format=json", "--field=who=", *options]
            done = subprocess.run(command, input=text, capture_output=True, text=True)
            assert done.returncode == ("--require-end" in options and log in unfinished), (model, log, options, done)
            if "--by=id" in options:
                counted = json.loads(done.stdout)["logs"][0]["sessions"]["unfinished"]
                assert counted == (log in unfinished), (model, log, options)
