"""Random processes, and compositions of processes and components."""

from dataclasses import replace

from model import System, braces, unique
from random_components import ComponentWriter


def named(label, dice):
    """Names an action, all values of a channel, or one of them."""
    return label.text + (dice.choice(label.values) if label.values and dice.chance(0.5) else "")


def parallel(operands):
    return System("(" + " || ".join(operand.text for operand in operands) + ")",
                  unique(label for operand in operands for label in operand.labels),
                  unique(variable for operand in operands for variable in operand.variables),
                  set().union(*(operand.traits for operand in operands)))


def prefixed(system, prefixes, sign=":"):
    labels = [replace(label, text=f"{prefix}.{label.text}") if label.takes_prefix else label
              for prefix in prefixes for label in system.labels]
    variables = [variable if variable.is_shared else replace(variable, text=f"{prefix}.{variable.text}")
                 for prefix in prefixes for variable in system.variables]
    return System(braces(prefixes) + sign + system.text, unique(labels), unique(variables), system.traits)


def composition(model, body, modifier="", ending=""):
    name = model.name("Composition")
    model.define(f"{modifier}||{name} = {body.text}{ending}.")
    return replace(body, text=name)


class SystemWriter:
    def __init__(self, vocabulary):
        self.vocabulary, self.model, self.dice = vocabulary, vocabulary.model, vocabulary.dice
        self.provider = vocabulary.provider(vocabulary.operations) if vocabulary.operations else None
        self.prefixes = vocabulary.several("prefix", lambda: self.model.name("prefix"))

    def process(self):
        dice, vocabulary = self.dice, self.vocabulary
        messages = [replace(label, kind="mention") for channel in vocabulary.channels for label in channel.labels()
                    if channel.type.kind != "option"]
        labels = dice.some(vocabulary.actions, 1, 2) + dice.some(messages, 0, 2)
        self.model.mentioned += [label.text for label in labels if label.values]
        name, local, index = map(self.model.name, ["Process", "Local", "index"])
        parameters = vocabulary.several("constant", lambda: self.model.name("Parameter"), most=1)
        bound = dice.choice(parameters + vocabulary.constants + ["1"])
        targets = [name, name, f"{local}[0]", f"{local}[1]", "END", "STOP"] + ["ERROR"] * vocabulary.has("failure")
        steps = [named(label, dice) for label in labels + dice.choices(labels, k=4 - len(labels))]
        dice.shuffle(steps)
        mark = "idle " * (vocabulary.has("idle") and dice.chance(0.4))
        head = name + "".join(f"({parameter}={dice.randint(0, 1)})" for parameter in parameters)
        first = dice.choice([f"{steps[0]} -> ", f"{steps[0]} -> {dice.choice(targets)} | "])
        self.model.define(f"{mark}{head} = ({first}{steps[1]} -> {local}[0]),\n"
                          f"  {local}[{index}:0..1] = (when ({index} < {bound}) {steps[2]} -> {local}[{index} + 1]"
                          f" | {steps[3]} -> {dice.choice(targets)}).")
        return System(name, labels)

    def draw_prefixes(self, may_copy):
        if not self.prefixes or self.dice.chance(0.3):
            return []
        prefix = self.dice.choice(self.prefixes)
        return [f"{prefix}[0]", f"{prefix}[1]"] if may_copy and self.dice.chance(0.25) else [prefix]

    def conversation(self):
        """Returns the scripts of two components that talk to each other, which random statements seldom do. The second
        may have another channel in the place of one, and the third result is then that pair of labels."""
        dice, channels = self.dice, self.vocabulary.channels
        numeric = [channel for channel in channels if channel.type.has_bits() and not channel.has_buffer]
        new, old = dice.sample(numeric, 2) if len(numeric) > 1 and dice.chance(0.7) else (None, None)
        lines = [(channel, dice.choice(["!?", "?!"]))
                 for channel in [new or dice.choice(channels), *dice.some(channels, 0, 1)]]
        return ([(channel, ends[0]) for channel, ends in lines],
                [(old if channel == new else channel, ends[1]) for channel, ends in lines],
                new and new.labels() + old.labels())

    def leaves(self, has_data):
        """Returns the operands of a new system, with the providers that they call."""
        operands, callers = [], []
        count = self.dice.choice([1, 2, 2, 2, 3])
        is_talking = has_data and count > 1 and self.vocabulary.channels and self.dice.chance(0.6)
        first, second, connection = self.conversation() if is_talking else ([], [], None)
        for number, script in enumerate([first, second, []][:count]):
            needs_same_prefix = any(not channel.is_shared for channel, _ in script) or (script and connection)
            prefixes = [] if needs_same_prefix else self.draw_prefixes(may_copy=number == 0 and count < 3)
            if has_data and (number == 0 or script or self.dice.chance(0.7)):
                leaf = ComponentWriter(self.vocabulary, is_single=len(prefixes) < 2).define_unspawned(script)
            else:
                leaf = self.process()
            if connection and script is second:
                leaf = self.relabelled(leaf, *connection)
            if "call" in leaf.traits:
                callers += prefixes or [""]
            operands.append(prefixed(leaf, prefixes) if prefixes else leaf)
        if "" in callers:
            operands.append(self.provider)
        if any(callers):
            operands.append(prefixed(self.provider, unique(filter(None, callers)), "::"))
        return operands

    def with_merged_actions(self, system):
        actions = [label for label in system.labels if label.kind == "action"]
        pairs = [(new, old) for new in actions + self.vocabulary.actions[:1] for old in actions if new != old]
        return self.relabelled(system, *self.dice.choice(pairs)) if pairs else system

    def relabelled(self, system, new, old):
        self.model.matched += [new.text, old.text]
        labels = unique(new if label == old else label for label in system.labels)
        traits = system.traits | ({"merged"} if old.values else set())
        return System(f"({system.text}/{{{new.text}/{old.text}}})", labels, system.variables, traits)

    def composed(self, operands, is_nested):
        dice = self.dice
        body = parallel([self.with_merged_actions(operand) if dice.chance(0.15) else operand for operand in operands])
        is_plain = "component" not in body.traits
        modifier = dice.choice(["", "", "compose ", "minimal ", "deterministic "]) if is_plain and is_nested else ""
        candidates = [label for label in body.labels if label.kind in ("action", "channel")]
        if len(candidates) < 2 or dice.chance(0.75):
            return composition(self.model, body, modifier)
        label, sign = dice.choice(candidates), dice.choice(["\\", "\\", "@", "<<", ">>"] if is_plain else ["\\"])
        self.model.matched.append(label.text)
        if sign in ("<<", ">>"):
            body.traits.add("priority")
        else:
            body.labels = [other for other in body.labels if (other.text == label.text) == (sign == "@")]
        return composition(self.model, body, modifier, f" {sign} {{{label.text}}}")

    def system(self, has_data):
        operands = self.leaves(has_data)
        is_definition = len(operands) == 1 and operands[0].text in self.model.kinds
        # Outside of a composition, a component may lack its buffer.
        if is_definition and "buffer" not in operands[0].traits and self.dice.chance(0.5):
            return operands[0]
        if self.dice.chance(0.3):
            inner = self.composed(operands[:2], is_nested=True)
            prefixes = [] if "call" in inner.traits else self.draw_prefixes(may_copy=False)
            inner = prefixed(inner, prefixes) if prefixes else inner
            operands[:2] = [self.with_merged_actions(inner) if self.dice.chance(0.6) else inner]
        return self.composed(operands, is_nested=False)
