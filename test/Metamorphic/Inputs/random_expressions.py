"""Random values and conditions. No condition is constant or undefined, unless a function that it calls fails."""

from random_types import BIT, BOOL
from spots import SLIP


class Expressions:
    """Writes expressions over some variables, and over constants whose values are 0 or 1. A `fact` is a function that
    writes a constant condition."""

    def __init__(self, vocabulary, variables, constants=(), functions=(), fact=None):
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.variables = [part for variable in variables for part in variable.with_parts()]
        self.constants, self.functions, self.fact = list(constants), list(functions), fact

    def of_type(self, wanted):
        return [variable.text for variable in self.variables if variable.type == wanted]

    # Values

    def literal(self, wanted):
        return self.model.spot(SLIP)(*self.dice.sample(wanted.literals, 2))

    def value(self, wanted):
        dice, fitting = self.dice, self.of_type(wanted)
        functions = [function for function in self.functions if function.result == wanted]
        arrays = [one.text for one in self.variables if one.type.kind == "array" and one.type.element == wanted]
        bits = self.constants + self.of_type(BIT) * (wanted.kind == "int")
        is_scalar = wanted.is_number() or wanted == BOOL
        return dice.weighted([
            (3, lambda: self.literal(wanted)),
            (2 * bool(fitting), lambda: dice.choice(fitting)),
            (1 * bool(arrays), lambda: f"{dice.choice(arrays)}[{self.index()}]"),
            (3 * bool(functions), lambda: self.call(dice.choice(functions))),
            (2 * bool(wanted.has_bits() and bits), lambda: dice.choice(bits)),
            (2 * bool(wanted.is_number() and fitting), lambda: self.successor(dice.choice(fitting), wanted)),
            (2 * bool(wanted.kind == "bits" and fitting), lambda: f"({dice.choice(fitting)} + 1)"),
            (1 * bool(wanted == BOOL and fitting), lambda: f"(!{dice.choice(fitting)})"),
            (5 * bool(is_scalar and self.fact), lambda: "({} ? {} : {})".format(self.fact(),
                                                                               *dice.sample(wanted.literals, 2))),
        ])()

    def other_than(self, variable):
        """A value that differs from that of a number or a `bool`, and often from that of anything else."""
        if variable.type.is_number():
            return self.successor(variable.text, variable.type)
        return f"!{variable.text}" if variable.type == BOOL else self.literal(variable.type)

    def index(self):
        """A valid index of an array."""
        return self.dice.choice(self.of_type(BIT) * 2 + list(BIT.literals))

    def successor(self, text, wanted):
        if wanted.kind == "int":
            return f"({text} + 1) % 3"
        if self.vocabulary.has("failure") and self.dice.chance(0.5):
            self.model.overflowing.add(wanted)
            return f"{text} + 1"
        least, size = wanted.literals[0], len(wanted.literals)
        return f"({text} + 1) % {size}" if least == "0" else f"{least} + ({text} - {least} + 1) % {size}"

    def call(self, function):
        plain = Expressions(self.vocabulary, self.variables, self.constants)
        return f"{function.name}({plain.value(function.parameter) if function.parameter else ''})"

    # Conditions

    def comparison(self, variable):
        other = self.value(variable.type)
        relation = self.dice.choice(["==", "!=", "<=", ">"] if variable.type.is_number() else ["==", "!="])
        return f"{variable.text} {relation} {self.literal(variable.type) if other == variable.text else other}"

    def quantified(self, array):
        index, value = self.model.name("index"), self.literal(array.type.element)
        word, sign = self.dice.choice([("forall", "&&"), ("exists", "||"), ("count", None)])
        text = f"{word} [{index}:0..1] ({array.text}[{index}] == {value})"
        if not sign:
            return f"{text} <= 1"
        expanded = f"({array.text}[0] == {value} {sign} {array.text}[1] == {value})"
        return self.model.spot("expand_quantifier")(f"({text})", expanded)

    def about_members(self, container):
        text, element, index = container.text, container.type.element, self.model.name("index")
        size = f"#({text})" if text[0].isupper() else f"#{text}"  # Before a capital, the sign counts a set of labels.
        tests = [f"{self.literal(element)} in {text}", f"{size} {self.dice.choice(['==', '<='])} 1",
                 f"(forall [{index}:{text}] ({index} == {self.literal(element)}))"]
        if container.type.kind == "list":
            tests.append(f"({size} > 0 && {text}{self.dice.choice(['[0]', '.last'])} == {self.literal(element)})")
        return self.dice.choice(tests)

    def about_tag(self, union):
        tag, member = union.type.literals[0].split("{")[0], union.type.element
        return self.dice.choice([f"({union.text} is {tag})",
                                 f"({union.text} is {tag} && {union.text}.{member.text} == {self.literal(BIT)})"])

    def test(self, variable):
        kind = variable.type.kind
        if self.dice.chance(0.3):
            return self.comparison(variable)
        if kind == "record":
            return self.test(self.dice.choice(variable.with_parts()[1:]))
        if kind == "bool":
            return self.dice.choice(["", "!"]) + variable.text
        writers = {"array": self.quantified, "set": self.about_members, "list": self.about_members,
                   "union": self.about_tag}
        return writers.get(kind, self.comparison)(variable)

    def is_valid(self, variable):
        """Says that a variable has one of the values of its type."""
        return " || ".join(f"{variable.text} == {literal}" for literal in variable.type.literals)

    def condition(self, signs=(" && ", " || "), sizes=(1, 1, 1, 2)):
        tests = [self.test(self.dice.choice(self.variables)) for _ in range(self.dice.choice(sizes))]
        return self.dice.choice(signs).join(tests)

    def relation(self):
        """A condition with `old`. It is true of a step that changes nothing."""
        variable = self.dice.choice(self.variables)
        text, test = variable.text, self.test(variable)
        return self.dice.choice([f"old({test}) ==> {test}", f"{text} == old({text}) || {self.condition()}",
                                 f"{text} {'>=' if variable.type.is_number() else '=='} old({text})"])
