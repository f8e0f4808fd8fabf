"""A C file of 500 lines, each with one construct outside of the subset; and the lines that a report must name."""
import sys

CONSTRUCTS = [
    "struct s{n} {{ _Complex float x; }};",
    "int f{n}(int x) {{ switch (x) {{ case 1 ... 3: break; }} return 0; }}",
    "int f{n}(int x) {{ while (x) printf(\"%a\", x); return 0; }}",
    "int f{n}(int x) {{ return fma(x, x, x); }}",
    "union u{n} {{ int i; char c; }};",
    "int f{n}(int x, ...) {{ return x; }}",
    "__int128 t{n};",
    "int f{n}(a) int a; {{ return (union s{n}){{ 1 }}.x; }}",
    "int f{n}(int x) {{ struct {{ unsigned a : 3; }} b; return 0; }}",
    "int f{n}(int x) {{ return sizeof(union s{n}); }}",
]

lines = [CONSTRUCTS[n % len(CONSTRUCTS)].format(n=n) for n in range(500)]
if sys.argv[1] == "file":
    print("\n".join(lines))
else:
    # Standard input is the report.
    reported = {int(text.split(":")[1]) for text in sys.stdin if ": error: " in text and "outside the subset" in text}
    missing = sorted(set(range(1, 501)) - reported)
    print("lines reported:", len(reported), "missing:", missing)
