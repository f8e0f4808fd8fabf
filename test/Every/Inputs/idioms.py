"""Idioms that are correct for every N unless they slip. Each has its own names, so that a model can have several."""

from draft import atomic, block, select


def lock_statements(model, dice):
    """Declares a lock, and returns the statements that take and release it."""
    kind = dice.pick("mutex", "flag", "owner", "semaphore", "array", "set", "buffer")
    if kind == "mutex":
        model.share("mutex m")
        return model.risk("m.lock();", "m.lock(); m.unlock();"), "m.unlock();"
    if kind == "flag":
        model.share("bool held = false")
        take = dice.pick("while (exchange(held, true)) ;", model.wait("cas(held, false, true)"),
                         "when (!held) held = true;")
        return model.risk(take, "assume(!held); held = true;"), "held = false;"
    if kind == "owner":
        model.identity("owner")
        free = dice.slip(model.nobody, model.first)
        take = dice.pick(model.wait(f"cas(owner, {model.nobody}, me)"), f"when (owner == {model.nobody}) owner = me;")
        return (model.risk(take, f"when (owner <= {model.first}) owner = me;", "when (owner != me) owner = me;"),
                f"assert(exchange(owner, {free}) == me);")
    if kind == "semaphore":
        model.share(f"int gate = {dice.slip(1, 2, 'N', '1 + N / 4', '2 - N % 2')}")
        return model.risk("when (gate > 0) gate--;", "when (gate >= 0) gate--;"), "fetchAdd(gate, 1);"
    if kind == "array":
        model.flags("has")
        free = dice.pick(model.over("forall", "!has[k]", "k"), model.over("count", "has[k]", "k") + " == 0")
        return model.risk(f"when ({free}) has[me] = true;", f"assume({free}); has[me] = true;"), "has[me] = false;"
    if kind == "set":
        model.share(f"set<{model.ids}> holders = {{}}")
        take = f"when ({dice.pick('#holders == 0', 'holders == {}')}) holders += me;"
        return model.risk(take, "when (!(me in holders)) holders += me;"), "holders -= me;"
    model.share(f"channel slot : bool buffer {dice.slip(1, 2)}")
    model.worker.declare("bool token = true;")
    return "slot!true;", "slot?token;"


def require_alone(model, dice, flag):
    model.worker.declare(f"bool {flag} = false;")
    both = f"{model.local(flag)} && {model.local(flag, 'k')}"
    model.require(dice.pick(model.threads("count", flag) + dice.pick(" <= 1", " < 2"),
                            model.over("forall", model.over("forall", f"i == k || !({both})", "k")),
                            "!" + model.over("exists", model.over("exists", f"i < k && {both}", "k"))))


def critical_section(model, dice, name):
    """Returns statements that violate a goal if two threads run them at once."""
    if dice.chance(0.5):
        require_alone(model, dice, name)
        return f"{name} = true; {name} = false;"
    if dice.chance(0.5):
        model.identity(name)
        return f"{name} = me; assert(exchange({name}, {model.nobody}) == me);"
    model.counter(name)
    return f"{name}++; assert({name} == 1); {name}--;"


def lock(model, dice):
    take, release = lock_statements(model, dice)
    model.worker.do(take, critical_section(model, dice, "inside"), release)


def ordered_lock(model, dice):
    model.flags("wants")
    below = model.loop("assume(!wants[j]);", "below")
    above = model.loop("assume(!wants[j]);", dice.slip("above", "below"))
    model.worker.do(atomic(below, "wants[me] = true;"), model.risk(dice.pick(above, atomic(above)), ""),
                    critical_section(model, dice, "ahead"), "wants[me] = false;")


def ring(model, dice):
    model.share(f"int turn = {model.first}")
    successor = "me % N + 1" if model.first else dice.pick("(me + 1) % N", "me == N - 1 ? 0 : me + 1")
    model.worker.do(model.risk(model.wait("turn == me"), "assume(turn >= me);", "assume(turn % 4 == me % 4);"),
                    critical_section(model, dice, "serving"), f"turn = {successor};")


def semaphore(model, dice):
    places = dice.pick(1, 2, 2, 3, 4, "N", "N - 1", "Half")
    model.share(f"int permits = {places}")
    model.worker.declare("bool admitted = false;")
    enter = atomic("permits--;", "admitted = true;")
    model.worker.do(model.risk(f"when (permits > 0) {enter}", f"when (permits >= 0) {enter}",
                               f"assume(permits > 0); {enter}"), atomic("admitted = false;", "permits++;"))
    admitted = model.threads("count", "admitted")
    model.require(dice.pick(f"{admitted} <= {places}", f"permits >= 0 && permits <= {places}",
                            f"permits >= 0 && permits + {admitted} == {places}"))


