"""orphans.py SIGNAL COMMAND...: sends the signal to the command as soon as a descendant writes to the pipe `witness`.

Fails unless all processes that have the pipe open end, and TMPDIR becomes empty.
"""
import os
import select
import signal
import subprocess
import sys
import tempfile
import time

PATIENCE = 120

os.mkfifo("witness")
with tempfile.TemporaryDirectory(dir=".") as folder:
    witness = os.open("witness", os.O_RDONLY | os.O_NONBLOCK)
    command = subprocess.Popen(sys.argv[2:], env=dict(os.environ, TMPDIR=folder))
    if not select.select([witness], [], [], PATIENCE)[0] or os.read(witness, 100) != b"started\n":
        sys.exit("no descendant has started")
    command.send_signal(signal.Signals["SIG" + sys.argv[1]])
    command.wait()
    if not select.select([witness], [], [], PATIENCE)[0]:
        sys.exit("a descendant is still running")
    deadline = time.monotonic() + PATIENCE
    while os.listdir(folder):
        if time.monotonic() > deadline:
            sys.exit(f"these are left: {os.listdir(folder)}")
        time.sleep(0.01)
os.remove("witness")
