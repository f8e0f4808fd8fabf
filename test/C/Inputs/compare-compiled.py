"""Compares `tenon check` with compiled programs, on random programs of the whole subset of C.

A program has two inputs with three values each, and gives a sum of all that it has computed. It runs on each pair under
Clang's checks of undefined behavior, the address sanitizer and Valgrind. Tenon must prove GCC's sums for the pairs on
which nothing fails, and find a violation for one of the others. TENON_RUNS is the number of programs, and
TENON_READER is passed to `--reader`.
Usage: compare-compiled.py FOLDER [FIRST-SEED]
"""
import collections
import json
import os
import random
import subprocess
import sys

COMMON = r"""
#include <assert.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
// Clang lets ++ and -- reach just behind a row, but not a plain read.
#define STEP(place, op) (u ^= (place) & 0, (place)op)
typedef struct node { int key; short row[3]; struct node *next; } node;
int big[500];
const char *names[] = {"12 x", "-7", "none"};
void swap(int *p, int *q) { int t = *p; *p = *q; *q = t; }
int depth(int n, int *p) { int own = n; if (n <= 0) return *p; return depth(n - 1, &own) ^ own; }
int partial(int n) { if (n) return 1; }
node changed(node n, int key) { n.key = key; return n; }
int bump(int *p) { return *p ^= 6; }
int half(int n) { return n / 2; }
int twice(int n) { return n * 2; }
int (*const ops[3])(int) = {half, twice};
int order(const void *p, const void *q) { return *(int *)p < *(int *)q ? -1 : *(int *)p > *(int *)q; }
"""
START = """unsigned run%d(int a, int b) {
  int x = a, y = b - 1, late, v[3] = {b, 5}, m[2][3] = {{1, a}, {[2] = b}}, *p = &x, *h = calloc(3, sizeof *h);
  unsigned u = a - 1, sum = 0; long l = b; char c = 126 + a, text[12] = "ab";
  node s = {1, {2, a}}, t = {.key = b, .next = &s}, *q = &t;
  int (*op)(int) = half;
  memset(big, 0, sizeof big);
"""
END = """  for (int i = 0; i < 3; i++) sum = (sum << 3) ^ v[i] ^ m[0][i] ^ m[1][i] ^ s.row[i] ^ t.row[i] ^ text[i] ^ h[i];
  return (sum + x) ^ (u + y) ^ l ^ c ^ s.key ^ t.key;
}
"""
DRIVER = r"""
#include <sys/wait.h>
#include <unistd.h>
#include <valgrind/valgrind.h>
int main(void) {
  for (int n, pair; scanf("%d %d", &n, &pair) == 2;) {
    if (!RUNNING_ON_VALGRIND && fork()) { wait(0); continue; }
    unsigned before = VALGRIND_COUNT_ERRORS, sum = all[n](pair / 3, pair % 3);
    if (before == VALGRIND_COUNT_ERRORS) dprintf(1, "%d %d %u\n", n, pair, sum);
    if (!RUNNING_ON_VALGRIND) _exit(0);
  }
}
"""

