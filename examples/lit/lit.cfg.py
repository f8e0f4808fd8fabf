# A lit suite that tests models with an installed Tenon. Copy this folder into your project, and add tests to it.
#
#   sh run.sh                     all tests; lit's own options may follow
#   sh run.sh --param bin=FOLDER  with the tenon in this folder
import atexit
import glob
import os
import pathlib
import shutil
import tempfile

import lit.formats

here = pathlib.Path(__file__).resolve().parent

config.name = "models"
config.test_format = lit.formats.ShTest()
config.suffixes = [".test"]
config.test_source_root = str(here)

# Tests write only to a temporary folder, so this one may be read-only.
scratch = tempfile.mkdtemp(prefix="tenon-lit-")
atexit.register(shutil.rmtree, scratch, ignore_errors=True)
config.test_exec_root = scratch


def find_tenon() -> str:
    """The program in the folder that was given, or else in the installation that holds this file, or else on PATH."""
    folder = lit_config.params.get("bin")
    if not folder and here.match("share/doc/*/examples/lit"):
        folder = os.pathsep.join([str(here.parents[4] / "bin"), os.environ["PATH"]])
    program = shutil.which("tenon", path=folder)
    if not program:
        lit_config.fatal("tenon was not found: put it on PATH, or name its folder with --param bin=FOLDER")
    return os.path.abspath(program)


def find_filecheck() -> str:
    """Debian adds a version to the name, as in FileCheck-22, and conda keeps the program in libexec."""
    folders = [glob.escape(folder) for folder in os.get_exec_path()]
    for name in ("FileCheck", "FileCheck-[0-9]*", "../libexec/llvm/FileCheck", "filecheck"):
        for folder in folders:
            for program in sorted(glob.glob(os.path.join(folder, name)), reverse=True):
                if shutil.which(program):
                    return os.path.abspath(program)
    lit_config.fatal("FileCheck was not found on PATH: it comes with LLVM, on Debian in the package llvm-22-tools")


# Tests call `tenon` and `FileCheck` by these names, wherever the programs are.
tenon_folder = os.path.dirname(find_tenon())
os.symlink(find_filecheck(), os.path.join(scratch, "FileCheck"))
config.environment["PATH"] = os.pathsep.join([scratch, tenon_folder, config.environment["PATH"]])

# lit clears the environment. These variables choose Tenon's Clang, its log and its checks of itself.
config.environment.update({name: value for name, value in os.environ.items() if name.startswith("TENON_")})

# `%exits 1 COMMAND` succeeds if the command exits with 1. LLVM's `not` could not tell a violation from a syntax error.
config.substitutions.append(("%exits", """sh -c '"$@"; test $? -eq "$0"'"""))
