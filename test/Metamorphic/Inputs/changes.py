"""Changes of the form of a random model, such as its names, which keep its verdicts. One variant has several of them.

Each leaves a goal alone where the manual does not promise that.
"""

import re
from dataclasses import replace

from model import System, braces
from random_models import add_compositions, draw_goals
from random_systems import composition, parallel
from renaming import rename
from text_changes import add_comments, reorder_goals
from verdicts import COMPLETE_METHODS, PARTIAL_METHODS

COMPARISONS = {"refines", "simulates"}
WITHOUT_LABELS = {"deadlockfree", "errorfree", "invariant", "condition"}
SAFETY = {"errorfree", "invariant", "condition", "property"}
WITH_METHOD = SAFETY | {"stuckfree", "observer", "target", "formula", "progress"}


def may_have_open_variables(goal):
    """Which variables a comparison looks at depends on the components of its sides, and on their other uses."""
    return goal.kind in COMPARISONS and "shared" in goal.system.traits | goal.other.traits


def wrappable_goals(model):
    """A nested composition with a priority becomes one leaf, which matters to fairness and to deadlocks. One around a
    main thread makes variables open for the comparisons of its threads."""
    barred = {"open", "main"} if any(map(may_have_open_variables, model.goals)) else {"open"}
    return [goal for goal in model.goals if not may_have_open_variables(goal)
            and not any(side and side.traits & barred for side in (goal.system, goal.other))
            and ("priority" not in goal.system.traits or goal.kind in SAFETY)]


def drop_interfaces(model):
    """The actions of an interface depend on the partners of its component, or else on all processes of the file."""
    model.goals = [goal for goal in model.goals if goal.kind != "interface"]


def share_settings(model, dice):
    """Makes a variable shared that one thread only tests."""
    # The default progress test asks less of a system with shared variables.
    if not model.goals:
        return
    for declaration in model.settings:
        for definition in model.definitions:
            definition.text = definition.text.replace(" " + declaration, "")
        model.define("shared " + declaration)
        model.kinds[declaration.split()[-1].rstrip(";")] = "global"
    for side in (side for goal in model.goals for side in (goal.system, goal.other)):
        if side and "setting" in side.traits:
            side.traits.add("shared")


def spell_out_values(model, dice):
    """Writes the values that a plain channel stands for in a property, a specification or a fluent."""
    for definition in model.definitions if model.goals else []:
        definition.text = definition.spelled_out or definition.text
    drop_interfaces(model)


def wrap(model, dice):
    """Puts a system or a specification into a named composition."""
    for goal in dice.some(wrappable_goals(model), 1, 3):
        if goal.kind in COMPARISONS and dice.chance(0.5):
            goal.other = composition(model, parallel([goal.other]))
        else:
            goal.system = composition(model, parallel([goal.system]))


def wrap_properties(model, dice):
    """Puts a property into a composition, alone or with one that allows everything."""
    for goal in model.goals:
        if goal.kind != "property":
            continue
        parts = [goal.other]
        events = [label.text + value for label in goal.system.labels for value in ("", *label.values[:3])
                  if label.kind not in ("step", "variant") and dice.chance(0.6)]
        if events and dice.chance(0.9):
            name = model.name("Process")
            model.define(f"property {name} = ({braces(events)} -> {name}).")
            parts.insert(dice.randint(0, 1), System(name))
        goal.other = composition(model, parallel(parts), "property ")


def outer_relabellings(model, system, dice):
    """Yields pairs of a new and an old label that connect nothing within a named composition."""
    actions = [label.text for label in system.labels if label.kind == "action"]
    for label in dice.some(system.labels, 1, 4):
        if label.kind == "action" and dice.chance(0.7):
            yield dice.choice(actions), label.text
        elif label.kind == "channel" and not system.traits & {"call", "buffer", "shared"} and dice.chance(0.8):
            for value in dice.some(label.values, 1, 3):
                yield label.text + dice.choice(label.values), label.text + value
        elif label.kind in ("action", "channel", "call"):
            yield model.name("action"), label.text


def relabel_from_outside(model, dice):
    """Relabels or hides actions of a named composition, for a goal that names no action."""
    for goal in wrappable_goals(model):
        pairs = list(outer_relabellings(model, goal.system, dice)) if goal.kind in WITHOUT_LABELS else []
        if not pairs or "large" in goal.system.traits:
            continue
        model.matched += [label for pair in pairs for label in pair]
        if goal.kind in SAFETY and dice.chance(0.2):  # Hiding has a part in the rule for deadlocks.
            ending = " \\ " + braces(old for _, old in pairs)
        else:
            ending = "/" + braces(f"{new}/{old}" for new, old in pairs)
        goal.system = composition(model, composition(model, parallel([goal.system])), ending=ending)


def many_switches(model):
    """Defines small processes whose product is too large for the first search."""
    name, prefix, up, down = map(model.name, ["Process", "prefix", "action", "action"])
    model.define(f"{name} = ({up} -> {down} -> {name}).")
    return System(f"{prefix}[1..18]:{name}")


