"""Random systems in the style of the README: a main thread spawns others, which talk through shared variables."""

from dataclasses import replace

from copies import Copier
from model import System, unique
from random_components import ComponentWriter
from random_systems import SystemWriter, composition, parallel
from random_types import BIT


def as_thread(system, name):
    """The labels and variables of a component, as goals call them once it is spawned under this name."""
    labels = [replace(label, text=f"{name}.{label.text}", kind="spawned" if label.kind == "action" else label.kind)
              if label.kind in ("action", "step") else label for label in system.labels]
    variables = [replace(variable, text=variable.text.replace(system.text + ".", name + "."))
                 for variable in system.variables]
    return labels, variables


class ThreadWriter:
    def __init__(self, vocabulary):
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.threads = []  # Pairs of a component and the number of its copies.
        self.pairs = []    # Pairs of a system and its copy, for comparisons.

    def providers(self):
        """Defines the providers. An operation that uses a shared variable can stand in a thread with code of its own,
        or in the twin beside the other operations."""
        vocabulary, operations = self.vocabulary, self.vocabulary.operations
        if not operations or self.dice.chance(0.3):
            return [vocabulary.provider(operations)] if operations else []
        state = self.dice.choice([variable for variable in vocabulary.shared if not variable.is_fixed])
        text, either = vocabulary.operation_text(operations[0], state), self.model.spot("move_operation")
        host = ComponentWriter(vocabulary, may_fail=False)
        host.operations = []
        host.members.append(either(text, ""))
        return [vocabulary.provider(operations[1:], either("", text)), host.define(host.statements([]))]

    def worker(self, copies, script):
        """Defines a component, and returns a `spawn` for each thread that runs it."""
        dice, copier = self.dice, Copier(self.model, self.dice)
        writer = ComponentWriter(self.vocabulary, is_single=copies == 1)
        if dice.chance(0.4):
            writer.add_parameter(BIT, dice.choice(["int", None]))
            arguments = [f"({number % 2})" for number in range(copies)]
        elif dice.chance(0.2):
            writer.add_parameter(dice.choice([one for one in self.vocabulary.types if one.kind != "option"]))
            arguments = [f"({dice.choice(writer.parameter.type.literals)})" for _ in range(copies)]
        else:
            arguments = [""] * copies
        system = writer.define_in_any_form(script)
        system.traits.add("open")  # It may need arguments and providers.
        if "(int " not in writer.formals and "buffer" not in system.traits and dice.chance(0.4):
            self.pairs.append((system, copier.copy(system)))
        self.threads.append((system, copies))
        return [f"spawn {system.text}{argument}" for argument in arguments]

    def before_spawn(self, statement):
        """A thread does not exist if the main thread's own variables show that it is never started, and how much they
        show depends on their types. So a shared variable opens a way around a statement that might never end."""
        variable = self.vocabulary.shared[0]
        return f"if ({variable.text} != {variable.type.literals[-1]}) {{ {statement} }}"

    def started(self, main, spawns, has_providers, is_last):
        """Starts threads, and perhaps works beside them and waits for them. `joinAll()` would wait for providers."""
        dice = self.dice
        handles = [self.model.name("own") for _ in spawns]
        between = [main.statement(0)] if dice.chance(0.4) else []
        between = between if is_last else list(map(self.before_spawn, between))
        if dice.chance(0.5):
            return [spawn + ";" for spawn in spawns] + between
        if not has_providers and dice.chance(0.7):
            return [spawn + ";" for spawn in spawns] + between + [main.marked("joinAll", "joinAll();")]
        return ([f"thread {handle} = {spawn};" for handle, spawn in zip(handles, spawns)] + between
                + [main.omissible(f"{handle}.join();") for handle in handles])

    def main_statements(self, main, providers, spawns, script):
        dice = self.dice
        is_late = len(spawns) > 1 and dice.chance(0.6 if self.vocabulary.has("contract") else 0.25)
        late = [spawns.pop()] if is_late else []
        statements = [f"spawn {provider.text};" for provider in providers]
        statements += [self.before_spawn(main.statement(0))] if dice.chance(0.2) else []
        statements += self.started(main, spawns, bool(providers), is_last=not late)
        for line in script:
            statements.insert(len(statements) - ("join" in statements[-1]), main.scripted(*line))
        if late:
            statements += [self.before_spawn(main.statement(1))] if dice.chance(0.5) else []
            statements += [main.omissible(main.set_up())] if dice.chance(0.7) else []
            statements += self.started(main, late, bool(providers), is_last=True)
        last = dice.weighted([
            (3, lambda: ""), (2, lambda: main.statement(0)), (1, lambda: main.action() + ";"),
            (1, lambda: f"assert({main.expressions().condition([' || '], [1, 2, 2])});"),
            (1 + 3 * self.vocabulary.has("fairness"), main.endless_loop)])()
        return statements + [main.omissible(last)]

    def shape(self, providers):
        """Draws the number of copies of each worker. A monitor mostly has a worker on each side, and a contract has to
        hold for all copies. Real numbers need a solver, which is slow for many threads."""
        has = self.vocabulary.has
        if has("real"):
            return [1]
        return self.dice.weighted([(1, [1]), (2 + 4 * has("contract"), [2]), (2 + 8 * has("cond"), [1, 1]),
                                   (len(providers) < 2, [2, 1])])

    def system(self):
        dice, vocabulary = self.dice, self.vocabulary
        media = dice.some(vocabulary.channels, 0, 2) + vocabulary.monitors
        lines = [(medium, dice.choice(["!?", "?!"])) for medium in media]
        scripts = [[(medium, ends[side]) for medium, ends in lines] for side in (0, 1)]
        providers = self.providers()
        spawns = [spawn for copies in self.shape(providers) for spawn in self.worker(copies, scripts.pop())]
        dice.shuffle(spawns)

        copier = Copier(self.model, dice)
        main = ComponentWriter(vocabulary, may_fail=False)
        vacancy = self.model.spot("vacancy")
        first = "".join(vocabulary.first_steps) + vacancy("", "$spawn")
        system = main.define([first] + self.main_statements(main, providers, spawns, scripts.pop() if scripts else []))
        system.traits |= {"main", "shared"}
        # A contract is checked in the first system that starts its thread, so there must be no second one.
        if not vocabulary.has("contract") and dice.chance(0.1):
            self.pairs.append((system, copier.copy(system)))
        system = self.with_threads(system, providers, vacancy)
        return self.composed(system) if dice.chance(0.1) else system

    def composed(self, system):
        """A process could keep the threads from starting as they do in the first system, which contracts rely on."""
        partners = [] if self.vocabulary.has("contract") else [SystemWriter(self.vocabulary).process()]
        whole = composition(self.model, parallel([system, *partners]))
        return replace(whole, threads=system.threads, vacancy=system.vacancy)

    def with_threads(self, main, providers, vacancy):
        system = System(main.text, list(main.labels), list(main.variables), set(main.traits),
                        [thread for thread, _ in self.threads], vacancy)
        for thread, copies in self.threads + [(provider, 1) for provider in providers]:
            system.traits |= thread.traits - {"open"}
            for name in [thread.text] if copies == 1 else [f"{thread.text}[{number}]" for number in range(copies)]:
                labels, variables = as_thread(thread, name)
                system.labels, system.variables = unique(system.labels + labels), unique(system.variables + variables)
        return system
