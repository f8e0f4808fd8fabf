"""Random statements. Where one has a twin under some law, the twin has the same steps unless a comment says more."""

import contextlib
import re

from random_expressions import Expressions
from random_types import BIT, BOOL, Variable
from spots import OMIT
from words import respell


def select(branches):
    return "select { " + " or ".join(branches) + " }"


def select_value(variable):
    return select(f"{variable.text} = {literal};" for literal in variable.type.literals)


class StatementWriter:
    """Writes the code of one component, and collects what that needs and does."""

    def __init__(self, vocabulary, is_single, is_endless):
        """`is_single` says that the system will have only one copy of the component, and `is_endless` that a statement
        may run any number of times."""
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.is_single, self.is_endless = is_single, is_endless
        self.own = [Variable(self.model.name("own"), vocabulary.variable_type())]  # Those of the outermost block.
        self.inner = []  # The indices and parameters that are in scope.
        self.constants = vocabulary.constants * self.dice.chance(0.3)
        self.moved_constants = {}  # The spot and the inner name of each constant that could stand in the component.
        self.operations = vocabulary.operations
        self.labels, self.traits, self.helpers, self.settings = [], {"component"}, [], []

    # What is in scope

    def expressions(self, with_shared=True):
        vocabulary = self.vocabulary
        functions = [function for function in vocabulary.functions if with_shared or not function.reads]
        inner = [variable for variable in self.inner if with_shared or not variable.is_shared]
        return Expressions(vocabulary, self.own + inner * 2 + vocabulary.shared * 2 * with_shared, self.constants,
                           functions, self.fact if vocabulary.typed_constants else None)

    def condition(self, with_shared=True):
        return self.expressions(with_shared).condition()

    def fact(self):
        constant = self.dice.choice(self.vocabulary.typed_constants)
        if constant.name not in self.moved_constants:
            self.moved_constants[constant.name] = self.model.spot("move_constant"), self.model.name("own")
        either, inner_name = self.moved_constants[constant.name]
        return self.vocabulary.fact(constant, either(constant.name, inner_name))

    def own_variable(self, wanted):
        for variable in self.own:
            if variable.type == wanted and not variable.is_fixed:
                return variable
        self.own.append(Variable(self.model.name("own"), wanted))
        return self.own[-1]

    def target(self, with_shared=True):
        expressions = self.expressions(with_shared)
        variable = self.dice.choice([one for one in expressions.variables if not one.is_fixed])
        if variable.type.kind == "array" and self.dice.chance(0.7):
            return Variable(f"{variable.text}[{expressions.index()}]", variable.type.element, variable.is_shared)
        return variable

    @contextlib.contextmanager
    def scope(self, inner):
        outer, self.inner = self.inner, inner
        yield
        self.inner = outer

    def marked(self, trait, text):
        self.traits.add(trait)
        return text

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
            channel.type.bar_widening()  # The environment may be the writer.
            is_other_range = channel.type.has_bits() and self.dice.chance(0.3)
            received = self.dice.choice(self.vocabulary.ranges) if is_other_range else channel.type
            self.model.overflowing |= {received} - {channel.type}
            return f"{channel.text}?{self.own_variable(received).text}"
        return f"{channel.text}!{self.expressions(with_shared=False).value(channel.type)}"

    def event(self):
        return self.communication() if self.vocabulary.channels and self.dice.chance(0.55) else self.action()

    def assignment(self, with_shared=True, sign="="):
        variable = self.target(with_shared)
        return f"{variable.text} {sign} {self.expressions(with_shared).value(variable.type)}"

    # Statements that change variables

    def update(self, with_shared=True, is_atomic=False):
        return self.update_of(self.target(with_shared), with_shared, is_atomic)

    def update_of(self, variable, with_shared=True, is_atomic=False):
        """Changes a variable in a way that suits its type. Within a step, the result has no `atomic` of its own."""
        expressions, dice = self.expressions(with_shared), self.dice
        text, kind, may_fail = variable.text, variable.type.kind, self.vocabulary.has("failure") and dice.chance(0.5)
        if kind in ("set", "list") and dice.chance(0.8):
            change = f"{text} {dice.choice('++-')}= {expressions.value(variable.type.element)};"
            if kind == "set" or "-=" in change:
                return self.with_own_copy(variable, change)
            if may_fail:
                variable.type.bar_widening()
                return self.with_own_copy(variable, change)
            return f"if (#{text} < 2) {change}" if is_atomic else f"atomic {{ if (#{text} < 2) {change} }}"
        if kind == "int" and dice.chance(0.6):
            test, sign = dice.choice([("< 2", "++"), ("> 0", "--")])
            change = f"if ({text} {test}) " * (self.is_endless or dice.chance(0.5)) + f"{text}{sign};"
            # Threads that race for ever could count without limit, in spite of their tests.
            return f"atomic {{ {change} }}" if self.is_endless and not is_atomic else change
        if kind == "range" and may_fail:
            self.model.overflowing.add(variable.type)
            least, greatest = variable.type.literals[0], variable.type.literals[-1]
            # The last way mends the value only after it has left its range.
            return text + dice.choice(["++;", "--;", f"++; if ({text} > {greatest}) {text} = {least};"])
        if is_atomic and "[" not in text and dice.chance(0.15):
            return self.two_stores(variable, expressions.value(variable.type))
        return f"{text} = {expressions.value(variable.type)};"

    def with_own_copy(self, variable, change):
        """The twin reads a shared container, changes the copy in one more step, and writes that back."""
        if not variable.is_shared or "[" in variable.text:
            return change
        copy = self.model.name("own")
        return self.model.spot("copy_for_update")(
            change, f"{{ {variable.type.text} {copy} = {variable.text}; {copy}{change.removeprefix(variable.text)} "
                    f"{variable.text} = {copy}; }}")

    def two_stores(self, variable, value):
        """Stores a value in the variable and in one of the thread's own, in either order."""
        first, second = self.dice.sample([variable.text, self.own_variable(variable.type).text], 2)
        return self.model.spot("chain_assignments")(f"{{ {first} = {value}; {second} = {first}; }}",
                                                    f"{second} = {first} = {value};")

    def updates(self, with_shared=True):
        count = self.dice.randint(1, 3)
        return " ".join(self.omissible(self.update(with_shared, is_atomic=True)) for _ in range(count))

    def set_up(self):
        """Gives some shared variables other values than they start with."""
        variables = self.dice.some([one for one in self.vocabulary.shared if not one.is_fixed], 1, 3)
        stores = [f"{one.text} = {self.dice.choice([value for value in one.type.literals if value != one.start])};"
                  for one in variables]
        return "{ " + " ".join(stores) + " }"

    def read_and_write(self):
        variable = self.dice.choice([one for one in self.vocabulary.shared if not one.is_fixed])
        old, new = (self.expressions(with_shared=False).value(variable.type) for _ in range(2))
        if self.dice.chance(0.5):
            return f"{self.own_variable(variable.type).text} = exchange({variable.text}, {new});"
        return f"{self.own_variable(BOOL).text} = cas({variable.text}, {old}, {new});"

    def joined_step(self):
        """A step that uses shared variables has no partner, since the manual limits that."""
        with_shared = self.dice.chance(0.6 if self.vocabulary.shared else 0.3)
        guard = f"when ({self.condition(with_shared)}) " if self.dice.chance(0.4) else ""
        return f"{guard}atomic {{ {'' if with_shared else self.event() + '; '}{self.updates(with_shared)} }}"

    def named_step(self, body=None):
        step = self.dice.choice(self.vocabulary.steps)
        self.labels.append(step.label("step"))
        argument = f"({self.expressions().value(step.parameter)})" if step.parameter else ""
        return f"step {step.name}{argument} {{ {body or self.update(is_atomic=True)} }}"

    def tick(self):
        counter, either = self.vocabulary.counters[0]
        body = either("", f"assume({counter.text} < {counter.type.literals[-1]}); ") + f"{counter.text}++;"
        text = self.named_step(body) if self.vocabulary.steps else f"atomic {{ {body} }}"
        return f"while (true) {text}" if self.dice.chance(0.3) else text

    # Arbitrary values

    def validated(self, variable, statement):
        is_tested = len(variable.type.literals) <= 4 and self.dice.chance(0.5)
        return f"{{ {statement} assert({self.expressions().is_valid(variable)}); }}" if is_tested else statement

    def any_value(self):
        wanted, either = self.vocabulary.open_type(), self.model.spot("select_for_any")
        is_row_of_bits = wanted.kind == "array" and wanted.element == BIT  # `any` cannot spell that type.
        variable = self.own_variable(BIT if is_row_of_bits else wanted)
        statement = f"{variable.text} = any({variable.type.text});"
        return self.validated(variable, either(statement, select_value(variable)))

    def chosen_value(self):
        types = [one for one in self.vocabulary.types if one.kind in ("range", "enumeration", "record", "union")]
        variable = self.own_variable(self.dice.choice([BIT] + types))
        index, either = self.model.name("index"), self.model.spot("choose_for_select")
        guard = f"when ({self.condition()}) " if self.dice.chance(0.25) else ""
        chosen = f"choose [{index}:{variable.type.text}] {variable.text} = {index};"
        return self.validated(variable, guard + either(select_value(variable), chosen))

    def from_environment(self, wanted, form):
        """The twin still does the communication, to keep its alphabet, but then overwrites the value."""
        variable = self.own_variable(wanted)
        text = form.format(variable.text)
        return self.validated(variable, self.model.spot("select_for_environment")(
            text, f"atomic {{ {text} {select_value(variable)} }}"))

    def input(self):
        channel = self.vocabulary.inputs.pop()
        return self.from_environment(channel.type, channel.text + "?{};")

    def answer(self):
        operation = self.vocabulary.answers[0]
        self.traits.add("open")
        return self.from_environment(operation.result, f"{{}} = {operation.name}();")

    # Calls

    def call(self, functions):
        """Calls one of the functions or operations, and often shows the result by an action."""
        function = self.dice.choice(functions)
        if function in self.operations:
            self.labels.append(function.label())
            self.traits.add("call")
        text = self.expressions(with_shared=function not in self.operations).call(function) + ";"
        if not function.result:
            return text
        result = self.own_variable(function.result)
        shown = f" if ({self.expressions().test(result)}) {self.action()};" if self.dice.chance(0.5) else ""
        return f"{{ {result.text} = {text}{shown} }}"

    def helper_body(self, reference, others, depth):
        """Writes the body of a function within the component. It mostly works on the given variables, and always stores
        to its reference."""
        with self.scope([reference, *others] * 4):
            is_fair = self.vocabulary.has("fairness") and self.dice.chance(0.7)
            values = [(2, one.text) for one in others if one.type == reference.type]
            # Fairness asks only for steps that change the state.
            values += [(1 + 5 * is_fair, self.expressions().other_than(reference)),
                       (1, self.expressions().value(reference.type))]
            store = f"{reference.text} = {self.dice.weighted(values)};"
            if is_fair:
                return f"{{ {self.with_fairness(store)} }}"
            statements = [self.omissible(self.update()) if self.dice.chance(0.5) else self.statement(depth)
                          for _ in range(self.dice.choice([0, 1, 1]))]
        statements.insert(self.dice.randint(0, len(statements)), store)
        return "{ " + " ".join(statements) + " }"

    def declare_helper(self, formals, body):
        name = self.model.name("helper")
        self.helpers.append(f"void {name}({', '.join(formals)}) {body}")
        return name

    def plain_call(self, depth):
        """Passes a variable by reference, and by value one that nothing changes. So both can replace the parameters."""
        place = self.dice.choice([one for one in self.expressions().variables if not one.is_fixed])
        reference = Variable(self.model.name("own"), place.type, place.is_shared)
        fixed = self.dice.some([one for one in self.own + self.inner if one.is_fixed and not one.is_shared], 0, 1)
        copies = [Variable(self.model.name("own"), one.type, is_fixed=True) for one in fixed]
        formals = [f"{one.type.text} {one.text}" for one in copies] + [f"{place.type.text} &{reference.text}"]
        body = self.helper_body(reference, copies, depth)
        arguments = {formal.text: actual.text for formal, actual in zip(copies + [reference], fixed + [place])}
        name, either = self.declare_helper(formals, body), self.model.spot("inline_call")
        either.is_barred = bool(re.search(r"\b(weak|strong)\b", body))  # In a function, each argument counts by itself.
        return self.behind_true_guard(either(f"{name}({', '.join(arguments.values())});", respell(body, arguments)))

    def containers(self):
        """The arrays and lists that a function within the component can name. The twin of `l.last` reads the list."""
        return [one for one in self.own + self.vocabulary.shared if not one.is_fixed
                and (one.type.kind == "array" or (one.type.kind == "list" and not one.is_shared))]

    def element_of(self, container):
        """Returns what has to stand before a call, the selector of an element, and its position."""
        if container.type.kind == "list":
            selector, position = self.dice.choice([(".last", f"#{container.text} - 1"), ("[0]", "0")])
            return f"if (#{container.text} > 0) ", selector, position
        if self.dice.chance(0.25 if self.vocabulary.has("fairness") else 0.7):  # Each choice has its own fairness.
            shared = [one.text for one in self.vocabulary.shared if one.type == BIT]
            position = self.dice.choice(shared + [self.expressions().index()])
            return "", f"[{position}]", position
        index = self.model.name("index")
        return f"choose [{index}:0..1] ", f"[{index}]", index

    def call_with_element(self, depth):
        """Passes an element by reference, or in the twin its index. Another argument stands before or after it."""
        container, either = self.dice.choice(self.containers()), self.model.spot("index_for_reference")
        whole, element = container.text, container.type.element
        source = self.dice.weighted([((1 + 6 * (one.type == element)) * (1 + 2 * one.is_shared), one)
                                     for one in self.expressions().variables])
        reference = Variable(self.model.name("own"), element, container.is_shared)
        copy = Variable(self.model.name("own"), source.type, is_fixed=True)
        before, selector, position = self.element_of(container)
        pairs = [(either(f"{element.text} &", "0..2 ") + reference.text, either(whole + selector, position)),
                 (f"{copy.type.text} {copy.text}", source.text)]
        formals, arguments = zip(*self.dice.sample(pairs, 2))
        body = self.helper_body(reference, [copy, container], depth)
        if container.type.kind == "list" and self.dice.chance(0.7):  # A reference stays when its list changes.
            body = f"{{ {self.omissible(self.update_of(container))} {body} }}"
        place = either(reference.text, f"{whole}[{reference.text}]")
        name = self.declare_helper(formals, respell(body, {reference.text: place}))
        call = self.behind_true_guard(f"{name}({', '.join(arguments)});")
        return f"{{ {before}{call} }}"

    # Waiting

    def locked(self, depth):
        mutex, body = self.dice.choice(self.vocabulary.mutexes), self.block(depth)
        if len(self.vocabulary.mutexes) > 1 and self.dice.chance(0.4):
            body = f"synchronized ({next(other for other in self.vocabulary.mutexes if other != mutex)}) {body}"
        return self.behind_true_guard(self.model.spot("inline_synchronized")(
            f"synchronized ({mutex}) {body}", f"{{ {mutex}.lock(); {body} {mutex}.unlock(); }}"))

    def waiting(self):
        """Waits for a value of the monitor's variable, and mostly shows whether it has come and then takes it away."""
        dice, monitor = self.dice, self.vocabulary.monitors[0]
        text, (empty, full) = monitor.variable.text, monitor.variable.type.literals
        condition = f"{text} != {full}" if dice.chance(0.75) else self.condition()
        body = [f"{dice.choice(['while', 'if', 'if', 'if'])} ({condition}) {monitor.wait()}"]
        body += [self.omissible(f"if ({condition}) {self.action()};")] if dice.chance(0.85) else []
        body += [self.omissible(f"{text} = {empty};" if dice.chance(0.75) else self.update())]
        return self.marked("wait", f"synchronized ({monitor.mutex}) {{ {' '.join(body)} }}")

    def waking(self):
        dice, monitor = self.dice, self.vocabulary.monitors[0]
        text, full = monitor.variable.text, monitor.variable.type.literals[-1]
        change = self.omissible(f"{text} = {full};" if dice.chance(0.75) else self.update())
        call = dice.choice([monitor.signal, monitor.broadcast])()
        if dice.chance(0.2):  # A signal needs no lock.
            return f"{{ synchronized ({monitor.mutex}) {{ {change} }} {call} }}"
        return f"synchronized ({monitor.mutex}) {{ {change} {call} }}"

    def scripted(self, medium, direction):
        """Writes one side of a conversation through a channel or a monitor."""
        if medium in self.vocabulary.monitors:
            return self.waiting() if direction == "?" else self.waking()
        return self.communication(medium, direction) + ";"

    def with_fairness(self, statement=None):
        guard = f"when ({self.condition()}) " if self.dice.chance(0.5) else ""
        statement = statement or f"atomic {{ {self.updates()} }}"
        return self.marked("fairness", f"{self.dice.choice(['weak', 'strong'])} {guard}{statement}")

    # Control

    def behind_true_guard(self, statement):
        return self.model.spot("add_true_guard")("", "when (true) ") + statement

    def shared_domains(self):
        """Returns the lists of shared variables that make the domain of a loop: a container, or two bounds."""
        bounds = [one for one in self.vocabulary.shared if one.type.kind == "range" and one.type.has_bits()]
        return ([[one] for one in self.vocabulary.shared if one.type.kind in ("set", "list")]
                + [[low, high] for low in bounds for high in bounds])

    def loop_over_shared(self, depth):
        """The twin first copies the domain into variables, and takes one more step to start the loop."""
        sources, either = self.dice.choice(self.shared_domains()), self.model.spot("copy_domain")
        copies = [self.model.name("own") for _ in sources]
        declarations = "".join(f"{source.type.text} {copy} = {source.text}; " for source, copy in zip(sources, copies))
        domain = either("..".join(source.text for source in sources), "..".join(copies))
        return f"{{ {either('', declarations)}for [{self.model.name('index')}:{domain}] {self.block(depth)} }}"

    def with_index(self, word, depth):
        index = Variable(self.model.name("index"), BIT, is_fixed=True)
        with self.scope(self.inner + [index]):
            body = f"{{ {self.own_variable(BIT).text} = {index.text}; {self.statement(depth)} }}"
        return f"{word} [{index.text}:0..1] {body}"

    def counted_loop(self, depth):
        counter = self.model.name("own")
        return f"for (0..2 {counter} = 0; {counter} < 2; {counter}++) {self.block(depth)}"

    def endless_loop(self):
        self.is_endless = True
        return f"while (true) {self.block(1, sizes=(1, 2))}"

    def reactions(self):
        """Writes a loop in the style of TLA+. A component with marks has no other fairness, so each branch has one."""
        def branch():
            if not self.vocabulary.has("fairness"):
                return self.statement(1)
            write = self.dice.weighted([(2, self.with_fairness), (1, lambda: self.plain_call(2)),
                                        (3 * bool(self.containers()), lambda: self.call_with_element(2))])
            return self.omissible(write())

        return f"while (true) {select([branch() for _ in range(self.dice.randint(1, 3))] + [self.action() + ';'])}"

    def switch(self, depth):
        return (f"switch ({self.own_variable(BIT).text}) {{ case 0: {self.statement(depth)} break; "
                f"default: {self.statement(depth)} }}")

    def branch_on_setting(self):
        name = self.model.name("own")
        self.settings.append(f"bool {name};")
        return f"if ({name}) {self.event()}; else {self.action()};"

    def dead_branch(self):
        """It has no action, which would join the alphabet, and no shared variable, which others would see."""
        dead = f" if (false) {{ {self.own[0].text} = {self.own[0].type.literals[-1]}; assert(false); }}"
        return self.model.spot("add_dead_branch")("", dead)

    def omissible(self, statement):
        return self.model.spot(OMIT)(statement, ";")

    def simple_statements(self):
        vocabulary, has = self.vocabulary, self.vocabulary.has
        return [
            (3, lambda: self.action() + ";"),
            (4 * bool(vocabulary.channels), lambda: self.communication() + ";"),
            (3 + 5 * has("shared"), self.update),
            (2, self.joined_step),
            (0.7 * has("shared"), self.read_and_write),
            (6 * has("step"), self.named_step),
            (5 * has("bound"), self.tick),
            (3 * has("any"), self.any_value),
            (0.3 + 2 * has("any"), self.chosen_value),
            (8 * bool(vocabulary.inputs and self.is_single), self.input),
            (6 * has("answer"), self.answer),
            (6 * bool(self.operations), lambda: self.call(self.operations)),
            (5 * has("function"), lambda: self.call(vocabulary.functions)),
            (3 * has("cond"), self.waiting),
            (3 * has("cond"), self.waking),
            (3 * has("idle"), lambda: f"idle {self.event()};"),
            (3 * has("unfair"), lambda: self.marked("unfair", f"unfair {self.event()};")),
            (6 * has("fairness"), self.with_fairness),
            (2 * has("failure"), lambda: f"assert({self.expressions().condition([' || '], [1, 2])});"),
            (0.3, lambda: f"assume({self.condition()});"),
            (0.4 * has("shared"), lambda: f"while ({self.condition()}) ;"),
        ]

    def nested_statements(self, depth):
        has = self.vocabulary.has
        return [
            (2, lambda: f"if ({self.condition()}) {self.block(depth)} else {self.block(depth)}"),
            (2, lambda: select([self.statement(depth), self.statement(depth)])),
            (0.5, lambda: self.with_index("choose", depth)),
            (0.2, lambda: self.with_index("for", depth)),
            (1.5 * bool(self.shared_domains()), lambda: self.loop_over_shared(depth)),
            (0.3, lambda: self.counted_loop(depth)),
            (0.2, lambda: self.switch(depth)),
            (6 * has("helper"), lambda: self.plain_call(depth)),
            ((2 + 12 * has("helper")) * bool(self.containers()), lambda: self.call_with_element(depth)),
            (4 * (has("unset") and not self.settings), self.branch_on_setting),
            (7 * has("mutex"), lambda: self.locked(depth)),
        ]

    def statement(self, depth):
        nested = self.nested_statements(depth + 1) if self.dice.chance(0.15 ** depth) else []
        return self.omissible(self.dice.weighted(self.simple_statements() + nested)())

    def block(self, depth, sizes=(1, 1, 1, 2)):
        statements = [self.statement(depth) for _ in range(self.dice.choice(sizes))]
        return self.behind_true_guard("{ " + " ".join(statements) + self.dead_branch() + " }")
