"""Random types and expressions, and the declarations that the threads of a model have in common."""

from dataclasses import dataclass, field

from model import Label, System

# Each model has only some features, so that it stays small, and those that it has meet often.
FEATURES = {"enumeration": 0.55, "record": 0.12, "collection": 0.15, "constant": 0.6, "function": 0.35, "channel": 0.6,
            "buffer": 0.2, "shared": 0.3, "mutex": 0.1, "operation": 0.3, "failure": 0.25, "crash": 0.1, "unfair": 0.06,
            "idle": 0.3, "prefix": 0.45, "unset": 0.3}


@dataclass(frozen=True)
class Type:
    kind: str
    text: str
    literals: tuple
    values: tuple = ()  # The literals as the ends of labels.
    parts: tuple = ()   # Pairs of a selector, such as `[0]`, and its type.


@dataclass(frozen=True)
class Variable:
    text: str
    type: Type
    is_shared: bool = False

    def with_parts(self):
        return [self] + [Variable(self.text + selector, part, self.is_shared) for selector, part in self.type.parts]


@dataclass
class Function:
    """A function or an operation. Its parameter and its result may be None."""
    name: str
    parameter: Type
    result: Type
    reads: list = field(default_factory=list)  # Shared variables.

    def label(self):
        arguments, results = (part.values if part else [""] for part in (self.parameter, self.result))
        return Label(self.name, "call", tuple(one + other for one in arguments for other in results if one + other))


@dataclass
class Channel:
    text: str
    type: Type
    is_shared: bool
    has_buffer: bool

    def labels(self):
        if not self.has_buffer:
            return [Label(self.text, "channel", self.type.values, not self.is_shared)]
        return [] if self.is_shared else [Label(self.text + end, "buffer", self.type.values) for end in ("", ".out")]


def range_type(size, text=None):
    return Type("range", text or f"0..{size - 1}", tuple(map(str, range(size))), tuple(f"[{n}]" for n in range(size)))


BOOL = Type("bool", "bool", ("false", "true"), (".false", ".true"))
BIT = range_type(2)


class Expressions:
    """Writes expressions over some variables, and over constants whose values are 0 or 1."""

    def __init__(self, vocabulary, variables, constants=(), functions=()):
        self.vocabulary, self.dice = vocabulary, vocabulary.dice
        self.variables = [part for variable in variables for part in variable.with_parts()]
        self.constants, self.functions = list(constants), list(functions)

    def value(self, wanted):
        dice = self.dice
        fitting = [variable.text for variable in self.variables if variable.type == wanted]
        functions = [function for function in self.functions if function.result == wanted]
        is_number = wanted.kind == "range"
        return dice.weighted([
            (3, lambda: dice.choice(wanted.literals)),
            (2 * bool(fitting), lambda: dice.choice(fitting)),
            (3 * bool(functions), lambda: self.call(dice.choice(functions))),
            (3 * bool(is_number and self.constants), lambda: dice.choice(self.constants)),
            (2 * bool(is_number and fitting), lambda: self.successor(dice.choice(fitting), wanted)),
        ])()

    def successor(self, text, wanted):
        if self.vocabulary.has("failure") and self.dice.chance(0.5):
            return f"{text} + 1"
        return f"({text} + 1) % {len(wanted.literals)}"

    def call(self, function):
        plain = Expressions(self.vocabulary, self.variables, self.constants)
        return f"{function.name}({plain.value(function.parameter) if function.parameter else ''})"

    def test(self, variable):
        dice, text, kind = self.dice, variable.text, variable.type.kind
        if kind == "record":
            return self.test(dice.choice(variable.with_parts()[1:]))
        if kind == "set":
            return dice.choice([f"{self.value(BIT)} in {text}", f"#{text} == 1"])
        if kind == "array":
            index = self.vocabulary.model.name("index")
            form = dice.choice(["(forall {})", "(exists {})", "count {} == 1"])
            return form.format(f"[{index}:0..1] ({text}[{index}])")
        if kind == "bool" and dice.chance(0.6):
            return dice.choice(["", "!"]) + text
        other = self.value(variable.type)
        relation = dice.choice(["==", "!=", "<="] if kind == "range" else ["==", "!="])
        return f"{text} {relation} {dice.choice(variable.type.literals) if other == text else other}"

    def condition(self):
        tests = [self.test(self.dice.choice(self.variables)) for _ in range(self.dice.choice([1, 1, 1, 2]))]
        return self.dice.choice([" && ", " || "]).join(tests)


