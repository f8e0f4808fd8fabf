"""usage: renamed.py [SEED [COPIES]]

Grades solutions to several exercises leniently, each under random names, and also with one seeded fault. Right ones
must pass, and those with a fault must not.
"""
import json
import pathlib
import random
import re
import subprocess
import sys

# The solution, the rest of the exercise, and the words of the actions. The system is always called Sys.
EXERCISES = {
    "sequence": (
        "Sys = (wash -> rinse -> spin -> dry -> (fold -> Sys | wash -> spin -> iron -> Sys)).",
        "check deadlockfree Sys;", "wash rinse spin dry fold iron"),
    "counter": (
        "Sys = R[0], R[n:0..3] = (when (n < 3) fill -> R[n+1] | when (n > 0) drain -> R[n-1] | when (n == 0) scrub -> seal -> R[0]).",
        "progress Out = {drain}\ncheck Sys satisfies Out;", "fill drain scrub seal"),
    "indexed": (
        "Cell = (put[v:0..2] -> take[v] -> Cell).\n||Sys = (Cell/{mid/take} || Cell/{mid/put})\\{mid}.",
        "check deadlockfree Sys;", "put take"),
    "prefixed": (
        "User = (ask -> grab -> use -> drop -> User).\nLock = (grab -> drop -> Lock).\n"
        "||Sys = (desk[i:1..2]:User || boss:User || {desk[1..2], boss}::Lock).",
        "progress Boss = {boss.use}\ncheck Sys satisfies Boss;\ncheck deadlockfree Sys;", "ask grab use drop desk boss"),
    "ungraded": (
        "Pump = (lift -> prime -> flow -> hang -> Pump).\nTill = (pay -> prime -> hang -> bill -> Till).\n||Sys = (Pump || Till).",
        "// grade: actions {pay, flow, bill}\nproperty Primed = (prime -> flow -> Primed).\ncheck Sys satisfies Primed;",
        "lift prime flow hang pay bill"),
    "choices": (
        "Sys = (dial -> ring -> Talk | dial -> busy -> Sys), Talk = (speak -> Talk | quit -> Sys).",
        "// grade: relation failures\ncheck deadlockfree Sys;", "dial ring busy speak quit"),
    "data": (
        "channel feed : 0..2;\ncomponent Sys { 0..2 n = 0; while (true) { feed?n; if (n > 0) { cut; pack; } else { skip; } } }",
        "property Even = (feed -> (cut -> Even | skip -> Even)).\ncheck Sys satisfies Even;", "feed cut pack skip"),
}
# Right solutions that lack ungraded actions of the exercise, or have others.
OTHERS = {"ungraded": [
    "Sys = (pay -> prime -> flow -> bill -> Sys).",
    "Sys = (pay -> beep -> prime -> flow -> count -> bill -> Sys).",
    "Sys = (pay -> prime -> flow -> bill -> Sys | wipe -> Sys).",
    "Pump = (prime -> flow -> hang -> Pump).\nTill = (pay -> prime -> hang -> bill -> Till).\n||Sys = (Pump || Till).",
    "Pump = (prime -> flow -> hang -> lift -> Pump).\nTill = (pay -> prime -> hang -> bill -> Till).\n||Sys = (Pump || Till).",
    "Pump = (lift -> lift -> prime -> flow -> hang -> Pump).\nTill = (pay -> prime -> hang -> bill -> Till).\n||Sys = (Pump || Till).",
    "Till = (pay -> prime -> flow -> bill -> Till).\nLamp = (on -> off -> Lamp).\n||Sys = (Till || Lamp).",
]}
# After each of these edits, a solution is letter for letter a right one whose author has chosen some names the other
# way round, and which is as near to the reference. Under unknown names nobody can tell them apart.
EXCHANGED = {
    "counter": [("scrub -> seal", "seal -> scrub", {"scrub": "seal", "seal": "scrub"})],
    "ungraded": [
        ("flow -> hang", "hang -> flow", {"flow": "hang", "hang": "flow"}),
        ("hang -> bill", "bill -> hang", {"hang": "bill", "bill": "hang", "pay": "lift", "lift": "pay"}),
        ("flow -> hang", "flow", {"flow": "hang", "hang": "flow"}),
    ],
}
STEP = r"(?<![\w.\]])[a-z][\w\[\]:.]*? -> "
FAULTS = [
    (STEP, lambda m: ""), (STEP, lambda m: m[0] * 2), (f"({STEP})({STEP})", lambda m: m[2] + m[1]),
    (r" [<>] ", lambda m: m[0].rstrip() + "= "), (r"\.\.(\d)", lambda m: f"..{int(m[1]) + 1}"),
    (r"-> [A-Z]\w*(?![\w\[])", lambda m: "-> STOP"), (r"\[v\]", lambda m: "[(v+1)%3]"), (r"when \(.*?\)", lambda m: ""),
    (r" [a-z]+;", lambda m: ""), (r" [a-z]+;", lambda m: m[0] * 2),
]


