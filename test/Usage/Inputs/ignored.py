"""Adds options to calls, one at a time. Each is either remarked on and changes nothing, or is not remarked on."""

import re
import subprocess

VERIFY = "verify m.fsp --system S --property P"
INTERFACE = "interface m.fsp --component A --alphabet a,b"
FOR_C = "--unwind=3 --int=math --check-bounds --undefined=ignore -I."
FOR_MODELS = "--compat=ltsa --fair=off --constraints=interleaved --without=por"
LIMITS = "--timeout=600 --max-memory=4"

# A call, the options that it ignores, and some that it does not.
CALLS = [
    ("fmt m.fsp", "--quiet", f"-o=out {LIMITS}"),
    ("fmt --check m.fsp", "-o=out", "--quiet"),
    ("fmt -i given.fsp", "-o=out --quiet", ""),
    ("lsp", "", "--stdio --clientProcessId=1 --jobs=2"),
    ("animate m.fsp", "", "--format=json --verbose"),
    ("lts m.fsp S", "", "--emit=dot --format=json"),
    ("lts m.fsp S --format=json", "--emit=dot", "--emit=json --minimize=weak"),
    ("view m.fsp", FOR_C, FOR_MODELS),
    ("check m.fsp", FOR_C, f"--quiet --verbose --max-states=99 {FOR_MODELS}"),
    ("check m.fsp --format=json", "--quiet --verbose", ""),
    ("check p.c", f"{FOR_MODELS} --system=S --each --method=direct --seed=2 --jobs=2", f"{FOR_C} --certify --max-states=99"),
    ("check p.c m.fsp", "", "--unwind=3 --fair=off"),
    ("test m.fsp", FOR_C, FOR_MODELS),
    ("test p.c", "--fair=off", "--unwind=3 --jobs=2"),
    ("grade m.fsp m.fsp", "", "--quiet"),
    ("compare p.aut p.aut", "--system=P", ""),
    (VERIFY, "--learner=tree --encoding=binary --alphabet-refinement=off", ""),
    (VERIFY + " --method=asym-learn", "--encoding=binary", "--learner=tree --alphabet-refinement=off"),
    (VERIFY + " --method=nway", "--learner=tree", "--encoding=binary --alphabet-refinement=off"),
    (INTERFACE, "--learner=tree --abstraction=cartesian --max-predicates=9", "--method=learn"),
    (INTERFACE + " --given given.fsp", "--method=learn", ""),
    ("repair m.fsp", "--localization=off --replay=off", "--learner=tree --diff"),
    ("repair m.fsp --method=mutation --first", "--learner=tree --alternatives=2", "--explain"),
    ("repair p.c", "--certify --seed=2 --learner=tree --jobs=2", "--replay=off --unwind=3"),
    ("repair p.c --tests tests", "--unwind=3 --explain --replay=off", "--exact-output"),
]


def run(call):
    done = subprocess.run(["tenon", *call.split()], input="", capture_output=True, text=True)
    remarks = re.findall(r"^tenon: remark: (\S+) has no effect here: .+ \[ignored-option\]$", done.stderr, re.M)
    has_remarks = done.stdout.startswith(("{", "<"))  # JSON and pages show them, too.
    return remarks, (done.returncode, done.stdout[:1] if has_remarks else done.stdout)


def name_of(option):
    return option.split("=")[0] if option.startswith("--") else option[:2]


for call, ignored, used in CALLS:
    remarks, outcome = run(call)
    assert remarks == [], (call, remarks)
    for option in ignored.split():
        assert run(f"{call} {option}") == ([name_of(option)], outcome), (call, option, run(f"{call} {option}"))
    for option in used.split():
        remarks, (code, _) = run(f"{call} {option}")
        assert remarks == [] and code == outcome[0], (call, option, remarks, code)
print("passed")
