"""Compares the predefined macros and the standard library with those of GCC for x86-64 Linux.

Usage: compare-target.py FOLDER
"""
import os
import pathlib
import re
import subprocess
import sys

HEADERS = "complex ctype fenv inttypes locale math setjmp signal stdio stdlib string threads time uchar wchar wctype"
TARGET = (r"__(U?INT|LONG|SCHAR|SHRT|SIZE|PTRDIFF|WCHAR|WINT|SIG_ATOMIC)\w*_(MAX|MIN|WIDTH|TYPE)__|__SIZEOF_\D+|"
          r"\w*(ORDER|LP64|x86_64|amd64|linux|unix|CHAR_BIT)\w*")
CLASSES = "alnum alpha ascii blank cntrl digit graph lower print punct space upper xdigit"


def gcc(options: str, text: str = "") -> str:
    return subprocess.check_output(["gcc", "-w", "-xc", "-", *options.split()], input=text, text=True)


def check(text: str) -> subprocess.CompletedProcess[str]:
    pathlib.Path("checked.c").write_text(text)
    return subprocess.run(["tenon", "check", "--reader=built-in", "checked.c"], capture_output=True, text=True)


def compare_values() -> None:
    macros = [name for name in re.findall(r"#define (\w+) ", gcc("-std=c11 -dM -E")) if re.fullmatch(TARGET, name)]
    assert "__BYTE_ORDER__" in macros
    values = [f"({name})-1" if name.endswith("_TYPE__") else name for name in macros]
    probes = [form % value for value in values for form in ("%s", "sizeof(%s)", "%s * 0 - 1 < 0")]
    probes += [f"is{name}({c})" for name in CLASSES.split() for c in (-1, 0, 9, 31, 32, 33, 48, 65, 122, 126, 127, 128)]
    probes += [f"{kind}_{name}" for kind in ("FLT", "DBL", "LDBL")
               for name in ("DIG", "MANT_DIG", "MIN_EXP", "MAX_EXP", "MIN_10_EXP", "MAX_10_EXP")]
    probes += ["toascii(-3)", "toascii(200)", "imaxabs(-4)", '*strpbrk("abc", "cb")', '!strpbrk("abc", "x")']
    start = "".join(f"#include <{name}.h>\n" for name in ("ctype", "float", "inttypes", "stdio", "string"))
    start += "int main(void) {\n"
    gcc("-o compiled", start + "".join(f'printf("%lu ", (unsigned long)({probe}));' for probe in probes) + "}")
    wanted = subprocess.check_output("./compiled", text=True).split()
    run = check(start + "".join(f"assert(({probe}) == {value}ul);\n" for probe, value in zip(probes, wanted)) + "}")
    assert run.returncode == 0, run.stderr + run.stdout


def compare_functions() -> None:
    """A call with too many arguments is an error, unless the function is taken for an arbitrary input."""
    gcc("-std=c11 -fsyntax-only -aux-info declared", "".join(f"#include <{name}.h>\n" for name in HEADERS.split()))
    names = sorted(set(re.findall(r"extern [^(]*\b([a-z]\w*) \(", pathlib.Path("declared").read_text())))
    assert "iswalpha" in names
    for first in range(0, len(names), 15):
        some = names[first:first + 15]
        run = check("".join(f"int {name}(); void use_{name}(void) {{ {name}(1, 2, 3, 4, 5, 6); }}\n" for name in some))
        for line, name in enumerate(some, 1):
            assert re.search(rf"checked.c:{line}:\d+: error: (?!it is not clear)", run.stderr), name


if __name__ == "__main__":
    os.makedirs(sys.argv[1], exist_ok=True)
    os.chdir(sys.argv[1])
    compare_values()
    compare_functions()
