"""Runs programs natively under the sanitizers. Many programs share one binary, whose argument selects one of them."""

import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
from collections.abc import Callable

from random_programs import Program

SECONDS_PER_RUN = 60
COMMON_OPTIONS = "symbolize=0:halt_on_error=1"
ENVIRONMENT = os.environ | {
    "ASAN_OPTIONS": f"{COMMON_OPTIONS}:detect_leaks=0:detect_stack_use_after_return=1",
    "MSAN_OPTIONS": COMMON_OPTIONS,
    "TSAN_OPTIONS": f"{COMMON_OPTIONS}:report_thread_leaks=0:atexit_sleep_ms=0",
    "UBSAN_OPTIONS": COMMON_OPTIONS,
}
LANGUAGE_FLAGS = {".c": ["-std=gnu2x"], ".cpp": ["--driver-mode=g++", "-std=gnu++20", "-fsized-deallocation"]}
DRIVER = """
#include <stdlib.h>
int main(int count, char **arguments) {
  switch (atoi(arguments[1])) {
%s
  }
  return 0;
}
"""


@dataclasses.dataclass(frozen=True)
class Build:
    """A way to compile, and the programs for which it is worth its time."""

    name: str
    flags: tuple[str, ...]
    applies_to: Callable[[Program], object]


BUILDS = [
    # Newer versions of Clang leave `vptr` out of `undefined`.
    Build("address", ("-fsanitize=address,undefined,vptr", "-D_GLIBCXX_DEBUG"), lambda program: True),
    Build("thread", ("-fsanitize=thread",), lambda program: re.search("pthread_|std::thread", program.text)),
    Build("memory", ("-fsanitize=memory",), lambda program: program.suffix == ".c"),
]


def launcher() -> list[str]:
    """Turns off address randomization where that is possible, because old sanitizers crash if there is much of it."""
    command = ["setarch", os.uname().machine, "-R"]
    is_usable = shutil.which("setarch") and subprocess.run([*command, "true"], capture_output=True).returncode == 0
    return command if is_usable else []


def candidates() -> list[str]:
    """Lists the installed Clangs: that of TENON_CLANG, and then the others from the newest on."""
    names = [os.environ.get("TENON_CLANG", ""), *(f"clang-{version}" for version in range(30, 13, -1)), "clang"]
    return [name for name in names if shutil.which(name)]


def summary(run: subprocess.CompletedProcess) -> str:
    """Finds the line that says what went wrong."""
    line = re.search(r"runtime error: .*|\w+Sanitizer: .*|Error: .*|Assertion .*|terminate called .*", run.stderr)
    return line[0] if line else f"exit status {run.returncode}"


class Runner:
    def __init__(self, compiler: str, folder: pathlib.Path):
        self.compiler = compiler
        self.folder = folder.resolve()
        self.launcher = launcher()

    def compile(self, build: Build, suffix: str, programs: list[Program]) -> pathlib.Path:
        source = self.folder / f"{build.name}{suffix}"
        binary = self.folder / f"{build.name}{suffix}.out"
        texts = [f"#define main main_{program.seed}\n{program.text}#undef main\n" for program in programs]
        cases = [f"  case {program.seed}: return main_{program.seed}();" for program in programs]
        source.write_text("".join(texts) + DRIVER % "\n".join(cases))
        flags = [*LANGUAGE_FLAGS[suffix], *build.flags, "-fno-sanitize-recover=all", "-pthread", "-w"]
        subprocess.run([self.compiler, *flags, source, "-o", binary], check=True, capture_output=True, text=True)
        return binary

    def run(self, binary: pathlib.Path, seed: int) -> str | None:
        """Returns what the run reports. A timeout is no report, since it may be due to a busy machine."""
        try:
            run = subprocess.run([*self.launcher, binary, str(seed)], env=ENVIRONMENT, timeout=SECONDS_PER_RUN,
                                 capture_output=True, text=True, errors="replace")
        except subprocess.TimeoutExpired:
            return None
        return summary(run) if run.returncode else None

    def works(self) -> bool:
        """Says whether a program that does nothing can be linked and run with each sanitizer."""
        try:
            return not any(self.run(self.compile(build, ".c", []), 0) for build in BUILDS)
        except subprocess.CalledProcessError:
            return False

    def reports(self, programs: list[Program]) -> dict[Program, str]:
        """Returns the first report for each program that has one."""
        found = {}
        for build in BUILDS:
            for suffix in LANGUAGE_FLAGS:
                open_programs = [program for program in programs if program.suffix == suffix and program not in found]
                if selected := list(filter(build.applies_to, open_programs)):
                    binary = self.compile(build, suffix, selected)
                    found |= {program: report for program in selected if (report := self.run(binary, program.seed))}
        return found


def find_runner(folder: pathlib.Path) -> Runner | None:
    runners = (Runner(compiler, folder) for compiler in candidates())
    return next(filter(Runner.works, runners), None)
