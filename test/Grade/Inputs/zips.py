"""Writes ZIP archives in the ways of different tools, which Python's own writer cannot all imitate."""
import dataclasses
import struct
import zlib

IN_ZIP64 = 0xFFFFFFFF


@dataclasses.dataclass
class Style:
    wide: tuple = ()  # Which of "size", "packed", "offset" and "end" stand in ZIP64 fields.
    slash: str = "/"
    folders: bool = False  # Each folder has an entry.
    stored: bool = False
    streamed: bool = False  # The sizes follow the data.
    names: str = "utf-8"  # Or "cp932", "gbk", "cp437" where it can spell the name, or "extra" for the field of Info-ZIP.
    before: bytes = b""
    comment: bytes = b""
    declared: int = None  # The size that every entry claims to have.


def field(tag, content):
    return struct.pack("<HH", tag, len(content)) + content


def spelled(name, style):
    """Returns the bytes of a name, and the extra field that goes with them."""
    if style.names in ("cp932", "gbk"):
        return name.encode(style.names), b""
    short = name.encode("cp437", "replace")
    if style.names == "extra":
        return short, field(0x7075, struct.pack("<BI", 1, zlib.crc32(short)) + name.encode())
    return short if style.names == "cp437" and short.decode("cp437") == name else name.encode(), b""


def packed(entries, style=Style()):
    """The entries are pairs of a name and a content, and later ones are younger. The name of a folder ends in a slash."""
    entries = list(entries)
    if style.folders:
        parents = {name[: i + 1] for name, _ in entries for i, c in enumerate(name[:-1]) if c == "/"}
        entries = [(parent, b"") for parent in sorted(parents)] + entries
    body, directory = b"", b""
    for time, (name, content) in enumerate(entries):
        name, extra = spelled(name.replace("/", style.slash), style)
        deflater = zlib.compressobj(wbits=-15)
        data = content if style.stored else deflater.compress(content) + deflater.flush()
        numbers = {"size": len(content) if style.declared is None else style.declared, "packed": len(data), "offset": len(body)}
        wide = b"".join(struct.pack("<Q", number) for key, number in numbers.items() if key in style.wide)
        size, length, offset = (IN_ZIP64 if key in style.wide else number for key, number in numbers.items())
        extra += field(1, wide) if wide else b""
        head = struct.pack("<HHHI", 45, 8 * style.streamed, 0 if style.stored else 8, 0x50210000 + time)
        sums = struct.pack("<III", zlib.crc32(content), length, size)
        body += b"PK\3\4" + head + (bytes(12) if style.streamed else sums) + struct.pack("<HH", len(name), len(extra))
        body += name + extra + data + (b"PK\7\x08" + sums if style.streamed else b"")
        directory += b"PK\1\2\x2d\0" + head + sums + struct.pack("<HHHHHII", len(name), len(extra), 0, 0, 0, 0, offset)
        directory += name + extra
    count, end = len(entries), b""
    where = count, count, len(directory), len(body)
    if "end" in style.wide:
        end = b"PK\6\6" + struct.pack("<QHHIIQQQQ", 44, 45, 45, 0, 0, *where)
        end += b"PK\6\7" + struct.pack("<IQI", 0, len(body) + len(directory), 1)
        where = 0xFFFF, 0xFFFF, IN_ZIP64, IN_ZIP64
    end += b"PK\5\6" + struct.pack("<HHHHIIH", 0, 0, *where, len(style.comment)) + style.comment
    return style.before + body + directory + end
