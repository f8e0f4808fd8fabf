"""log_formats.py TENON COUNT: writes random logs in each format, and fails if `tenon follow` judges two forms of one
log differently. A log is a run of MODEL in several sessions, in which some fields may then be changed, dropped or
renamed. Its seed is its number."""
import collections
import csv
import io
import json
import pathlib
import random
import subprocess
import sys

MODEL = """
enum Reply { ok, nil, busy }
struct Pair { 0..3 low; bool isSet; }
component Cell {
  0..3? kept = none;
  0..9 puts = 0;
  operation void put(0..3 v) { kept = v; puts++; }
  operation 0..3? get() { return kept; }
  operation Reply probe(bool isQuick) { return kept == none ? nil : isQuick ? busy : ok; }
  operation Pair swap(0..3 a, 0..3 b) { kept = a; return {b, a == b}; }
  operation set<0..3> below(0..3 v) { set<0..3> all = {}; for [i:0..3] if (i < v) all += i; return all; }
}
component User {
  while (true) select {
    choose [v:0..3] put(v); or get(); or choose [q:0..1] probe(q == 1);
  or
    choose [a:0..3][b:0..3] swap(a, b); or choose [v:0..3] below(v);
  }
}
||Cells = (u[1..2]:User || u[1..2]::Cell).
invariant Sparing = Cell.puts < 3;
"""
KEYS = ["a", "a ", " a", "A", "b,c", 'say "b"', "7", "Müller"]
VALUES = [None, 0, 1, 3, 4, -1, True, False, "ok", "BUSY", "none", [], [1], [0, 1], {"low": 1}]
FIELDS = ["key", "who", "action", "values", "result", "state", "other"]


def run_of_model(chance):
    cells = collections.defaultdict(lambda: {"kept": None, "puts": 0})
    keys = chance.sample(KEYS, 2)
    for _ in range(chance.randint(1, 8)):
        key = chance.choice(keys)
        cell, a, b, is_quick = cells[key], chance.randrange(4), chance.randrange(4), chance.random() < 0.5
        event = chance.choice([
            {"action": "put", "values": [a]},
            {"action": "put", "values": [b]},
            {"action": "get", "result": cell["kept"]},
            {"action": "probe", "values": [is_quick],
             "result": "nil" if cell["kept"] is None else "busy" if is_quick else "ok"},
            {"action": "swap", "values": [a, b], "result": {"low": b, "isSet": a == b}},
            {"action": "below", "values": [a], "result": list(range(a))}])
        if event["action"] in ("put", "swap"):
            cell["kept"] = event["values"][0]
        cell["puts"] += event["action"] == "put"
        yield {"key": key, "who": chance.randint(1, 2), **event, **({"state": dict(cell)} if b == 0 else {})}


def random_log(seed):
    chance = random.Random(seed)
    events = list(run_of_model(chance))
    for _ in range(chance.choice([0, 1, 1, 2])):
        event = chance.choice(events)
        field = chance.choice([name for name in event if name != "action"] or ["result"])
        change = chance.choice(["value", "value", "drop", "rename", "key"])
        if change == "key" or field == "key":
            event["key"] = chance.choice(KEYS)
        elif change == "value":
            value = chance.choice(VALUES)
            event[field] = {"values": [value], "state": {"kept": value}}.get(field, value)
        elif change == "rename" and field in event:
            event["other"] = event.pop(field)
        else:
            event.pop(field, None)
    return events


def edn(value):
    if isinstance(value, dict):
        return "{" + ", ".join(f":{name} {edn(part)}" for name, part in value.items()) + "}"
    if isinstance(value, list):
        return "[" + " ".join(map(edn, value)) + "]"
    if isinstance(value, str) and value.isalpha():
        return ":" + value
    return "nil" if value is None else json.dumps(value, ensure_ascii=False)


def cell(event, field):
    value = event.get(field, "")
    return value if isinstance(value, str) else json.dumps(value)


def as_csv(events):
    text = io.StringIO()
    csv.writer(text, quoting=csv.QUOTE_ALL).writerows([FIELDS] + [[cell(e, f) for f in FIELDS] for e in events])
    return text.getvalue()


def as_text(events):
    return "".join(" ".join(f"{field}='{cell(event, field)}'" for field in FIELDS) + "\n" for event in events)


# Each format has its writer, its options, and the number of lines before its first event.
FORMATS = {
    "json": (lambda events: "".join(json.dumps(event) + "\n" for event in events), [], 0),
    "edn": (lambda events: "".join(edn(event) + "\n" for event in events), [], 0),
    "csv": (as_csv, [], 1),
    "text": (as_text, ["--pattern=" + " ".join(f"{field}='(?<{field}>[^']*)'" for field in FIELDS)], 0),
}


def verdicts(tenon, logs, form):
    write, options, header = FORMATS[form]
    names = [f"{seed}.{form}" for seed in range(len(logs))]
    for name, events in zip(names, logs):
        pathlib.Path(name).write_text(write(events), encoding="utf-8")
    done = subprocess.run([tenon, "follow", "model.fsp", *names, "--by=key", "--format=json", *options],
                          capture_output=True, text=True)
    reports = json.loads(done.stdout).get("logs") or sys.exit(done.stderr)
    return [(log["answer"], log["events"], log["event"]["line"] - header if "event" in log else None) for log in reports]


def main():
    tenon, count = sys.argv[1:]
    pathlib.Path("model.fsp").write_text(MODEL)
    logs = [random_log(seed) for seed in range(int(count))]
    by_seed = list(zip(*(verdicts(tenon, logs, form) for form in FORMATS)))
    broken = [f"seed {seed}: {dict(zip(FORMATS, found))}" for seed, found in enumerate(by_seed) if len(set(found)) > 1]
    for answer, times in collections.Counter(found[0][0] for found in by_seed).items():
        print(f"{answer}: {times}")
    sys.exit("\n".join(broken) or 0)


main()
