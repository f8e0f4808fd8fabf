"""Copies of a system under other names.

A transformation changes the system but not its copy, so a comparison of the two notices nearly any difference.
"""

from dataclasses import replace

from model import System
from spots import OMIT, SLIP, numbers_in, resolve
from words import respell


class Copier:
    """Copies what is defined after it was made."""

    def __init__(self, model, dice):
        self.model, self.dice = model, dice
        self.first_name, self.first_definition = len(model.kinds), len(model.definitions)
        self.first_spot = len(model.spots)

    def copy(self, system):
        """Some copies have another value in one place, so that comparisons also fail by a small margin."""
        model, originals = self.model, self.model.definitions[self.first_definition:]
        names = {name: model.name(kind) for name, kind in list(model.kinds.items())[self.first_name:]}
        numbers = numbers_in("".join(definition.text for definition in originals))
        slips = [number for number in sorted(numbers) if model.spots[number].purpose == SLIP]
        chosen = self.dice.some(slips, 1, 2) if self.dice.chance(0.65) else []

        def stays(number):
            """A spot of a type has to be written in one way everywhere."""
            return number < self.first_spot or model.spots[number].purpose == OMIT

        for definition in originals:
            model.define(respell(resolve(definition.text, chosen, stays), names))
        variables = [replace(variable, text=respell(variable.text, names)) for variable in system.variables]
        return System(names[system.text], system.labels, variables, set(system.traits))
