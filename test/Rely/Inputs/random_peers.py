"""Compares `using contracts` with the direct search, on random clauses about the variables of other threads.

usage: random_peers.py TENON COUNT [FIRST_SEED]
"""
import random

from random_contracts import compare

# A theme has statements that keep its first condition, statements that may not, and conditions.
THEMES = [
    (["when (x == 0) atomic { x = 1; t = 1; } atomic { x = 0; t = 0; }", "when (x < 2) atomic { x++; t = 1; } atomic { t = 0; x--; }"],
     ["when (x == 0) x = 1; t = 1;", "x = 0;", "assert(x < 2);", "when (x < 2) atomic { x++; t = 1; }"],
     ["x == count [i:Id] (@[i].t == 1)", "count [i:Id] (@[i].t == 1) <= 1", "@[0].t == 1 ==> x > 0", "x < 2"]),
    (["t = x;", "when (x < 2) x++;", "assert(t <= x);", "when (t < x) t++;"],
     ["t = 1;", "t = 0;", "x = t;", "t = any(0..2);"],
     ["forall [i:Id] (@[i].t <= x)", "@[1].t <= x", "@[1].t == 0", "@[0].t >= old(@[0].t)", "x >= old(x)",
      "@[1].t == old(@[1].t)", "#.t <= x", "@[0].t <= @[1].t", "@[x % 2].t < 2"]),
    (["synchronized (m) { t = 1; t = 0; }", "synchronized (m) { t = 1; x = 1; x = 0; t = 0; }"],
     ["synchronized (m) t = 1; t = 0;", "m.lock(); t = 1;", "x = 1;"],
     ["count [i:Id] (@[i].t == 1) <= (m ? 1 : 0)", "x == 1 ==> exists [i:Id] (@[i].t == 1)", "@[1].t == 0 || #.t == 0"]),
    (["o = x;", "o = none;", "when (x < 2) x++;"],
     ["o = 2;", "x = 0;"],
     ["forall [i:Id] (@[i].o == 2 ==> x == 2)", "@[1].o == none", "@[0].o == @[1].o", "#.o != 2"]),
    (["wire?t;", "t = 0;", "atomic { wire!1; t = 1; }"],
     ["wire!2;", "atomic { t = 1 - t % 2; wire!t; }"],
     ["forall [i:Id] (@[i].t < 2)", "@[1].t == old(@[1].t) || #.t == old(#.t)", "@[0].t + @[1].t + #.t < 2"]),
]


def model_of(seed: int) -> str:
    chance = random.Random(seed)
    choice = chance.choice
    careful, careless, conditions = choice(THEMES)
    is_spawned, copies = chance.random() < 0.7, choice([2, 2, 3])

    def condition() -> str:
        return choice([conditions[0], choice(conditions)])

    def component(name: str) -> str:
        body = " ".join(choice(choice([careful] * 5 + [careless])) for _ in range(choice([1, 2])))
        start = choice(["0..2 t = 0;"] * 6 + ["int t = 0;", "0..2 t = 1;", "0..2 t;", "0..2 t = x;"])
        ending = choice([""] * 4 + ["or restart;", "or crash;"])
        return f"component {name} {{ {start} 0..2? o = none; assume(x >= 0); {choice(['', 'while (true)'])} {{ {body} }} }} {ending}\n"

    def contract(name: str) -> str:
        more = [choice(["", "", "", f", [{condition()}]", ", [t <= @[1].t || t <= x]"]) for _ in range(2)]
        return f"contract {name} assumes Kept{more[0]} guarantees {choice(['Kept'] * 4 + ['[true]'])}{choice(more)};\n"

    text = f"range Id = 0..{copies - 1}\nshared 0..2 x = 0;\nshared mutex m;\nshared channel wire : 0..2;\n"
    text = "// tenon: allow open-channel\n" + text
    text += component("A") + component("B")
    if is_spawned:
        spawns = [choice(["", "", "", "if (x == 1) "]) + f"spawn {name}; " + choice([""] * 6 + ["joinAll();", "joinAll(); x = 0;"])
                  for name in chance.sample("A" * copies + "B", copies + 1)]
        text += f"component S {{ {' '.join(spawns)} }}\n"
    else:
        text += "||S = (a[Id]:A || b:B).\n"
    text += f"invariant Kept = {condition()};\ninvariant Goal = {condition()};\n"
    text += contract("A") + choice(["", contract("B"), "contract B guarantees [t <= x];\n"])
    asked = choice(["check S satisfies Kept", "check S satisfies Goal", "check S satisfies Goal", "check errorfree S"])
    text += f"{asked} using contracts;\n{asked} using direct;\n"
    return text.replace("@", "A" if is_spawned else "a").replace("#", "B" if is_spawned else "b")


compare(model_of)
