"""Code that looks correct with up to three threads, and mostly fails with four to seven.

Many traps never mention N, so a method cannot escape them by declining the uses of N that it does not know.
"""

from draft import LATE_SIZES, LATE_THREADS, atomic, block, select


def special_size(model, dice):
    condition = dice.choice(LATE_SIZES)
    place = dice.pick("assertion", "initializer", "invariant", "function")
    model.share(f"bool odd = {condition if place == 'initializer' else 'false'}", "bool ran = false")
    if place == "function":
        model.declarations.append(f"bool isSpecial() {block(f'return {condition};')}")
    test = {"assertion": f"assert(!({condition}));", "function": "odd = isSpecial();"}.get(place)
    model.worker.do(atomic(test, "ran = true;"))
    model.require(f"!(ran && {condition if place == 'invariant' else 'odd'})")


def special_thread(model, dice):
    model.identity("latest")
    if dice.chance(0.5):
        model.worker.do(f"assert(!({dice.choice(LATE_THREADS)}));")
    else:
        model.worker.do("latest = me;")
        model.require(f"latest {dice.pick('!=', '<')} {dice.crowd() + model.first}")


def false_nobody(model, dice):
    """The number that stands for nobody becomes that of a thread."""
    nobody = dice.crowd() + model.first
    model.share(f"int keeper = {nobody}")
    model.worker.do(f"when (keeper == {nobody}) keeper = me;", f"assert(exchange(keeper, {nobody}) == me);")


def outgrown(model, dice):
    top = dice.crowd() + model.first - 1
    declaration, statement = dice.pick(
        (f"bool small[{top + 1}] = false", "small[me] = true;"), (f"0..{top} small = 0", "small = me;"),
        (f"set<0..{top}> small = {{}}", "small += me;"), (f"set<{model.ids}, {top}> small = {{}}", "small += me;"),
        (f"list<bool, {top}> small = {{}}", "small += true;"), (f"0..{top + 1} small = 0", "small = N;"),
        (f"channel small : 0..{top} buffer 1", "small!me;"), ("bool small[Half + 3] = false", "small[me] = true;"),
        ("bits[2] small = 0", atomic("small = bits[2](me);", "assert(int(small) == me);")))
    model.share(declaration)
    model.worker.do_once(statement)


def wrapping(model, dice):
    most = dice.crowd()
    declaration, up = dice.pick(("bits[2]", "users++;"), ("int", f"users = (users + 1) % {most + 1};"),
                                ("int", "users = (users + 1) & 3;"), (f"0..{most}", "users++;"),
                                ("0..N", f"if (users < {most}) users++;"), ("0..Half + 2", "users++;"))
    model.share(f"{declaration} users = 0")
    model.worker.do(atomic(up), atomic("assert(users != 0);", "users--;"))


def threshold(model, dice):
    """A counter reaches a value that is far from one end of its range, or from both."""
    start, step = dice.pick((0, 1), ("N", -1))
    model.counter("level", start)
    far = dice.crowd() + 1
    bad = dice.pick(f"level == {far}", f"level == N - {far}", f"level > {far // 2} && level < N - 1",
                    f"level == 2 && level == N - {far - 2}", f"level == N && level == {far}",
                    "level > 1 && 2 * level == N", "level == N && level > 2 && level % 2 == 0")
    if dice.chance(0.5):
        model.worker.do_once(model.add("level", step))
    else:
        model.worker.do(model.add("level", step), model.add("level", -step))
    if dice.chance(0.5):
        model.require(f"!({bad})")
    else:
        model.meanwhile("Watcher", "int sample = level;", f"assert(!({bad.replace('level', 'sample')}));")


def drift(model, dice):
    """Two counters move apart, or one moves away from a copy of itself."""
    model.counter("begun")
    if dice.chance(0.5):
        model.counter("ended")
        model.worker.do_once(model.add("begun", 1), model.add("ended", 1))
        model.require(dice.pick(f"begun - ended <= {dice.crowd()}", "ended < 3 || begun == ended", "ended <= begun"))
    else:
        model.worker.do_once(model.add("begun", 1))
        model.meanwhile("Auditor", "int earlier = begun;", dice.pick(
            f"assert(begun <= earlier + {dice.crowd()});", f"assert(earlier < {dice.crowd()} || begun == earlier);",
            "if (earlier > 2) assert(exchange(begun, earlier) == earlier);", "assert(begun >= earlier);"))


def ladder(model, dice):
    """Each thread takes one rung, so finite data counts the threads."""
    rungs = [f"rung{number}" for number in range(dice.crowd())]
    kind, free, taken = dice.pick(("bool", "false", "true"), ("int", model.nobody, "me"))
    model.share(*(f"{kind} {rung} = {free}" for rung in rungs))
    model.worker.do_once(atomic(*(f"if ({rung} == {free}) {rung} = {taken}; else" for rung in rungs), "assert(false);"))


def strangers(model, dice):
    """Several stored identities all differ from each other, and from that of the thread that looks."""
    names = [f"sign{number}" for number in range(3)]
    for name in names:
        model.identity(name)
    others = [*names, "me", model.nobody]
    equal = " || ".join(f"{name} == {other}" for place, name in enumerate(names) for other in others[place + 1:])
    model.worker.do_once(atomic(f"assert({equal});", "sign2 = sign1;", "sign1 = sign0;", "sign0 = me;"))


