"""A model with its variants. The seed decides all of them, so a failure can be made again by itself."""

import functools
import pathlib
from dataclasses import dataclass

import changes
import text_changes
from laws import LAWS
from model import Dice
from random_models import random_model
from random_quantifiers import quantifier_model

LIBRARY = pathlib.Path(__file__).resolve().parents[3] / "lib/Front/Library"

# Beside the laws, one variant has several changes of form.
FORM = "form"
TRANSFORMATIONS = {transformation.__name__: (transformation, weight)
                   for table in LAWS.values() for transformation, weight in table}
LAW_OF = {transformation.__name__: law for law, table in LAWS.items() for transformation, _ in table} | {FORM: FORM}


@dataclass
class Trial:
    seed: int
    path: pathlib.Path = None
    is_about_quantifiers: bool = False

    def dice(self, purpose):
        """Each change has dice of its own, so that it does much the same when another is left out."""
        return Dice(f"{self.seed} {self.path.name if self.path else ''} {purpose}")

    @functools.cached_property
    def original(self):
        if self.path:
            return text_changes.read_model(self.path, LIBRARY)
        return (quantifier_model if self.is_about_quantifiers else random_model)(self.dice("model"))

    def changes_of(self, name):
        if name != FORM:
            return [TRANSFORMATIONS[name][0]]
        dice, table, chosen = self.dice("changes"), (text_changes if self.path else changes).CHANGES, []
        while not chosen:
            chosen = [change for change, probability in table if dice.chance(probability)]
        return chosen

    def variant(self, name, chosen):
        model = self.original.copy()
        model.is_under_law = name != FORM
        for change in chosen:
            change(model, self.dice(change.__name__))
        return model

    def variants(self, names, most):
        """Returns the variants by their names: that of the form, and up to `most` of those under a law that apply."""
        variants, dice = {}, self.dice("laws")
        # Sorting by exponential waiting times draws by the weights, without repetition.
        order = sorted(TRANSFORMATIONS, key=lambda name: dice.expovariate(TRANSFORMATIONS[name][1]))
        for name in order:
            if name in names and len(variants) < most and not self.path:
                variant = self.variant(name, self.changes_of(name))
                if variant.goals:
                    variants[name] = variant
        if FORM in names:
            variants[FORM] = self.variant(FORM, self.changes_of(FORM))
        return variants
