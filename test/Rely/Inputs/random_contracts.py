"""Compares `using contracts` with the direct search, on random threads with random clauses.

usage: random_contracts.py TENON COUNT [FIRST_SEED]
"""
import collections
import json
import random
import subprocess
import sys
from collections.abc import Callable

DECLARATIONS = """shared 0..2 x = 0, y = 0, owner = 0;
shared bool flag[3] = false;
shared mutex m;
shared cond changed;
shared channel q : 0..2 buffer 2;
shared list<0..2, 2> log = {};
shared channel wire : 0..2;
property Small = STOP + {wire[2]}.
property Turns = (wire[0..1] -> wire[0..2] -> Turns).
"""

# A theme has statements, conditions on states and conditions on steps that fit together, so that many proofs succeed.
# V and W stand for variables, and K for a number.
THEMES = {
    "plain": (
        ["V = K;", "t = V;", "V = t;", "V = W;", "if (V < 2) V = 2;", "when (V < 2) V++;", "when (V == K) W = K;",
         "t = V; assert(V >= t);", "assert(V != 2);", "V = 1; assert(V == 1);", "atomic { x = t; y = t; }",
         "t = any(0..1);", "cas(V, 0, 1);"],
        ["V < 2", "x == y", "x <= y", "t <= V"],
        ["V >= old(V)", "V == old(V)", "V == old(V) || V == K", "old(V) == K ==> V == old(V)",
         "t == old(t) || t == V", "V == old(V) || V == t && t == old(t)"]),
    "locks": (
        ["synchronized (m) { x = 1; assert(x == 1); x = 0; }", "synchronized (m) { t = 1; x = K; y = x; t = 0; }",
         "x = K;", "m.lock(); t = 1; t = 0; m.unlock();", "if (x == 2) m.unlock();", "synchronized (m) assert(x == y);",
         "synchronized (m) { while (x == 0) changed.wait(m); y = x; }", "synchronized (m) { x = 1; changed.signal(); }"],
        ["!m ==> x == y", "!m ==> x == 0", "x < 2"],
        ["holds(m) ==> x == old(x) && y == old(y)", "!holds(m) ==> x == old(x) && y == old(y)", "x == old(x)"]),
    "owners": (
        ["when (owner == 0) owner = Me; t = 1; x = K; y = x; t = 0; owner = 0;", "flag[Me] = true; assert(flag[Me]);",
         "flag[K] = false;", "owner = Me; assert(owner == Me);", "flag[Me] = true; when (!flag[3-Me]) t = 1; t = 0; flag[Me] = false;"],
        ["owner == 0 ==> x == y", "!flag[0]"],
        ["old(owner) == Me ==> owner == Me && x == old(x) && y == old(y)", "flag[Me] == old(flag[Me])",
         "old(owner) == 3-Me ==> owner == old(owner) && x == old(x) && y == old(y)", "t == 1 ==> owner == old(owner)"]),
    "queues": (
        ["q!K;", "q?t;", "q?t; assert(t < 2);", "when (#log < 2) log += K;", "if (#log > 0) t = log[0];", "log = {};",
         "if (#log < 2) log += 1;", "when (q.length == 0) q!1;"],
        ["q.length < 2", "!(2 in log)", "#log < 2"],
        ["old(log) <= log", "#log <= old(#log)", "q.length <= old(q.length)"]),
}


