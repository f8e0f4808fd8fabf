"""Compares --by on random interleaved sessions with following each session as a log of its own."""
import json
import pathlib
import random
import subprocess
import sys

tenon, model = sys.argv[1:]
chance = random.Random(1)


def write(name, events):
    pathlib.Path(name).write_text("".join(json.dumps(event) + "\n" for event in events))
    return name


def follow(*arguments):
    done = subprocess.run([tenon, "follow", model, *arguments, "--format=json"], capture_output=True)
    return json.loads(done.stdout)["logs"]


def session(name):
    actions = []
    for _ in range(chance.randint(1, 3)):
        actions += ["open"] + ["use"] * chance.randint(0, 3) + [chance.choice(["close", "close", "abort"])]
    if chance.random() < 0.2:
        del actions[chance.randrange(len(actions))]
    events = [{"action": action, "id": name} for action in actions]
    if chance.random() < 0.2:
        chance.choice(events)["state"] = {"mode": chance.randint(0, 1)}
    return events


def interleaved(sessions):
    turns = [own for events in sessions for own in [iter(events)] * len(events)]
    chance.shuffle(turns)
    return [next(own) for own in turns]


sessions = [session(f"s{number}") for number in range(400)]
alone = follow(*(write(events[0]["id"], events) for events in sessions))
assert {log["answer"] for log in alone} == {"run", "no run", "violating"}
good = [events for events, log in zip(sessions, alone) if log["answer"] == "run"]
logs = write("all", interleaved(sessions)), write("good", interleaved(good))
for options in [[], ["--certify"]]:
    mixed, accepted = follow(*logs, "--by=id", *options)
    del mixed["sessions"]["unfinished"]
    assert mixed["sessions"] == {"all": 400, "refused": 400 - len(good), "undecided": 0}, (len(good), mixed)
    assert (accepted["answer"], accepted["events"]) == ("run", sum(map(len, good))), accepted
