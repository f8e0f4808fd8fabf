"""The laws: two ways to say the same thing have the same verdict.

A transformation changes a copy of a random model, and leaves in it the goals for which the manual promises that. It
leaves none if it does not apply. The spots that it chooses are made, and explained, where their text is written.
"""

from dataclasses import replace

from model import Goal, System
from random_components import ComponentWriter
from random_data import Vocabulary
from random_goals import unchanged
from random_systems import composition, parallel
from spots import numbers_in

# These goals ask only which states can be reached.
ABOUT_STATES = {"errorfree", "invariant", "condition"}
# A finite run decides these, and so do safety formulas.
ABOUT_FINITE_RUNS = ABOUT_STATES | {"racefree", "property", "target"}
# In these, an environment can store any value of a type.
WITH_ENVIRONMENT = {"refines", "simulates", "contract", "thread contract", "interface", "mapping"}


# Which goals are compared

def any_goal(goal):
    return True


def is_closed(goal):
    return goal.kind not in WITH_ENVIRONMENT


def is_about_states(goal):
    return goal.kind in ABOUT_STATES and "old" not in goal.traits


def is_about_states_of_threads(goal):
    return is_about_states(goal) and "main" in goal.system.traits


def ignores_late_choice(goal):
    """A condition sees the variables of a thread even before that starts."""
    return is_about_states(goal) and (goal.kind == "errorfree" or "main" not in goal.system.traits)


def is_finite(goal):
    """Whether the goal is about finite runs, and does not notice steps that change nothing."""
    return (goal.kind in ABOUT_FINITE_RUNS or "safety" in goal.traits) and "counts steps" not in goal.traits


def ignores_cut_steps(goal):
    """For a step that only takes a counter out of its range. An invariant with `old` is tested on that step, too."""
    return is_finite(goal) and goal.kind != "racefree" and "old" not in goal.traits


def is_liveness(goal):
    return goal.kind in ("formula", "progress") and "safety" not in goal.traits


def ignores_silent_steps(goal):
    return is_closed(goal) and goal.kind != "observer" and "counts steps" not in goal.traits


def ignores_private_steps(goal):
    """Fairness may have to force a step that only copies a value, and in a component with marks it does not."""
    return ignores_silent_steps(goal) and not is_liveness(goal)


def keep(model, is_kept):
    model.goals = [goal for goal in model.goals if is_kept(goal)]


def keep_one_system(model):
    """Keeps the goals about the system that has the most, and returns it."""
    systems = [goal.system for goal in model.goals if is_closed(goal)]
    system = max(systems, key=systems.count, default=None)
    keep(model, lambda goal: goal.system == system)
    return system


def choose_spots(model, purpose):
    """Chooses all spots of a transformation, and returns whether there were any."""
    texts = [definition.text for definition in model.printed_definitions()] + [goal.form for goal in model.goals]
    written = numbers_in("".join(texts))
    chosen = {spot.number for spot in model.spots if spot.purpose == purpose and not spot.is_barred} & written
    model.chosen |= chosen
    return bool(chosen)


def at_spots(purpose, is_kept=any_goal):
    """Returns the transformation that writes its spots in their second way."""
    def transformation(model, dice):
        has_spots = choose_spots(model, purpose)
        keep(model, lambda goal: has_spots and is_kept(goal))

    transformation.__name__ = purpose
    return transformation


def satisfying(model, goal, keyword, formula, fairness="", **changes):
    """Defines an invariant or a formula, and returns a goal that asks for it in the place of `goal`."""
    name = model.name("Assertion")
    model.define(f"{keyword} {name} = {formula}" + ";" * (keyword == "invariant"), goal=goal.origin)
    return replace(goal, form=f"check $system satisfies {name}{fairness}", **changes)


def add_premise(model, system, form):
    model.goals.append(Goal("premise", form, system, number=model.number(), is_premise=True))


def expect_fewer_runs(model):
    for goal in model.goals:
        goal.claim = "stays violated" if goal.kind in ("condition", "target") else "still holds"


def without_error(model, goals):
    """ERROR violates an invariant or a formula, but reaches no target. So logic is compared only without it."""
    model.goals = list(goals)
    for system in {goal.system.text: goal.system for goal in model.goals}.values():
        add_premise(model, system, "check errorfree $system")


# Asking changes nothing.

def add_goals(model, dice):
    keep(model, lambda goal: goal.kind != "interface")  # Its actions depend on all processes of the file.
    if model.goals:
        model.dropped -= {goal.number for goal in model.spare_goals}
        model.goals += model.spare_goals
        dice.shuffle(model.goals)