# <E> is an expression, <P> a place, <I> an index, <S> a statement, <A> one with arithmetic, and @ a new name.
# A value that may be missing stands in a condition, because Valgrind sees it only there.
RULES = {
    "I": ["a", "b", "0", "1", "2", "2 - a", "a", "b", "(<P> & 1)", "(a + b) % 3", "(a + b) * 3 / 4"],
    "P": ["x", "y", "u", "l", "c", "x", "y", "v[<I>]", "m[a & 1][<I>]", "*p", "s.key", "q->key", "q->row[<I>]", "h[<I>]",
          "big[b * 200 + <I>]", "t.next->key"],
    "E": ["a", "b", "<P>", "<P>", "<P>", "(<E> <O> <E>)", "(<E> <O> <K>)", "(<E> <O> <K>)", "(<E> <C> <E>)", "(- <E>)",
          "(<E> ? <E> : <E>)", "(short)<E>", "~<E>", "depth(<I>, p)", "changed(*q, <E>).key", "(p == &v[1])"],
    "O": ["+", "-", "+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>"],
    "C": ["<", "<=", "==", "!=", "&&", "||"],
    "K": ["1", "2", "3", "7", "30", "-1", "2u", "5L", "1073741824", "2147483647"],
    "S": ["<P> = <E>;", "<P> = <E>;", "<P> <O>= <E>;", "STEP(<P>, ++);", "sum += <E>;", "sum ^= STEP(<P>, --);",
          "if (<E>) { <S> } else { <S> }", "if (a <C> b) { <S> <S> }",
          "for (int @ = 0; @ < b; @++) { if (@ == a) continue; <S> }",
          "for (int @ = 0; @ < 7; @++) { sum += @; if (@ == <E>) break; }",
          "switch (<E>) { case 0: { <S> } case 1: { <S> } break; default: { <S> } case -1: sum++; }",
          "{ if (<E>) goto @; <S> @: sum++; }", "p = <E> ? &y : v + <I>;", "p = &q->key;", "p = a ? &m[1][b] : NULL;",
          "q = q->next;", "s = changed(t, <E>);", "*q = (node){<E>, {b}, &t};", "swap(p, &v[<I>]);",
          "if (a == 2) { int @ = 1; p = &@; } sum += *p;", "if (a + b == 3) free(h);",
          "h = realloc(h, (b + 2) * sizeof(int)); if (b == 2) { if (a == 1 && h[3]) sum++; h[3] = 0; }",
          "if (<E>) late = a; if (b && late) sum++;", "if (partial(<E>)) sum++;", "assert(<E> != 2);",
          "{ int @[a + 1][2]; @[a][1] = 1; @[0][1] = 0; if (@[b][1]) sum++; }",
          "for (int *@ = v; @ < v + <I>; @++) sum += @ - v + *@;", "memmove(v + 1, v, b * sizeof *v);",
          "memset(m[1], -1, a * sizeof(int));", "qsort(v, 3, sizeof *v, order);", "strcpy(text, names[<I>]);",
          'sum += snprintf(text, 4, "%<F>", a * 9 - b);', 'sum += sscanf(names[<I>], "%d %c", &y, &c);'],
    # Casts, partial copies, calls in compound assignments, pointers to functions and `free`.
    "B": ["sum += ((unsigned char *)p)[<I>];", "((char *)v)[(<I>) * 5] = <E>;", "((unsigned char *)&l)[b + 5] ^= <E>;",
          "*(unsigned *)p += <E>;", "p = (void *)q;", "p = (int *)((char *)v + (<I>) * sizeof *v);",
          "q = (node *)((char *)q->row - offsetof(node, row));", "sum += ((char *)h)[(<I>) * 5];",
          "memcpy(&u, &y, <I> + 1);", "memcpy(&l, v, (<I>) * 3);", "memcpy(s.row, &l, 3 + <I>);",
          "memcpy((char *)h + 1, &x, <I>);", "memset(&u, <E>, <I>);", "memmove((char *)v + (<I>), v, 7);",
          "{ int @; memcpy(&@, &y, 2 + <I>); if (@ / 7) sum++; }", "sum += !memcmp(&x, &y, <I> + 1);",
          "{ int *@; memcpy(&@, &p, 3); memcpy((char *)&@ + 3, (char *)&p + 3, 5); sum += *@; }",
          "x <O>= bump(p);", "*p <O>= bump(&x);", "v[a] <O>= bump(p);", "s.key <O>= bump(&q->key);",
          "op = <E> ? twice : ops[<I>]; y = op(y);", "x = op(<E>);", "sum += (*ops[<I>])(<E>);",
          "sum += op == ops[<I>];", "free(h); h = calloc(<I> + 3, sizeof *h);", "p = h + (<I>);",
          "if (b == 2) free(p);", "{ int *@ = malloc(4); free(@); if (a + b == 4) free(@); }",
          "{ int *@ = malloc(4 + 2 * (<I>)); *@ = <E>; sum += *@; if (a) @[1] = 0; free(@); }"],
    "A": ["  sum += <E> <O> <E>;\n", "  <P> <O>= (<P> <O> <K>);\n"],
    "F": ["d", "03d", "-2d|", "x", "+.2d"],
}


