"""Random goals of all kinds, with the properties that they name."""

import math
import re

from model import Goal, System, braces, unique
from random_expressions import Expressions
from random_systems import named
from random_types import Variable

SAFETY_FORMULAS = ["[]!{0}", "[]({0} -> {1})", "[]({0} || {1})", "(!{0} W {1})", "[]({0} -> X !{1})"]
LIVENESS_FORMULAS = ["<>{0}", "<>{0}", "[]<>{0}", "<>[]!{0}", "[]({0} -> <>{1})", "(!{0} U {1})"]


def is_condition(atom):
    return atom.startswith("[")


def is_action(atom):
    return not is_condition(atom) and not atom.startswith("Fluent")


def counts_steps(form, atoms):
    """Whether a silent step can change the truth of a formula. No action is true at such a step, and a formula without
    a condition begins after the first step."""
    if "X" in form or not (any(map(is_condition, atoms)) or all(map(is_action, atoms))):
        return True
    if "||" in form:
        return any(map(is_action, atoms))
    return "->" in form and not is_action(atoms[0]) and is_action(atoms[1])


def unchanged(variables):
    return " && ".join(f"{one.text} == old({one.text})" for one in variables)


def is_quick_to_compare(system):
    """Between any two steps, a comparison tries all values of the shared variables."""
    types = [variable.type for variable in system.variables if variable.is_shared]
    return all(one.is_finite() for one in types) and math.prod(len(one.literals) for one in types) <= 16


def mapping_goal(dice, system, specification, pairs):
    """Each pair has the name of a variable of the specification, and the system's variable for it. Some are mapped only
    in a part. The goal's formula says that the right sides are defined."""
    lines, conditions = [], []
    for image, source in pairs:
        parts = source.partial_selectors() + [(selector, "") for selector, _ in source.type.parts]
        selector, condition = dice.choice(parts) if parts and dice.chance(0.5) else ("", "")
        lines.append(f"{image}{selector} = {source.text}{selector};")
        conditions += [condition] * bool(condition)
    return Goal("mapping", f"check $system refines $other with {{ {' '.join(lines)} }}", system, specification,
                formula=" && ".join(conditions))