def barred_counter(model):
    """Defines a component that is too large to be built alone, and a partner with which it just ends."""
    counter, bar, low, high = map(model.name, ["Component", "Process", "own", "own"])
    start, leave, tick, tock = (model.name("action") for _ in range(4))
    model.define(f"component {counter} {{\n  0..599 {low} = 0, {high} = 0;\n"
                 f"  select {{ {leave}; or {start}; while (true) select {{"
                 f" when ({low} < 599) atomic {{ {tick}; {low}++; }}"
                 f" or when ({high} < 599) atomic {{ {tock}; {high}++; }} }} }}\n}}")
    model.define(f"{bar} = ({leave} -> END) + {{{start}}}.")
    model.matched.append(leave)
    return composition(model, System(f"({counter} || {bar})", traits={"component"}), ending=f" \\ {{{leave}}}")


def long_buffer(model):
    """Defines a buffer that is too large to be built alone, and a component that uses it once and ends."""
    user, buffer, got = map(model.name, ["Component", "buffer", "own"])
    model.define(f"channel {buffer} : 0..9 buffer 8;")
    model.define(f"component {user} {{ 0..9 {got} = 0; {buffer}!1; {buffer}?{got}; }}")
    model.matched.append(buffer)
    return composition(model, System(f"({user})", traits={"component", "buffer"}), ending=f" \\ {{{buffer}}}")


def add_large_part(model, dice):
    """Puts a large independent part beside a system or a specification, so that other algorithms answer.
    Only a model that `may_grow` gets one."""
    places = [(goal, side) for goal in wrappable_goals(model) if goal.kind in COMPARISONS | SAFETY
              for side in (["system", "other"] if goal.kind in COMPARISONS else ["system"])]
    if not places or not model.may_grow:
        return
    sides = [getattr(*place) for place in places]
    small = max(sides, key=sides.count)
    places = [place for place in places if getattr(*place) is small]
    part = dice.choice([many_switches, barred_counter, long_buffer])
    if part is many_switches:  # They cost time in each goal. They also never end, which a simulation would notice.
        places = dice.some([(goal, side) for goal, side in places if goal.kind != "simulates"], 4, 4)
        model.max_states = 200_000  # Some comparisons compose all of a side.
    large = composition(model, parallel([small, part(model)]))
    large.traits.add("large")
    for goal, side in places:
        setattr(goal, side, large)
    drop_interfaces(model)


def add_unrelated(model, dice):
    """Adds another system, and perhaps goals about it. The default checks would cover it, so the model needs goals."""
    if model.goals:
        # Tenon rightly refuses some random contracts and interfaces.
        writers, goals = add_compositions(model, dice)
        goals += draw_goals(model, dice, writers, 2)
        goals = [goal for goal in goals if goal.kind not in ("contract", "interface")]
        model.goals[:0] = dice.some(goals, 0, 2)


def add_similar_formulas(model, dice):
    """Puts a formula that no goal names before each that compares with a constant. It has another constant."""
    others = {"0": "1", "1": "0", "2": "0", "true": "false", "false": "true"}
    for number, definition in reversed(list(enumerate(model.definitions if model.goals else []))):
        head, _, formula = definition.text.partition(" = ")
        similar = re.sub(r"(?<== )\w+", lambda value: others.get(value[0], value[0]), formula)
        if head.startswith("assert ") and similar != formula:
            model.definitions.insert(number, replace(definition, text=f"assert {model.name('Assertion')} = {similar}"))


def change_methods(model, dice):
    """Names a method in each goal, or one for all. Not every method gets through a large part."""
    if any("large" in goal.system.traits for goal in model.goals):
        return
    if not model.goals or dice.chance(0.1):
        # A rule refuses a condition on a single component with shared variables.
        can_be_divided = model.goals and not any(goal.system.traits & {"shared", "main"} == {"shared"}
                                                 for goal in model.goals if goal.kind in ("invariant", "condition"))
        model.method = dice.choice(COMPLETE_METHODS + PARTIAL_METHODS * bool(can_be_divided))
        return
    for goal in model.goals:
        if goal.kind in WITH_METHOD:
            goal.method = dice.choice(COMPLETE_METHODS)


def reorder_definitions(model, dice):
    model.definitions.sort(key=lambda definition: -1 if definition.is_early else dice.random())


# A variant has each change with this probability, and they apply in this order.
CHANGES = [(share_settings, 0.5), (spell_out_values, 0.4), (add_large_part, 1), (wrap, 0.3),
           (wrap_properties, 0.4), (relabel_from_outside, 0.5), (add_unrelated, 0.12), (reorder_goals, 0.6),
           (change_methods, 0.4), (reorder_definitions, 0.3), (rename, 0.85), (add_comments, 0.25),
           (add_similar_formulas, 0.7)]
