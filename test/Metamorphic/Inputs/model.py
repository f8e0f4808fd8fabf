"""A random model, with what a change has to know about it.

Each declaration gets a name of its own, such as `action7`, so the text says which declaration a use means. Other
spellings come in only when the model is printed.
"""

import copy
import random
from dataclasses import dataclass, field, replace

from spots import Spot, resolve
from words import respell

USUAL_MAX_STATES = 10_000  # The few random models that have more would take most of the time.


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
    # Or `channel`, `buffer`, `call`, `step`, `mention` for a message that only a process names, `variant` for a message
    # that is an option, or `spawned` for an action that begins with the name of a thread.
    kind: str = "action"
    values: tuple = ()  # What can follow the text in a message, such as `[1]` or `.true`.
    takes_prefix: bool = True


@dataclass
class System:
    """A process, a component, a composition, or an operand of one."""
    text: str
    labels: list = field(default_factory=list)
    variables: list = field(default_factory=list)  # As the conditions of goals name them.
    # Such as `component`, `shared` or `priority`, of any of its parts. An `open` component cannot be composed.
    traits: set = field(default_factory=set)
    threads: list = field(default_factory=list)    # The components that it spawns, each as a system by itself.
    vacancy: Spot = None                           # Where it can start another thread, in the place of `$spawn`.


@dataclass
class Definition:
    text: str
    is_early: bool = False  # It must stand before its uses.
    # The same definition with a set of values in the place of each plain channel, if that is known to mean the same.
    spelled_out: str = ""
    number: int = None
    goal: int = None  # The number of the only goal that needs it.


@dataclass
class Goal:
    kind: str
    form: str  # The text, with `$system` and `$other`, up to where a method can follow.
    system: System
    other: System = None  # The property or the specification, if it is a process or a system.
    method: str = ""

    # What it says: a condition, a formula, the actions of a target or a progress test, or that a mapping is defined.
    formula: str = ""
    operands: tuple = ()  # The two halves, if that is a conjunction.
    fairness: str = ""    # The words in the goal, with a space before them.
    # Such as `old`, `safety` for a safety formula, or `counts steps` if a silent step may change the verdict.
    traits: set = field(default_factory=set)

    number: int = None
    origin: int = None      # The number of the goal of the unchanged model with which it is compared.
    claim: str = "same"     # How the two verdicts are related: a key of CONTRADICTIONS.
    is_premise: bool = False  # The goals about its system are compared only if it holds.

    def text(self):
        text = self.form.replace("$system", self.system.text).replace("$other", self.other.text if self.other else "")
        return f"{text} using {self.method};" if self.method else f"{text};"


class Model:
    def __init__(self):
        self.definitions = []
        self.goals = []
        self.kinds = {}       # The kind of each name.
        self.spots = []
        self.chosen = set()   # The numbers of the spots that are written in their second way.
        self.numbered = 0     # Definitions and goals are numbered together.
        self.dropped = set()  # The numbers of those that are not printed.
        self.spare_goals = []  # They are dropped until a transformation asks them.
        self.matched = []     # The labels in relabellings, hidings and priorities, which also stand for longer ones.
        self.mentioned = []   # The channels that processes name. A system may then lack some of their messages.
        self.settings = []    # The declarations of own variables that would mean the same if they were shared.
        self.buffers = []     # Pairs of a spot that enlarges a buffer, and the condition that the old size would do.
        self.overflowing = set()  # The types to which some statement may give a value outside of their range.
        self.spellings = {}   # The names that are printed differently.
        self.layouts = []     # Functions through which the printed text goes.
        self.may_grow = False
        self.max_states = 0   # With a limit, a goal may stay undecided.
        self.is_under_law = False  # More than its form has changed, perhaps beyond what a method can decide.
        self.may_be_refused = False
        self.is_certified = False
        self.method = ""      # For the goals that name none.
        # Tenon reports these slips beside the verdicts, and random names and goals are full of them.
        self.allowed = ["unchecked-error", "unused-property", "dropped-condition", "absent-action", "trivial-goal",
                        "lone-action", "own-copy", "joint-action", "shared-crash", "unmatched-label", "channel-action",
                        "short-initializer"]
        self.is_bundled = False  # One `check S;` is printed for all goals.

    def name(self, kind):
        name = f"{kind}{len(self.kinds)}"
        self.kinds[name] = kind
        return name

    def number(self):
        self.numbered += 1
        return self.numbered

    def spot(self, purpose):
        self.spots.append(Spot(len(self.spots), purpose))
        return self.spots[-1]

    def define(self, text, **facts):
        self.definitions.append(Definition(text, number=self.number(), **facts))

    def copy(self):
        """Returns a model that can be changed without changing this one."""
        model = Model()
        vars(model).update((name, copy.copy(value)) for name, value in vars(self).items())
        sides = {id(side): side and replace(side, traits=set(side.traits))
                 for goal in self.goals for side in (goal.system, goal.other)}
        model.goals = [replace(goal, system=sides[id(goal.system)], other=sides[id(goal.other)]) for goal in self.goals]
        model.definitions = [copy.copy(definition) for definition in self.definitions]
        return model

    def printed_goals(self):
        return [goal for goal in self.goals if self.dropped.isdisjoint((goal.number, goal.origin))]

    def printed_definitions(self):
        return [one for one in self.definitions if self.dropped.isdisjoint((one.number, one.goal))]

    def options(self):
        values = {"method": self.method, "max-states": self.max_states or (0 if self.may_grow else USUAL_MAX_STATES)}
        return [f"--{name}={value}" for name, value in values.items() if value] + ["--certify"] * self.is_certified

    def spelled(self, text):
        return respell(resolve(text, self.chosen), self.spellings)

    def text(self):
        goals = [f"check {self.goals[0].system.text};"] if self.is_bundled else map(Goal.text, self.printed_goals())
        text = self.spelled("\n".join([*(definition.text for definition in self.printed_definitions()), *goals]) + "\n")
        for layout in self.layouts:
            text = layout(text)
        return text + f"// tenon: allow {', '.join(self.allowed)}\n"


def unique(items):
    """Keeps the order, since that of a set would differ between two runs with one seed."""
    return list(dict.fromkeys(items))


def braces(texts):
    return "{" + ", ".join(texts) + "}"
