"""Prints the charts of a page, one step a line, with the statements that its source spans point at."""

import json
import sys

page = json.load(sys.stdin)
lines = {source["id"]: source["text"].encode().splitlines() for source in page["sources"]}

for run in page["runs"]:
    parts = run["components"]
    name = lambda lane: "outside" if lane is None else parts[lane]["name"]
    print("run of", run["system"] + ":", ", ".join(f"{part['name']} {part.get('lane', {}).get('role', '')}".strip() for part in parts))
    for one in filter(None, run["exchanges"]):
        who = f"{name(one.get('from'))} > {name(one.get('to'))}" if "from" in one or "to" in one else " & ".join(map(name, one["lanes"]))
        facts = [f"{key} {one[key]}" for key in ("result", "fate", "position", "hidden") if key in one]
        for lane, transition in zip(one["lanes"], one.get("transitions", [])):
            if source := page["automata"][parts[lane]["automaton"]].get("source"):
                file, line, begin, end = source["spans"][source["done"][transition]]
                facts.append(f"{line}: {lines[file][line - 1][begin:end].decode()}")
        print(" | ".join([f"{one['kind']} {one['text']}", who, *facts]))
    for leaf in run["leaves"]:
        print(name(leaf["lane"]), leaf["standing"], *leaf["for"])
    for part, missed in zip(parts, run.get("starved", [])):
        if missed:
            print(part["name"], "misses", *missed)
