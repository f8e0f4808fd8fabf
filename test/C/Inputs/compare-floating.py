"""Compares what random programs with floating point print in Tenon with what GCC's build prints.

All programs are compiled as one, with GCC's checks of undefined behavior. Each is then given to `tenon repair --tests`
with its input and the exact output of the build. Where the build stops at undefined behavior, Tenon must find that, too.
TENON_RUNS is the number of programs.
Usage: compare-floating.py FOLDER [FIRST-SEED]
"""
import os
import pathlib
import random
import re
import subprocess
import sys

COMMON = r"""#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
typedef struct { char tag; float x; double y[2]; } point;
const double Third = 1.0 / 3, Steps[] = {0.1, 1e3, -2, 'a', (float)0.1, (int)2.9};
float scale = 2.5f * 3 - 1, unset;
point origin = {.y[1] = -0.0, .x = 16777217};
double half(float x) { return x / 2; }
float narrow(double x) { return x; }
point moved(point p, double by) { p.x += by; p.y[0] = -by; return p; }
int order(const void *p, const void *q) { return (*(double *)p > *(double *)q) - (*(double *)p < *(double *)q); }
// The sign of a NaN depends on the order in which the compiler takes the operands.
double plain(double x) { return isnan(x) ? NAN : x; }
"""
START = """int NAME(void) {
  double a, b, v[3] = {1.5, -2}, *h = calloc(2, sizeof *h), *p = &a; float f, g = 0.1;
  int i, n; unsigned u = 4000000000u; long l = -9007199254740993; unsigned long w = -3; short s = 7; _Bool t = 0;
  char text[2000], *end; point q = origin;
  n = scanf("%lf %lg%f %d", &a, &b, &f, &i);
"""
END = r"""  printf("%.17g %.17g %.9g %.9g %d %d %u %ld %lu %d %d\n", plain(a), plain(b), plain(f), plain(g), i, n, u, l, w, s, t);
  printf("%.17g %.17g %.17g %.9g %.17g\n", plain(v[0]), plain(v[1]), plain(h[1]), plain(q.x), plain(q.y[0]));
  return 0;
}
"""
DRIVER = """
#include <sys/wait.h>
#include <unistd.h>
int main(int count, char **folders) {
  for (int n = 1; n < count; n++) {
    if (fork()) { wait(0); continue; }
    chdir(folders[n]);
    freopen("1.in", "r", stdin);
    freopen("1.out", "w", stdout);
    all[n - 1]();
    fclose(fopen("finished", "w"));
    exit(0);
  }
}
"""
# <E> is an expression, <P> a floating place, <I> an integer one, <L> a literal, <F> a format, <T> a text and <S> a statement.
# GCC computes functions of constants with more care than glibc, so their arguments have a variable.
RULES = {
    "P": ["a", "b", "f", "g", "v[0]", "v[1]", "(*p)", "h[1]", "q.x", "q.y[0]", "scale"],
    "I": ["i", "l", "s", "t", "i", "u", "w"],
    "L": ["0.0", "1.", ".5", "0.1f", "2.5e-3", "1E2", "3.f", "0x1.8p1", "0x.1p-2f", "16777216.0f", "1e22", "7", "-3", "2u",
          "M_PI", "M_E", "FLT_EPSILON", "DBL_EPSILON", "Third", "Steps[<D>]", "unset", "0.30000000000000004", "'0'"],
    "X": ["INFINITY", "-INFINITY", "NAN", "DBL_MAX", "DBL_MIN", "FLT_MAX", "FLT_MIN", "5e-324", "HUGE_VAL", "-0.0"],
    "D": ["0", "1", "2", "3", "4", "5"],
    "E": ["<P>", "<P>", "<P>", "<L>", "<L>", "<I>", "(<E> + <R>)", "(<R> - <E>)", "(<E> * <R>)", "(<E> / <R>)", "(<C>)",
          "(float)<E>", "(double)<E>", "(<C> ? <E> : <E>)", "half(<E>)", "narrow(<E>)", "<R>", "sizeof(<R>)"],
    "R": ["<P>", "<P>", "(- <P>)", "(<P> * <L>)", "<M>(<P>)", "<M>f(<P>)", "<N>(<P>, b)", "<N>f(g, <P>)", "atof(<T>)"],
    "M": "sqrt fabs floor ceil round trunc rint sin cos tan atan exp log log10 log2 cbrt tanh asin acos".split(),
    "N": ["pow", "fmod", "atan2", "hypot", "fdim"],
    "C": ["<E> < <R>", "<R> <= <E>", "<E> > <R>", "<R> >= <E>", "<E> == <R>", "<R> != <E>", "!<R>", "<R> && <E>",
          "!!isnan(<R>)", "!!isinf(<R>)", "!!isfinite(<R>)", "<R> < <X>"],
    "F": ["%<G><W><Q>" + letter for letter in ("f", "lf", "f", "e", "g", "g", "E", "G", "F")],
    "G": ["", "", "", "-", "+", " ", "0", "#", "+0", "-0"],
    "W": ["", "", "1", "8", "14"],
    "Q": ["", "", ".", ".0", ".1", ".2", ".3", ".10", ".25"],
    "T": ['"1.5"', '" -2e3x"', '"+.25"', '"abc"', '"1e400"', '"0x1p4"', '"inf"', '"7.e-2,3"', '"0.1234567890123456789"'],
    "S": ["<P> = <E>;", "<P> = <E>;", "<P> += <E>;", "<P> -= <E>;", "<P> *= <E>;", "<P> /= <E>;", "<P>++;", "--<P>;",
          "<P> = <X>;", "<I> = fmod(fabs(a), 100);", "<I> += g;", "i = <R>;", "t = <R>;", "l = lround(fmod(i * g, 1e6));",
          'printf("<F>|\\n", plain(<E>));', 'printf("<F> <F>\\n", plain(<E>), (float)plain(<R>));',
          'printf("%*.*f|\\n", i % 12, <D> - 1, plain(<E>));', 'n = sprintf(text, "<F>", plain(<R>)); puts(text); b = atof(text);',
          'n = snprintf(text, 5, "<F>", plain(<R>)); puts(text);', 'n = sscanf(<T>, "%f,%lf", &g, &b);',
          'n = sscanf("-1.2575e1 8", "%4f%*2f%le", &g, &b);',
          'b = strtod(<T>, &end); puts(end);', "g = strtof(<T>, 0);", "b = modf(a, &v[1]);",
          "if (<C>) { <S> } else { <S> }", "if (<R>) { <S> }", "for (float x = 0; x < 1; x += 0.3) { <S> }",
          "q = moved(q, <E>);", "memset(v, 0x3f, sizeof v);", "memset(&g, 0x41, sizeof g);",
          "if (v[0] == v[0] && v[1] == v[1] && v[0] != v[1]) qsort(v, 2, sizeof *v, order);"],
}


