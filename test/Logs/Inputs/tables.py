"""Saves one wrong log as spreadsheets do. Each form has to be rejected at the same event, as a file and from a pipe."""
import csv
import gzip
import io
import json
import pathlib
import subprocess
import sys

tenon, model = sys.argv[1:]
PATIENCE = 300
ROWS = [
    ["action", "note", "k", "v", "result"],
    ["put", 'a comma, a ; a\ttab and a "quote"', 0, 3, ""],
    ["put", 'two\nlines, and\n{"action": "get"}', 1, 2, ""],
    ["get", "", 0, "", 3],
    ["get", "wrong", 0, "", 4],
    ["get", "", 1, "", 2],
]


def saved(rows=ROWS, **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows(rows)
    return text.getvalue()


def with_cells(change):
    return saved([ROWS[0]] + [[change(cell) for cell in row] for row in ROWS[1:]])


FORMS = {
    "CRLF": saved(),
    "LF": saved(lineterminator="\n"),
    "no last line end": saved(ROWS[:-1]).rstrip(),
    "all quoted": saved(quoting=csv.QUOTE_ALL),
    "semicolons": saved(delimiter=";"),
    "tabs": saved(delimiter="\t"),
    "bars": saved(delimiter="|"),
    "sep": "sep=:\r\n" + saved(delimiter=":"),
    "empty rows": saved([[], [""] * 5] + [row for full in ROWS for row in (full, [""] * 5, [])], delimiter=";"),
    "title": "Export, of Monday\r\n\r\n" + saved(),
    "empty columns": saved([["", *row, "", ""] for row in ROWS], delimiter=";"),
    "longer rows": saved([ROWS[0]] + [row + ["", ""] for row in ROWS[1:]]),
    "capitals": saved([[f" {name.upper()} " for name in ROWS[0]]] + ROWS[1:]),
    "blanks": with_cells(lambda cell: f" {cell} "),
    "decimals": with_cells(lambda cell: float(cell) if isinstance(cell, int) else cell),
    "joined": saved(ROWS[:2]) + "\ufeff" + saved(ROWS[:1] + ROWS[2:]),
    "columns of values": saved([["action", "note", "values", "values", "result"]] + ROWS[1:]),
}
files = [(form, text, text.encode()) for form, text in FORMS.items()]
for encoding in ["utf-8-sig", "utf-16", "utf-16-be"]:
    files.append((encoding, FORMS["tabs"], FORMS["tabs"].encode(encoding)))
files.append(("gzip", FORMS["sep"], gzip.compress(FORMS["sep"].encode("utf-16"))))
files.append(("CR", FORMS["LF"], FORMS["LF"].replace("\n", "\r").encode()))

for form, text, content in files:
    pathlib.Path("table").write_bytes(content)
    for source in ("table", "-"):
        done = subprocess.run([tenon, "follow", model, source, "--format=json"], input=content, capture_output=True)
        log = json.loads(done.stdout)["logs"][0]
        assert (log["events"], log["reason"]) == (3, "no run explains get(0) = 4"), (form, log)
        assert log["event"]["line"] == text[: text.index("wrong")].count("\n") + 1, (form, log)

# A pipe that stays open is judged row by row.
with subprocess.Popen([tenon, "follow", model, "-"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as run:
    for line in saved(ROWS[:-1]).splitlines(keepends=True):
        print(line, end="", file=run.stdin, flush=True)
    assert run.wait(PATIENCE) == 1
