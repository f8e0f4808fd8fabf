"""data.py TENON: the default check of each algorithm in Inputs/data, beside Spin with its reductions on.

The times are CPU seconds on one thread. Spin's time leaves out the compilation of its verifier.
"""
import json, os, pathlib, re, shutil, subprocess, sys, tempfile


def measure(*command, cwd=None):
    """Returns the output, the CPU seconds and the peak MiB of a command that has to succeed."""
    process = subprocess.Popen(command, cwd=cwd, stdout=subprocess.PIPE, text=True)
    output = process.stdout.read()
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"{command[0]} has failed:\n{output}")
    return output, usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024


def main():
    print(f"{'algorithm':10} {'Spin states':>11} {'s':>6} {'MiB':>5} {'here states':>12} {'s':>6} {'MiB':>5} {'ratio':>6}")
    for model in sorted((pathlib.Path(__file__).parent / "Inputs" / "data").glob("*.pml")):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copy(model, folder)
            measure("spin", "-a", model.name, cwd=folder)
            measure("cc", "-w", "-O2", "-DSAFETY", "-o", "pan", "pan.c", cwd=folder)
            output, theirs, their_mib = measure("./pan", "-n", "-m1000000", cwd=folder)
        if "errors: 0" not in output or "too small" in output:
            sys.exit(f"Spin has not proved {model.name}:\n{output}")
        their_states = re.search(r"(\d+) states, stored", output)[1]
        report, ours, mib = measure(sys.argv[1], "check", model.with_suffix(".fsp"), "--jobs=1", "--format=json")
        states = json.loads(report)["results"][0]["states"]
        print(f"{model.stem:10} {their_states:>11} {theirs:6.2f} {their_mib:5} {states:12} {ours:6.2f} {mib:5} {theirs / ours:6.1f}")


main()
