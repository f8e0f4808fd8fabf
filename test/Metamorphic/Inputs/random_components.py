"""Random components, written like C or as automata."""

from model import Label, System, unique
from random_data import BIT, Expressions, Variable
from words import WORD


class ComponentWriter:
    def __init__(self, vocabulary, script, is_single):
        """The component follows the `script` of channels and directions, among other statements. `is_single` says that
        the system will have only one copy of it."""
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.script, self.is_single = script, is_single
        self.name = self.model.name("Component")
        self.parameters = vocabulary.several("constant", lambda: self.model.name("Parameter"), most=1)
        self.constants = self.parameters + vocabulary.constants * self.dice.chance(0.3)
        self.own = [Variable(self.model.name("own"), vocabulary.variable_type())]
        self.labels, self.traits, self.helpers, self.settings = [], {"component"}, [], []

    def expressions(self, with_shared=True):
        functions = [function for function in self.vocabulary.functions if with_shared or not function.reads]
        return Expressions(self.vocabulary, self.own + self.vocabulary.shared * with_shared, self.constants, functions)

    def own_variable(self, wanted):
        if all(variable.type != wanted for variable in self.own):
            self.own.append(Variable(self.model.name("own"), wanted))
        return next(variable for variable in self.own if variable.type == wanted)

    # Single steps, without their semicolons

    def action(self):
        label = self.dice.choice(self.vocabulary.actions)
        self.labels.append(label)
        return label.text

    def communication(self, channel=None, direction=None):
        channel = channel or self.dice.choice(self.vocabulary.channels)
        self.labels += channel.labels()
        if channel.has_buffer:
            self.traits.add("shared" if channel.is_shared else "buffer")
        if (direction or self.dice.choice("?!")) == "?":
            is_other_range = channel.type.kind == "range" and self.dice.chance(0.5)
            received = self.dice.choice(self.vocabulary.ranges) if is_other_range else channel.type
            return f"{channel.text}?{self.own_variable(received).text}"
        return f"{channel.text}!{self.expressions(with_shared=False).value(channel.type)}"

    def event(self):
        return self.communication() if self.vocabulary.channels and self.dice.chance(0.55) else self.action()

    def assignment(self, with_shared=True, sign="="):
        expressions = self.expressions(with_shared)
        variable = self.dice.choice(expressions.variables)
        if variable.type.kind == "set" and sign == "=":
            return f"{variable.text} {self.dice.choice('+-')}= {expressions.value(BIT)}"
        return f"{variable.text} {sign} {expressions.value(variable.type)}"

    # Statements

    def call(self, functions):
        """Calls one of the functions or operations, and often shows the result by an action."""
        function = self.dice.choice(functions)
        if function in self.vocabulary.operations:
            self.labels.append(function.label())
            self.traits.add("call")
        text = self.expressions().call(function) + ";"
        if not function.result:
            return text
        result = self.own_variable(function.result)
        shown = f" if ({self.expressions().test(result)}) {self.action()};" if self.dice.chance(0.5) else ""
        return f"{result.text} = {text}{shown}"

    def joined_step(self):
        """A step that uses shared variables has no partner, since the manual limits that."""
        with_shared = self.dice.chance(0.5)
        first = self.assignment() if with_shared else self.event()
        guard = f"when ({self.expressions(with_shared).condition()}) " if self.dice.chance(0.5) else ""
        return f"{guard}atomic {{ {first}; {self.assignment(with_shared)}; }}"

    def choose(self, depth):
        index = self.model.name("index")
        return f"choose [{index}:0..1] {{ {self.own_variable(BIT).text} = {index}; {self.statement(depth)} }}"

    def counted_loop(self, depth):
        counter = self.model.name("own")
        return f"for (0..2 {counter} = 0; {counter} < 2; {counter}++) {self.block(depth)}"

    def helper_call(self, depth):
        name = self.model.name("helper")
        self.helpers.append(f"void {name}() {self.block(depth)}")
        return f"{name}();"

    def branch_on_setting(self):
        name = self.model.name("own")
        self.settings.append(f"bool {name};")
        return f"if ({name}) {self.event()}; else {self.action()};"

    def marked(self, trait, text):
        self.traits.add(trait)
        return text

    def statement(self, depth):
        vocabulary, has, inner = self.vocabulary, self.vocabulary.has, depth + 1
        simple = [
            (4, lambda: self.action() + ";"),
            (4 * bool(vocabulary.channels), lambda: self.communication() + ";"),
            (2 + 2 * has("shared"), lambda: self.assignment() + ";"),
            (1.5, self.joined_step),
            (8 * has("operation"), lambda: self.call(vocabulary.operations)),
            (10 * has("function"), lambda: self.call(vocabulary.functions)),
            (6 * has("idle"), lambda: f"idle {self.event()};"),
            (2 * has("unfair"), lambda: self.marked("unfair", f"unfair {self.event()};")),
            (2 * has("failure"), lambda: f"assert({self.expressions().condition()});"),
            (0.3, lambda: f"assume({self.expressions().condition()});"),
        ]
        nested = [
            (2, lambda: f"if ({self.expressions().condition()}) {self.block(inner)} else {self.block(inner)}"),
            (2, lambda: f"select {{ {self.statement(inner)} or {self.statement(inner)} }}"),
            (0.5, lambda: self.choose(inner)),
            (0.4, lambda: self.counted_loop(inner)),
            (1 * has("function"), lambda: self.helper_call(inner)),
            (8 * (has("unset") and not self.settings), self.branch_on_setting),
            (4 * has("mutex"), lambda: f"synchronized ({self.dice.choice(vocabulary.mutexes)}) {self.block(inner)}"),
        ]
        return self.dice.weighted(simple + nested * self.dice.chance(0.15 ** depth))()

    def block(self, depth):
        return "{ " + " ".join(self.statement(depth) for _ in range(self.dice.choice([1, 1, 1, 2]))) + " }"

    # The whole

    def automaton(self):
        first, second = self.model.name("Local"), self.model.name("Local")
        return (f" = {first},\n  {first} = ({self.event()} -> {self.assignment(sign=':=')} -> {second}),\n"
                f"  {second} = ([{self.expressions().condition()}] -> {self.action()} -> {first}"
                f" | [else] -> {self.dice.choice([first, 'END', 'STOP'])}).")

    def body(self):
        """Returns the statements, and what follows their braces."""
        if self.dice.chance(0.08):
            return [], self.automaton()
        statements = [self.communication(*line) + ";" for line in self.script]
        for _ in range(self.dice.randint(1, 3) - bool(self.script)):
            statements.insert(self.dice.randint(0, len(statements)), self.statement(0))
        if self.vocabulary.operations and self.dice.chance(0.6):  # So threads often compete for one operation.
            statements.insert(0, self.call(self.vocabulary.operations[:1]))
        if not self.labels or self.dice.chance(0.2):
            statements.insert(self.dice.randint(0, len(statements)), self.action() + ";")
        is_endless = self.dice.chance(0.4)
        if is_endless:
            statements = ["while (true) { " + " ".join(statements) + " }"]
        if self.vocabulary.has("crash") and self.dice.chance(0.6):
            fault = self.dice.choice(["crash", "restart"])
            self.labels.append(Label(fault))
            return statements, f" or {fault};"
        # The rule for deadlocks treats an endless component differently once it uses a shared variable.
        if self.is_single and not is_endless:
            self.model.settings += self.settings
        return statements, ""

    def define(self):
        vocabulary = self.vocabulary
        statements, ending = self.body()
        lines = [" ".join([*map(vocabulary.declaration, self.own), *self.settings]), *self.helpers, *statements]
        parameters = "".join(f"({name}={self.dice.randint(0, 1)})" for name in self.parameters)
        text = f"component {self.name}{parameters} {{\n  " + "\n  ".join(lines) + "\n}" + ending
        self.model.define(text)

        used = set(WORD.findall(text))
        shared = [variable for variable in vocabulary.shared if variable.text in used]
        readers = [function.name for function in vocabulary.functions if function.reads]
        if shared or used.intersection(vocabulary.mutexes + readers):
            self.traits.add("shared")
        if self.settings:
            self.traits.add("setting")
        own = [Variable(f"{self.name}.{variable.text}", variable.type) for variable in self.own]
        return System(self.name, unique(self.labels), own + shared, self.traits)
