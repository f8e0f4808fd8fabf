"""A model of components while it is being drawn, and its text."""

import random
import re

# Each of these is false at N = 1 to 3, and true at some size from 4 to 7.
LATE_SIZES = ["N == 4", "N == 5", "N == 7", "!(N != 6)", "N > 4", "N >= 6", "N - 1 == 4", "N % 4 == 0",
              "N % 2 == 1 && N > 3", "N % 2 == 0 && N != 2", "N / 2 == 3", "N * N > 20", "(N & 4) != 0", "Half == 2",
              "Last >= 5", "Twice == 10", "Large", "min(N, 5) == 5"]
LATE_THREADS = ["me == 4", "me == 5", "me > 4", "me / 2 == 2", "me + 1 == 6", "me == N - 1 && me > 3", "me == N - 5"]
DERIVED = {"Half": "const int Half = N / 2;", "Last": "const int Last = N - 1;", "Twice": "const int Twice = 2 * N;",
           "Large": "const bool Large = N > 5;", "All": "const int All = N;"}


class Dice(random.Random):
    """Draws the choices of one model. With the flaw `plain` or `late`, one of them may be a mistake."""

    flaw = None

    def chance(self, probability):
        return self.random() < probability

    def pick(self, *options):
        return self.choice(options)

    def weighted(self, options):
        """Draws from pairs of a weight and an option."""
        weights, values = zip(*options)
        return self.choices(values, weights)[0]

    def errs(self, flaw):
        if self.flaw != flaw or self.chance(0.4):
            return False
        self.flaw = None
        return True

    def slip(self, right, *wrong):
        return self.choice(wrong) if self.errs("plain") else right

    def crowd(self):
        """Draws a number of threads that is first exceeded at a size from 4 to 7."""
        return self.pick(3, 3, 4, 4, 5, 6)


def block(*statements):
    return " ".join(["{", *filter(None, statements), "}"])


def atomic(*statements):
    return "atomic " + block(*statements)


def select(*branches):
    return "select " + block(" or ".join(branches))


def mentions(word, *texts):
    return any(re.search(rf"\b{word}\b", text) for text in texts)


def component(head, lines):
    return "\n".join([f"component {head} {{", *("  " + line for line in lines if line), "}"])


class Thread:
    """The code of one kind of thread. It gets an identity if it mentions `me`."""

    def __init__(self, name, repeats):
        self.name, self.repeats = name, repeats
        self.prefix = name[0].lower()
        self.variables, self.body = [], []
        self.serves = False  # In a composition, a server offers its channels under the prefixes of the workers.

    def declare(self, *variables):
        self.variables += variables

    def do(self, *statements):
        self.body += filter(None, statements)

    def do_once(self, *statements):
        self.repeats = False
        self.do(*statements)

    def has_identity(self):
        return mentions("me", *self.variables, *self.body)

    def text(self, identity_type):
        body = ["while (true) {", *("  " + line for line in self.body), "}"] if self.repeats else self.body
        return component(self.name + (f"({identity_type} me)" if self.has_identity() else ""), self.variables + body)


