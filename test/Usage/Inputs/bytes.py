"""Saves models with a mark, with CR LF and in Windows-1252, and compares the bytes that Tenon writes back."""

import itertools
import pathlib
import subprocess

MARK = b"\xef\xbb\xbf"
# Windows-1252 leaves 0x81 and 0x9d undefined. The fault is in the first line, so a diff has to change that line.
STUCK = b"A=(ask -> tell -> A). // Zo\xeb \x80 \x81\x9d\nB = (tell -> ask -> B).\n||S = (A || B).\ncheck deadlockfree S;\n"
model = pathlib.Path("m.fsp")


def run(call, code=0):
    done = subprocess.run(call, shell=True, capture_output=True)
    assert done.returncode == code, (call, done)
    return done.stdout + done.stderr


def after(call, saved):
    model.write_bytes(saved)
    run(call)
    return model.read_bytes()


for call in ("tenon fmt -i m.fsp", "tenon repair m.fsp --emit-source m.fsp", "tenon repair m.fsp > new && mv new m.fsp",
             "tenon repair m.fsp --diff > diff && patch --binary -p0 < diff"):
    plain = after(call, STUCK)
    assert plain != STUCK and b"// Zo\xeb \x80 \x81\x9d" in plain, (call, plain)
    for mark, end in itertools.product((b"", MARK), (b"\n", b"\r\n")):
        written = after(call, mark + STUCK.replace(b"\n", end))
        assert written == mark + plain.replace(b"\n", end), (call, written)

# Neither the mark nor CR LF is a fault of the layout, and the mark is no column.
after("tenon fmt --check m.fsp", MARK + b"/* two\r\n   lines */\r\nP = (a -> P).\r\n")
model.write_bytes(MARK + b"P = (a -> Q).\n")
assert b"m.fsp:1:11: error" in run("tenon check m.fsp", 2)

# A string of C has the bytes that were saved.
pathlib.Path("text.c").write_bytes(MARK + b'#include <assert.h>\nint main(void) { assert(sizeof "\xeb\x81" == 3); return 0; }\n')
run("tenon check text.c")