class GoalWriter:
    """Writes goals about one system."""

    def __init__(self, vocabulary, system, rivals):
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.system, self.rivals = system, rivals
        self.labels = system.labels or vocabulary.actions[:1]
        # A condition that fails counts as false, and so does its negation.
        functions = [one for one in vocabulary.functions if not one.reads and not vocabulary.has("failure")]
        self.expressions = Expressions(vocabulary, system.variables, vocabulary.constants, functions)

    def label(self):
        return self.dice.weighted([(2 if label.values else 1, label) for label in self.labels])

    def event(self):
        return named(self.label(), self.dice)

    def events(self, most):
        """Draws different events. Often they are a channel and one of its values."""
        label = self.label()
        has_both = label.values and self.dice.chance(0.4)
        events = [label.text, label.text + self.dice.choice(label.values)] if has_both else []
        self.dice.shuffle(events)
        return unique(events + [self.event() for _ in range(most - len(events))])

    def define_over(self, form, events):
        """Defines a process or a fluent, in whose text `$0`, `$1` and so on stand for the events."""
        channels = {label.text: label for label in self.labels if label.kind == "channel"}
        text = spelled_out = form
        for number, event in enumerate(events):
            values = channels[event].values if event in channels and "merged" not in self.system.traits else []
            others = [event + value for value in values if event + value not in events]
            text = text.replace(f"${number}", event)
            spelled_out = spelled_out.replace(f"${number}", braces(others) if others else event)
        self.model.define(text, spelled_out=spelled_out)

    def automaton(self, modifier="", density=0.8, ends=()):
        """Defines a deterministic process over some events. Each state allows an event with the chance `density`."""
        dice, events = self.dice, self.events(3)
        states = [self.model.name("Process")] + [self.model.name("Local") for _ in range(dice.randint(0, 2))]
        marks = [f"${number}" for number in range(len(events))]
        bodies = []
        for number, state in enumerate(states):
            targets = states[number + 1:] + list(ends) if ends else states
            steps = [f"{mark} -> {dice.choice(targets)}" for mark in marks if dice.chance(density)]
            bodies.append(f"{state} = " + (f"({' | '.join(steps)})" if steps else "STOP"))
        self.define_over(f"{modifier}{', '.join(bodies)} + {braces(marks)}.", events)
        return System(states[0])

    def fluent(self):
        name, events = self.model.name("Fluent"), self.events(2)
        if len(events) == 2 and not (self.system.variables and self.dice.chance(0.3)):
            self.define_over(f"fluent {name} = <$0, $1>" + self.dice.choice(["", " initially 1"]), events)
        elif self.system.variables:
            self.model.define(f"fluent {name} = [{self.expressions.condition()}]")
        else:
            return events[0]
        return name

    def atom(self):
        has_variables = bool(self.system.variables)
        return self.dice.weighted([(3, self.event), (1.5, self.fluent),
                                   (4 * has_variables, lambda: f"[{self.expressions.condition()}]")])()

    def fairness(self):
        if self.system.traits & {"unfair", "fairness"}:
            return " fair weak"
        return self.dice.choice([" fair on", " fair on", " fair weak", " fair weak", " fair off"])

    # One method for each kind of goal

    def freedom(self, kind):
        return Goal(kind, f"check {kind} $system", self.system)

    def about_property(self, kind, form):
        return Goal(kind, form, self.system, self.automaton("property ", density=0.55))

    def observer(self):
        name, local = self.model.name("Process"), self.model.name("Local")
        self.model.define(f"{self.dice.choice(['property', 'observer'])} {name} = ({self.event()} -> {local}), "
                          f"{local} = ([{self.expressions.condition()}] -> {name} | [else] -> ERROR).")
        return Goal("observer", f"check $system satisfies {name}", self.system)

    def likely_condition(self):
        """A single random test is seldom true in all states."""
        expressions = self.expressions
        small = [one for one in expressions.variables if one.type.is_finite() and len(one.type.literals) <= 4]
        if small and self.dice.chance(0.12):
            return expressions.is_valid(self.dice.choice(small))
        return expressions.condition([" || "], [1, 1, 2, 2])

    def invariant(self):
        """One with `old` is not tested in the initial state, so either both halves have that word or neither has."""
        name, has_old = self.model.name("Assertion"), self.dice.chance(0.25)
        write = self.expressions.relation if has_old else self.likely_condition
        operands = [write() for _ in range(self.dice.choice([1, 1, 2]))]
        formula = operands[0] if len(operands) == 1 else "({}) && ({})".format(*operands)
        self.model.define(f"invariant {name} = {formula};")
        return Goal("invariant", f"check $system satisfies {name}", self.system, formula=formula,
                    operands=operands[1:] and operands, traits={"old"} if has_old else set())

    def target(self, atom):
        if is_condition(atom):
            return Goal("condition", f"check $system reaches {atom}", self.system, formula=atom[1:-1])
        return Goal("target", f"check $system reaches {atom}", self.system, formula=atom,
                    traits=set() if is_action(atom) else {"counts steps"})

    def has_values(self):
        """An order of steps often shows only in a combination of values."""
        whole = [one for one in self.expressions.variables if not one.type.parts]
        variables = self.dice.some(whole, 2, 3)
        return "[" + " && ".join(f"{one.text} == {self.dice.choice(one.type.literals)}" for one in variables) + "]"

    def simple_formula(self):
        """Returns the text, and its traits. Those of a conjunction must agree about where a run begins."""
        form = self.dice.choice(SAFETY_FORMULAS + LIVENESS_FORMULAS)
        atoms = [self.atom() for _ in range(form.count("{"))]
        facts = {"safety": form in SAFETY_FORMULAS, "counts steps": counts_steps(form, atoms),
                 "conditions": any(map(is_condition, atoms)), "fluents": any("Fluent" in atom for atom in atoms)}
        return form.format(*atoms), {trait for trait, is_true in facts.items() if is_true}

    def formula(self):
        name, fairness, (formula, traits) = self.model.name("Assertion"), self.fairness(), self.simple_formula()
        operands = ()
        if self.dice.chance(0.5):
            other, more = self.simple_formula()
            # A condition makes a formula begin one step earlier. Under `fair off`, only safety counts runs that end.
            must_agree = {"conditions", "safety"} if fairness == " fair off" else {"conditions"}
            if not (traits ^ more) & must_agree and "fluents" not in traits | more:
                operands, formula = (formula, other), f"({formula} && {other})"
                traits = (traits | more) - ({"safety"} - (traits & more))
        self.model.define(f"assert {name} = {formula}")
        return Goal("formula", f"check $system satisfies {name}{fairness}", self.system, formula=formula,
                    operands=operands, fairness=fairness, traits=traits)

    def plain_formula(self, form, atom):
        name, fairness = self.model.name("Assertion"), self.fairness()
        self.model.define(f"assert {name} = {form.format(atom)}")
        return Goal("formula", f"check $system satisfies {name}{fairness}", self.system, fairness=fairness,
                    traits={"safety"} if form in SAFETY_FORMULAS else set())

    def never(self, thread=""):
        """Forbids an event, if possible one of the thread."""
        labels = [label for label in self.labels if re.match(thread + r"\b", label.text)] or self.labels
        label = self.dice.weighted([(3 if label.values else 1, label) for label in labels])
        return self.plain_formula("[]!{0}", label.text + self.dice.choice(["", *label.values * 2]))

    def eventually(self):
        """An element of an array is more likely, since each can have a fairness of its own."""
        variable = self.dice.weighted([(4 if one.text.endswith("]") else 1, one) for one in self.expressions.variables
                                       if not one.type.parts])
        condition = f"[{variable.text} == {self.dice.choice(variable.type.literals)}]"
        return self.plain_formula(self.dice.choice(["<>{0}", "[]<>{0}"]), condition)

    def happens(self, event=None):
        return self.plain_formula(self.dice.choice(["<>{0}", "[]<>{0}"]), event or self.event())

    def progress(self):
        name, fairness = self.model.name("Progress"), self.fairness()
        actions = [label.text for label in self.labels if label.kind in ("action", "spawned")]
        is_plain = actions and self.dice.chance(0.6)  # A progress test matches whole labels, and a formula does not.
        wanted = braces(self.dice.some(actions, 1, 2) if is_plain else self.events(2))
        condition = f"if {{{self.event()}}} then " if not is_plain and self.dice.chance(0.5) else ""
        self.model.define(f"progress {name} = {condition}{wanted}")
        return Goal("progress", f"check $system satisfies {name}{fairness}", self.system,
                    formula=wanted if is_plain else "", fairness=fairness)

    def comparison(self):
        kind, form = self.dice.choice([("refines", "check $system refines $other"),
                                       ("simulates", "check $other simulates $system")])
        is_quick = "shared" not in self.system.traits or (kind == "simulates" and is_quick_to_compare(self.system))
        if self.rivals and is_quick and self.dice.chance(0.4):
            return Goal(kind, form, *self.dice.sample([self.system, self.dice.choice(self.rivals)], 2))
        if self.dice.chance(0.55):
            return Goal(kind, form, self.system, self.automaton(density=0.7))
        smaller = self.automaton(density=0.6, ends=["STOP"] * 5 + ["END"])
        self.model.definitions[-1].spelled_out = ""  # On this side, a plain channel does not stand for its values.
        return Goal(kind, form, smaller, self.system)

    def contract(self):
        assumption = f" assumes {self.automaton('property ').text}" if self.dice.chance(0.5) else ""
        return self.about_property("contract", f"contract $system{assumption} guarantees $other")

    def clause(self, variables):
        expressions = Expressions(self.vocabulary, variables, self.vocabulary.constants)
        kept = unchanged(self.dice.some(variables, 1, 2))
        held = f"holds({self.vocabulary.mutexes[0]})" if self.vocabulary.mutexes else ""
        return "[" + self.dice.weighted([
            (3, lambda: kept), (2, expressions.relation), (1, lambda: expressions.condition([" || "], [2, 3])),
            (1 * bool(held), lambda: f"{self.dice.choice(['', '!'])}{held} ==> {kept}")])() + "]"

    def thread_contract(self, thread):
        shared = [variable for variable in self.system.variables if variable.is_shared] or self.vocabulary.shared
        if self.dice.chance(0.35):
            return self.contract_without_interference(thread, shared)
        assumption = f" assumes {self.clause(shared)}" if self.dice.chance(0.6) else ""
        unused = [variable for variable in shared if variable not in thread.variables]
        guarantee = self.clause(unused if unused and self.dice.chance(0.5) else shared)  # Only a true one is of use.
        return Goal("thread contract", f"contract $system{assumption} guarantees {guarantee}", thread)

    def contract_without_interference(self, thread, shared):
        """If the others change nothing, the verdict depends on the values with which the thread starts."""
        variable = self.dice.choice(shared)
        guarantee = f"[{variable.text} == {variable.start}]" if variable.start else self.clause(shared)
        guarantee = self.dice.choice([guarantee, self.clause(shared)])
        return Goal("thread contract", f"contract $system assumes [{unchanged(shared)}] guarantees {guarantee}", thread)

    def mapping(self):
        """Maps a variable, or a part of it, to that of a specification with a few steps."""
        dice, source = self.dice, self.dice.choice(self.system.variables)
        name, image = self.model.name("Component"), Variable(self.model.name("own"), source.type)
        inner = Expressions(self.vocabulary, [image], self.vocabulary.constants)
        steps = [f"when ({inner.condition()}) " * dice.chance(0.3) + f"{image.text} = {value};"
                 for value in dice.some(source.type.literals, 2, 7)]
        start = dice.choice(source.type.literals)
        if source.type.is_finite() and dice.chance(0.8):
            source.type.bar_widening()
            start = ""
        if source.type.kind in ("list", "option", "union", "set"):
            start = "{}"
        self.model.define(f"component {name} {{ {image.type.text} {image.text}{start and ' = ' + start}; "
                          f"while (true) select {{ {' or '.join(steps)} }} }}")
        return mapping_goal(dice, self.system, System(name), [(f"$other.{image.text}", source)])

    def goal(self):
        traits, has_variables = self.system.traits, bool(self.system.variables)
        is_closed = not traits & {"shared", "priority"} and all(label.kind != "step" for label in self.labels)
        return self.dice.weighted([
            (1.5, lambda: self.freedom("deadlockfree")),
            (0.5, lambda: self.freedom("errorfree")),
            (1 + 1.5 * ("main" in traits), lambda: self.freedom("stuckfree")),
            (1.5 * ("shared" in traits), lambda: self.freedom("racefree")),
            (3, lambda: self.about_property("property", "check $system satisfies $other")),
            (0.4 * has_variables, self.observer),
            (4 * has_variables, self.invariant),
            (2, lambda: self.target(self.atom())),
            (4 * has_variables, lambda: self.target(self.has_values())),
            (5, self.formula),
            (2, self.never),
            ((1 + 15 * ("fairness" in traits)) * has_variables, self.eventually),
            (0.5, self.happens),
            (1.3 + 3 * self.vocabulary.has("bound"), self.progress),
            (1 if "main" in traits else 5, self.comparison),
            (1 * has_variables, self.mapping),
            (0.5 * is_closed, self.contract),
            (0.3 * is_closed, lambda: self.about_property("interface", "interface $system for $other")),
        ])()