def renamed(text, names):
    return re.sub(r"\w+", lambda m: names.get(m[0], m[0]), text)


def grade(name, texts, *options):
    folder = pathlib.Path(f"{name}{len(list(pathlib.Path().iterdir()))}")
    folder.mkdir()
    for number, text in enumerate(texts):
        (folder / f"{number:04}.lts").write_text(text)
    run = subprocess.run(["tenon", "grade", name + ".fsp", folder, "--format=json", *options], capture_output=True, text=True)
    assert run.stdout, run.stderr
    return sorted(json.loads(run.stdout)["submissions"], key=lambda row: row["file"])


def disguised(text, words):
    chosen = random.sample(words, random.choice([len(words), random.randint(1, len(words))]))
    fresh = lambda: "".join(random.choices("qxzjkvw", k=6))
    return renamed(text, {"Sys": random.choice(["Sys", "SYS", fresh().title()]), **{word: fresh() for word in chosen}})


seed, copies = (list(map(int, sys.argv[1:])) + [1, 4][len(sys.argv) - 1:])
random.seed(seed)
right = faulty = 0
for name, (solution, rest, words) in EXERCISES.items():
    words = words.split()
    pathlib.Path(name + ".fsp").write_text(f"// grade: system Sys\n{solution}\n{rest}\n")
    # Every other one has an action of its own, and another answer with an error.
    own = re.sub(r"(?<=-> )(?=\w+ -> )", "note -> ", solution, 1) + "\nOther = (a -> Nowhere).\n"
    texts = [disguised(text, words) for text in [solution, own, *OTHERS.get(name, [])] * copies]
    for text, row in zip(texts, grade(name, texts, "--lenient")):
        assert row["status"] == "passed", (text, row)
        right += 1

    found = [(m, change) for pattern, change in FAULTS for m in re.finditer(pattern, solution)]
    faults = [solution[: m.start()] + change(m) + solution[m.end() :] for m, change in found]
    for old, new, names in EXCHANGED.get(name, []):
        faults.remove(hidden := solution.replace(old, new))
        assert grade(name, [renamed(hidden, names)])[0]["status"] == "passed"
    faults = [text for text, row in zip(faults, grade(name, faults)) if row["status"] == "failed"]
    texts = [disguised(text, words) for text in faults * (copies // 4)]
    for text, row in zip(texts, grade(name, texts, "--lenient")):
        assert row["status"] == "failed", (text, row)
        faulty += 1

# In a dense automaton, the actions can come in nearly any order.
words = [f"a{number}" for number in range(12)]
choice = lambda state: " | ".join(f"{word} -> Q{(state + step * step + 1) % 20}" for step, word in enumerate(random.sample(words, 5)))
solution = "Sys = Q0, " + ", ".join(f"Q{state} = ({choice(state)})" for state in range(20)) + "."
pathlib.Path("dense.fsp").write_text(solution + "\ncheck deadlockfree Sys;\n")
assert grade("dense", [renamed(solution, dict(zip(words, random.sample([f"b{n}" for n in range(12)], 12))))], "--lenient")[0]["status"] == "passed"
print(f"{right} right ones pass, and {faulty} with a fault fail")
