"""Packs one log in each way that `gzip -t` accepts. All of it has to be read, from a file and from a pipe."""
import gzip
import json
import pathlib
import struct
import subprocess
import sys
import zlib

tenon = sys.argv[1]
pathlib.Path("door.fsp").write_text("Door = (open -> close -> Door).")
LOG = b'{"action": "open"}\n{"action": "close"}\n' * 3
BLOCK = 1 << 16  # Tenon reads so many bytes at once.


def member(text, extra=b"", name=b"", comment=b"", checked=False):
    flags = 2 * checked + 4 * bool(extra) + 8 * bool(name) + 16 * bool(comment)
    header = b"\x1f\x8b\x08" + bytes([flags]) + bytes(6)
    header += struct.pack("<H", len(extra)) + extra if extra else b""
    header += b"".join(field + b"\0" for field in (name, comment) if field)
    header += struct.pack("<H", zlib.crc32(header) & 0xFFFF) if checked else b""
    return header + gzip.compress(text)[10:]


def of_size(text, size):
    return member(text, name=b"n" * (size - len(member(text)) - 1))


def follow(packed):
    pathlib.Path("log").write_bytes(packed)
    for source in ("log", "-"):
        done = subprocess.run([tenon, "follow", "door.fsp", source, "--format=json"], input=packed, capture_output=True)
        yield json.loads(done.stdout)["logs"][0]


GOOD = {
    "members that end within a line": member(LOG[:7]) + member(LOG[7:50]) + member(LOG[50:]),
    "empty members": member(b"") + member(LOG[:1]) + member(b"") + member(LOG[1:]) + member(b""),
    "one zero": member(LOG) + bytes(1),
    "many zeros": member(LOG) + bytes(3 * BLOCK),
    "fields in the header": member(LOG, b"AB\2\0xy", b"log", b"a\ncomment", checked=True),
    "the old mark": b"\x1f\x9e" + member(LOG[:9])[2:] + b"\x1f\x9e" + member(LOG[9:])[2:],
    "a mark in two blocks": of_size(LOG[:9], BLOCK - 1) + member(LOG[9:]),
    "a member that ends with its block": of_size(LOG[:9], BLOCK) + member(LOG[9:]),
    "UTF-16 behind an empty member": member(b"") + member(LOG.decode().encode("utf-16")),
}
for form, packed in GOOD.items():
    for log in follow(packed):
        assert (log["answer"], log["events"]) == ("run", 6), (form, log)

BAD = [
    (member(LOG) + LOG, "other bytes follow its end"),
    (member(LOG) + bytes(BLOCK) + member(LOG), "other bytes follow its end"),
    (member(LOG) + member(LOG)[:-3], "its end is missing"),
    (member(LOG)[:-8] + bytes(8), "is damaged"),
    (b"\x1f\x9d\x90abc", "gzip -dc"),
]
for packed, reason in BAD:
    for log in follow(packed):
        assert log["answer"] == "unreadable" and reason in log["reason"], (reason, log)
