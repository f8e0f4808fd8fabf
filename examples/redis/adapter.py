#!/usr/bin/env python3
"""Starts a Redis server on a socket of its own, and passes the calls of `tenon drive` on to it."""
import json
import socket
import subprocess
import sys
import tempfile
import time
from typing import BinaryIO

NIL, REFUSED = -1, -2


def call(server: BinaryIO, words: list[object]) -> dict[str, int]:
    server.write(" ".join(map(str, words)).encode() + b"\r\n")
    server.flush()
    line = server.readline()
    if line.startswith(b"+"):
        return {}
    if line.startswith(b"-"):
        return {"result": REFUSED}
    if line.startswith(b"$"):
        return {"result": NIL if int(line[1:]) < 0 else int(server.readline())}
    return {"result": int(line[1:])}


with tempfile.TemporaryDirectory() as folder, socket.socket(socket.AF_UNIX) as link:
    path = folder + "/socket"
    redis = subprocess.Popen(["redis-server", "--port", "0", "--unixsocket", path, "--save", ""],
                             cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
    while link.connect_ex(path) != 0 and redis.poll() is None:
        time.sleep(0.01)
    stream = link.makefile("rwb")
    for request in map(json.loads, sys.stdin):
        command = ["flushall"] if "reset" in request else [request["action"], *request["values"]]
        print(json.dumps(call(stream, command)), flush=True)
    redis.terminate()
    redis.wait()
