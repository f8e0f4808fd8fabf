"""native.py TENON FOLDER COUNT [FIRST_SEED] [--sanitizer]: compares Tenon with compiled runs of random programs.

scheduler.c runs each program in all its interleavings. Tenon has to reach the same final states, and to agree on races
and deadlocks. With --sanitizer, it also has to find each race that ThreadSanitizer reports.
"""

import collections
import json
import pathlib
import random
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
HEAD = """#include <assert.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdlib.h>
void finish(long outcome);
int x, y, a[2], flag, *pointer, *block;
atomic_int counter;
pthread_mutex_t m[2];
pthread_cond_t changed;
pthread_rwlock_t table;
sem_t tokens;
static int bump(int *p, int n) { int old = *p; *p = (old + n) % 3; return old; }
"""
PLACES = {
    "m[0]": ["x", "a[r % 2]", "*pointer"],
    "m[1]": ["y", "*stack"],
    "table": ["block[0]", "block[r % 2]"],
}


class Writer:
    """A careful program uses each place only under its lock, so that most of its accesses are no steps for Tenon."""

    def __init__(self, seed):
        self.seed = seed
        self.random = random.Random(seed)
        self.carelessness = self.random.choice([0, 0, 0.2, 0.7])

    def access(self, lock):
        place, n = self.random.choice(PLACES[lock]), self.random.randint(1, 2)
        forms = [f"r = {place};", f"{place} = {n};", f"{place} = r;", f"r = bump(&{place}, {n});"]
        forms += [f"if ({place} == {n}) r++;", f"({place})++;"]
        return self.random.choice(forms + ["pointer = &a[1];"] * (lock == "m[0]"))

    def locked(self, lock, body):
        take = f"pthread_mutex_lock(&{lock});"
        if self.random.random() < 0.15:
            take = f"if (!pthread_mutex_trylock(&{lock}))"
        return f"{take} {{ {body} pthread_mutex_unlock(&{lock}); }}"

    def statement(self, may_nest=True):
        pick = self.random.choice
        if self.random.random() < self.carelessness:
            return self.access(pick(list(PLACES)))
        one, other = self.random.sample(["m[0]", "m[1]"], 2)
        forms = [self.locked(one, self.access(one) + self.access(one)), self.locked(one, self.access(one))] * 2 + [
            self.locked(one, self.access(one) + self.locked(other, self.access(other))),
            f"pthread_rwlock_wrlock(&table); {self.access('table')} pthread_rwlock_unlock(&table);",
            "pthread_rwlock_rdlock(&table); r = block[0]; pthread_rwlock_unlock(&table);",
            pick(["r = counter++;", "r = atomic_exchange(&counter, 1);", "r = counter;", "counter = r;"]),
            pick(["r = __sync_val_compare_and_swap(&counter, 0, 2);", "r = atomic_fetch_add(&counter, 1);"]),
            pick(["sem_wait(&tokens);", "sem_post(&tokens);"]),
            self.locked("m[0]", pick(["while", "if"]) + " (!flag) pthread_cond_wait(&changed, &m[0]);"),
            self.locked("m[0]", f"flag = 1; pthread_cond_{pick(['signal', 'broadcast'])}(&changed);"),
        ]
        if may_nest:
            inner = self.statement(may_nest=False)
            forms += [f"if (r) {{ {inner} }}", f"if (!r) {{ {inner} }}", f"for (int i = 0; i < 2; i++) {{ {inner} }}"]
        return pick(forms)

    def program(self):
        lengths = self.random.choice([[3, 3], [2, 2, 1], [3, 2, 0], [2, 1, 1, 0], [1, 1, 1, 1]])
        *bodies, own = ["\n  ".join(self.statement() for _ in range(length)) for length in lengths]
        text = starts = joins = ""
        for i, body in enumerate(bodies):
            name = f"worker{self.seed}_{i}"
            text += f"void *{name}(void *p) {{\n  int r = 0, *stack = p;\n  {body}\n  return (void *)(long)r;\n}}\n"
            starts += f"  pthread_create(&t[{i}], 0, {name}, stack);\n"
            joins += f"  pthread_join(t[{i}], &result);\n  outcome = 16 * outcome + (long)result;\n"
        for place in ["r", "x", "y", "a[0]", "a[1]", "block[0]", "block[1]", "local", "counter"]:
            joins += f"  outcome = 16 * outcome + {place};\n"
        return f"""{text}void *program{self.seed}(void *unused) {{
  int r = 0, local = 0, *stack = &local;
  long outcome = 0;
  pthread_t t[3];
  void *result;
  x = 0, y = 0, a[0] = 0, a[1] = 0, flag = 0, counter = 0, pointer = &x;
  block = calloc(2, sizeof *block);
  pthread_mutex_init(&m[0], 0), pthread_mutex_init(&m[1], 0), pthread_rwlock_init(&table, 0), sem_init(&tokens, 0, 1);
{starts}  {own}
{joins}  finish(outcome);
  return 0;
}}
"""


