"""The declarations that the threads of a random model have in common."""

from dataclasses import dataclass, field

from model import Label, System
from random_expressions import Expressions
from random_types import BIT, BITS, BOOL, REAL, Type, TypeWriter, Variable, array_type, shifted_range
from spots import Spot

# Each model has only some features, so that it stays small, and those that it has meet often.
FEATURES = {
    "enumeration": 0.3, "enum": 0.15, "shifted range": 0.25, "record": 0.12, "array": 0.25, "set": 0.12, "list": 0.15,
    "option": 0.17, "union": 0.1, "int": 0.15, "bits": 0.04, "real": 0.02,
    "constant": 0.4, "typed constant": 0.2, "function": 0.2, "helper": 0.3,
    "channel": 0.4, "buffer": 0.17, "shared": 0.3, "mutex": 0.1, "cond": 0.04, "operation": 0.25,
    "failure": 0.3, "crash": 0.15, "unfair": 0.06, "fairness": 0.15, "idle": 0.3, "accept": 0.1, "prefix": 0.45,
    "unset": 0.25, "any": 0.25, "input": 0.1, "initially": 0.1, "step": 0.3, "bound": 0.17}
# The README's style has threads, which mostly talk through shared variables.
FEATURES_OF_THREADS = {**FEATURES, "int": 0.5, "channel": 0.15, "shared": 1, "mutex": 0.35, "cond": 0.15,
                       "operation": 0.15, "prefix": 0, "contract": 0.25}
# A component by itself has an environment, which passes its arguments, answers its calls and changes shared variables.
FEATURES_OF_ONE = {**FEATURES, "int": 0.05, "array": 0.4, "list": 0.3, "option": 0.3, "helper": 0.5, "channel": 0.25,
                   "buffer": 0, "shared": 0.5, "operation": 0, "prefix": 0, "any": 0.35, "input": 0.25, "answer": 0.3}
# Some features have little to work on by themselves, so they often bring others with them.
COMPANIONS = {"contract": ["step"], "fairness": ["helper", "array"], "helper": ["array"]}

# The initializers of constants that are written as in C, and the operations that show their values and types.
TYPED_CONSTANTS = {
    "int": (["7", "-7", "7 / 2", "65536 * 65536", "2147483647 + 1", "1 << 33", "3 - 100000 * 100000"],
            ["", " / 2", " % 2", " * 65536 * 65536"]),
    "real": (["3", "7 / 2", "1"], [" / 2", " * 3"]),
    "bits[8]": (["200", "255", "3"], [" + 100", " - 4", " * 2"]),
    "0..9": (["0", "3", "9"], [" - 4", " / 2"])}


@dataclass
class Function:
    """A function, an operation or a named step. Its parameter and its result may be None."""
    name: str
    parameter: Type
    result: Type = None
    reads: list = field(default_factory=list)  # Shared variables.

    def label(self, kind="call"):
        arguments, results = (part.values if part else [""] for part in (self.parameter, self.result))
        return Label(self.name, kind, tuple(one + other for one in arguments for other in results if one + other))


@dataclass
class Channel:
    text: str
    type: Type
    is_shared: bool
    has_buffer: bool

    def labels(self):
        if not self.has_buffer:
            kind = "variant" if self.type.kind == "option" else "channel"
            return [Label(self.text, kind, self.type.values, not self.is_shared)]
        return [] if self.is_shared else [Label(self.text + end, "buffer", self.type.values) for end in ("", ".out")]


@dataclass
class Monitor:
    """A condition variable with its mutex, and the shared variable for which threads wait.

    The twin counts the sleepers itself. It has the same steps, except that no wait ends without a signal."""
    cond: str
    mutex: str
    variable: Variable
    asleep: str
    woken: str
    either: Spot

    def declaration(self):
        return self.either(f"shared cond {self.cond};", f"shared 0..9 {self.asleep} = 0, {self.woken} = 0;")

    def wait(self):
        return self.either(f"{self.cond}.wait({self.mutex});",
                           f"{{ when ({self.woken} == 0) atomic {{ {self.mutex}.unlock(); {self.asleep}++; }} "
                           f"when ({self.woken} > 0) {self.woken}--; {self.mutex}.lock(); }}")

    def signal(self):
        return self.either(f"{self.cond}.signal();",
                           f"atomic {{ if ({self.asleep} > 0) {{ {self.asleep}--; {self.woken}++; }} }}")

    def broadcast(self):
        return self.either(f"{self.cond}.broadcast();",
                           f"atomic {{ {self.woken} += {self.asleep}; {self.asleep} = 0; }}")


