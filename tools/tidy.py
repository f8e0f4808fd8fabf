#!/usr/bin/env python3
"""Runs clang-tidy on sources of the project, and exits with 1 if it finds anything. `./dev lint` calls this.

Reading the headers takes most of the time, so the files of a library are linted as one unit, as they are compiled. A
unit that has passed is noted in the folder of ccache, under a hash of all that the result depends on. No clone lints it
again until one of these changes.
"""

import argparse
import hashlib
import os
import re
import shutil
import subprocess
import sys
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CHATTER = re.compile(r"warnings? generated\.$|^Suppressed|^Use -header")


def unit_of(file: Path) -> Path:
    """A file belongs to the sources of its folder, and so does a public header. A library may take its subfolders."""
    folder = file.parent
    if file.is_relative_to(ROOT / "include/tenon"):
        folder = ROOT / "lib" / folder.relative_to(ROOT / "include/tenon")
    library = folder.parent / "CMakeLists.txt"
    return folder.parent if library.is_file() and "SUBFOLDERS" in library.read_text() else folder


def write_units(files: list[Path], folder: Path) -> list[Path]:
    """Writes a source for each unit that includes its files, and returns these with the largest first."""
    members: dict[Path, list[Path]] = defaultdict(list)
    for file in files:
        members[unit_of(file)].append(file)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    sources = []
    for unit in sorted(members, key=lambda unit: -sum(file.stat().st_size for file in members[unit])):
        source = folder / (os.path.relpath(unit, ROOT).replace("/", "-") + ".cpp")
        source.write_text("".join(f'#include "{file}" // NOLINT\n\n' for file in members[unit]))
        sources.append(source)
    return sources


def output_of(*command: str | Path) -> str | None:
    """What a program prints, or None if it is missing or fails."""
    try:
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout
    except (OSError, subprocess.CalledProcessError):
        return None


def folder_of_notes() -> Path | None:
    cache = None if "CCACHE_DISABLE" in os.environ else output_of("ccache", "--get-config", "cache_dir")
    return Path(cache.strip()) / "tenon-lint" if cache else None


@dataclass
class Linter:
    files: list[Path]  # Only what is found in these is reported.
    flags: list[str]
    notes: Path | None
    tidy: str
    clang_flags: list[str]  # GCC, which lists the files that a unit reads, does not get these.

    def fingerprint(self, unit: Path) -> str | None:
        """A hash of the linter, its settings and all files that the unit reads, wherever the clone is."""
        rule = output_of(os.environ.get("CXX", "c++"), "-M", "-MT", "unit", *self.flags, unit)
        if not rule:
            return None
        names = re.findall(r"(?:\\ |[^\s\\])+", rule.removeprefix("unit:"))
        inputs = [Path(os.path.normpath(name.replace("\\ ", " "))) for name in names]
        if not all(path.is_file() for path in inputs):
            return None
        settings = [output_of(self.tidy, "--version"), self.flags, sorted(map(str, set(inputs) & set(self.files)))]
        inputs += [Path(__file__), ROOT / ".clang-tidy"]
        parts = [repr(settings).encode(), *(path.read_bytes() for path in inputs)]
        return hashlib.sha256(b"\0".join(parts).replace(os.fsencode(ROOT), b"")).hexdigest()

    def passes(self, unit: Path) -> bool:
        key = self.notes and self.fingerprint(unit)
        note = self.notes / key if self.notes and key else None
        if note and note.exists():
            return True
        reported = "|".join(f"/{re.escape(file.name)}$" for file in self.files)
        command = [self.tidy, "--quiet", "--warnings-as-errors=*", f"--config-file={ROOT}/.clang-tidy"]
        command += [f"--header-filter={reported}", str(unit), "--", *self.flags, *self.clang_flags]
        result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        sys.stdout.write("".join(line + "\n" for line in result.stdout.splitlines() if not CHATTER.search(line)))
        sys.stdout.flush()
        if note and result.returncode == 0:
            note.parent.mkdir(parents=True, exist_ok=True)
            note.touch()
        return result.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, required=True, help="the build folder, with compile_flags.txt")
    parser.add_argument("--tidy", required=True, help="the program clang-tidy")
    parser.add_argument("--clang-flag", action="append", default=[], help="a flag that only Clang knows")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--flag", action="append", default=[], help="one more flag of the compiler")
    parser.add_argument("files", type=Path, nargs="*")
    arguments = parser.parse_args()
    files = [file.resolve() for file in arguments.files]
    for file in files:
        if not file.is_file():
            parser.error(f"there is no file {file}")
    flags = (arguments.build / "compile_flags.txt").read_text().splitlines() + arguments.flag
    linter = Linter(files, flags, folder_of_notes(), arguments.tidy, arguments.clang_flag)
    with ThreadPoolExecutor(arguments.jobs) as pool:
        results = list(pool.map(linter.passes, write_units(files, arguments.build / "lint")))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
