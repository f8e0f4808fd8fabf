"""Models of FSP processes. Each function returns its definitions, with a property GOOD, and the parts of the system."""


def at_most(ids, limit):
    return (f"property GOOD = IN[0],\nIN[n:0..{limit}] = (when (n < {limit}) w[{ids}].enter -> IN[n+1]"
            f" | when (n > 0) w[{ids}].leave -> IN[n-1]).")


def exclusion(dice, ids):
    return dice.pick(f"property GOOD = (w[i:{ids}].enter -> w[i].leave -> GOOD).", at_most(ids, 1))


def user(dice):
    steps = dice.slip("get -> enter -> leave -> put", "get -> enter -> put -> leave", "enter -> get -> leave -> put")
    return f"Worker = ({steps} -> {dice.pick('Worker', 'Worker', 'END')}{dice.pick('', ' | rest -> Worker')})."


def lock(dice, ids):
    leak = f" | when ({dice.pick('N == 5', 'N > 5', 'N % 4 == 0')}) get -> LOCK" if dice.errs("late") else ""
    definition, part = f"LOCK = (get -> put -> LOCK{leak}).", f"w[{ids}]::LOCK"
    if not leak and dice.chance(0.3):
        definition, part = f"LOCK = (w[i:{ids}].get -> w[i].put -> LOCK).", "LOCK"
    return [user(dice), definition, exclusion(dice, ids)], [f"w[{ids}]:Worker", part]


def semaphore(dice, ids):
    limit = dice.pick(1, 2, 3, 3, 4, 5)
    places = dice.pick(limit, limit, limit, limit + 1, "N", "(N+1)/2")
    pool = (f"POOL = FREE[{places}],\n"
            f"FREE[n:0..{places}] = (when (n > 0) get -> FREE[n-1] | put -> FREE[n+1]).")
    return [user(dice), pool, at_most(ids, limit)], [f"w[{ids}]:Worker", f"w[{ids}]::POOL"]


def numbered(dice, ids):
    """A worker with a parameter may pass the lock by."""
    cheats = dice.pick("I < 0", "I > N", "I == 4", "I == 6", "I == N-5")
    worker = f"Worker(I=0) = (get -> enter -> leave -> put -> Worker | when ({cheats}) enter -> leave -> Worker)."
    copies = dice.pick(f"w[i:{ids}]:Worker(i)", f"forall [i:{ids}] w[i]:Worker(i)")
    return [worker, "LOCK = (get -> put -> LOCK).", exclusion(dice, ids)], [copies, f"w[{ids}]::LOCK"]


def lockstep(dice, ids):
    """All workers take part in one action."""
    worker = f"Worker = ({dice.slip('enter -> leave -> tick', 'enter -> tick -> leave')} -> Worker)."
    good = dice.pick(at_most(ids, dice.pick("N", dice.crowd())),
                     f"property GOOD = ({{tick, w[{ids}].leave}} -> GOOD | w[{ids}].enter -> BUSY),\n"
                     f"BUSY = (w[{ids}].enter -> BUSY | w[{ids}].leave -> GOOD).")
    return [worker, good], [f"(w[{ids}]:Worker) / {{tick/w[{ids}].tick}}"]


def arbitrary(dice, ids):
    """The workers do a word once, and a random automaton restrains them."""
    word = ["a", *dice.choices("abc", k=dice.randint(0, 2))]
    dice.shuffle(word)
    actions, size = sorted(set(word)), dice.randint(2, 4)
    states = [f"Q{state} = (" + " | ".join(f"{action} -> Q{dice.randrange(size)}" for action in
                                           dice.sample(actions, dice.randint(1, len(actions)))) + ")"
              for state in range(size)]
    good = f"property GOOD = ({f'w[{ids}].a -> ' * dice.crowd()}STOP)."
    return ([f"Worker = ({' -> '.join(word)} -> END).", ",\n".join(["RULE = Q0", *states]) + ".", good],
            [f"w[{ids}]:Worker", f"w[{ids}]::RULE"])


def process_model(dice):
    family = dice.weighted([(4, lock), (3, semaphore), (2, numbered), (1, lockstep), (2, arbitrary)])
    definitions, parts = family(dice, dice.pick("1..N", "1..N", "0..N-1"))
    goals = ["check errorfree S;"]
    if dice.chance(0.3):
        parts.append("GOOD")
    else:
        goals.append("check S satisfies GOOD;")
    return "\n".join([f"// This model is made of processes: {family.__name__}.", "const N = 3", *definitions,
                      f"||S = ({' || '.join(parts)}).", *goals, ""])
