# The lit suites: everything that a user of the command line can see. See docs/contributing.md.
import os
import pathlib
import shutil
import sys

import lit.formats
from lit.TestingConfig import SubstituteCaptures

config.name = "tenon"
config.test_format = lit.formats.ShTest(execute_external=False)
config.suffixes = [".test", ".fsp", ".lts", ".c"]
config.excludes = ["Inputs", "unit", "bench", "fuzz", "plain"]
config.test_source_root = os.path.dirname(__file__)
config.test_exec_root = config.tenon_test_dir

# `tenon` and `tenon-opt` are those of this build.
config.environment["PATH"] = os.pathsep.join([config.tenon_tools_dir, config.environment["PATH"]])
config.environment["LC_ALL"] = "C.UTF-8"
config.environment["TENON_EXPENSIVE_CHECKS"] = "1"
for variable in ("ASAN_OPTIONS", "UBSAN_OPTIONS", "TENON_CLANG", "TENON_CORPUS", "TENON_RUNS", "TENON_SOURCE_DIR"):
    if variable in os.environ:
        config.environment[variable] = os.environ[variable]

# A test with `REQUIRES: long` is only in the long suite. One with `REQUIRES: short || long` is in both at different
# sizes, which it writes as `%size(SHORT, LONG)`. All others are the same in both, so `long-only` leaves them out.
suite = os.environ.get("TENON_SUITE") or "short"
if suite not in ("short", "long", "long-only"):
    lit_config.fatal(f"TENON_SUITE is '{suite}', but must be short, long or long-only")
config.available_features.add("short" if suite == "short" else "long")
size = SubstituteCaptures(r"\1" if suite == "short" else r"\2")
config.substitutions.append((r"%size\(([^,()]*), *([^,()]*)\)", size))
if suite == "long-only":
    config.limit_to_features = {"long"}

web = os.path.join(config.tenon_source_dir, "build/web")

# The longer name first: substitutions are applied in order, to plain text.
expect_exit = "sh " + os.path.join(config.test_source_root, "expect-exit.sh")
config.substitutions += [
    ("%expect_exit", expect_exit),
    ("%tenon-error", expect_exit + " 2 tenon"),
    ("%patiently", "sh " + os.path.join(config.test_source_root, "patiently.sh")),
    ("%corpus", config.tenon_corpus),
    ("%examples", os.path.join(config.tenon_source_dir, "examples")),
    ("%build", os.path.dirname(config.tenon_tools_dir)),
    ("%web", web),
    ("%docs", os.path.join(config.tenon_source_dir, "docs")),
    ("%python", sys.executable + " -B"),  # The one in PATH may be a slow wrapper.
    ("%lit", sys.executable + " " + config.tenon_lit),
]
for name, path in config.test_tools.items():
    config.substitutions.append((r"(?<![\w/.%-])" + name + r"(?![\w/.-])", path))

# A test asks for a feature as a whole, with REQUIRES, so that skipped.py can name it. %if would skip a line silently.
if os.path.isdir(config.tenon_corpus):
    config.available_features.add("corpus")
if os.environ.get("TENON_RUNS"):
    config.available_features.add("soak")
if config.tenon_has_mpi:
    config.available_features.add("mpi")
if config.tenon_sanitize in ("ON", "1", "TRUE"):
    config.available_features.add("sanitizer")
if shutil.which("spin") and shutil.which("cc"):
    config.available_features.add("spin")
config.available_features.update(tool for tool in ("autfilt", "gvpr", "xmllint") if shutil.which(tool))
if shutil.which("jsonschema") and os.environ.get("TENON_SARIF_SCHEMA"):
    config.available_features.add("sarif-schema")
    config.substitutions.append(("%sarif-schema", os.path.abspath(os.environ["TENON_SARIF_SCHEMA"])))
if shutil.which("chromium") and shutil.which("node"):
    config.available_features.add("browser")
if shutil.which("node") and os.path.isdir(os.path.join(config.tenon_source_dir, "tools/vscode/node_modules")):
    config.available_features.add("vscode-packages")
if shutil.which("code-server"):
    config.available_features.add("code-server")
if shutil.which("node") and os.path.isfile(os.path.join(web, "tenon.html")):
    config.available_features.add("web")
config.available_features.update(shell for shell in ("fish", "zsh") if shutil.which(shell))
if shutil.which("g++") and shutil.which("ccache"):
    config.available_features.add("gcc-ccache")
if shutil.which("clang"):
    config.available_features.add("clang")
if any(pathlib.Path("/usr/lib").glob("llvm-*/lib/clang/*/lib/linux/libclang_rt.msan*")):
    config.available_features.add("clang-sanitizers")
if all(map(shutil.which, ("gcc", "clang", "valgrind"))):
    config.available_features.add("c-sanitizers")
if shutil.which("gcc") and os.uname().machine == "x86_64":
    config.available_features.add("gcc-x86-64")
