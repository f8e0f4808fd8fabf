"""Whole random models: systems, copies of them, and goals."""

import functools

from copies import Copier
from model import Goal, Model
from random_components import ComponentWriter
from random_data import FEATURES, FEATURES_OF_ONE, FEATURES_OF_THREADS, Vocabulary
from random_goals import GoalWriter, is_quick_to_compare, mapping_goal
from random_systems import SystemWriter
from random_threads import ThreadWriter


def numbered(model, write):
    """Writes a goal, and notes which definitions only it needs."""
    first = len(model.definitions)
    goal = write()
    goal.number = model.number()
    for definition in model.definitions[first:]:
        definition.goal = goal.number
    return goal


def comparisons(model, dice, system, copy):
    """Compares a system with its copy. Either may be the specification."""
    forms = [("simulates", "check $other simulates $system"), ("refines", "check $system refines $other")]
    forms = forms[:1] if "shared" in system.traits else forms  # With open variables, traces cost far more to compare.
    sides = dice.sample([system, copy], 2)
    goals = [Goal(*dice.choice(forms), *pair) for pair in (sides, sides[::-1]) if is_quick_to_compare(system)]
    # Only a mapping sees those variables of a component that no action shows.
    pairs = [(image.text, one) for one, image in zip(sides[0].variables, sides[1].variables)
             if one.text.startswith(sides[0].text + ".")]
    if pairs and "main" not in system.traits:
        goals.append(mapping_goal(dice, *sides, pairs))
    for goal in goals:
        goal.number = model.number()
    return goals


def add_compositions(model, dice):
    """Defines systems that have nothing in common with earlier ones. Returns their writers, and goals about copies."""
    vocabulary = Vocabulary(model, dice, FEATURES)
    writer = SystemWriter(vocabulary)
    copier = Copier(model, dice)
    systems = [writer.system(has_data=dice.chance(0.85))]
    copies = [copier.copy(systems[0])] if model.may_grow or dice.chance(0.4) else []
    systems += [writer.system(has_data=dice.chance(0.3)) for _ in range(not model.may_grow and dice.chance(0.33))]
    vocabulary.define_restrictions(systems)
    writers = [GoalWriter(vocabulary, system, [other for other in systems + copies if other is not system])
               for system in systems]
    return writers, [goal for copy in copies for goal in comparisons(model, dice, systems[0], copy)]


def add_component(model, dice):
    """Defines a component that is checked by itself. Returns its writer, and goals about its copy."""
    vocabulary = Vocabulary(model, dice, FEATURES_OF_ONE)
    copier, writer = Copier(model, dice), ComponentWriter(vocabulary)
    if dice.chance(0.4):
        writer.add_open_parameter()
    system = writer.define_unspawned([])
    copy = copier.copy(system)
    vocabulary.define_restrictions([system])
    return [GoalWriter(vocabulary, system, [copy])], comparisons(model, dice, system, copy)


def add_threads(model, dice):
    """Defines a system in the style of the README. Returns its writer, and goals about copies and contracts."""
    vocabulary = Vocabulary(model, dice, FEATURES_OF_THREADS)
    threads = ThreadWriter(vocabulary)
    writer = GoalWriter(vocabulary, threads.system(), [])
    vocabulary.define_restrictions([writer.system])
    goals = [goal for pair in threads.pairs for goal in comparisons(model, dice, *pair)]
    for thread in dice.some(writer.system.threads, 1, 2) if vocabulary.has("contract") else []:
        goals.append(numbered(model, functools.partial(writer.thread_contract, thread)))
        goals.append(numbered(model, functools.partial(writer.never, thread.text)))
    if vocabulary.operations:  # An operation runs beside the code of its provider.
        goals.append(numbered(model, functools.partial(writer.freedom, "racefree")))
    if "wait" in writer.system.traits:  # Who is woken, and when, shows in the actions that have to happen.
        actions = dice.some([label.text for label in writer.labels if label.kind == "spawned"], 3, 3)
        goals += [numbered(model, functools.partial(writer.happens, action)) for action in actions]
    return [writer], goals


def draw_goals(model, dice, writers, count):
    return [numbered(model, dice.choice(writers).goal) for _ in range(count)]


def random_model(dice):
    model = Model()
    style = dice.weighted([(55, add_threads), (17, add_component), (28, add_compositions)])
    # A large part costs as much as twenty models. So few get one, and these have many comparisons to make use of it.
    model.may_grow = style is add_compositions and dice.chance(0.04)
    writers, goals = style(model, dice)
    goals += draw_goals(model, dice, writers, dice.randint(5, 8))
    goals += [numbered(model, writers[0].comparison) for _ in range(12 * model.may_grow)]
    if style is add_compositions and dice.chance(0.12) and not any("unfair" in one.text for one in model.definitions):
        return model  # Without goals, it gets the default checks.
    if all(goal.kind != "errorfree" for goal in goals):
        goals.append(numbered(model, functools.partial(writers[0].freedom, "errorfree")))
    model.goals = goals
    # Tenon rightly refuses some random contracts and interfaces.
    spare = draw_goals(model, dice, writers, 3)
    model.spare_goals = [goal for goal in spare if goal.kind not in ("contract", "interface")]
    model.dropped.update(goal.number for goal in spare)
    for goal in model.goals:
        goal.origin = goal.number
    return model