def expand(text, depth=0):
    def one(match):
        choices = RULES[match[1]]
        return expand(random.choice(choices[:2] if depth > 4 else choices), depth + 1)

    return re.sub(r"<([A-Z])>", one, text)


def number():
    value = random.uniform(-1, 1) * 10 ** random.randint(-2, 4)
    return random.choice([f"{value:.2f}", f"{value:.17g}", f"{value:e}", str(int(value)), f"{value:+.1f}"])


work = pathlib.Path(sys.argv[1]).resolve()
first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
seeds = range(first, first + int(os.environ.get("TENON_RUNS", 25)))
everything = COMMON
for seed in seeds:
    random.seed(seed)
    text = START + "".join(f"  {expand('<S>')}\n" for _ in range(14)) + END
    folder = work / str(seed)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "finished").unlink(missing_ok=True)
    (folder / "main.c").write_text(COMMON + text.replace("NAME", "main"))
    (folder / "1.in").write_text(f"{number()} {number()}\n{number()} {random.randint(-50, 50)}\n")
    everything += text.replace("NAME", f"run{seed}")
everything += "int (*all[])(void) = {" + ", ".join(f"run{seed}" for seed in seeds) + "};" + DRIVER
subprocess.run(["gcc", "-w", "-xc", "-", "-o", work / "all", "-lm", "-fsanitize=signed-integer-overflow,float-cast-overflow",
                "-fsanitize-undefined-trap-on-error"], input=everything, text=True, check=True)
subprocess.run([work / "all", *map(str, seeds)], cwd=work, check=True)

same = undefined = 0
for seed in seeds:
    folder = work / str(seed)
    if (folder / "finished").exists():
        command = "repair main.c --tests . --exact-output --max-size=1 --no-mutate=main,half,narrow,moved,order,plain --level=1"
        wanted = "nothing to repair"
    else:
        given = (folder / "1.in").read_text().replace("\n", " ")
        (folder / "fed.c").write_text((folder / "main.c").read_text().replace("n = scanf", f'tenon_input("{given}"); n = scanf'))
        command, wanted = "check fed.c", "violated  (conversion out of range|signed overflow)"
    run = subprocess.run(["tenon", *command.split()], cwd=folder, capture_output=True, text=True)
    if not re.search(wanted, run.stdout):
        print(f"{folder}: {run.stdout[:500]}{run.stderr[:500]}")
    elif command.startswith("repair"):
        same += 1
    else:
        undefined += 1
print(f"of {len(seeds)} programs, {same} print the same, and {undefined} are undefined for both")
sys.exit(same + undefined < len(seeds) or same < undefined)
