"""Keeps `follow` and `test` busy until they have shown their progress, so that the machine's speed does not matter."""
import json
import os
import pathlib
import pty
import re
import select
import subprocess
import sys
import time

tenon = sys.argv[1]
PATIENCE = 300
MODEL = "Door = (open -> close -> Door)."
pathlib.Path("door.fsp").write_text(MODEL)


def await_text(stream, wanted, meanwhile=lambda: None):
    shown, deadline = b"", time.monotonic() + PATIENCE
    while not re.search(wanted, shown):
        assert time.monotonic() < deadline, shown
        meanwhile()
        if select.select([stream], [], [], 0.05)[0]:
            shown += os.read(stream, 4096)


for options in ([], ["--by=id"]):
    command = [tenon, "follow", "door.fsp", "-", "--verbose", *options]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as run:
        events = b'{"action": "open", "id": 1}\n{"action": "close", "id": 1}\n' * 500
        await_text(run.stderr.fileno(), rb"- read to line \d+, \d+ states", lambda: os.write(run.stdin.fileno(), events))
        assert b"accepted" in run.communicate()[0]

# A terminal needs no option, and its line is erased in the end. The second model arrives only when it is written.
os.mkfifo("late.fsp")
screen, terminal = pty.openpty()
command = [tenon, "test", "door.fsp", "late.fsp", "--format=json", f"--timeout={PATIENCE}"]
with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=terminal) as run:
    await_text(screen, rb"1 of 2 files done, checking late.fsp")
    pathlib.Path("late.fsp").write_text(MODEL)
    assert [test["status"] for test in json.load(run.stdout)["tests"]] == ["passed", "passed"]
    await_text(screen, rb"\r\033\[J$")