def ask_alone(model, dice):
    """Drops the other goals, with their definitions. It prefers the kinds of goal that look at the whole file."""
    goals = [goal for goal in model.goals if goal.kind != "interface"]
    kept = dice.some([goal for goal in goals if not is_closed(goal)] or goals, 1, 1)
    model.dropped.update(goal.number for goal in model.goals if goal not in kept)
    model.goals = kept


def name_values(model, dice):
    """Names a value of each step and message, in a formula that no goal asks for."""
    labels = {label.text: label for goal in model.goals for label in goal.system.labels if label.values}
    for label in labels.values():
        model.define(f"assert {model.name('Assertion')} = []!{label.text}{dice.choice(label.values)}")
    keep(model, lambda goal: labels and goal.kind != "interface")


def use_contracts(model, dice):
    contracts = [goal for goal in model.goals if goal.kind == "thread contract"]
    kinds = ("errorfree", "invariant", "property", "formula")
    keep(model, lambda goal: contracts and goal.kind in kinds and is_finite(goal))
    for goal in model.goals:
        goal.method = "contracts"
    model.goals += [replace(goal, origin=None) for goal in contracts if model.goals]


def certify(model, dice):
    model.is_certified = True


def ask_all_at_once(model, dice):
    """Writes `check S;`. There, only a state in which it is false violates an invariant, and ERROR does not."""
    keep_one_system(model)
    targets = [satisfying(model, goal, "invariant", f"!({goal.formula})", kind="invariant", claim="opposite")
               for goal in model.goals if goal.kind == "condition"]
    keep(model, lambda goal: goal.kind in ("errorfree", "deadlockfree", "stuckfree"))
    model.goals += targets
    model.is_bundled = bool(model.goals)


# Logic holds.

def split_conjunction(model, dice):
    """Halves that contradict each other make the safety formula `false`. Without fairness, only that counts the runs
    that end."""
    keywords = {"invariant": "invariant", "formula": "assert"}
    without_error(model, [satisfying(model, goal, keywords[goal.kind], operand, goal.fairness,
                                     claim="same or vacuous" if goal.fairness == " fair off" else "same")
                          for goal in model.goals for operand in goal.operands])


def some_fairness(goal, dice):
    return dice.choice([" fair weak"] if "unfair" in goal.system.traits else [" fair on", " fair weak", " fair off"])


def formula_for_invariant(model, dice):
    without_error(model, [satisfying(model, goal, "assert", f"[][{goal.formula}]", some_fairness(goal, dice))
                          for goal in model.goals if goal.kind == "invariant" and is_about_states(goal)])


def target_for_invariant(model, dice):
    without_error(model, [replace(goal, form=f"check $system reaches [!({goal.formula})]", claim="opposite")
                          for goal in model.goals if goal.kind == "invariant" and is_about_states(goal)])


def formula_for_target(model, dice):
    atoms = {"condition": "[{}]", "target": "{}"}
    without_error(model, [satisfying(model, goal, "assert", "[]!" + atoms[goal.kind].format(goal.formula),
                                     some_fairness(goal, dice), claim="opposite")
                          for goal in model.goals if goal.kind in atoms and is_finite(goal)])


def formula_for_progress(model, dice):
    without_error(model, [satisfying(model, goal, "assert", f"[]<>{goal.formula}", goal.fairness, claim="just the same")
                          for goal in model.goals if goal.kind == "progress" and goal.formula])


def invariant_for_mapping(model, dice):
    """A mapping holds only if its right sides are defined in all states."""
    model.goals = [satisfying(model, goal, "invariant", goal.formula, kind="invariant", other=None, claim="still holds")
                   for goal in model.goals if goal.kind == "mapping" and goal.formula]


# A bound only removes steps.

def variables_for_bound(model):
    """Keeps the goals about one system, and returns those of its variables that stay in their ranges. Any other could
    come back within a step once a bound reads it, which is then no ERROR."""
    system = keep_one_system(model)
    return [variable for variable in (system.variables if system else [])
            if model.overflowing.isdisjoint([variable.type.element, *(part.type for part in variable.with_parts())])]


def add_loose_bound(model, dice):
    """No step comes near this bound. An environment could store any `int`."""
    numbers = [part for variable in variables_for_bound(model) for part in variable.with_parts()
               if part.type.is_number()]
    keep(model, lambda goal: numbers and is_closed(goal))
    if numbers:
        model.define(f"bound {dice.choice(numbers).text} < 1000000;")


