"""usage: utf16.py CODEC: saves the files of `plain` as Windows does, and compares what Tenon makes of both."""

import pathlib
import subprocess
import sys

codec = sys.argv[1]
plain, wide = pathlib.Path("plain"), pathlib.Path(codec)
MARK = "\ufeff"

for file in filter(pathlib.Path.is_file, plain.rglob("*")):
    copy = wide / file.relative_to(plain)
    copy.parent.mkdir(parents=True, exist_ok=True)
    copy.write_bytes((MARK + file.read_text().replace("\n", "\r\n")).encode(codec))


def run(folder, call):
    done = subprocess.run(call, shell=True, cwd=folder, capture_output=True)
    return done.returncode, (done.stdout + done.stderr).decode().replace("\r", "")


for code, call in ((0, "tenon check main.fsp"), (1, "tenon check - < stuck.fsp"), (2, "tenon check typo.fsp"),
                   (0, "tenon lts wall.aut"), (0, "tenon test main.fsp part.fsp | grep 'part of'"),
                   (0, "tenon animate main.fsp < steps"), (0, "echo load steps | tenon animate main.fsp"),
                   (0, "tenon fmt stuck.fsp"), (0, "tenon repair stuck.fsp"), (0, "tenon repair twice.c --tests tests"),
                   (0, "tenon-client check main.fsp"), (1, "tenon-client check stuck.fsp name=text.fsp")):
    expected, found = run(plain, call), run(wide, call)
    assert expected == found and found[0] == code, (call, expected, found)

# A file that is written anew stays in its encoding. `patch` cannot do that, so the diff says what to do.
assert "(convert the file from UTF-16 to UTF-8 first)" in run(wide, "tenon repair stuck.fsp --diff")[1]
for call in "tenon repair stuck.fsp --emit-source stuck.fsp", "tenon fmt -i stuck.fsp":
    before = (wide / "stuck.fsp").read_bytes()
    assert run(wide, call)[0] == 0
    after = (wide / "stuck.fsp").read_bytes()
    assert after != before and after.decode(codec).startswith(MARK + "// Zoë's talk 𝄞"), after
assert run(wide, "tenon fmt --check stuck.fsp && tenon check stuck.fsp")[0] == 0

# What only begins like UTF-16 is refused by that name: an odd byte, half of a pair, and UTF-32.
start = (MARK + "21").encode(codec)
for broken in start + b"\n", start + "\ud834\n".encode(codec, "surrogatepass"), (MARK + "21").encode("utf-32-le"):
    (wide / "tests/1.in").write_bytes(broken)
    for call in ("tenon repair twice.c --tests tests", "tenon check tests/1.in", "tenon animate main.fsp < tests/1.in",
                 "tenon-client check tests/1.in"):
        code, said = run(wide, call)
        assert code == 2 and "is no text in UTF-16" in said, (call, broken, code, said)

# A script in UTF-8 may have a mark, too.
(wide / "steps").write_text(MARK + "open\nshut\n")
for call in "tenon animate main.fsp < steps", "echo load steps | tenon animate main.fsp":
    assert run(wide, call) == run(plain, call), call
print("passed")
