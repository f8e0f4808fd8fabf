"""Merges two logs whose events have to alternate, so the verdict shows how their times were ordered."""
import json
import pathlib
import subprocess

pathlib.Path("door.fsp").write_text("Door = (open -> close -> Door).")


def follow(opens, closes, *options):
    for action, times in ("open", opens), ("close", closes):
        pathlib.Path(action).write_text("".join(json.dumps({"action": action, "id": 1, "t": t}) + "\n" for t in times))
    done = subprocess.run(["tenon", "follow", "door.fsp", "open", "close", "--merge", "--field=time=t", *options],
                          capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


def check_ascending(*times, options=()):
    code, said = follow(times[::2], times[1::2], *options)
    assert code == 0 and "goes back" not in said, (times, said)
    assert follow(times[1::2], times[::2], *options)[0] == 1, times


for form in ("2026-03-01T10:15Z", "2026-03-01 10:15", "20260301T101500Z", "20260301T1115+01", "2026-060T10:15:00Z",
             "2026060T1015Z", "2026-W09-7T10:15Z", "2026W097T1015Z", "2026-03-01T10,25Z", "2026-03-01T10:14.5-00:00:30",
             "2026-03-01T11+00:45", "2026-03-01T05:15\u221205:00", "2026-03-01T11:15+01:00[Europe/Paris]",
             "2026-03-01 11:15:00 +0100 CET", "2026-02-28T24:00-10:15"):
    assert follow(["2026-03-01T10:14:59.999Z", "2026-03-01T10:15:00.001Z"], [form])[0] == 0, form
for form in ("2026-02-29T10:15Z", "2026-366T10Z", "2025-W53-1T10Z", "2026-W09-8T10Z", "2026-03-01T10:60Z",
             "2026-03-01T10:15 CET", "2026-03-01T10:15[Europe/Paris]", "12:30.5"):
    code, said = follow([form], [form])
    assert code == 2 and "is no time" in said, (form, said)
check_ascending("2026-03-01", "2026-03-01T00:01Z")

# A leap second lies between its neighbors, and lasts a second.
check_ascending("2016-12-31T23:59:59.9Z", "2016-12-31T23:59:60.2Z", "2016-12-31T23:59:60.7Z", "2017-01-01T00:00:00.1Z")
check_ascending("23:59:59", "23:59:60.5", "00:00:00.2")
assert follow(["2017-01-01T00:00:00.1Z"], ["2016-12-31T23:59:60.9Z"], "--skew=199ms")[0] == 1
assert follow(["2017-01-01T00:00:00.1Z"], ["2016-12-31T23:59:60.9Z"], "--skew=200ms")[0] == 0

# These pass midnight.
check_ascending("23:59:59.8", "23:59:59.9", "00:00:00.1")
check_ascending("23:59:59.8", "23:59:59.9", "00:00:00.1", options=["--by=id"])
check_ascending("22:00", "23:30", "03:00", "07:00")
check_ascending("23:30+00:00", "23:40+00:00", "01:45+02:00")
# These do not.
check_ascending("00:00:01", "00:00:02", "23:59:58", "23:59:59")
check_ascending("08:00", "17:00")
# Nothing decides these.
for opens, closes in ((["08:00"], ["21:00"]), (["21:00"], ["02:00"]), (["23:59:59.9"], ["00:00:00.1"]),
                      (["01:00", "09:00", "17:00", "02:00"], ["05:00", "13:00", "21:00"])):
    code, said = follow(opens, closes)
    assert code == 2 and "may pass midnight" in said, (opens, closes, said)
