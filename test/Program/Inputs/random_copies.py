"""Compares the reduced method with the direct one on random copies that keep their identities in all kinds of data.

usage: random_copies.py TENON FILE FIRST_SEED COUNT

A model with an even seed is symmetric, and no line may be blamed. The others have one line that is likely to break the
symmetry. FILE gets each model in turn, so it has the one that has failed.
"""

import random
import re
import subprocess
import sys

TYPES = """range Id = {low}..{high}
struct Pair {{ Id who; bool mark; }}
struct View {{ Id? head; set<Id> rest; }}
union Note {{ blank {{ }} from {{ Id who; }} level {{ Id height; }} }}"""

# Each has a declaration, conditions, statements, indices that bind j, and statements that tell identities apart.
# An @ stands for any identity.
DATA = [
    ("set<Id> s = {}", ["@ in s", "#s == 2", "s == {@}"],
     ["s = {@};", "s += @;", "s = Id - s;", "s = set [k:Id if k != @] (k);"], ["[j:s]", "[q:subsets(s) if #q == 2][j:q]"],
     ["if (#s > 0) s -= first [k:s];", "s = {1};", "s = set [k:Id if k < Me] (k);"]),
    ("list<Id, 3> l = {}", ["@ in l", "#l == 3", "(#l > 0 && l.last == @)", "(#l > 1 && l[0] == l[1])"],
     ["if (#l < 3) l += @;", "l -= @;", "l = l[1..#l-1];", "l = {@, @};"], ["[j:l]"],
     ["l = {}; for [k:Id] l += k;", "if (#l > 0 && l[0] > Me) l = {};"]),
    ("Id? o = none", ["o == @", "o == none"], ["o = @;", "o = none;", "if (o == none) o = @;"], ["[j:Id if o != j]"],
     ["if (o < Me) o = Me;", "o = Me % 2 + 1;", "for [k:Id if k != Me] o = k;"]),
    ("set<Pair, 3> t = {}", ["#t == 2", "exists [p:t] (p.who == @ && p.mark)", "t == {{@, true}, {@, false}}"],
     ["if (#t < 3) t += {@, true};", "if (#t < 3) t += {@, false};", "t -= {@, true};", "t = set [p:t if p.who != @] (p);",
      "if (#t < 2) t |= {{@, true}, {@, true}};", "if (#t == 0) for [k:Id] t += {k, k == @};"], ["[m:t][j:Id if j == m.who]"],
     ["if (#t > 0) t -= first [p:t];", "for [p:t] t = {p};", "if (exists [p:t] (1 / int(p.mark) == 1)) t = {};"]),
    ("Note n = {}", ["n is level", "n == from{@}", "n == level{2}"], ["n = from{@};", "n = level{1};", "n = level{2};"],
     [], ["if (n is from && n.who == 1) n = blank{};"]),
    ("set<Note> f = {}", ["from{@} in f", "#f == 3"], ["f += from{@};", "f = {level{1}, from{@}};", "f -= from{@};"],
     ["[from m:f][j:Id if j == m.who]"], ["f -= from{2};"]),
    ("View v = {}", ["v.head == @", "@ in v.rest"], ["v = {@, {@}};", "v.rest += @;", "v.head = none;"], ["[j:v.rest]"],
     ["v.head = max [k:v.rest] (k) else Me;"]),
    ("Id? a[Id] = {}", ["a[@] == @", "a[@] == a[@]"], ["a[@] = @;", "a[@] = a[@];", "for [k:Id if a[k] == @] a[k] = none;"],
     ["[j:Id if a[j] != none]"], ["a[1] = Me;", "for [k:Id if a[k] != none] a[k] = a[a[k]];"]),
    ("0..2 c[Id] = 0", ["c[@] < c[@]", "sum [k:Id] (c[k]) == 4"],
     ["c[@] = (c[@] + 1) % 3;", "c[@] = max [k:Id] (c[k]);"], [], ["c[Me] = Me % 3;"]),
]
GOALS = 4


def make_model(seed):
    rng = random.Random(seed)
    declarations, *columns = zip(*rng.sample(DATA, 2))
    conditions, statements, indices, breakers = (sum(column, []) for column in columns)

    def pick(texts, *names):
        return re.sub("@", lambda _: rng.choice(names), rng.choice(texts))

    def condition(*names):
        return rng.choice(["(%s)", "!(%s)"]) % pick(conditions, *names)

    def branch():
        head, names = rng.choice([("", ["Me"]), (f"when ({condition('Me')})", ["Me"]),
                                  ("choose " + rng.choice(indices + ["[j:Id]"]), ["Me", "j"])])
        return f"{head} atomic {{ {pick(statements, *names)} {pick(statements + [''] * 4, *names)} }}"

    branches = [branch() for _ in range(4)]
    if rng.random() < 0.3:
        branches.append(f"{{ choose [j:Id if {condition('j')}] own = j; pause; atomic {{ {pick(statements, 'own')} }} }}")
    if seed % 2:
        branches.insert(rng.randrange(5), f"atomic {{ {rng.choice(breakers)} }}")
    low = rng.randrange(2)
    lines = [TYPES.format(low=low, high=low + 2), *(f"shared {text};" for text in declarations),
             "component C(Me=1) { Id own = 1; while (true) select {", "\nor ".join(branches), "} }",
             "||S = (copy[i:Id]:C(i))."]
    for goal in range(GOALS):
        body = " && ".join(condition("x", "y") for _ in range(3))
        lines += [f"invariant I{goal} = !exists [x:Id][y:Id if x != y] ({body});", f"check S satisfies I{goal};"]
    return "\n".join(lines) + "\ncheck deadlockfree S;\n"


def check(tenon, path, method):
    run = subprocess.run([tenon, "check", path, "--verbose", "--jobs=1", "--method=" + method],
                         capture_output=True, text=True, timeout=120)
    verdicts = re.findall(r"^S .*? (holds|violated|vacuous)\b", run.stdout, re.M)
    if run.returncode not in (0, 1) or len(verdicts) != GOALS + 1:
        sys.exit(f"{path}: the method {method} has not answered\n{run.stdout}{run.stderr}")
    return verdicts, re.findall("symmetry: .*", run.stdout)


def main(tenon, path, first, count):
    broken = 0
    for seed in range(int(first), int(first) + int(count)):
        with open(path, "w") as file:
            file.write(make_model(seed))
        (direct, _), (reduced, blamed) = check(tenon, path, "direct"), check(tenon, path, "reduced")
        if direct != reduced or (blamed and seed % 2 == 0):
            sys.exit(f"{path}, seed {seed}: {direct} by direct, {reduced} by reduced; {blamed}")
        broken += bool(blamed)
    print(f"{count} models agree, and {broken} have lost their symmetry")


if __name__ == "__main__":
    main(*sys.argv[1:])
