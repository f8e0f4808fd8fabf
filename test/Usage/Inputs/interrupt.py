"""usage: interrupt.py COMMAND...

Interrupts a command once, as soon as it or a child has opened the pipe `waiting.fsp`, which never gets any text. Ends
with the command's exit code when nothing of it is left.
"""
import os
import select
import signal
import subprocess
import sys

os.mkfifo("waiting.fsp")
signal.alarm(60)
command = subprocess.Popen(sys.argv[1:], stdin=subprocess.PIPE)
with open("waiting.fsp", "w") as pipe:
    os.remove("waiting.fsp")
    command.send_signal(signal.SIGINT)
    code = command.wait()
    readers = select.poll()
    readers.register(pipe, select.POLLERR)
    assert readers.poll(10000), "a child process is left"
sys.exit(code)
