"""Random types, each with the literals for its values."""

from dataclasses import dataclass, replace

from model import braces
from spots import Spot


@dataclass(frozen=True)
class Type:
    kind: str
    text: str
    literals: tuple     # All values, if the type is finite.
    values: tuple = ()  # The literals as the ends of labels.
    parts: tuple = ()   # Pairs of a selector, such as `[0]`, and its type.
    element: "Type" = None
    # The spot at which it can become a type with more values. That is barred once something can get any value.
    widening: Spot = None
    twins: tuple = ()   # The spots at which it becomes a type of another kind.

    def is_finite(self):
        return self.kind not in ("int", "real")

    def is_number(self):
        return self.kind in ("range", "int")

    def has_bits(self):
        """Whether 0 and 1 are among its values."""
        return self.is_number() and {"0", "1"} <= set(self.literals)

    def bar_widening(self):
        if self.widening:
            self.widening.is_barred = True


@dataclass(frozen=True)
class Variable:
    text: str
    type: Type
    is_shared: bool = False
    is_fixed: bool = False  # Random statements only read it.
    start: str = ""         # The initializer of a shared variable.

    def with_parts(self):
        return [self] + [Variable(self.text + selector, part, self.is_shared, self.is_fixed)
                         for selector, part in self.type.parts]

    def partial_selectors(self):
        """Returns pairs of a selector that only some values have, and the condition under which it is defined."""
        if self.type.kind == "list":
            size = f"#({self.text})"
            return [("[0]", f"{size} > 0"), ("[1]", f"{size} > 1"), (".last", f"{size} > 0")]
        if self.type.kind == "union":
            return [("." + self.type.element.text, f"({self.text} is {self.type.literals[0].split('{')[0]})")]
        return []


def range_type(size, text=None, least=0):
    numbers = range(least, least + size)
    return Type("range", text or f"{least}..{numbers[-1]}", tuple(map(str, numbers)), tuple(f"[{n}]" for n in numbers))


def shifted_range(dice):
    return range_type(2, least=dice.choice([1, 7, 300, 70_000]))


def array_type(element):
    literals = tuple(braces([one, other]) for one in element.literals for other in element.literals)
    return Type("array", element.text + "[2]", literals, parts=(("[0]", element), ("[1]", element)), element=element)


BOOL = Type("bool", "bool", ("false", "true"), (".false", ".true"))
BIT = range_type(2)
BITS = Type("bits", "bits[2]", ("0", "1", "2", "3"))
REAL = Type("real", "real", ("0.0", "0.5", "1.0"))


class TypeWriter:
    """Defines the types that need a definition or a spot."""

    def __init__(self, model, dice):
        self.model, self.dice = model, dice

    def with_alias(self, written):
        """The twin calls the type by a name. As in C, the size of an array stands behind that name."""
        if written.text in self.model.kinds:
            return written
        name, either = self.model.name("Record"), self.model.spot("name_type")
        declarator = f"{written.element.text} {name}[2]" if written.kind == "array" else f"{written.text} {name}"
        self.model.define(either("", f"typedef {declarator};"), is_early=True)
        return replace(written, text=either(written.text, name))

    def named_range(self, size):
        name = self.model.name("Range")
        self.model.define(f"range {name} = 0..{size - 1}", is_early=True)
        return range_type(size, name)

    def integer(self):
        """The statements keep an `int` far from the ends of the wide range."""
        return Type("int", self.model.spot("range_for_int")("int", "-99..99"), ("0", "1", "-1", "2"))

    def enumeration(self):
        name, members = self.model.name("Set"), [self.model.name("member") for _ in range(self.dice.randint(2, 3))]
        self.model.define(f"set {name} = {braces(members)}", is_early=True)
        return Type("enumeration", name, tuple(members), tuple("." + member for member in members))

    def c_enumeration(self):
        name, members = self.model.name("Set"), [self.model.name("Enumerator") for _ in range(self.dice.randint(2, 3))]
        numbers = sorted(self.dice.sample(range(6), len(members)))
        written = braces(f"{member} = {number}" for member, number in zip(members, numbers))
        self.model.define(f"enum {name} {self.model.spot('renumber_enum')(written, braces(members))};", is_early=True)
        return Type("enumeration", name, tuple(members))

    def record(self, inner):
        name, first, second = map(self.model.name, ["Record", "field", "field"])
        self.model.define(f"struct {name} {{ {inner.text} {first}; 0..1 {second}; }}", is_early=True)
        return Type("record", name, tuple(braces([one, bit]) for one in inner.literals for bit in BIT.literals),
                    tuple(one + bit for one in inner.values for bit in BIT.values),
                    (("." + first, inner), ("." + second, BIT)))

    def union(self):
        name, full, empty, member = map(self.model.name, ["Record", "tag", "tag", "field"])
        self.model.define(f"union {name} {{ {full} {{ 0..1 {member}; }} {empty} {{ }} }}", is_early=True)
        return Type("union", name, (full + "{0}", full + "{1}", empty + "{}"), element=Variable(member, BIT))

    def option(self, inner):
        """One twin is a record with a flag, whose value is always the first one while the flag is false. The other is a
        range with one more value. The labels are those of the record."""
        name, flag, value = map(self.model.name, ["Record", "field", "field"])
        as_record, as_number = self.model.spot("flag_for_option"), self.model.spot("number_for_option")
        self.model.define(as_record("", f"struct {name} {{ bool {flag}; {inner.text} {value}; }}"), is_early=True)
        as_written = self.model.spot("label_as_written")
        ways = [("none", ".none", "false", inner.literals[0], inner.values[0])]
        ways += [(literal, end, "true", literal, end) for literal, end in zip(inner.literals, inner.values)]
        literals, values = [], []
        for number, (literal, end, has_value, content, content_end) in enumerate(ways):
            literals.append(as_record(as_number(literal, number), braces([has_value, content])))
            values.append(as_number(as_written(f".{has_value}{content_end}", end), f"[{number}]"))
        return Type("option", as_record(as_number(inner.text + "?", "0..2"), name), tuple(literals), tuple(values),
                    element=inner, widening=as_record, twins=(as_number, as_record))

    def set(self, element):
        one, other = element.literals[:2]
        capacity = self.model.spot("capacity_for_set")("", ", 2")
        literals = tuple(map(braces, [[], [one], [other], [one, other]]))
        return Type("set", f"set<{element.text}{capacity}>", literals, element=element)

    def list(self, element):
        either = self.model.spot("raise_capacity")
        contents = [[]] + [[one] for one in element.literals]
        contents += [[one, other] for one in element.literals for other in element.literals]
        return Type("list", f"list<{element.text}, {either(2, 3)}>", tuple(map(braces, contents)), element=element,
                    widening=either)
