"""Arbitrary statements and conditions over a few variables, for the cases that no idiom foresees."""

from draft import atomic, block, mentions, select

VARIABLES = ["on", "stage", "n", "who", "former", "mark", "group"]

# Each of the first functions declares a variable, and returns statements that change it and conditions that read it.


def flag(model, dice):
    model.share("bool on = false")
    return ["on = true;", "on = false;", "on = !on;", "own = exchange(on, true);"], ["on", "!on"]


def stage(model, dice):
    model.share("0..4 stage = 0")
    return (["stage = (stage + 1) % 5;", "stage = min(stage + 1, 4);", "stage = 0;", "own = cas(stage, 1, 2);"],
            [f"stage {dice.pick('==', '==', '>=', '!=')} {value}" for value in range(5)])


def counter(model, dice):
    start, step = dice.pick((0, 1), ("N", -1))
    model.counter("n", start)
    model.worker.repeats = False  # The counter would otherwise grow without bound.
    changes = [model.add("n", step), model.add("n", step), f"n += {step};", f"n = {dice.pick(0, 1, 'N')};",
               f"if (n != {start}) fetchAdd(n, {-step});", f"own = fetchAdd(n, {step}) == {dice.pick(1, 3, 'N - 1')};"]
    values = [0, 1, 2, dice.crowd(), "N", "N - 1", "N - 3"]
    return changes, [f"n {dice.pick('==', '==', '<', '>', '!=')} {value}" for value in values]


def identities(model, dice):
    model.identity("who")
    model.identity("former")
    return (["who = me;", f"who = {model.nobody};", atomic("former = who;", "who = me;"),
             f"own = cas(who, {model.nobody}, me);", atomic("who = max(who, me);")],
            ["who == me", "who != me", "who < me", "former == me", f"who == {model.nobody}", "who == former",
             f"former != {model.nobody}", "former > who", f"who == {dice.pick(model.first, model.last)}"])


def array(model, dice):
    model.flags("mark")
    spread = model.loop(f"mark[j] = {dice.pick('true', 'false', '!mark[j]')};", dice.pick("all", "below", "above"))
    return (["mark[me] = true;", "mark[me] = true;", "mark[me] = false;", atomic(spread),
             f"choose [c:{model.ids}] when (c != me) mark[c] = true;"],
            ["mark[me]", "!mark[me]", f"mark[{dice.pick(model.first, model.last)}]",
             model.over("forall", "mark[k]", "k"), model.over("forall", "!mark[k]", "k"),
             model.over("exists", f"k {dice.pick('!=', '<', '>')} me && mark[k]", "k"),
             f"{model.over('count', 'mark[k]', 'k')} == {dice.pick(1, 2, 4, 'N - 1')}"])


def members(model, dice):
    model.share(f"set<{model.ids}> group = {{}}")
    return (["group += me;", "group += me;", "group -= me;", "group = {};", "group = {me};"],
            ["me in group", "!(me in group)", "group == {}", "group == {me}", "#group == N", "#group > 3"])


def statement(dice, changes, conditions):
    change, other, condition = dice.choice(changes), dice.choice(changes), dice.choice(conditions)
    return dice.weighted([(3, change), (3, f"when ({condition}) {atomic(change)}"), (1, atomic(change, other)),
                          (1, f"if ({condition}) {block(change)}"), (1, select(change, other)),
                          (2, atomic(f"if ({condition}) {block(change)} else {block(other)}")),
                          (2, atomic(f"own = {condition};", change))])


def impersonal(texts):
    return [text for text in texts if not mentions("(me|own)", text)]


def free_code(model, dice):
    changes, conditions = [], ["own"]
    for variable in dice.sample([flag, stage, counter, identities, array, members], dice.pick(1, 1, 2)):
        its_changes, its_conditions = variable(model, dice)
        changes += its_changes
        conditions += its_conditions
    model.worker.declare("bool own = false;")
    model.worker.do(*(statement(dice, changes, conditions) for _ in range(dice.pick(1, 1, 2))))
    public = impersonal(conditions)
    if impersonal(changes) and dice.chance(0.3):
        model.meanwhile("Meddler", f"when ({dice.choice(public)}) {atomic(dice.choice(impersonal(changes)))}")
    if dice.chance(0.25):
        model.worker.do(atomic(f"assert(!({' && '.join(dice.sample(conditions, 3))}));"))
    if not (model.is_composed or model.worker.repeats) and dice.chance(0.2):
        model.after_join.append(f"assert(!({dice.choice(public)}));")
    # An invariant must not read a variable that no thread uses.
    unused = [name for name in VARIABLES if not mentions(name, *model.worker.body)]
    public = [condition for condition in public if not any(mentions(name, condition) for name in unused)]
    public += [model.threads("exists", "own"), model.threads("forall", "own"),
               f"{model.threads('count', 'own')} > {dice.pick(1, 2, 3)}"]
    model.require(*(f"!({' && '.join(dice.sample(public, 2))})" for _ in range(dice.randint(1, 3))))
