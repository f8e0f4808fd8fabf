"""Random goals of all kinds, with the properties that they name, and whole random models."""

from model import Goal, Model, System, braces, unique
from random_data import Expressions, Vocabulary
from random_systems import SystemWriter, named
from words import respell

FORMULAS = ["[]!{0}", "[]({0} -> {1})", "[]({0} || {1})", "<>{0}", "[]<>{0}", "<>[]!{0}", "[]({0} -> <>{1})",
            "(!{0} W {1})", "(!{0} U {1})", "[]({0} -> X !{1})"]


class GoalWriter:
    """Writes goals about one system."""

    def __init__(self, vocabulary, system, rivals):
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.system, self.rivals = system, rivals
        self.labels = system.labels
        functions = [function for function in vocabulary.functions if not function.reads]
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
        return self.dice.weighted([(3, self.event), (3, self.fluent),
                                   (4 * bool(self.system.variables), lambda: f"[{self.expressions.condition()}]")])()

    def fairness(self):
        return " fair weak" if "unfair" in self.system.traits else self.dice.choice(["", "", " fair weak", " fair off"])

    # One method for each kind of goal

    def freedom(self, kind):
        return Goal(kind, f"check {kind} $system", self.system)

    def about_property(self, kind, form):
        return Goal(kind, form, self.system, self.automaton("property ", density=0.7))

    def observer(self):
        name, local = self.model.name("Process"), self.model.name("Local")
        self.model.define(f"{self.dice.choice(['property', 'observer'])} {name} = ({self.event()} -> {local}), "
                          f"{local} = ([{self.expressions.condition()}] -> {name} | [else] -> ERROR).")
        return Goal("observer", f"check $system satisfies {name}", self.system)

    def invariant(self):
        name = self.model.name("Assertion")
        self.model.define(f"invariant {name} = {self.expressions.condition()};")
        return Goal("invariant", f"check $system satisfies {name}", self.system)

    def reaches(self):
        target = self.atom()
        return Goal("condition" if target.startswith("[") else "target", f"check $system reaches {target}", self.system)

    def reaches_value(self):
        variable = self.dice.choice([one for one in self.expressions.variables if not one.type.parts])
        value = self.dice.choice(variable.type.literals)
        return Goal("condition", f"check $system reaches [{variable.text} == {value}]", self.system)

    def formula(self):
        name, form = self.model.name("Assertion"), self.dice.choice(FORMULAS)
        self.model.define(f"assert {name} = {form.format(*(self.atom() for _ in range(form.count('{'))))}")
        return Goal("formula", f"check $system satisfies {name}{self.fairness()}", self.system)

    def progress(self):
        name = self.model.name("Progress")
        condition = f"if {{{self.event()}}} then " if self.dice.chance(0.3) else ""
        self.model.define(f"progress {name} = {condition}{braces(self.events(2))}")
        return Goal("progress", f"check $system satisfies {name}{self.fairness()}", self.system)

    def comparison(self):
        kind, form = self.dice.choice([("refines", "check $system refines $other"),
                                       ("simulates", "check $other simulates $system")])
        if self.rivals and self.dice.chance(0.4):
            return Goal(kind, form, *self.dice.sample([self.system, self.dice.choice(self.rivals)], 2))
        if self.dice.chance(0.55):
            return Goal(kind, form, self.system, self.automaton(density=0.9))
        smaller = self.automaton(density=0.6, ends=["STOP"] * 5 + ["END"])
        self.model.definitions[-1].spelled_out = ""  # On this side, a plain channel does not stand for its values.
        return Goal(kind, form, smaller, self.system)

    def contract(self):
        assumption = f" assumes {self.automaton('property ').text}" if self.dice.chance(0.5) else ""
        return self.about_property("contract", f"contract $system{assumption} guarantees $other")

    def goal(self):
        has_variables, is_closed = bool(self.system.variables), not self.system.traits & {"shared", "priority"}
        return self.dice.weighted([
            (2, lambda: self.freedom("deadlockfree")),
            (2, lambda: self.freedom("errorfree")),
            (1, lambda: self.freedom("stuckfree")),
            (3, lambda: self.about_property("property", "check $system satisfies $other")),
            (0.4 * has_variables, self.observer),
            (2 * has_variables, self.invariant),
            (3, self.reaches),
            (5 * has_variables, self.reaches_value),
            (4, self.formula),
            (1, self.progress),
            (7, self.comparison),
            (0.5 * is_closed, self.contract),
            (0.3 * is_closed, lambda: self.about_property("interface", "interface $system for $other")),
        ])()


def twin(model, system, first_name, first_definition):
    """Defines the latest system once more. A comparison with it notices nearly any difference that a change makes."""
    names = {name: model.name(kind) for name, kind in list(model.kinds.items())[first_name:]}
    for definition in model.definitions[first_definition:]:
        model.define(respell(definition.text, names))
    return System(names[system.text], system.labels, traits=set(system.traits))


def add_systems(model, dice, system_count, goal_count):
    """Defines systems that have nothing in common with earlier ones, and returns goals about them."""
    vocabulary = Vocabulary(model, dice)
    writer = SystemWriter(vocabulary)
    first_name, first_definition = len(model.kinds), len(model.definitions)
    systems = [writer.system(has_data=dice.chance(0.85))]
    twins = [twin(model, systems[0], first_name, first_definition)] if model.may_grow or dice.chance(0.3) else []
    systems += [writer.system(has_data=dice.chance(0.3)) for _ in range(system_count - 1)]
    writers = [GoalWriter(vocabulary, system, [other for other in systems + twins if other is not system])
               for system in systems]
    goals = [dice.choice(writers).goal() for _ in range(goal_count)]
    goals += [writers[0].comparison() for _ in range(2 * goal_count * model.may_grow)]
    return goals + [Goal("simulates", "check $other simulates $system", systems[0], other) for other in twins]


def random_model(dice):
    model = Model()
    # A large part costs as much as twenty models. So few get one, and these have many comparisons to make use of it.
    model.may_grow = dice.chance(0.015)
    goals = add_systems(model, dice, 1 if model.may_grow else dice.choice([1, 1, 2]), dice.randint(5, 9))
    has_default_checks = dice.chance(0.05) and not any("unfair" in definition.text for definition in model.definitions)
    model.goals = [] if has_default_checks else goals
    for number, goal in enumerate(model.goals):
        goal.origin = number
    return model
