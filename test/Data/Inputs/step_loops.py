"""Checks random loops within a step at a small and a large capacity, which no state reaches.

The reference interpreter certifies the result at the small capacity. The two capacities often give a loop different
forms, but must have the same verdict, and the same states if they hold.

usage: step_loops.py TENON FOLDER COUNT
"""

import json
import random
import subprocess
import sys
from pathlib import Path

MODEL = """const Room = 2
struct Message {{ 0..1 to; 0..1 value; }}
shared set<Message, Room> net = {{}};
shared list<0..1, Room> queue = {{}};
shared 0..1 x = 0;
shared 0..2 y = 0;
channel out : 0..1;
channel news : 0..1;
component Partner {{ 0..1 got = 0; while (true) {partner} }}
component Sender {{
  while (true) select {{
       when (#queue < 2) step put queue += any(0..1);
    or when (#net < 2) choose [to:0..1] step send net += {{to, any(0..1)}};
  }}
}}
component Looper {{ while (true) atomic {{ int faults = 0; bool sent = false; {step} }} }}
||Main = (Sender || Looper || Partner).
{goal}
"""

GOALS = [
    "invariant Seen = x + y + #net + #queue != 9; check Main satisfies Seen;",
    "invariant Seen = !(x == 1 && y == 2 && #net + #queue == 3); check Main satisfies Seen;",
    "component Spy { while (true) when (#queue == 2) y = queue[1]; } ||All = (Main || Spy). check racefree All;",
]

# Each has the name of its member, a change of its container, and its text.
LOOPS = [
    ("m.value", "net -= m;", "for [m:net] {}"),
    ("item", "x = item;", "for [item:queue] {}"),
    ("queue[i]", "queue[i] = 1 - queue[i];", "for (int i = 0; i < #queue; i++) {}"),
    ("queue[i]", "queue[i] = x;", "for (int i = #queue - 1; i >= 0; i--) {}"),
    ("queue[i]", "queue[i] = x;", "for (int i = 0; i < Room; i++) if (i < #queue) {{ {} }}"),
    ("item", "x = item;", "for [m:net] if (any(bool)) {{ for [item:queue] {} }}"),
    ("head", "x = head;", "while (#queue > 0) {{ 0..1 head = queue[0]; queue = queue[1..#queue-1]; {} }}"),
]


def random_body(rng, member, change, labels):
    def condition():
        return rng.choice(
            ["any(bool)", "faults < 2 && any(bool)", f"{member} == x", f"{member} == 0 && any(bool)", "y < 2"]
        )

    def work():
        return rng.choice(
            [change, change, "x = any(0..1);", "y = (y + 1) % 3;", "y++;", f"assert({member} + x + y < 4);"]
            + ["choose [other:net] x = other.value;"]
        )

    label = rng.choice(labels).format(member)
    return rng.choice(
        [
            f"if ({condition()}) {{ {work()} faults++; }}",
            f"if ({condition()}) {{ {work()} }} else {work()}",
            f"select {{ {work()} or when (faults < 1) faults++; }}",
            f"if ({condition()}) {{ {work()} {label} break; }}",
            f"if (!sent && {condition()}) {{ {label} sent = true; }}",
            f"{{ if (any(bool)) {{ {work()} }} if ({member} == 1) {{ {label} break; }} }}",
        ]
    )


def random_model(rng):
    member, change, loop = rng.choice(LOOPS)
    receives = rng.random() < 0.2
    # A step has at most one label, and `break` leaves only the inner one of two loops.
    labels = [""] if receives or loop.count("for ") > 1 else ["", "out!{};", "ping;", "pass[{}];"]
    step = ("news?x; " if receives else "") + loop.format(random_body(rng, member, change, labels))
    partner = "atomic { y = 1; news!any(0..1); }" if receives else "atomic { out?got; y = got; }"
    return MODEL.format(partner=partner, step=step, goal=rng.choice(GOALS))


def outcome(tenon, path, *options):
    command = [tenon, "check", path, "--method=direct", "--format=json", *options]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    if run.returncode not in (0, 1):
        sys.exit(f"{path} {' '.join(options)} has no verdict:\n{run.stdout}{run.stderr}")
    result = json.loads(run.stdout)["results"][0]
    is_counted = result["verdict"] == "holds" and "racefree" not in path.read_text()
    return result["verdict"], result["states"] if is_counted else None


def main(tenon, folder, count):
    Path(folder).mkdir(parents=True, exist_ok=True)
    verdicts = []
    for seed in range(int(count)):
        path = Path(folder) / f"{seed}.fsp"
        path.write_text(random_model(random.Random(seed)))
        small, large = outcome(tenon, path, "--certify"), outcome(tenon, path, "-D", "Room=300")
        if small != large:
            sys.exit(f"{path} has {small} at the small capacity, and {large} at the large one")
        verdicts.append(small[0])
    print(f"{verdicts.count('holds')} hold and {verdicts.count('violated')} are violated at both capacities")


if __name__ == "__main__":
    main(*sys.argv[1:])