def program(seed):
    chance = random.Random(seed)

    def expand(kind, depth):
        text = chance.choice(RULES[kind][:5] if depth > 2 and kind in "ES" else RULES[kind])
        text = text.replace("@", f"n{chance.getrandbits(24)}")
        for part in RULES:
            while f"<{part}>" in text:
                text = text.replace(f"<{part}>", expand(part, depth + 1), 1)
        return text

    statements = chance.choices("SB", k=4)
    return START % seed + "".join(f"  {expand(kind, 0)}\n" for kind in statements) + expand("A", 1) + END


def sums_of(seeds):
    """The results of the runs in which nothing fails, by the position of the program and the pair."""
    with open("all.c", "w") as file:
        file.write(COMMON + "".join(map(program, seeds)))
        file.write("unsigned (*all[])(int, int) = {%s};" % ", ".join(f"run{seed}" for seed in seeds) + DRIVER)
    subprocess.run("clang -w -fsanitize=undefined -fsanitize-trap=undefined all.c -o undefined".split(), check=True)
    # Clang is often installed without the library of this sanitizer, and GCC drops needless reads.
    subprocess.run("clang -w -fsanitize=address -c all.c".split(), check=True)
    subprocess.run("gcc -fsanitize=address all.o -o address".split(), check=True)
    # Clang cuts the count of `>>=` to the width of its left side before it checks it.
    subprocess.run("gcc -w -fsanitize=shift -fsanitize-undefined-trap-on-error all.c -o plain".split(), check=True)
    sums = [(n, pair) for n in range(len(seeds)) for pair in range(9)]
    for command in ("./undefined", "./address", "valgrind -q --error-limit=no ./undefined", "./plain"):
        output = subprocess.run(command.split(), input="".join("%d %d\n" % run for run in sums), text=True, check=True,
                                capture_output=True, env=dict(os.environ, ASAN_OPTIONS="symbolize=0:detect_leaks=0"))
        sums = {(int(n), int(pair)): total for n, pair, total in map(str.split, output.stdout.splitlines())}
    return sums


def agrees(seed, pairs, claim, wanted, counts):
    path = f"{wanted}{seed}.c"
    allowed = " || ".join(f"(a == {pair // 3} && b == {pair % 3})" for pair in pairs)
    with open(path, "w") as file:
        file.write(COMMON + program(seed) + "int main(void) {\n  int a = nondet_int() & 3, b = nondet_int() & 3;\n"
                   f"  assume({allowed});\n  unsigned sum = run{seed}(a, b);\n  {claim}\n}}\n"
                   "// tenon: allow ignored-construct\n")
    reader = "--reader=" + os.environ.get("TENON_READER", "built-in")
    run = subprocess.run(["tenon", "check", path, reader, "--format=json", "--timeout=60"], capture_output=True, text=True)
    result = json.loads(run.stdout)["results"][0] if run.returncode in (0, 1, 3) else {"verdict": run.stderr}
    if result["verdict"] != wanted:
        print(path, result["verdict"], result.get("reason"), flush=True)
        return False
    counts[(result.get("reason") or wanted).split(" at ")[0]] += 1
    return True


def main():
    os.makedirs(sys.argv[1], exist_ok=True)
    os.chdir(sys.argv[1])
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    end = first + int(os.environ.get("TENON_RUNS", 8))
    counts, wrong = collections.Counter(), 0
    for start in range(first, end, 100):
        seeds = range(start, min(end, start + 100))
        sums = sums_of(seeds)
        for n, seed in enumerate(seeds):
            good = [pair for pair in range(9) if (n, pair) in sums]
            bad = [pair for pair in range(9) if pair not in good]
            claim = "unsigned sums[3][3] = {%s};" % ", ".join(sums.get((n, pair), "0") for pair in range(9))
            if good:
                wrong += not agrees(seed, good, claim + " assert(sum == sums[a][b]);", "holds", counts)
            if bad:
                wrong += not agrees(seed, [bad[seed % len(bad)]], "", "violated", counts)
    print(dict(counts), "differences:", wrong)
    return wrong > 0


if __name__ == "__main__":
    sys.exit(main())