class Draft:
    """The `kinds` come N times each, and the `singles` once. Main spawns them, unless the model `is_composed`."""

    def __init__(self, dice, is_composed):
        self.dice, self.is_composed = dice, is_composed
        self.first = int(dice.chance(0.5 if is_composed else 0.2))
        self.last, self.size = ("N", "N + 1") if self.first else ("N-1", "N")
        self.ids = dice.weighted([(4, f"{self.first}..{self.last}"), (1, "Id")])
        self.nobody = dice.pick(-1, self.first - 1)
        self.declarations, self.invariants, self.kinds, self.singles = [], [], [], []
        self.before_spawns, self.before_each_spawn, self.after_spawns, self.after_join = [], [], [], []
        self.worker = self.kind("Worker")

    def kind(self, name):
        self.kinds.append(Thread(name, self.dice.chance(0.6)))
        return self.kinds[-1]

    def single(self, name, repeats=False):
        self.singles.append(Thread(name, repeats))
        return self.singles[-1]

    def meanwhile(self, name, *statements):
        """Gives the statements to a single thread, or to Main after its spawns."""
        if self.is_composed or self.dice.chance(0.3):
            self.single(name).do(*statements)
        else:
            self.after_spawns += statements

    def share(self, *declarations):
        self.declarations += [f"shared {declaration};" for declaration in declarations]

    def counter(self, name, initial=0):
        self.share(f"{self.dice.pick('int', 'int', '0..N')} {name} = {initial}")

    def identity(self, name):
        self.share(f"{self.dice.pick('int', 'int', f'{self.nobody}..{self.last}')} {name} = {self.nobody}")

    def flags(self, name):
        self.share(f"bool {name}[{self.size}] = false")

    def require(self, *conditions):
        self.invariants += conditions

    def local(self, variable, index="i", kind=None):
        """Names a variable of the thread with the given identity, for an invariant."""
        kind = kind or self.worker
        if self.is_composed:
            return f"{kind.prefix}[{index}].{variable}"
        return f"{kind.name}[{index}{' - 1' * self.first}].{variable}"

    def over(self, quantifier, condition, index="i"):
        return f"{quantifier} [{index}:{self.ids}] ({condition})"

    def threads(self, quantifier, condition, kind=None):
        """Quantifies over threads, with a condition that begins with one of their variables."""
        if self.first and not self.is_composed:
            return f"{quantifier} [i:0..N-1] ({(kind or self.worker).name}[i].{condition})"
        return self.over(quantifier, self.local(condition, kind=kind))

    def loop(self, statement, span="all", index="j"):
        """Visits `all` threads, those `below` or `above` this one, or all but the first or the last."""
        low = {"above": "me + 1", "not first": self.first + 1}.get(span, self.first)
        less = "<=" if self.first else "<"
        high, test = {"below": ("me - 1", "< me"),
                      "not last": (f"N-{2 - self.first}", f"{less} N - 1")}.get(span, (self.last, f"{less} N"))
        heads = [(6, f"for (int {index} = {low}; {index} {test}; {index}++)")]
        if not span.startswith("not"):  # A constant range must not be empty.
            heads.append((4, f"for [{index}:{self.ids if span == 'all' else f'{low}..{high}'}]"))
        if index == "j":  # Threads are spawned in ascending order, which gives them their names.
            heads.append((1, f"for (int j = {high}; j >= {low}; j--)"))
        return f"{self.dice.weighted(heads)} {statement}"

    def sweep(self, statement):
        """Visits all threads, unless it slips."""
        return self.loop(statement, self.dice.slip("all", "not first", "not last"))

    def wait(self, condition):
        return self.dice.pick(f"assume({condition});", f"assume({condition});", f"while (!({condition})) ;")

    def add(self, counter, amount):
        """Changes a counter in one step, unless it slips."""
        plain = self.dice.pick(f"{counter}{'++' if amount > 0 else '--'};", f"{counter} += {amount};",
                               f"{counter} = {counter} {'+' if amount > 0 else '-'} 1;")
        return self.dice.slip(self.dice.pick(f"fetchAdd({counter}, {amount});", atomic(plain)), plain)

    def risk(self, right, *wrong):
        """Returns a statement of a worker. With a late flaw, it is a wrong one only at some sizes or identities."""
        if self.dice.errs("late"):
            condition = self.dice.choice(LATE_SIZES + LATE_THREADS)
            return f"if ({condition}) {block(self.dice.choice(wrong))} else {block(right)}"
        return self.dice.slip(right, *wrong)

    def main(self):
        spawns = [f"spawn {kind.name}{'(i)' * kind.has_identity()};" for kind in self.kinds]
        groups = [spawns] if self.dice.chance(0.5) else [[spawn] for spawn in spawns]
        groups[0] = self.before_each_spawn + groups[0]
        starts = [self.loop(block(*group) if group[1:] else group[0], index="i") for group in groups]
        for single in self.singles:
            starts.insert(self.dice.pick(0, len(starts)), f"spawn {single.name};")
        ending = ["joinAll();", *self.after_join] if self.after_join else []
        return component("Main", self.before_spawns + starts + self.after_spawns + ending)

    def composition(self):
        parts = [f"{kind.prefix}[i:{self.ids}]:{kind.name}(i)" if kind.has_identity()
                 else f"{kind.prefix}[{self.ids}]:{kind.name}" for kind in self.kinds]
        parts += [f"w[{self.ids}]::" * single.serves + single.name for single in self.singles]
        return f"||S = ({' || '.join(parts)})."

    def text(self):
        system, definition = ("S", self.composition()) if self.is_composed else ("Main", self.main())
        identity_type = self.dice.pick("int", "int", "int", self.ids)
        lines = [*self.declarations, *(thread.text(identity_type) for thread in self.kinds + self.singles), definition]
        lines += [f"invariant Good{number} = {condition};" for number, condition in enumerate(self.invariants)]
        lines += [f"check errorfree {system};"]
        lines += [f"check {system} satisfies Good{number};" for number in range(len(self.invariants))]
        derived = DERIVED | {"Id": f"range Id = {self.first}..{self.last}"}
        constants = [text for name, text in derived.items() if mentions(name, *lines)]
        return "\n".join(["const int N = 3;", *constants, *lines, ""])
