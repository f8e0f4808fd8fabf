"""data.py TENON: the default check of each algorithm in Inputs/data, beside Spin with its reductions on.

The times are CPU seconds on one thread. Spin's time leaves out the compilation of its verifier. The last two columns
are about a larger instance: the seconds of its search by the clock with one job, and how many times as fast two jobs are.
"""
import json, os, pathlib, re, shutil, subprocess, sys, tempfile, time

# These searches take several seconds.
LARGER = {"bakery": ["-DN=4", "-DTop=12"], "commit": ["-DN=9"], "sorter": ["-DN=20"]}


def measure(*command, cwd=None):
    """Returns the output, the CPU seconds and the peak MiB of a command that has to succeed."""
    process = subprocess.Popen(command, cwd=cwd, stdout=subprocess.PIPE, text=True)
    output = process.stdout.read()
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"{command[0]} has failed:\n{output}")
    return output, usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024


def clock(model, jobs):
    start = time.monotonic()
    measure(sys.argv[1], "check", model, *LARGER[model.stem], "--method=reduced", f"--jobs={jobs}")
    return time.monotonic() - start


def main():
    if not shutil.which("spin") or not shutil.which("cc"):
        return
    print("Algorithms with data, with the reductions of both tools on.\n")
    print(f"{'algorithm':10} {'Spin states':>11} {'s':>6} {'MiB':>5} {'here states':>12} {'s':>6} {'MiB':>5} {'ratio':>6}",
          f"{'larger s':>9} {'2 jobs':>7}")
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
        one, two = (clock(model.with_suffix(".fsp"), jobs) for jobs in (1, 2))
        print(f"{model.stem:10} {their_states:>11} {theirs:6.2f} {their_mib:5} {states:12} {ours:6.2f} {mib:5} {theirs / ours:6.1f}",
              f"{one:9.2f} {one / two:7.2f}", flush=True)


main()
