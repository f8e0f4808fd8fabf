"""Makes a random model with a constant N from a seed. All its goals are about safety."""

import idioms
from draft import Dice, Draft
from free_code import free_code
from processes import process_model
from traps import TRAPS

# The states of seven threads grow with the seventh power of their code, so only a short worker gets a second part.
SHORT_WORKER = 2


def draw_part(model, dice):
    idiom = dice.weighted(idioms.ANYWHERE + ([] if model.is_composed else idioms.WITH_MAIN))
    return dice.weighted([(64, idiom), (18, dice.weighted(TRAPS)), (18, free_code)])


def component_model(dice):
    model = Draft(dice, is_composed=dice.chance(0.2))
    parts = [draw_part(model, dice)]
    parts[0](model, dice)
    has_room = len(model.worker.body) <= SHORT_WORKER and len(model.kinds) == 1
    if has_room and dice.chance(0.2) and (second := draw_part(model, dice)) not in parts:
        second(model, dice)
        parts.append(second)
    return f"// This model is made of components: {', '.join(part.__name__ for part in parts)}.\n{model.text()}"


def random_model(seed):
    dice = Dice(seed)
    dice.flaw = dice.weighted([(50, None), (38, "plain"), (12, "late")])
    return process_model(dice) if dice.chance(0.1) else component_model(dice)
