"""Random models in which one thread evaluates a quantifier in steps, while another changes what it reads.

No container ever has more than three members, and all of these are valid indices. With so little room, a quantifier is
translated into copies. The transformation `raise_capacity` gives the containers so much that it becomes a loop.
"""

from model import Goal, Model, System, braces
from spots import OMIT

KEYS = range(4)
SHARED_CONTAINERS = ["queue", "few", "keys"]

# The first only computes, and does not always read. The others have a step or an effect of their own.
FUNCTIONS = ["bool isUp(int x) { if (x == 1) return false; return up[x]; }",
             "int ticking(int x) { if (x == 0) tick; return weight[x]; }",
             "bool taken(int x) { bool was = up[x]; up[x] = false; return was; }"]


class QuantifierWriter:
    """Writes quantifiers. In their parts, `index` is the name of the variable."""

    def __init__(self, model, dice):
        self.model, self.dice = model, dice
        self.may_act, self.may_fail = dice.chance(0.2), dice.chance(0.15)

    def key(self, index):
        return self.dice.weighted([(10, index), (1, f"3 - {index}"), (1, "me")])

    def own_test(self, index):
        """A round that this decides has no access, and so belongs to the step of another."""
        return f"{index} {self.dice.choice(['==', '!=', '<', '>'])} {self.dice.choice(['me', '1'])}"

    def test(self, index, depth=2):
        dice, key, sign, may_nest = self.dice, self.key(index), self.dice.choice(["&&", "||"]), depth > 0
        return dice.weighted([
            (6, lambda: f"{dice.choice(['', '!'])}up[{key}]"),
            (1, lambda: f"isUp({key})"),
            (1, lambda: f"({key} in {dice.choice(SHARED_CONTAINERS)})"),
            (4 * self.may_act, lambda: f"taken({key})"),
            (3 * may_nest, lambda: f"({self.number(index, depth - 1)} {dice.choice(['==', '!=', '<'])} 1)"),
            (5 * may_nest, lambda: f"({self.own_test(index)} {sign} {self.test(index, depth - 1)})"),
            (2 * may_nest, lambda: f"({self.test(index, depth - 1)} {dice.choice(['&&', '||', '!='])} up[{key}])"),
        ])()

    def number(self, index, depth=2):
        key, may_nest = self.key(index), depth > 0
        return self.dice.weighted([
            (6, lambda: f"weight[{key}]"),
            (4 * self.may_act, lambda: f"{self.dice.choice(['ticking', 'fetch'])}({key})"),
            (4 * self.may_fail, lambda: f"({key} == 0 ? weight[0] : 2 / ({index} - me))"),
            (4 * self.may_fail, lambda: f"(2 / weight[{key}])"),
            (3 * may_nest, lambda: f"({self.own_test(index)} ? {key} : {self.number(index, depth - 1)})"),
            (2 * may_nest, lambda: f"({self.test(index, depth - 1)} ? {key} : 1)"),
            (1 * may_nest, lambda: f"(weight[{key}] + {self.number(index, depth - 1)})"),
        ])()

    def domain(self):
        """Draws only among the domains for which this quantifier can become a loop."""
        one = self.dice.choice(["queue", "ownList"])
        return self.dice.weighted([
            (8, one),
            (3, self.dice.choice(["few", "few - {me}", f"{one}[1..#{one} - 1]"])),
            (2 * (not self.may_act), f"{self.dice.choice(['0', 'me'])}..#{one} - 1"),
            (3 * (not self.may_act), self.dice.choice(["keys", "ownKeys", "keys | ownKeys"])),
        ])

    def quantifier(self, word, index, condition, body):
        """The condition is the filter, and may be empty."""
        text = f"{word} [{index}:{self.domain()}{f' if {condition}' * bool(condition)}]" + f" ({body})" * bool(body)
        has_default = word in ("min", "max", "first") and not (self.may_fail and self.dice.chance(0.5))
        return f"{'#' * (word == 'set')}({text}{' else 4' * has_default})"

    def one_of(self, words):
        dice, word, index = self.dice, self.dice.choice(words), self.model.name("index")
        if word == "first":
            return self.quantifier(word, index, self.test(index), "")
        has_test = word in ("forall", "exists", "count")
        condition = dice.weighted([(7, ""), (2, self.own_test(index)), (1, self.test(index, 0))])
        return self.quantifier(word, index, condition, self.test(index) if has_test else self.number(index))

    def aggregate(self):
        return self.one_of(["count", "count", "sum", "sum", "min", "max", "set"] + ["first"] * (not self.may_act))

    def condition(self):
        if self.dice.chance(0.7):
            return self.one_of(["forall", "exists"])
        return f"{self.aggregate()} == {self.dice.randint(1, 2)}"

    def nested(self):
        """It stands in no loop, because the copies for two sets could otherwise take a minute."""
        dice, outer, inner = self.dice, self.model.name("index"), self.model.name("index")
        first, second = dice.choices(["keys", "ownKeys", "queue", "ownList", "few", "0..#queue - 1"], k=2)
        body = f"{inner} {dice.choice(['==', '<'])} {outer} {dice.choice(['&&', '||'])} up[{inner}]"
        whole = f"[{outer}:{first}] ({dice.choice(['forall', 'exists'])} [{inner}:{second}] ({body}))"
        counts = f"sum [{outer}:{first}] (count [{inner}:{second}] ({body}))"
        return dice.choice([counts, f"count {whole}", f"(forall {whole}) ? 1 : 0", f"(exists {whole}) ? 1 : 0"])

    def statement(self):
        """Returns a statement that leaves in `result` what a quantifier has found."""
        form = self.dice.weighted([
            (10, "result = $number;"),
            (2, f"result = {self.nested()};"),
            (4, "if ($condition) result = 1;"),
            (1, "while ($condition) result = 1;"),
            (1, "assert($condition);"),
            (2, "assume($condition);"),
            (1, "select { if ($condition) result = 1; or when (up[0]) result = 2; }"),
            (1, "select { assume($condition); or when (up[0]) result = 2; }"),
            (1, "for [round:0..1] { result = $number; tick; }"),
        ])
        self.may_act &= "assume" not in form  # One that starts over needs copies.
        return form.replace("$number", self.aggregate()).replace("$condition", self.condition())


