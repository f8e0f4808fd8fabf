"""Each entry of slips.txt is a mistake, and then, indented, the messages that it gets behind the first entry."""

import subprocess

base, *entries = open(__file__.replace(".py", ".txt")).read().split("\n\n")
for entry in entries:
    lines = entry.splitlines()
    with open("slip.fsp", "w") as file:
        file.write("\n".join([base] + [line for line in lines if not line.startswith("    ")]) + "\n")
    done = subprocess.run(["tenon", "check", "slip.fsp"], capture_output=True, text=True)
    said = [line.removeprefix("slip.fsp:") for line in done.stderr.splitlines()]
    wanted = [line.strip() for line in lines if line.startswith("    ")]
    assert done.returncode == 2 and wanted and all(line in said for line in wanted), entry + "\n" + done.stderr
    assert any(line.lstrip().startswith("^") for line in said), entry
print(len(entries), "mistakes get their messages")