@dataclass
class TypedConstant:
    name: str
    type: str
    initializer: str


class Vocabulary:
    """Declares the types, constants, actions, channels, shared variables, functions and operations of a model."""

    def __init__(self, model, dice, features):
        self.model, self.dice = model, dice
        self.features = {feature for feature, probability in features.items() if dice.chance(probability)}
        for feature, companions in COMPANIONS.items():
            if self.has(feature) and dice.chance(0.4):
                self.features.update(other for other in companions if features.get(other))
        self.constants = self.several("constant", self.constant)
        self.typed_constants = self.several("typed constant", self.typed_constant)
        self.declare_types(TypeWriter(model, dice))
        self.actions = [Label(model.name("action") + dice.choice(["", "", "", "[1]"]))
                        for _ in range(dice.randint(2, 4))]
        self.steps = self.several("step", self.step)
        self.channels = self.several("channel", self.channel, most=3) + self.several("buffer", self.buffer, most=1)
        self.inputs = self.several("input", self.input)
        self.answers = self.several("answer", self.answer, most=1)
        self.restrictions = []  # Each has a variable, the spot that does without it, and its text.
        self.first_steps = []   # What a main thread does in the place of `initially`.
        self.shared = self.several("shared", self.shared_variable, most=3)
        if self.shared and self.has("array"):  # Something has to say which element is meant.
            self.shared.append(self.shared_variable(BIT))
        self.shared += self.several("initially", self.restricted_variable, most=1)
        self.counters = self.several("bound", self.counter, most=1)
        self.shared += [counter for counter, _ in self.counters]
        self.mutexes = self.several("mutex", self.mutex) or self.several("cond", self.mutex, most=1)
        self.monitors = self.several("cond", self.monitor, most=1)
        self.shared += [monitor.variable for monitor in self.monitors]
        self.functions = self.several("function", self.function)
        self.operations = self.several("operation", self.operation)

    def has(self, feature):
        return feature in self.features

    def several(self, feature, make, most=2):
        return [make() for _ in range(self.dice.randint(1, most))] if self.has(feature) else []

    # Constants and types

    def constant(self):
        name = self.model.name("Constant")
        form = self.dice.choice(["const {} = {}", "const int {} = {};", "#define {} {}"])
        self.model.define(form.format(name, self.dice.randint(0, 1)), is_early=True)
        if self.dice.chance(0.8):
            return name
        macro, index = self.model.name("Macro"), self.model.name("index")
        self.model.define(f"def {macro}({index}) = ({index} + {name}) % 2", is_early=True)
        return f"{macro}(1)"

    def typed_constant(self):
        written = self.dice.choice(["int", *TYPED_CONSTANTS])
        constant = TypedConstant(self.model.name("Constant"), written, self.dice.choice(TYPED_CONSTANTS[written][0]))
        self.model.define(self.constant_declaration(constant, constant.name), is_early=True)
        return constant

    def constant_declaration(self, constant, name):
        """The twin declares two constants at once, and gives the second the value of the first."""
        first, either = self.model.name(self.model.kinds[name]), self.model.spot("declare_together")
        declarators = either(f"{name} = {constant.initializer}", f"{first} = {constant.initializer}, {name} = {first}")
        return f"const {constant.type} {declarators};"

    def fact(self, constant, name):
        operation = self.dice.choice(TYPED_CONSTANTS[constant.type][1])
        return f"{name}{operation} {self.dice.choice(['>', '==', '<'])} {self.dice.choice([0, 1, 1, 3, 50])}"

    def declare_types(self, writer):
        """Messages, parameters and results have one of the `types`, and variables can also have the `special` ones."""
        dice = self.dice
        self.ranges = [BIT, writer.named_range(dice.choice([3, 3, 4]))]
        self.scalars = dice.some([BOOL] + self.ranges, 1, 2) + self.several("enumeration", writer.enumeration)
        self.scalars += self.several("shifted range", lambda: shifted_range(dice), most=1)
        pairs = [BIT] + [one for one in self.scalars if len(one.literals) == 2]
        makers = {"enum": writer.c_enumeration, "record": lambda: writer.record(dice.choice(self.scalars)),
                  "option": lambda: writer.option(dice.choice(pairs)), "union": writer.union}
        carried = [writer.with_alias(make()) for feature, make in makers.items() if self.has(feature)]
        makers = {"array": lambda: array_type(dice.choice([BOOL, BIT])), "set": lambda: writer.set(dice.choice(pairs)),
                  "list": lambda: writer.list(dice.choice(pairs)), "int": writer.integer, "bits": lambda: BITS,
                  "real": lambda: REAL}
        self.special = carried + [writer.with_alias(make()) for feature, make in makers.items() if self.has(feature)]
        self.types = self.scalars + carried * 2

    def variable_type(self):
        return self.dice.choice(self.special if self.special and self.dice.chance(0.65) else self.types)

    def open_type(self):
        """Draws a finite type for something that can get any value."""
        drawn = self.dice.choice([one for one in self.types + self.special if one.is_finite()])
        drawn.bar_widening()
        return drawn

    # Variables

    def initializer(self, wanted, literal):
        """The twin leaves out the last element of an array if that is zero."""
        head, _, last = literal.partition(", ")
        if wanted.kind == "array" and last == wanted.element.literals[0] + "}":
            return self.model.spot("shorten_initializer")(literal, head + "}")
        return literal

    def shared_variable(self, wanted=None):
        name, drawn = self.model.name("global"), wanted or self.variable_type()
        is_unset = self.has("unset") and drawn in self.scalars and self.dice.chance(0.25)
        start = "" if is_unset else self.dice.choice(drawn.literals)
        self.model.define(f"shared {drawn.text} {name}{start and ' = ' + self.initializer(drawn, start)};")
        return Variable(name, drawn, is_shared=True, start=start)

    def restricted_variable(self):
        variable = Variable(self.model.name("global"), self.dice.choice(self.scalars), is_shared=True)
        text, (one, other) = variable.text, self.dice.sample(variable.type.literals, 2)
        either = self.model.spot("select_for_initially")
        self.model.define(f"shared {variable.type.text} {text}{either('', ' = ' + one)};")
        self.restrictions.append((variable, either, f"initially {text} == {one} || {text} == {other};"))
        self.first_steps.append(either("", f"select {{ {text} = {one}; or {text} = {other}; }}"))
        return variable

    def counter(self):
        """Returns a variable that only a bound keeps in its range, and the spot at which guards do so instead."""
        name, either = self.model.name("global"), self.model.spot("guard_for_bound")
        compared = f"{name} >= 0 && {name} <= {self.ranges[1].literals[-1]}"
        limit = self.model.spot("range_for_comparisons")(compared, f"{name} in {self.ranges[1].text}")
        variable = Variable(name, self.ranges[1], is_shared=True, is_fixed=True)
        self.model.define(f"shared {variable.type.text} {name} = 0;")
        self.restrictions.append((variable, either, f"bound {limit};"))
        return variable, either

    def define_restrictions(self, systems):
        """Tenon refuses a bound or an initial condition whose variable no system has."""
        for variable, either, text in self.restrictions:
            either.is_barred = all(variable not in system.variables for system in systems)
            if not either.is_barred:
                self.model.define(either(text, ""))

    def mutex(self):
        name = self.model.name("mutex")
        self.model.define(f"shared mutex {name};")
        return name

    def monitor(self):
        cond, asleep, woken = map(self.model.name, ["mutex", "global", "global"])
        monitor = Monitor(cond, self.mutexes[0], self.shared_variable(self.dice.choice([BOOL, BIT])), asleep, woken,
                          self.model.spot("remove_spurious_wakeups"))
        self.model.define(monitor.declaration())
        return monitor

    # Communication

    def step(self):
        parameter = self.dice.weighted([(1, None), (2, self.dice.choice(self.scalars)), (3, shifted_range(self.dice))])
        return Function(self.model.name("step"), parameter)

    def channel(self, traits=""):
        is_shared, has_index = self.dice.chance(0.3), self.dice.chance(0.1)
        name = self.model.name("buffer" if traits else "link" if is_shared else "channel")
        carried = self.dice.choice(self.types if self.dice.chance(0.55) else self.ranges)
        self.model.define(f"{'shared ' * is_shared}channel {name}{'[1..1]' * has_index} : {carried.text}{traits};")
        return Channel(name + "[1]" * has_index, carried, is_shared, bool(traits))

    def buffer(self):
        fault = self.dice.choice(["", "", "", " lossy", " duplicating", " reordering"])
        size, either = self.dice.choice([1, 1, 2]), self.model.spot("raise_buffer")
        channel = self.channel(f" buffer {either(size, size + 1)}{fault}")
        self.model.buffers.append((either, f"{channel.text}.length <= {size}"))
        either.is_barred = not channel.is_shared  # The name of any other depends on prefixes.
        return channel

    def input(self):
        """Declares a channel for one reader, whose partner is then the environment."""
        channel = Channel(self.model.name("channel"), self.open_type(), is_shared=False, has_buffer=False)
        self.model.define(f"channel {channel.text} : {channel.type.text};")
        return channel

    def answer(self):
        """Declares an operation without a provider."""
        operation = Function(self.model.name("call"), None, self.open_type())
        self.model.define(f"operation {operation.result.text} {operation.name}();")
        return operation

    # Functions and operations

    def function(self):
        function = Function(self.model.name("function"), self.dice.choice(self.types + [BIT]),
                            self.dice.choice(self.types + self.ranges * len(self.constants)),
                            self.dice.some(self.shared, 0, 1))
        parameter = Variable(self.model.name("own"), function.parameter)
        inner = Expressions(self, [parameter] + function.reads, self.constants)
        early = f"if ({inner.condition()}) return {inner.value(function.result)}; " if self.dice.chance(0.6) else ""
        self.model.define(f"{function.result.text} {function.name}({parameter.type.text} {parameter.text}) "
                          f"{{ {early}return {inner.value(function.result)}; }}",
                          is_early=function.result.kind == "option")  # After a period, `bool?` is read as a label.
        return function

    def operation(self):
        parameter, result = (self.dice.choice(self.types) if self.dice.chance(odds) else None for odds in (0.4, 0.8))
        for part in filter(None, (parameter, result)):  # The environment may be the caller or the provider.
            part.bar_widening()
        return Function(self.model.name("call"), parameter, result)

    def provider(self, operations, more=""):
        """Defines a component that only has operations."""
        name, state = self.model.name("Component"), Variable(self.model.name("own"), self.dice.choice(self.types))
        lines = [f"{state.type.text} {state.text} = {self.dice.choice(state.type.literals)};"]
        lines += [self.operation_text(operation, state) for operation in operations] + [more] * bool(more)
        self.model.define(f"component {name} {{\n  " + "\n  ".join(lines) + "\n}")
        return System(name, [operation.label() for operation in operations], traits={"component", "call"})

    def operation_text(self, operation, state):
        parameters = [Variable(self.model.name("own"), operation.parameter)] if operation.parameter else []
        inner = Expressions(self, [state] + parameters, self.constants)
        formal = "".join(f"{parameter.type.text} {parameter.text}" for parameter in parameters)
        guard = f" when ({inner.condition()})" if self.dice.chance(0.2) else ""
        result = f" return {inner.value(operation.result)};" if operation.result else ""
        return (f"operation {operation.result.text if operation.result else 'void'} {operation.name}({formal}){guard} "
                f"{{ {state.text} = {inner.value(state.type)};{result} }}")