def members(dice, may_repeat=False):
    count = dice.weighted([(1, 0), (1, 1), (4, 2), (14, 3)])
    return braces(map(str, dice.choices(KEYS, k=count) if may_repeat else dice.sample(KEYS, count)))


def changes(model, dice):
    """Returns the steps of the second thread. Most change several places, so that a reader can see half of one."""
    def write(key):
        return f"up[{key}] = !up[{key}]; weight[{key}] = (weight[{key}] + {dice.randint(1, 2)}) % 3;"

    steps = [f"atomic {{ {' '.join(map(write, dice.some(KEYS, 1, 4)))} }}" for _ in range(dice.randint(1, 3))]
    steps += [dice.choice([f"{name} = {members(dice)};", f"{name} -= {dice.choice(KEYS)};"])
              for name in dice.some(SHARED_CONTAINERS, 0, 2)]
    dice.shuffle(steps)
    return " ".join(model.spot(OMIT)(step, "") for step in steps)


def quantifier_model(dice):
    model = Model()
    model.is_certified = True
    either = model.spot("raise_capacity")
    room = dice.choice([9, 12])
    list_type, set_type = f"list<0..3, {either(3, room)}>", f"set<0..{either(3, room)}>"

    model.define(f"shared {list_type} queue = {members(dice, may_repeat=True)};")
    model.define(f"shared set<0..99, {either(3, room)}> few = {members(dice)};")
    model.define(f"shared {set_type} keys = {members(dice)};")
    model.define(f"shared bool up[4] = {braces(dice.choices(['false', 'true'], k=4))};")
    model.define(f"shared 0..2 weight[4] = {braces(dice.choices('012', k=4))};")
    for function in FUNCTIONS:
        model.define(function)
    model.define("component Store { operation 0..2 fetch(0..99 x) { return weight[x]; } }")
    model.define(f"component Changer {{ {changes(model, dice)} }}")
    model.define(f"component Reader {{\n  0..3 me = {dice.choice(KEYS)}; int result = 0; bool isDone = false;\n"
                 f"  {list_type} ownList = {members(dice, may_repeat=True)}; {set_type} ownKeys = {members(dice)};\n"
                 f"  {QuantifierWriter(model, dice).statement()}\n  isDone = true;\n}}")
    model.define("||Whole = (Store || Changer || Reader).")

    system = System("Whole")
    model.goals = [Goal(kind, f"check {kind} $system", system) for kind in ("errorfree", "deadlockfree", "racefree")]
    model.goals += [Goal("condition", f"check $system reaches [Reader.isDone && Reader.result {value}]", system)
                    for value in ["== 0", "== 1", "== 2", "== 3", "== 4", "> 4"]]
    for goal in model.goals:
        goal.origin = goal.number = model.number()
    return model