def add_tight_bound(model, dice):
    """Cuts the steps that give a variable one value. What holds for all runs then still holds. Only weak fairness
    counts all runs that a cut leaves. A stuck thread may have been excused by an ERROR that is now cut."""
    variables = [one for one in variables_for_bound(model) if one.start]
    keep(model, lambda goal: variables and is_closed(goal) and goal.kind != "stuckfree")
    keep(model, lambda goal: goal.fairness == " fair weak" or not is_liveness(goal))
    expect_fewer_runs(model)
    if variables:
        variable = dice.choice(variables)
        value = dice.choice([literal for literal in variable.type.literals if literal != variable.start])
        model.define(f"bound {variable.text} != {value};")


def add_thread(model, dice, system, name, may_be_joined=False):
    """Starts a component in a main thread, or else puts it beside the system. A priority would then mean more."""
    if system.vacancy and (may_be_joined or "joinAll" not in system.traits):
        fill_vacancy(model, system, f"spawn {name};")
        return
    larger = composition(model, parallel([system, System(name)]))
    keep(model, lambda goal: not system.traits & {"priority", "open"})
    for goal in model.goals:
        goal.system = larger


def fill_vacancy(model, system, statement):
    model.chosen.add(system.vacancy.number)
    for definition in model.definitions:
        definition.text = definition.text.replace(system.vacancy("", "$spawn"), system.vacancy("", statement))


def define_clock(model, dice, code):
    """Defines a component with a shared variable of its own, for which `$now` stands, and returns both names."""
    name, now = model.name("Component"), model.name("global")
    step = dice.choice([f"step {model.name('step')}", "atomic"])
    model.define(f"shared 0..1 {now} = 0;")
    model.define(f"component {name} {{ {code.replace('$now', now).replace('$step', step)} }}")
    return name, now


def add_bounded_clock(model, dice):
    """The bound cuts only steps of the clock, so every finite run of the others stays within it."""
    keep(model, lambda goal: is_finite(goal) or goal.kind == "stuckfree")
    if system := keep_one_system(model):
        name, now = define_clock(model, dice, "while (true) $step { $now++; }")
        model.define(f"bound {now} <= 1;")
        add_thread(model, dice, system, name)
    for goal in model.goals:
        goal.claim = "stays violated" if goal.kind == "stuckfree" else "same"


# Representation does not matter.

def label_as_written(model, dice):
    """Names a message such as `none` as the code writes it. Tenon may refuse that, but must not take it for another."""
    model.may_be_refused = True
    at_spots("label_as_written", is_closed)(model, dice)


def raise_buffer(model, dice):
    """The larger buffer has the same runs if it never holds more than the smaller one could."""
    system = keep_one_system(model)
    text = "".join(definition.text for definition in model.printed_definitions())
    limits = [limit for spot, limit in model.buffers if not spot.is_barred and text.count(limit.split(".")[0]) > 1]
    keep(model, lambda goal: limits and is_closed(goal) and "main" in system.traits)
    if model.goals:
        choose_spots(model, "raise_buffer")
        name = model.name("Assertion")
        model.define(f"invariant {name} = {' && '.join(limits)};")
        add_premise(model, system, f"check $system satisfies {name}")


# What never runs does not matter.

def add_unstarted_thread(model, dice):
    """The thread has its own variables and channels. The test before its `spawn` is a step, which a main thread with
    fairness marks never has to take."""
    keep(model, lambda goal: ignores_silent_steps(goal) and goal.system.vacancy)
    keep(model, lambda goal: not (is_liveness(goal) and "fairness" in goal.system.traits))
    if system := keep_one_system(model):
        features = dict.fromkeys(["accept", "idle", "failure", "fairness", "crash", "step", "shared", "mutex"], 0.5)
        writer, flag = ComponentWriter(Vocabulary(model, dice, features)), model.name("global")
        thread = writer.define(writer.statements([]))
        model.define(f"shared bool {flag} = false;")
        fill_vacancy(model, system, f"if ({flag}) spawn {thread.text};")


def add_unused_definitions(model, dice):
    """Declares types, variables, channels and functions of all kinds."""
    keep(model, lambda goal: goal.kind != "interface")
    if model.goals:
        used = model.definitions
        model.definitions = []
        Vocabulary(model, dice, dict.fromkeys(["enumeration", "enum", "record", "union", "option", "typed constant",
                                               "shared", "channel", "function", "cond", "answer"], 0.6))
        model.definitions = model.definitions + used if dice.chance(0.5) else used + model.definitions


# A fault stays a fault.

