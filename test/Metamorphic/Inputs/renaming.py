"""Renames a random model, so that its names collide as much as the scopes and namespaces of the language allow."""

import re
from collections import defaultdict

from spots import resolve
from words import BUILT_IN, ENDINGS, ENDS_OF_LABELS, INNER_LOWER, KEYWORDS, WORD, inner_word

CHANNELS = {"channel", "link", "buffer"}  # A link is a shared channel without a buffer.
LABELS = CHANNELS | {"action", "call", "prefix"}

# Two names must differ if their kinds are in one of these sets.
NAMESPACES = [
    LABELS | {"function", "helper", "global", "mutex", "step"},
    {"Constant", "Enumerator"}, {"Macro"}, {"Range", "Set", "Record"}, {"Fluent", "Set"},
    {"Process", "Component", "Composition", "Assertion", "Progress"},
]

# So must a name of the first kinds and one of the second.
RIVALS = [({"own", "index"}, CHANNELS | {"prefix"}), ({"member"}, {"buffer"}),
          ({"tag"}, {"tag", "member", "field", "own", "index", "global", "function", "helper", "call"})]

# More rivals for the models that have one of these words. The name of a thread begins labels, as that of a set does.
# The argument of a step has no type that would tell what a member means, and neither has what is compared with `none`.
# A contract sees the variables of its thread.
RIVALS_BESIDE = [("spawn", {"Component"}, {"Set", "Range"}), ("step", {"member"}, {"member", "global", "mutex", "own"}),
                 ("guarantees", {"own", "member"}, {"global", "mutex"}), ("guarantees", {"member"}, {"own"}),
                 ("none", {"member"}, {"global"})]

# Two names must also differ if their kinds are in one of these sets, and one definition has both.
SCOPES = [
    {"own", "index", "global", "mutex", "member"}, {"own", "index", "action", "function", "helper", "call"}, {"field"},
    {"Parameter", "Constant", "Enumerator"}, {"Local", "Process", "Component"},
]

UNQUALIFIED_WORD = re.compile(r"(?<![\w.])[^\W\d]\w*")


class Renamer:
    def __init__(self, model, dice):
        self.model, self.dice, self.kinds = model, dice, model.kinds
        self.holders = defaultdict(list)  # The names that have each spelling.
        self.places = defaultdict(set)    # The definitions and goals that have each name, other than after a dot.
        texts = [resolve(definition.text) for definition in model.definitions]
        texts += [resolve(goal.text()) for goal in model.goals]
        for number, text in enumerate(texts):
            for name in UNQUALIFIED_WORD.findall(text):
                self.places[name].add(number)
        self.words = set(WORD.findall(" ".join(texts)))
        self.rivals = RIVALS + [(first, second) for word, first, second in RIVALS_BESIDE if word in self.words]
        self.matched = set(WORD.findall(" ".join(model.matched)))

    def has_type_in_common(self, one, other):
        """A member hides a shared variable wherever a value of its enumeration is expected."""
        return any(self.places[name] & self.places[one] and self.places[name] & self.places[other]
                   for name, kind in self.kinds.items() if kind in ("Set", "Record"))

    def may_be_alike(self, one, other):
        kinds = {self.kinds[one], self.kinds[other]}
        if kinds in ({"Composition", "Process"}, {"Composition", "Component"}):
            # A use of the name would mean the process, so the composition must have none. A goal cannot use it at all.
            return (len(self.places[one if self.kinds[one] == "Composition" else other]) == 1 and
                    max(self.places[one] | self.places[other]) < len(self.model.definitions))
        if any(kinds <= namespace for namespace in NAMESPACES):
            return False
        if kinds == {"member", "global"} and self.has_type_in_common(one, other):
            return False
        pair = self.kinds[one], self.kinds[other]
        for first, second in self.rivals:
            if any(left in first and right in second for left, right in (pair, pair[::-1])):
                return False
        return self.places[one].isdisjoint(self.places[other]) or not any(kinds <= scope for scope in SCOPES)

    def may_be_called(self, name, spelling):
        if spelling in KEYWORDS:
            return False
        # The model may use the built-in meaning of a word, as in `or crash`. Every buffer has `c.out` and `c.clear`.
        if spelling in self.words and self.kinds[name] not in ("member", "field"):
            return False
        if spelling == "none" and "none" in self.words:
            return False
        if spelling in ("out", "clear") and self.kinds[name] == "member" and "buffer" in self.kinds.values():
            return False
        return all(self.may_be_alike(name, other) for other in self.holders[spelling])

    def proposal(self, name):
        dice, spellings = self.dice, self.model.spellings
        same_case = [other for other in spellings if other[0].isupper() == name[0].isupper()]
        groups = [group for group in SCOPES + NAMESPACES if self.kinds[name] in group]
        related = [other for other in same_case if any(self.kinds[other] in group for group in groups)]
        return dice.weighted([
            (4, lambda: inner_word(name, dice)),
            (4 * (self.kinds[name] == "member"), lambda: dice.choice(ENDS_OF_LABELS)),
            (6 * bool(related), lambda: spellings[dice.choice(related)]),
            (2 * bool(same_case), lambda: spellings[dice.choice(same_case)]),
            (1 * bool(related), lambda: spellings[dice.choice(related)] + dice.choice(ENDINGS)),
        ])()

    def continue_labels(self, names):
        """Renames some actions and channels to `other.word`, where no operator takes that for a part of `other`."""
        spellings = self.model.spellings
        # Tenon rightly refuses a property with `c.word`, where `c` is a channel, if the system lacks that label.
        mentioned = WORD.findall(" ".join(self.model.mentioned))
        longer = [name for name in names
                  if self.kinds[name] in ("action", "channel") and name not in mentioned and self.dice.chance(0.35)]
        stems = [name for name in names if self.kinds[name] in LABELS - {"buffer"} and name not in longer]
        # In a component, a label that begins with the name of a variable would be a part of that variable.
        stems = [spellings[name] for name in stems
                 if name not in self.matched and len(self.holders[spellings[name]]) == 1]
        # With another word, the label could be that of a message, or of an action under a prefix.
        words = [word for word in INNER_LOWER if word not in BUILT_IN and not self.holders[word]]
        for name, word in zip(longer if stems else [], self.dice.sample(words, len(words))):
            spellings[name] = f"{self.dice.choice(stems)}.{word}"

    def run(self):
        names = [name for name in self.kinds if name in self.words]
        self.dice.shuffle(names)
        for name in names:
            spelling = self.proposal(name)
            while not self.may_be_called(name, spelling):
                spelling = self.proposal(name)
            self.model.spellings[name] = spelling
            self.holders[spelling].append(name)
        self.continue_labels(names)


def rename(model, dice):
    Renamer(model, dice).run()