def gauge(model, dice):
    start, step, full = dice.pick((0, 1, "N"), ("N", -1, 0))
    model.counter("load", start)
    leave = dice.pick(model.add("load", -step), f"assert(fetchAdd(load, {-step}) != {start});")
    model.worker.do(dice.pick(model.add("load", step), f"assert(fetchAdd(load, {step}) != {full});"),
                    model.risk(leave, f"load = {start};", f"fetchAdd(load, {-2 * step});"))
    model.require(f"load >= 0 && load <= {dice.slip(dice.pick('N', 'All'), 'N - 1', dice.crowd())}")
    if dice.errs("plain"):
        model.meanwhile("Resetter", f"load = {start};")


def reference_count(model, dice):
    start, step, last = dice.pick(("N", -1, "1"), (0, 1, "N - 1"), (0, 1, "Last"))
    model.counter("refs", start)
    model.share("bool freed = false")
    last = dice.slip(last, 2, "N - 2", dice.crowd(), "N - 4")
    drop = f"if (fetchAdd(refs, {step}) == {last}) assert(!exchange(freed, true));"
    model.worker.do_once(dice.pick("assert(!freed);", ""), model.risk(drop, "freed = true;"))
    model.require(f"!freed || refs == {'N' if step > 0 else 0}")


def barrier(model, dice):
    start, step, full, nearly = dice.pick((0, 1, "N", "N - 1"), ("N", -1, 0, 1))
    model.counter("arrived", start)
    model.flags("here")
    test = f"arrived == {dice.slip(full, nearly, dice.crowd())}"
    model.worker.do_once(model.risk(atomic("here[me] = true;", f"arrived += {step};"), f"fetchAdd(arrived, {step});"))
    everybody = f"assert({model.over('forall', 'here[k]', 'k')});"
    if dice.chance(0.5):
        model.worker.do(f"when ({test}) {atomic(everybody)}")
    else:
        model.meanwhile("Host", model.wait(test), dice.pick(everybody, model.loop("assert(here[j]);")))


def rounds(model, dice):
    """The last thread to arrive resets the counter and begins the next round."""
    model.counter("waiting")
    model.share("bool phase = false")
    model.worker.declare("bool mine = false;")
    reset = block(f"waiting = {dice.slip(0, 1)};", "phase = !phase;")
    arrive = atomic("mine = !mine;", "waiting++;", f"if (waiting == {dice.slip('N', 'N - 1', dice.crowd())}) {reset}")
    model.worker.do(model.risk(f"when (mine == phase) {arrive}", arrive))
    model.require(dice.pick(f"waiting > 0 || {model.threads('forall', 'mine == phase')}", "waiting < N",
                            f"waiting == {model.threads('count', 'mine != phase')}"))


def local_copy(model, dice):
    model.counter("hits")
    model.share("mutex guard")
    model.worker.declare("int copy = 0;")
    store = atomic(f"hits = copy + {dice.slip(1, 2)};", f"assert(copy < {dice.slip('N', dice.crowd())});", "copy = 0;")
    model.worker.do_once(model.risk(f"synchronized (guard) {block('copy = hits;', store)}", f"copy = hits; {store}"))
    model.require("hits <= N")
    if not model.is_composed and dice.chance(0.5):
        model.after_join.append(f"assert(hits {dice.pick('== N', '> 0')});")


def election(model, dice):
    model.identity("leader")
    require_alone(model, dice, "won")
    claim = dice.pick(f"won = cas(leader, {model.nobody}, me);", f"won = exchange(leader, me) == {model.nobody};")
    model.worker.do_once(model.risk(claim, f"if (leader == {model.nobody}) {block('leader = me; won = true;')}",
                                    "won = exchange(leader, me) != me;"))
    if "cas" in claim:
        model.require(model.over("forall", f"!{model.local('won')} || leader == i"))


def monitor(model, dice):
    places = dice.pick(1, 1, 2, 3)
    model.share("mutex door", "cond changed", "int items = 0")
    wake = dice.pick("changed.signal();", "changed.broadcast();")
    sleep = f"(items >= {places}) changed.wait(door);"
    put = block(model.risk("while " + sleep, "if " + sleep), atomic("items++;"))
    model.worker.do(f"synchronized (door) {put}")
    take = f"synchronized (door) {block(dice.pick('items = 0;', 'if (items > 0) items--;'), wake)}"
    model.single("Taker", dice.chance(0.7)).do(take)
    model.require(f"items >= 0 && items <= {places}")


def cache(model, dice):
    model.share(f"0..2 line[{model.size}] = 0")
    read = atomic(model.sweep("if (line[j] == 2) line[j] = 1;"), "line[me] = 1;")
    write = atomic(model.loop("line[j] = 0;", dice.slip("all", "below", "above")), "line[me] = 2;")
    model.worker.do(select(read, model.risk(write, "line[me] = 2;")))
    model.require(model.over("forall", model.over("forall", "i == k || line[i] != 2 || line[k] == 0", "k")))


def shutdown(model, dice):
    model.flags("busy")
    model.share("bool closing = false, closed = false")
    model.worker.do(model.risk("when (!closing) busy[me] = true;", "assume(!closing); busy[me] = true;"),
                    atomic("assert(!closed);", "busy[me] = false;"))
    drain = model.sweep(model.wait("!busy[j]"))
    model.meanwhile("Closer", *dice.slip(("closing = true;", drain), (drain, "closing = true;")), "closed = true;")


