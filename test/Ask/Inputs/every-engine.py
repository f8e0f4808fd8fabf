"""Takes every method that the help lists through every command, on processes and on components with data."""

import json
import pathlib
import re
import subprocess

from client import Client, expect, position

# In each model, the first text of the pair is the fault and the second one its cure.
MODELS = {
    "processes": ("""Clerk = (order -> pass -> done -> Clerk).
Cook = (pass -> STEPS -> Cook).
||Shop = (Clerk || Cook).
property Served = (order -> serve -> Served).
""", "done -> serve", "serve -> done"),
    "data": ("""channel pass : 0..1;
component Clerk { while (true) { order; pass!1; done; } }
component Cook { 0..1 dish = 0; while (true) { pass?dish; STEPS; } }
||Shop = (Clerk || Cook).
property Served = (order -> serve -> Served).
""", "done; serve", "serve; done"),
}
# These never prove a goal.
REFUTERS = {"walk"}
# These leave a violated goal to the default.
PROVERS = {"counting"}
# These need a constant for the number of threads, which the models here lack.
FOR_FAMILIES = {"views"}


def tenon(*arguments, code, typed=""):
    done = subprocess.run(["tenon", *arguments], input=typed, capture_output=True, text=True)
    expect(done.returncode == code, arguments, done.returncode, done.stdout, done.stderr)
    return done.stdout


def first_result(*arguments, code):
    return json.loads(tenon(*arguments, "--format=json", code=code))["results"][0]


def write(name, text):
    pathlib.Path(name).write_text(text)
    return name


def methods_of(command):
    listed = re.search(r"--method=VALUE.*\n((?: {6}.*\n)+)", tenon(command, "--help", code=0))
    return re.findall(r"^ {6}([a-z-]+)", listed[1], re.M)


def in_editor(client, method, text):
    uri = f"file:///{method}-{len(client.versions)}.fsp"
    client.open(uri, text)
    return client.call("workspace/executeCommand", {"command": "tenon.check", "arguments": [uri, None]})["results"][0]


def take_through(client, method, kind, text, fault, cure):
    plain, named = "check Shop satisfies Served;\n", f"check Shop satisfies Served using {method};\n"
    proves = method not in REFUTERS
    right = write("right.fsp", text.replace("STEPS", cure) + (named if proves else plain))
    for steps, verdict, code in ((cure, "holds", 0) if proves else (cure, "unknown", 3), (fault, "violated", 1)):
        model = text.replace("STEPS", steps)
        bare, using = write("bare.fsp", model + plain), write("using.fsp", model + named)
        results = [first_result("check", using, "--certify", code=code),
                   first_result("check", bare, "--method", method, code=code),
                   first_result("verify", bare, "--system=Shop", "--property=Served", "--method", method, code=code),
                   first_result("view", using, code=0),
                   first_result("view", bare, "--method", method, code=0)]
        expect({result["verdict"] for result in results} == {verdict}, method, kind, results)
        expect(results[0].get("certified", False) == (verdict != "unknown"), method, kind, results[0])
        if method != "auto" and method not in FOR_FAMILIES and not (method in PROVERS and verdict == "violated"):
            # The engine for data has nothing to reason about in processes, and leaves them to the direct search.
            answered = "direct" if (method, kind) == ("symbolic", "processes") else method
            expect({result["method"] for result in results} == {answered}, method, kind, results)
            expect(len({json.dumps(result.get("trace")) for result in results}) == 1, method, kind, results)
        expect(in_editor(client, method, model + named)["verdict"] == verdict, method, kind)
        # The solution of an exercise has to be proved.
        fails = int(steps == fault)
        for call in (("grade", right, bare), ("grade", right, bare, "--method", method))[:2 if proves else 1]:
            marks = json.loads(tenon(*call, "--format=json", code=fails))["submissions"][0]
            expect(marks["status"] == ("failed" if fails else "passed"), method, kind, marks)
    # The rule for simulation shows a tree, which is no run to step through.
    for call in (("animate", using), ("animate", bare, "--method", method)) if "trace" in results[0] else ():
        expect("safety Served, 1 of 1" in tenon(*call, code=0, typed="violation\n"), method, kind)
    if not proves:
        return
    tenon("repair", using, "-o", "mended.fsp", code=0)
    expect(first_result("check", "mended.fsp", code=0)["verdict"] == "holds", method, kind)


methods = methods_of("check")
for command in ("verify", "animate", "view", "grade", "lsp"):
    expect(methods_of(command) == methods, command)
for shell in ("bash", "zsh", "fish"):
    script = tenon("completion", shell, code=0)
    expect(all(method in script for method in methods), shell)
client = Client()
unfinished = "A = (a -> A).\nproperty P = (a -> P).\ncheck A satisfies P using "
client.open("file:///unfinished.fsp", unfinished)
offered = client.at("completion", "file:///unfinished.fsp", position(unfinished, "using ", offset=6))
expect({item["label"] for item in (offered["items"] if "items" in offered else offered)} == set(methods), offered)
for method in methods:
    for kind, model in MODELS.items():
        take_through(client, method, kind, *model)
client.finish()
print("passed:", *methods)
