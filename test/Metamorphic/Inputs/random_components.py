"""Random components, written like C or as automata."""

import re

from model import Label, System, unique
from random_statements import StatementWriter, select_value
from random_types import Variable
from spots import resolve
from words import WORD


class ComponentWriter(StatementWriter):
    def __init__(self, vocabulary, is_single=True, may_fail=True):
        """With `may_fail`, the component may crash or restart."""
        dice = vocabulary.dice
        self.loops = dice.chance(0.8 if vocabulary.has("cond") else 0.65 if vocabulary.has("fairness") else 0.35)
        has_fault = may_fail and vocabulary.has("crash") and dice.chance(0.6)
        self.fault = dice.choice(["crash", "restart", "restart"]) if has_fault else ""
        super().__init__(vocabulary, is_single, is_endless=self.loops or self.fault == "restart")
        self.name = self.model.name("Component")
        self.formals, self.parameter = "", None
        self.members = []      # Further declarations, such as operations.
        self.first_steps = []  # The spots at which a step chooses the first value of a variable, with that variable.

    # Parameters

    def add_constant_parameter(self):
        name = self.model.name("Parameter")
        self.constants.append(name)
        self.formals = f"({name}={self.dice.randint(0, 1)})"

    def add_parameter(self, wanted, written=None):
        self.parameter = Variable(self.model.name("own"), wanted, is_fixed=True)
        self.own.append(self.parameter)
        self.formals = f"({written or wanted.text} {self.parameter.text})"

    def add_open_parameter(self):
        """Nobody passes an argument, so the twin chooses one in a first step. A restart would repeat that step."""
        self.add_parameter(self.vocabulary.open_type())
        variable, either = self.parameter, self.model.spot("select_for_start")
        either.is_barred = self.fault == "restart"
        self.traits.add("open")
        self.formals = either(self.formals, "")
        self.members.append(either("", f"{variable.type.text} {variable.text} = {variable.type.literals[0]};"))
        self.first_steps.append((either, variable))

    # Declarations

    def declaration(self, variable, is_durable):
        dice, kind = self.dice, variable.type.kind
        head = f"{'durable ' * is_durable}{variable.type.text} {variable.text}"
        if kind in ("list", "option", "union") and dice.chance(0.4):
            default = self.model.spot("write_default")("", " = {}")
            for twin in variable.type.twins:  # These would start with any value.
                default = twin(default, " = {}")
            return f"{head}{default};"
        may_be_unset = variable.type.is_finite() and kind not in ("list", "option", "union", "set") and not is_durable
        if not (may_be_unset and self.vocabulary.has("unset") and dice.chance(0.3)):
            return f"{head} = {self.vocabulary.initializer(variable.type, dice.choice(variable.type.literals))};"
        either = self.model.spot("select_for_start")
        self.first_steps.append((either, variable))
        return head + either(";", f" = {variable.type.literals[0]};")

    def declarations(self):
        variables = [variable for variable in self.own if variable != self.parameter]
        durable = self.dice.randint(0, 1) if self.fault == "restart" else 0
        texts = [self.declaration(variable, number < durable) for number, variable in enumerate(variables)]
        for constant in self.vocabulary.typed_constants:
            if constant.name in self.moved_constants:
                either, name = self.moved_constants[constant.name]
                texts.append(either("", self.vocabulary.constant_declaration(constant, name)))
        return " ".join(texts + self.settings)

    # The whole

    def automaton(self):
        first, second = self.model.name("Local"), self.model.name("Local")
        text = (f" = {first},\n  {first} = ({self.event()} -> {self.assignment(sign=':=')} -> {second}),\n"
                f"  {second} = ([{self.condition()}] -> {self.action()} -> {first}"
                f" | [else] -> {self.dice.choice([first, 'END', 'STOP'])}).")
        return re.sub(r"\btag\d+\{\d?\}", r"(\g<0>)", text)  # Here, a brace after a name would begin a set of labels.

    def statements(self, script):
        """Follows the `script` of channels or monitors and their directions, among other statements."""
        dice = self.dice
        if self.loops and not script and dice.chance(0.7 if self.vocabulary.has("fairness") else 0.15):
            return [self.reactions()]
        statements = [self.scripted(*line) for line in script]
        has_monitor = any(medium in self.vocabulary.monitors for medium, _ in script)  # That is several statements.
        for _ in range(dice.randint(1, 3) - bool(script) - has_monitor):
            statements.insert(dice.randint(0, len(statements)), self.statement(0))
        if self.operations and dice.chance(0.6):  # So threads often compete for one operation.
            statements.insert(0, self.omissible(self.call(self.operations[:1])))
        if not self.labels or dice.chance(0.2):
            statements.insert(dice.randint(0, len(statements)), self.omissible(self.action() + ";"))
        if self.vocabulary.has("accept") and dice.chance(0.6):
            statements.insert(dice.randint(1, len(statements)), self.omissible("accept;"))
        return ["while (true) { " + " ".join(statements) + " }"] if self.loops else statements

    def define_unspawned(self, script):
        if self.vocabulary.has("constant") and not self.formals:
            self.add_constant_parameter()
        system = self.define_in_any_form(script)
        # The rule for deadlocks treats an endless component differently once it uses a shared variable.
        if self.is_single and not self.loops and not self.fault:
            self.model.settings += self.settings
        return system

    def define_in_any_form(self, script):
        if script or self.dice.chance(0.92):
            return self.define(self.statements(script))
        self.fault = ""
        return self.define([], self.automaton())

    def define(self, statements, automaton=""):
        vocabulary = self.vocabulary
        declarations = self.declarations()
        for either, _ in self.first_steps:
            either.is_barred |= bool(automaton)
        first_steps = "".join(either("", select_value(variable)) for either, variable in self.first_steps)
        lines = [declarations, *self.members, *self.helpers, first_steps, *statements]
        ending = f" or {self.fault};" if self.fault else automaton
        text = f"component {self.name}{self.formals} {{\n  " + "\n  ".join(filter(None, lines)) + "\n}" + ending
        self.model.define(text)

        used = set(WORD.findall(resolve(text)))
        shared = [variable for variable in vocabulary.shared if variable.text in used]
        readers = [function.name for function in vocabulary.functions if function.reads]
        if shared or used.intersection(vocabulary.mutexes + readers):
            self.traits.add("shared")
        if self.fault and "wait" in self.traits:  # The twin would go on counting a sleeper that has crashed.
            vocabulary.monitors[0].either.is_barred = True
        if self.settings:
            self.traits.add("setting")
        own = [Variable(f"{self.name}.{variable.text}", variable.type) for variable in self.own]
        labels = unique(self.labels + [Label(self.fault)] * bool(self.fault))
        return System(self.name, labels, own + shared, self.traits)