def arbiter(model, dice):
    model.share(f"set<{model.ids}> asking = {{}}")
    model.identity("granted")
    model.worker.do("asking += me;", model.risk(model.wait("granted == me"), f"assume(granted != {model.nobody});"),
                    atomic("assert(granted == me);", "asking -= me;", f"granted = {model.nobody};"))
    choice = dice.slip(dice.pick("k:asking", f"k:{model.ids} if k in asking"), f"k:{model.ids}")
    model.single("Arbiter", True).do(f"choose [{choice}] when (granted == {model.nobody}) granted = k;")
    model.require(f"granted == {model.nobody} || granted in asking")


def requests(model, dice):
    buffer = dice.pick("", "", " buffer 1", " buffer 2")
    is_shared = bool(buffer) and (model.is_composed or dice.chance(0.5))
    model.declarations.append(f"{'shared ' * is_shared}channel ask : {dice.pick('int', model.ids)}{buffer};")
    model.flags("pending")
    send = f"ask!{dice.slip('me', model.first)};"
    model.worker.do(model.risk(f"when (!pending[me]) {atomic('pending[me] = true;', send)}",
                               f"{send} pending[me] = true;"))
    server = model.single("Server", True)
    server.serves = not is_shared
    server.declare("int client = -1;")
    server.do("ask?client;", atomic("assert(pending[client]);", "pending[client] = false;", "client = -1;"))


def baton(model, dice):
    model.declarations.append("channel lend, back : bool;")
    model.worker.declare("bool loan = true;")
    section = critical_section(model, dice, "borrowing")
    model.worker.do("lend?loan;", model.risk(f"{section} back!true;", f"back!true; {section}"))
    lender = model.single("Lender", True)
    lender.serves = True
    lender.declare("bool returned = true;")
    lender.do("lend!true;", dice.slip("", "lend!true;"), "back?returned;")


def setup(model, dice):
    model.flags("ready")
    model.worker.do(model.risk("assert(ready[me]);", f"assert(!ready[{model.first}]);"))
    if dice.chance(0.5):
        model.before_each_spawn.append(dice.slip("ready[i] = true;", f"ready[i] = i != {dice.crowd()};"))
    else:
        dice.slip(model.before_spawns, model.after_spawns).append(model.sweep("ready[j] = true;"))


def fork_and_join(model, dice):
    if dice.chance(0.5):
        model.counter("total")
        work, test = model.add("total", 1), f"assert(total {dice.slip(dice.pick('== N', '> 0'), '!= 5', '> 1')});"
    else:
        model.flags("done")
        work, test = "done[me] = true;", model.loop("assert(done[j]);")
    model.worker.do_once(model.risk(work, "assert(true);"))
    dice.slip(model.after_join, model.after_spawns).append(test)


def wait_group(model, dice):
    model.counter("tasks")
    model.share("bool over = false")
    if dice.chance(0.6):
        model.before_each_spawn.append(model.add("tasks", 1))
    else:
        model.before_spawns.append(f"tasks = {dice.slip('N', 'N - 1', 'min(N, 4)')};")
    model.worker.do_once(model.risk(atomic("assert(!over);", "tasks--;"), "fetchAdd(tasks, -1); assert(!over);"))
    model.after_spawns += [model.wait(dice.slip("tasks == 0", "tasks <= 1", "tasks % 4 == 0")), "over = true;"]


def readers_and_writers(model, dice):
    model.counter("readers")
    model.share("bool writing = false")
    model.worker.do(model.risk("when (!writing) readers++;", "assume(!writing); fetchAdd(readers, 1);"),
                    atomic("assert(!writing);", "readers--;"))
    writer = model.kind("Editor") if dice.chance(0.5) else model.single("Editor", True)
    empty = dice.slip("readers == 0", "readers <= 1", "readers % 4 == 0", "readers != N")
    writer.do(f"when ({empty} && !writing) writing = true;", "writing = false;")


def partners(model, dice):
    """Two kinds of thread have the same identities, and meet in pairs."""
    model.identity("offer")
    model.worker.do(f"when (offer == {model.nobody}) offer = me;")
    partner = model.kind("Partner")
    partner.declare("bool matched = false;")
    partner.do(f"when ({dice.slip('offer == me', 'offer >= me', 'offer == me % 4')}) matched = true;",
               atomic("matched = false;", f"offer = {model.nobody};"))
    model.require(model.threads("count", "matched", partner) + " <= 1")


ANYWHERE = [(5, lock), (1, ordered_lock), (1, ring), (2, semaphore), (2, gauge), (2, reference_count), (2, barrier),
            (1, rounds), (1, local_copy), (2, election), (2, monitor), (1, cache), (2, shutdown), (1, arbiter),
            (2, requests), (1, baton), (2, readers_and_writers), (1, partners)]
WITH_MAIN = [(2, setup), (2, fork_and_join), (2, wait_group)]