class Model:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.themes = self.random.sample(sorted(THEMES), self.random.choice([1, 1, 1, 2]))
        self.is_careful = self.random.random() < 0.5  # All contracts then have the goal.

    def pick(self, kind):
        text = self.random.choice(THEMES[self.random.choice(self.themes)][kind])
        for letter, values in ("V", "xxy"), ("W", "xy"), ("K", "0112"):
            text = text.replace(letter, self.random.choice(values))
        return text

    def shared_condition(self, kind):
        conditions = (self.pick(kind) for _ in range(9))
        return next((c for c in conditions if not any(own in c for own in ("Me", "t ", "holds"))), "x < 2")

    def contract(self, head, goal, pick, about_actions=("", "")):
        lists = {"assumes": [], "guarantees": [], "follows": []}
        for word, most in ("assumes", 1), ("guarantees", 1 - self.is_careful):
            lists[word] += [f"[{pick(self.random.choice([1, 2, 2]))}]" for _ in range(self.random.randint(0, most))]
            if self.is_careful or self.random.random() < 0.5:
                lists[word] += goal
        if about_actions[0]:
            lists[about_actions[0]].append(about_actions[1])
        if not any(lists.values()):
            lists["guarantees"].append("[true]")
        return f"contract {head} " + " ".join(f"{w} {', '.join(c)}" for w, c in lists.items() if c) + ";\n"

    def system(self, form, goal):
        more = self.random.choice(["", "", "A(1)", "A(2)"])
        if form == "flat":
            return f"||S = (a:A(1) || b:B(2){more and ' || c:' + more}).\n"
        if form == "nested":
            return (f"||G = (a:A(1){more and ' || c:' + more}).\n||S = (G || b:B(2)).\n" +
                    self.contract("G", goal, self.shared_condition))
        def work():
            return self.random.choice(["", "", "x = 1;", "y = x;", f"assert({self.shared_condition(1).removeprefix('!m ==> ')});"])
        def join():
            return self.random.choice(["", "joinAll();", "first.join();"])
        argument = self.random.choice(["2", "2", "any(1..2)"])
        return (f"component S {{ {work()} thread first = spawn A(1); {more and 'spawn ' + more + ';'} "
                f"{self.random.choice(['', '', join(), work()])} spawn B({argument}); {join()} {work()} }}\n")

    def text(self):
        choice = self.random.choice
        form = choice(["flat", "flat", "spawned", "spawned", "nested"])
        talks = self.random.random() < 0.2
        text = DECLARATIONS + f"invariant Goal = x >= 0 && ({self.shared_condition(choice([1, 1, 2]))});\n"
        aim = choice(["Goal", "Goal", "", "", "Own"] + ["Small", "Turns"] * talks)
        goal = ["Goal"] if aim == "Goal" or self.random.random() < 0.3 else []
        for name, message, role in (("A", choice(["wire!1;", "wire!x;", "atomic { wire!t; y = 1; }"]), "guarantees"),
                                    ("B", choice(["wire?t;", "wire?t; assert(t < 2);", "wire?t; x = t;"]), "assumes")):
            body = " ".join(self.pick(0) for _ in range(self.random.randint(1, 2))) + message * talks
            loop = choice(["while (true)", ""])
            parameter = "1..2 Me" if form == "spawned" else "Me=1"
            text += f"component {name}({parameter}) {{ 0..2 t = 0; when (x >= 0) begin; {loop} {{ {body} }} }}\n"
            if name == "A" or self.random.random() < 0.8:
                about_actions = (choice(["", role, role, "follows"]) * talks, choice(["Small", "Turns"]))
                text += self.contract(name if form == "spawned" else name + "(Me=1)", goal, self.pick, about_actions)
        text += self.system(form, goal)
        if aim == "Own":
            text += "invariant Own = " + choice(["B.t <= x", "B.t < 2"] if form == "spawned" else
                                               ["a.t != 1 || b.t != 1", "a.t <= x"]) + ";\n"
        asked = f"check S satisfies {aim}" if aim else "check errorfree S"
        if self.random.random() < 0.2:
            text = text.replace("shared 0..2 x", "shared int x").replace("0..2 t", "int t")
        if form == "spawned":
            text = text.replace("Me", "me")
        return text + f"{asked} using contracts;\n{asked} using direct;\n"


def compare(model_of: Callable[[int], str]) -> None:
    tenon, count = sys.argv[1], int(sys.argv[2])
    first = int(sys.argv[3]) if len(sys.argv) > 3 else 0
    verdicts = collections.Counter()
    for seed in range(first, first + count):
        text = model_of(seed)
        done = subprocess.run([tenon, "check", "-", "--format=json", "--jobs=1"], input=text, capture_output=True, text=True)
        if done.returncode not in (0, 1, 3) or "internal error" in done.stdout:
            sys.exit(f"seed {seed} fails:\n{text}{done.stderr}")
        by_contracts, direct = (result["verdict"] for result in json.loads(done.stdout)["results"][-2:])
        if direct == "unknown" or by_contracts not in (direct, "unknown"):
            sys.exit(f"seed {seed}: {by_contracts} by contracts, but {direct} by the direct search:\n{text}")
        verdicts[by_contracts] += 1
    print(f"{count} systems: {verdicts['holds']} proved, {verdicts['violated']} violated, {verdicts['unknown']} unknown")
    if 10 * verdicts["holds"] < count:
        sys.exit("too few were proved")


if __name__ == "__main__":
    compare(lambda seed: Model(seed).text())
