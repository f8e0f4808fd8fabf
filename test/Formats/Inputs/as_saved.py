"""Compares what Tenon says about a file with what it says about the same file, saved in another way."""

import pathlib
import random
import subprocess
import sys


def run(command, name, text, code=0, typed=""):
    pathlib.Path(name).write_bytes(text.encode())
    done = subprocess.run(["tenon", command, name], input=typed.encode(), capture_output=True)
    assert done.returncode == code, (text, done)
    return (done.stdout + done.stderr).decode().replace(name, "FILE")


def hoa(headers):
    return "\n".join(["HOA: v1", *headers, "--BODY--", "State: 0 [@x] 1", "State: 1 [@y] 0", "--END--"])


HEADERS = ["States: 2", "Start: 0", 'AP: 2 "a" "b"', "Alias: @x 0 & !1", "Alias: @y 1 & !@x", "Acceptance: 0 t"]
MODEL = "// A comment.\nP = (a -> b -> P).\n"

for command, extension, text, code in [
    ("lts", "fsp", MODEL, 0),
    ("check", "lts", "// A comment.\n\nP = (a -> Q).\n", 2),
    ("lts", "aut", "des (0,2,2)\n(0,a,1)\n(1,b,0)\n", 0),
    ("lts", "aut", "\n(0,a,1)\n", 2),
    ("lts", "dot", "// A comment.\ndigraph {\n0 -> 1 [label=a] // Another.\n1 -> 0 [label=b]\n}\n", 0),
    ("lts", "txt", "// A comment.\ndigraph {\n0 -> 0 [label=a]\n}\n", 0),
    ("lts", "hoa", hoa(HEADERS), 0),
    ("lts", "agr", pathlib.Path(sys.argv[1]).read_text(), 0),
    ("check", "c", "#define N \\\n  2\nint main() {\n  assert(N == 3);\n}\n", 1),
]:
    wanted = run(command, "f." + extension, text, code)
    assert run(command, "f." + extension.upper(), text, code) == wanted, extension
    for end in ("\r", "\r\n"):
        assert run(command, "f." + extension, text.replace("\n", end), code) == wanted, (extension, end)

assert run("animate", "f.fsp", MODEL, typed="a\rb\r\na\r") == run("animate", "f.fsp", MODEL, typed="a\nb\na")

wanted = run("lts", "f.hoa", hoa(HEADERS))
for seed in range(30):
    assert run("lts", "f.hoa", hoa(random.Random(seed).sample(HEADERS, len(HEADERS)))) == wanted, seed
assert "defined by itself" in run("lts", "f.hoa", hoa(HEADERS + ["Alias: @p @q", "Alias: @q !@p"]), 2)
assert "there is no state 2" in run("lts", "f.hoa", hoa(["Start: 2", "States: 2"] + HEADERS[2:]), 2)
print("passed")