def run(*command, check=True):
    return subprocess.run([str(word) for word in command], cwd=folder, capture_output=True, text=True, check=check)


def check(text, *options):
    (folder / "one.c").write_text(HEAD + text)
    report = json.loads(run(tenon, "check", "one.c", "--no-spurious", "--format=json", *options, check=False).stdout)
    return [result["verdict"] for result in report["results"][:3]], report


def compare_coarse_searches(seed, text, race, deadlock):
    """No value that the exact search tries gets to the program, so only those that ignore numbers can prove a goal."""
    tail = f"void finish(long n) {{}}\nint main(void) {{ if (nondet_int() / 2 == 1000) program{seed}(0); }}\n"
    verdicts, _ = check(text + tail)
    if verdicts[1:] != ["unknown" if is_violated else "holds" for is_violated in (race, deadlock)]:
        sys.exit(f"seed {seed}, in {folder}/one.c: {verdicts} for race {race} and deadlock {deadlock}")


def compare(seed, text, position):
    *outcomes, race, deadlock = map(int, run("./scheduled", position).stdout.split())
    # An outcome that only Tenon has fails the assertion, and one that it misses is a statement that never runs.
    tests = "".join(f"  if (outcome == {outcome}) exit(0);\n" for outcome in sorted(set(outcomes)))
    tail = f"void finish(long outcome) {{\n{tests}  assert(0);\n}}\nint main(void) {{ program{seed}(0); }}\n"
    verdicts, report = check(text + tail, "--coverage")
    wanted = ["violated" if is_violated else "holds" for is_violated in (False, race, deadlock)]
    missed = [gap["text"] for gap in report["coverage"][0]["unreached"] if gap["definition"] == "finish"]
    if verdicts != wanted or missed != ["assert(0);" if outcomes else "finish"]:
        sys.exit(f"seed {seed}, in {folder}/one.c: {verdicts} instead of {wanted}, and never run: {missed}")
    if seed % 4 == 0:
        compare_coarse_searches(seed, text, race, deadlock)
    tally.update(programs=1, races=race, deadlocks=deadlock, outcomes=len(set(outcomes)))
    if has_sanitizer and not deadlock and "data race" in run("./sanitized", position, check=False).stderr:
        tally.update(reports=1)
        if not race:
            sys.exit(f"seed {seed}, in {folder}/one.c: only ThreadSanitizer has a race")


has_sanitizer = "--sanitizer" in sys.argv
tenon, folder, count, first = [*(word for word in sys.argv[1:] if word != "--sanitizer"), 0][:4]
folder = pathlib.Path(folder)
folder.mkdir(exist_ok=True)
tally = collections.Counter()
programs = {seed: Writer(seed).program() for seed in range(int(first), int(first) + int(count))}
table = "void *(*programs[])(void *) = {" + ", ".join(f"program{seed}" for seed in programs) + "};\n"
(folder / "all.c").write_text(HEAD + "".join(programs.values()) + table)
run("gcc", "-w", "-fsanitize=thread", "-Dcalloc=allocate", "-c", "all.c")
run("gcc", "-w", "-O1", "all.o", HERE / "scheduler.c", "-o", "scheduled")
if has_sanitizer:
    run("gcc", "-w", "-fsanitize=thread", "all.o", HERE / "sanitized.c", "-o", "sanitized")
for position, (seed, text) in enumerate(programs.items()):
    compare(seed, text, position)
print("agreed on " + ", ".join(f"{number} {name}" for name, number in tally.items()))
