"""Compares seeded random automata by `--relation failures`, and checks verdict and evidence against the definition.

The reference lists every refusal set of every stable state. To end is the action END.
"""
import collections
import itertools
import json
import random
import re
import subprocess

ACTIONS = ["a", "b", "END"]
SUBSETS = [frozenset(s) for n in range(4) for s in itertools.combinations(ACTIONS, n)]


def steps_of(system, state):
    return {"END": [("END", "STOP")], "STOP": []}.get(state, system.get(state))


def close(system, states):
    more = states | {t for s in states - {"ERROR"} for a, t in steps_of(system, s) if a == "h"}
    return frozenset({"ERROR"}) if "ERROR" in more else frozenset(states) if more == states else close(system, more)


def after(system, states, action):
    return close(system, {t for s in states - {"ERROR"} for a, t in steps_of(system, s) if a == action})


def observed(system, states):
    if not states or "ERROR" in states:
        return states
    offers = [{a for a, _ in steps_of(system, s)} for s in states]
    return {"a trace"} | {x for x in SUBSETS for offer in offers if "h" not in offer and not x & offer}


def first_difference(left, right):
    queue = [(close(left, {0}), close(right, {0}), 0)]
    seen = set()
    for p, q, length in queue:
        if observed(left, p) != observed(right, q):
            return length
        if (p, q) not in seen:
            seen.add((p, q))
            queue += [(after(left, p, a), after(right, q, a), length + 1) for a in ACTIONS]


def random_step(size):
    return random.choice("aabbh"), random.choice([*range(size)] * 6 + ["END", "END", "STOP", "STOP", "ERROR"])


def source(name, system):
    state = lambda s: f"S{s}" if s in system else s
    body = lambda steps: "(" + " | ".join(f"{a} -> {state(t)}" for a, t in steps) + ")"
    return f"{name} = S0, " + ", ".join(f"S{s} = {body(steps)}" for s, steps in system.items()) + " \\ {h}.\n"


random.seed(43)
kinds = collections.Counter()
for _ in range(300):
    size = random.randint(1, 4)
    left = {s: [random_step(size) for _ in range(random.randint(1, 3))] for s in range(size)}
    # A new state with some of the steps of an old one keeps the traces.
    old, state = random.randrange(size), random.randrange(size)
    right = {**left, size: random.sample(left[old], random.randint(1, len(left[old])))}
    right[state] = left[state] + [(a, size) for a, t in left[state] + [("h", state)] if t == old]
    if random.random() < 0.3:
        right[old] = right[old] + [random_step(size)]
    systems = dict(zip("PQ", random.sample([left, right], 2)))
    text = "".join(source(*item) for item in systems.items())
    open("pair.fsp", "w").write(text)
    run = subprocess.run("tenon compare pair.fsp P Q --relation failures --format=json".split(), capture_output=True)
    length = first_difference(left, right)
    assert run.returncode == (length is not None), (text, run)
    if length is None:
        kinds["equal"] += 1
        continue
    result = json.loads(run.stdout)["results"][0]
    trace = result["trace"]
    seen = {}
    for name, system in systems.items():
        states = close(system, {0})
        for action in trace:
            states = after(system, states, action)
        seen[name] = observed(system, states)
    who, claim, refused = re.match(r"only (\w) (can refuse {(.*)}|can be stable|has this trace(?: to ERROR)?)", result["reason"]).groups()
    mine, others = seen.pop(who), seen.popitem()[1]
    if claim.startswith("can"):
        refusal = frozenset(refused.split(", ") if refused else [])
        assert refusal in mine and refusal not in others, (text, result)
    else:
        assert mine and (not others or "ERROR" in mine - others), (text, result)
    assert len(trace) - (trace[-1:] == ["END"]) <= length, (text, result)
    kinds[claim.split(" {")[0]] += 1
print(*sorted(kinds), sep="\n")