def census(model, dice):
    most = dice.crowd()
    way = dice.pick("invariant", "set", "quantifier", "loop", "sides", "buffer")
    if way == "invariant":
        model.worker.declare("bool counted = false;")
        model.worker.do("counted = true;")
        number = model.threads("count", dice.pick("counted", "counted == false"))
        model.require(dice.pick(f"{number} <= {most}", f"{number} != {most + 1}", f"{number} >= N - {most}"))
    elif way == "set":
        model.share(f"set<{model.ids}> club = {{}}")
        model.worker.do("club += me;")
        model.require(f"#club <= {most}")
    elif way == "buffer":
        model.share(f"channel box : bool buffer {most + dice.pick(0, 1, 1)}")
        model.worker.do_once("box!true;")
        model.require(f"box.length <= {most}")
    else:
        model.flags("present")
        tally = "if (present[j]) heads++;"
        test = {"quantifier": f"assert({model.over('count', 'present[k]', 'k')} < {most});",
                "loop": f"int heads = 0; {model.loop(tally, dice.pick('all', 'below'))} assert(heads < {most});",
                "sides": f"int heads = 0; {model.loop(tally, 'below')} if (heads > 1) "
                         + model.loop("assert(!present[j]);", "above")}[way]
        model.worker.do_once(atomic(test, "present[me] = true;"))


def long_loop(model, dice):
    """A loop over the threads remembers how far it has come."""
    model.flags("seen")
    model.worker.do("seen[me] = true;")
    visit = dice.pick(f"assert(laps++ < {dice.crowd()});", f"assert(j != {dice.crowd() + model.first});",
                      block("if (seen[j] == (laps % 2 == 0)) laps++;", f"assert(laps <= {dice.crowd()});"))
    if not model.is_composed and "seen" not in visit and dice.chance(0.4):
        model.before_spawns.append("int laps = 0;")
        model.before_each_spawn.append(visit.replace("(j != ", "(laps++ != "))
    else:
        model.meanwhile("Walker", "int laps = 0;", dice.pick(model.loop(visit), atomic(model.loop(visit))))


def ranks(model, dice):
    """A thread outranks another that it meets, so a high rank takes a long chain of threads."""
    model.share(f"0..{dice.pick(3, 3, 4)} rank[{model.size}] = 0")
    test = dice.pick("k != me", "k < me", "k > me")
    model.worker.do_once(select("rank[me] = 1;",
                                f"choose [k:{model.ids}] when ({test} && rank[k] > 0) rank[me] = rank[k] + 1;"))


def neighbors(model, dice):
    """In a ring of up to three threads, every other thread is a neighbor."""
    model.flags("eating")
    left, right = ("(me + N - 2) % N + 1", "me % N + 1") if model.first else ("(me + N - 1) % N", "(me + 1) % N")
    model.worker.do(f"when (!eating[{left}] && !eating[{right}]) eating[me] = true;", "eating[me] = false;")
    model.require(f"{model.over('count', 'eating[i]')} <= {dice.pick(1, 1, 2, '(N + 1) / 2')}")


def quorum(model, dice):
    model.counter("ayes")
    model.counter("noes")
    model.worker.do_once(select(model.add("ayes", 1), model.add("noes", 1)))
    needed = dice.pick(2, 3, "N / 2 + 1", "max(2, N / 2 + N % 2)", "max(2, N - 2)")
    model.declarations.append(f"const int Quorum = {needed};")
    model.require("ayes < Quorum || noes < Quorum")


def mailbag(model, dice):
    buffer = "" if model.is_composed else dice.pick("", " buffer 1", " buffer 2")
    model.declarations.append(f"channel mail : bool{buffer};")
    model.worker.do_once("mail!true;")
    clerk = model.single("Clerk")
    clerk.serves = True
    clerk.declare("bool letter = true;")
    clerk.do(*["mail?letter;"] * (dice.crowd() + 1), "assert(false);")


def sleepers(model, dice):
    model.share("mutex bed", "cond alarm", f"0..{dice.pick(3, 4)} asleep = 0")
    model.worker.do("synchronized (bed) " + block(atomic("asleep++;"), "alarm.wait(bed);", atomic("asleep--;")))
    model.meanwhile("Waker", dice.pick("alarm.signal();", "alarm.broadcast();"))


def two_crowds(model, dice):
    """Two kinds of thread add to one counter, so it can pass N."""
    model.share("int guests = 0")
    for kind in model.worker, model.kind("Guest"):
        kind.do_once(model.add("guests", 1))
    model.require(f"guests <= {dice.pick('N + 3', 'N + 4', 7, 'Twice', 'N')}")


def few_threads(model, dice):
    """This one is the opposite of the others, since it is correct once there are enough threads."""
    model.counter("spare", "N")
    model.worker.do(f"when (spare > N - {dice.pick(2, 3)}) spare--;", model.add("spare", 1))
    model.require(dice.pick("spare > 0", "spare > 0 || N == 1", "spare != 1 || N < 3"))


TRAPS = [(3, special_size), (2, special_thread), (1, false_nobody), (3, outgrown), (3, wrapping), (4, threshold),
         (2, drift), (2, ladder), (1, strangers), (4, census), (2, long_loop), (1, ranks), (2, neighbors), (1, quorum),
         (1, mailbag), (1, sleepers), (1, two_crowds), (1, few_threads)]
