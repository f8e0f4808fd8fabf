"""Places in a model's text that can be written in two ways.

Only the code that writes a statement knows whether another would mean the same. So it writes both, and a transformation
later chooses the second. Spots can be nested, and one spot can stand in several places, as a type and its literals do.
"""

import re
from dataclasses import dataclass

OMIT = "omit"  # The second way leaves a statement out, for shrinking.
SLIP = "slip"  # The second way has another value, for a copy that is nearly the same.

SIGN = re.compile(r"(‹\d+¦|¦|›)")


@dataclass
class Spot:
    number: int
    purpose: str  # The name of a transformation, OMIT or SLIP.
    is_barred: bool = False  # Something that was written later makes the two ways differ.

    def __call__(self, first, second):
        return f"‹{self.number}¦{first}¦{second}›"

    def __hash__(self):
        return self.number


def numbers_in(text):
    return set(map(int, re.findall(r"‹(\d+)", text)))


def resolve(text, chosen=(), stays=lambda number: False):
    """Takes the second way at the spots with the chosen numbers, and the first at all others but those that stay."""
    open_spots, ways = [], [""]
    for piece in SIGN.split(text):
        if piece.startswith("‹"):
            open_spots.append((int(piece[1:-1]), ways))
            ways = [""]
        elif piece == "¦":
            ways.append("")
        elif piece == "›":
            (first, second), (number, ways) = ways, open_spots.pop()
            ways[-1] += f"‹{number}¦{first}¦{second}›" if stays(number) else second if number in chosen else first
        else:
            ways[-1] += piece
    return ways[0]
