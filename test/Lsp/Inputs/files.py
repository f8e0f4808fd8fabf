"""Applies a WorkspaceEdit to files as an editor does: it hides a byte order mark and keeps the line ends."""

import pathlib
import re
import urllib.parse

MARK = "\ufeff"


def path_of(uri):
    return pathlib.Path(urllib.parse.unquote(urllib.parse.urlparse(uri).path))


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(text if isinstance(text, bytes) else text.encode())


def edits_of(edit):
    if "changes" in edit:
        return edit["changes"]
    return {change["textDocument"]["uri"]: change["edits"] for change in edit["documentChanges"]}


def edited(text, edits, encoding="utf-8"):
    codec, width = ("utf-8", 1) if encoding == "utf-8" else ("utf-16-le", 2)
    starts = [0] + [end.end() for end in re.finditer(r"\r\n|\r|\n", text)] + [len(text)]

    def index(where):
        start = starts[where["line"]]
        return start + len(text[start:].encode(codec)[:where["character"] * width].decode(codec))

    for begin, end, new in sorted(((index(e["range"]["start"]), index(e["range"]["end"]), e["newText"]) for e in edits),
                                  reverse=True):
        text = text[:begin] + new + text[end:]
    return text


def saved_after(uri, edits, encoding="utf-8"):
    text = path_of(uri).read_bytes().decode()
    mark = MARK if text.startswith(MARK) else ""
    return mark + edited(text[len(mark):], edits, encoding)