class Vocabulary:
    """Declares the types, constants, actions, channels, shared variables, functions and operations of a model."""

    def __init__(self, model, dice):
        self.model, self.dice = model, dice
        self.features = {feature for feature, probability in FEATURES.items() if dice.chance(probability)}
        self.constants = self.several("constant", self.constant)
        self.ranges = [BIT, self.named_range()]
        self.types = dice.some([BOOL] + self.ranges, 1, 2) + self.several("enumeration", self.enumeration)
        self.types += self.several("record", self.record, most=1)
        self.actions = [Label(model.name("action") + dice.choice(["", "", "", "[1]"]))
                        for _ in range(dice.randint(2, 4))]
        self.channels = self.several("channel", self.channel, most=3) + self.several("buffer", self.buffer, most=1)
        self.shared = self.several("shared", self.shared_variable)
        self.mutexes = self.several("mutex", self.mutex)
        self.functions = self.several("function", self.function)
        self.operations = self.several("operation", self.operation)

    def has(self, feature):
        return feature in self.features

    def several(self, feature, make, most=2):
        return [make() for _ in range(self.dice.randint(1, most))] if self.has(feature) else []

    def constant(self):
        name = self.model.name("Constant")
        self.model.define(f"const {name} = {self.dice.randint(0, 1)}", is_early=True)
        if self.dice.chance(0.8):
            return name
        macro, index = self.model.name("Macro"), self.model.name("index")
        self.model.define(f"def {macro}({index}) = ({index} + {name}) % 2", is_early=True)
        return f"{macro}(1)"

    def named_range(self):
        name = self.model.name("Range")
        self.model.define(f"range {name} = 0..2", is_early=True)
        return range_type(3, name)

    def enumeration(self):
        name, members = self.model.name("Set"), [self.model.name("member") for _ in range(self.dice.randint(2, 3))]
        self.model.define(f"set {name} = {{{', '.join(members)}}}", is_early=True)
        return Type("enumeration", name, tuple(members), tuple("." + member for member in members))

    def record(self):
        name, first, second = map(self.model.name, ["Record", "field", "field"])
        inner = self.dice.choice(self.types)
        self.model.define(f"struct {name} {{ {inner.text} {first}; 0..1 {second}; }}", is_early=True)
        return Type("record", name, tuple(f"{{{one}, {bit}}}" for one in inner.literals for bit in BIT.literals),
                    tuple(one + bit for one in inner.values for bit in BIT.values),
                    (("." + first, inner), ("." + second, BIT)))

    def variable_type(self):
        if not self.has("collection") or self.dice.chance(0.5):
            return self.dice.choice(self.types)
        return self.dice.choice([
            Type("set", "set<0..1>", ("{}", "{1}", "{0, 1}")),
            Type("array", "bool[2]", ("{false, false}", "{true, false}"), parts=(("[0]", BOOL), ("[1]", BOOL)))])

    def declaration(self, variable):
        is_unset = self.has("unset") and self.dice.chance(0.25)
        start = "" if is_unset else " = " + self.dice.choice(variable.type.literals)
        return f"{variable.type.text} {variable.text}{start};"

    def channel(self, traits=""):
        is_shared, has_index = self.dice.chance(0.3), self.dice.chance(0.1)
        name = self.model.name("buffer" if traits else "link" if is_shared else "channel")
        carried = self.dice.choice(self.types if self.dice.chance(0.45) else self.ranges)
        self.model.define(f"{'shared ' * is_shared}channel {name}{'[1..1]' * has_index} : {carried.text}{traits};")
        return Channel(name + "[1]" * has_index, carried, is_shared, bool(traits))

    def buffer(self):
        fault = self.dice.choice(["", "", "", " lossy", " duplicating", " reordering"])
        return self.channel(f" buffer {self.dice.choice([1, 1, 2])}{fault}")

    def shared_variable(self):
        variable = Variable(self.model.name("global"), self.variable_type(), is_shared=True)
        self.model.define("shared " + self.declaration(variable))
        return variable

    def mutex(self):
        name = self.model.name("mutex")
        self.model.define(f"shared mutex {name};")
        return name

    def function(self):
        function = Function(self.model.name("function"), self.dice.choice(self.types + [BIT]),
                            self.dice.choice(self.types + self.ranges * len(self.constants)),
                            self.dice.some(self.shared, 0, 1))
        parameter = Variable(self.model.name("own"), function.parameter)
        inner = Expressions(self, [parameter] + function.reads, self.constants)
        self.model.define(f"{function.result.text} {function.name}({parameter.type.text} {parameter.text}) {{ "
                          f"if ({inner.condition()}) return {inner.value(function.result)}; "
                          f"return {inner.value(function.result)}; }}")
        return function

    def operation(self):
        parameter, result = (self.dice.choice(self.types) if self.dice.chance(odds) else None for odds in (0.4, 0.8))
        return Function(self.model.name("call"), parameter, result)

    def provider(self):
        """Defines a component that has all operations."""
        name, state = self.model.name("Component"), Variable(self.model.name("own"), self.dice.choice(self.types))
        lines = [self.declaration(state)] + [self.operation_text(operation, state) for operation in self.operations]
        self.model.define(f"component {name} {{\n  " + "\n  ".join(lines) + "\n}")
        return System(name, [operation.label() for operation in self.operations], traits={"component", "call"})

    def operation_text(self, operation, state):
        parameters = [Variable(self.model.name("own"), operation.parameter)] if operation.parameter else []
        inner = Expressions(self, [state] + parameters, self.constants)
        formal = "".join(f"{parameter.type.text} {parameter.text}" for parameter in parameters)
        guard = f" when ({inner.condition()})" if self.dice.chance(0.2) else ""
        result = f" return {inner.value(operation.result)};" if operation.result else ""
        return (f"operation {operation.result.text if operation.result else 'void'} {operation.name}({formal}){guard} "
                f"{{ {state.text} = {inner.value(state.type)};{result} }}")
