"""A random model, with what a change has to know about it.

Each declaration gets a name of its own, such as `action7`, so the text says which declaration a use means. Other
spellings come in only when the model is printed.
"""

import random
from dataclasses import dataclass, field

from words import respell


class Dice(random.Random):
    def chance(self, probability):
        return self.random() < probability

    def some(self, items, least, most):
        """Draws different items, and fewer than `least` only if there are no more."""
        items = list(items)
        return self.sample(items, min(len(items), self.randint(least, most)))

    def weighted(self, options):
        """Draws from pairs of a weight and an option."""
        weights, values = zip(*options)
        return self.choices(values, weights)[0]


@dataclass(frozen=True)
class Label:
    text: str
    kind: str = "action"  # Or `channel`, `buffer`, `call`, or `mention` for a message that only a process names.
    values: tuple = ()    # What can follow the text in a message, such as `[1]` or `.true`.
    takes_prefix: bool = True


@dataclass
class System:
    """A process, a component, a composition, or an operand of one."""
    text: str
    labels: list = field(default_factory=list)
    variables: list = field(default_factory=list)  # As the conditions of goals name them.
    traits: set = field(default_factory=set)       # Such as `component`, `shared` or `priority`, of any of its parts.


@dataclass
class Definition:
    text: str
    is_early: bool = False  # It must stand before its uses.
    # The same definition with a set of values in the place of each plain channel, if that is known to mean the same.
    spelled_out: str = ""


@dataclass
class Goal:
    kind: str
    form: str  # The text, with `$system` and `$other`, up to where a method can follow.
    system: System
    other: System = None  # The property or the specification, if it is a process or a system.
    method: str = ""
    origin: int = None    # Its position among the goals of the unchanged model.

    def text(self):
        text = self.form.replace("$system", self.system.text).replace("$other", self.other.text if self.other else "")
        return f"{text} using {self.method};" if self.method else f"{text};"


class Model:
    def __init__(self):
        self.definitions = []
        self.goals = []
        self.kinds = {}       # The kind of each name.
        self.matched = []     # The labels in relabellings, hidings and priorities, which also stand for longer ones.
        self.mentioned = []   # The channels that processes name. A system may then lack some of their messages.
        self.settings = []    # The declarations of own variables that would mean the same if they were shared.
        self.spellings = {}   # The names that are printed differently.
        self.layouts = []     # Functions through which the printed text goes.
        self.may_grow = False
        self.max_states = 0   # With a limit, a goal may stay undecided.
        self.method = ""      # For the goals that name none.

    def name(self, kind):
        name = f"{kind}{len(self.kinds)}"
        self.kinds[name] = kind
        return name

    def define(self, text, **facts):
        self.definitions.append(Definition(text, **facts))

    def options(self):
        values = {"method": self.method, "max-states": self.max_states}
        return [f"--{name}={value}" for name, value in values.items() if value]

    def text(self):
        lines = [definition.text for definition in self.definitions] + [goal.text() for goal in self.goals]
        text = respell("\n".join(lines) + "\n", self.spellings)
        for layout in self.layouts:
            text = layout(text)
        return text


def unique(items):
    """Keeps the order, since that of a set would differ between two runs with one seed."""
    return list(dict.fromkeys(items))


def braces(texts):
    return "{" + ", ".join(texts) + "}"
