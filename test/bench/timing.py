"""The processor time and the memory of a command."""

import dataclasses
import os
import pathlib
import subprocess
from typing import IO


@dataclasses.dataclass
class Timed:
    exit_code: int
    output: str
    seconds: float
    mib: float


def timed(command: list[str | pathlib.Path], folder: str | pathlib.Path = ".", errors: IO[str] | None = None) -> Timed:
    """Runs a command in a folder. The time includes the processes that the command has waited for."""
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, stderr=errors, text=True) as process:
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
    return Timed(os.waitstatus_to_exitcode(status), output, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)