def add_independent(model, dice, code, may_be_joined):
    if system := keep_one_system(model):
        add_thread(model, dice, system, define_clock(model, dice, code)[0], may_be_joined)


def add_clock(model, dice):
    """The clock never ends, so it hides a deadlock. Without fairness, it can also keep the others from moving."""
    keep(model, lambda goal: ignores_silent_steps(goal) and goal.kind != "deadlockfree")
    add_independent(model, dice, "while (true) $step { $now = 1 - $now; }", may_be_joined=False)
    for goal in model.goals:
        goal.claim = "same" if is_finite(goal) else "stays violated"


def add_short_thread(model, dice):
    keep(model, ignores_silent_steps)
    add_independent(model, dice, "$step { $now = 1; }", may_be_joined=True)
    for goal in model.goals:
        goal.claim = "same" if is_finite(goal) else "stays violated"


def add_thread_with_contract(model, dice):
    """The new thread touches nothing of the others, so their contracts do not depend on whether its own is kept."""
    systems = [goal.system for goal in model.goals if goal.system.vacancy]
    keep(model, lambda goal: systems and goal.kind == "thread contract")
    if model.goals:
        name, now = define_clock(model, dice, "$step { $now = 1; }")
        fill_vacancy(model, systems[0], f"spawn {name};")
        kept = unchanged(dice.some([one for one in systems[0].variables if one.is_shared], 1, 3))
        clauses = f"assumes [{kept}] " * bool(kept) + f"guarantees [{now} {dice.choice(['>=', '=='])} old({now})]"
        model.goals.append(Goal("thread contract", f"contract $system {clauses}", System(name), number=model.number()))


def remove_spurious_wakeups(model, dice):
    """They may never come, so each run without them counts, also under fairness. A stuck thread may have been excused
    by an ERROR to which one leads."""
    at_spots("remove_spurious_wakeups", lambda goal: "wait" in goal.system.traits)(model, dice)
    keep(model, lambda goal: is_closed(goal) and goal.kind != "stuckfree")
    expect_fewer_runs(model)


# Each transformation has a weight. Those that apply to most models have a small one, so that the others get their turn.
LAWS = {
    "asking": [(add_goals, 1), (ask_alone, 1), (name_values, 2), (use_contracts, 8), (ask_all_at_once, 1),
               (certify, 0.4)],
    "logic": [(split_conjunction, 3), (formula_for_invariant, 1), (target_for_invariant, 1), (formula_for_target, 1),
              (formula_for_progress, 3), (invariant_for_mapping, 6), (at_spots("expand_quantifier"), 2),
              (at_spots("range_for_comparisons"), 5)],
    "bound": [(add_loose_bound, 2), (add_tight_bound, 1), (add_bounded_clock, 1),
              (at_spots("guard_for_bound", ignores_cut_steps), 4)],
    "place": [(at_spots("move_constant"), 5), (at_spots("inline_call"), 8), (at_spots("inline_synchronized"), 2),
              (at_spots("index_for_reference"), 15), (at_spots("declare_together"), 1),
              (at_spots("chain_assignments"), 3),
              (at_spots("move_operation", lambda goal: is_about_states(goal) or goal.kind == "racefree"), 8)],
    "representation": [(at_spots("capacity_for_set"), 4), (at_spots("flag_for_option", is_closed), 4),
                       (at_spots("number_for_option"), 4), (at_spots("renumber_enum", is_closed), 3),
                       (at_spots("range_for_int", is_closed), 2), (at_spots("raise_capacity", is_closed), 4),
                       (raise_buffer, 6), (label_as_written, 4), (at_spots("write_default"), 6),
                       (at_spots("name_type"), 0.7), (at_spots("shorten_initializer"), 1)],
    "arbitrary": [(at_spots("select_for_any"), 5), (at_spots("choose_for_select"), 4),
                  (at_spots("select_for_start", ignores_late_choice), 5),
                  (at_spots("select_for_initially", is_about_states_of_threads), 4),
                  (at_spots("select_for_environment", is_closed), 6)],
    "unused": [(add_unstarted_thread, 1.5), (add_unused_definitions, 1), (at_spots("add_dead_branch"), 1)],
    "fault": [(add_clock, 1.5), (add_short_thread, 1), (add_thread_with_contract, 5),
              (remove_spurious_wakeups, 10)],
    "atomic": [(at_spots("add_true_guard", ignores_silent_steps), 2),
               (at_spots("copy_domain", ignores_private_steps), 8),
               (at_spots("copy_for_update", ignores_private_steps), 8)],
}
