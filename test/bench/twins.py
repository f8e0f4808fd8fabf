#!/usr/bin/env python3
"""twins.py TENON [TWIN...]: the default check on two ways to say the same thing, at growing sizes.

Each pair has the same verdict by one of the laws in docs/contributing.md, so it should also cost about the same. The
script fails if one form takes more than twice as long as the other, plus a tenth of a second. It then compares the work
that each activity has counted in all these runs with its processor time. A TWIN may be the beginning of a name."""

import collections
import dataclasses
import json
import os
import pathlib
import re
import string
import sys
import tempfile

from timing import timed

FACTOR, GRACE, LIMIT = 2, 0.1, 20
UNDECIDED = 3
ACCOUNT = re.compile(r"\[work [\d.]+\] (.+): ([\d.]+) s taken, ([\d.]+) s counted, ([\d.]+) s at a stretch")


@dataclasses.dataclass
class Family:
    """A model with `$gaps`, what usually fills them, and for each twin what fills some of them instead."""

    text: str
    sizes: list[int]
    usual: dict[str, str]
    twins: dict[str, dict[str, str]]

    def model(self, size: int, changes: dict[str, str]) -> str:
        return f"const N = {size}\n" + string.Template(self.text).substitute({**self.usual, **changes})


MESSAGES = Family(
    """range Id = 0..N-1
struct Note { Id from, to; bool isReply; }
shared $net net = {};
$declarations
component Node(Id me) {
  $peer
  while (true) select {
       when ($isFree) choose [j:Id if j != me] step ask { $setPeer net += {me, j, false}; }
    or choose [m:net if m.to == me && !m.isReply] step answer { $answer }
    or choose [m:net if m.to == me && m.isReply] step hear { assert(m.from == $who); net -= m; $clearPeer }
    $branch
  }
}
||S = (n[i:Id]:Node(i)).
invariant Few = forall [i:Id] (count [m:net] (m.from == i && !m.isReply) <= 1);
$goal
""",
    [4, 5, 6],
    {
        "net": "set<Note, N>",
        "declarations": "",
        "peer": "Id? peer = none;",
        "isFree": "peer == none",
        "setPeer": "peer = j;",
        "who": "peer",
        "clearPeer": "peer = none;",
        "answer": "net -= m; net += {me, m.from, true};",
        "branch": "",
        "goal": "check S satisfies Few;",
    },
    {
        "set of flags": {"net": "set<Note>"},
        "tenfold set": {"net": "set<Note, 10 * N>"},
        "-1 for none": {"peer": "int peer = -1;", "isFree": "peer == -1", "clearPeer": "peer = -1;"},
        "union for +=": {"answer": "set<Note, N> more = {{me, m.from, true}}; net -= m; net = net | more;"},
        "call": {
            "declarations": "void reply(Note m) { net -= m; net += {m.to, m.from, true}; }",
            "answer": "reply(m);",
        },
        "dead branch": {"branch": "or when (#net > N) step flush { for [m:net] net -= m; }"},
        "idle bound": {"declarations": "bound #net <= N;"},
        "further goals": {"goal": "check S satisfies Few; check deadlockfree S; check errorfree S;"},
        "reaches": {"goal": "check S reaches [exists [i:Id] (count [m:net] (m.from == i && !m.isReply) > 1)] "
                            "expect violated;"},
    },
)

THREADS = Family(
    """shared mutex m;
shared list<$id, $room> waiting = {};
shared $nobody owner = -1;
shared $count inside = 0;
$declarations
component Worker($id me) {
  while (true) {
    m.lock(); atomic { waiting += me; } m.unlock();
    when (owner == -1 && waiting[0] == me) atomic { owner = me; $leave }
    inside++;
    $work
    inside--;
    owner = -1;
  }
}
$system
invariant Alone = inside <= 1;
$goal
""",
    [6, 12, 24],
    {
        "id": "int",
        "room": "N",
        "nobody": "int",
        "count": "int",
        "declarations": "",
        "leave": "waiting = waiting[1..#waiting-1];",
        "work": "if (any(bool)) assert(owner == me);",
        "system": "component Main { for (int i = 0; i < N; i++) spawn Worker(i); }",
        "goal": "check Main satisfies Alone;",
    },
    {
        "ranges": {"id": "0..N-1", "nobody": "-1..N-1", "count": "0..N"},
        "wide range": {"count": "0..60000"},
        "tenfold list": {"room": "10 * N"},
        "-= for a slice": {"leave": "waiting -= me;"},
        "select for any": {"work": "select { assert(owner == me); or { } }"},
        "composition": {"system": "||Main = (w[i:0..N-1]:Worker(i))."},
        "unstarted thread": {"declarations": "component Spare { while (true) inside = 2; }"},
        "formula": {"goal": "assert Always = [][inside <= 1]\ncheck Main satisfies Always;"},
    },
)

# The states are the same at each size, so the constructs themselves take the time.
CONSTRUCTS = Family(
    """struct Note { 0..2 from; list<0..2, $room> seen; }
shared list<0..2, $room> order = {};
shared set<Note, 3> notes = {};
shared bool ready[3] = false;
shared 0..12 total = 0;
int rank(int id) { int n = 0; for [x:order] if (x < id) n++; return n; }
component Worker(int me) {
  order += me;
  ready[me] = true;
  if (forall [x:order] (x == me || ready[x])) atomic { notes += {me, order + {me}}; }
}
component Main {
  for (int i = 0; i < 3; i++) spawn Worker(i);
  joinAll();
  atomic { for [i:0..3] choose [x:order] total += x; }
}
bound rank(3) <= 3;
invariant Ranked = forall [x:order] (rank(x) < #order);
check Main;
""",
    [4, 40, 400],
    {"room": "N"},
    {"tenfold capacity": {"room": "10 * N"}},
)


@dataclasses.dataclass
class Account:
    taken: float = 0
    counted: float = 0
    stretch: float = 0


def check(tenon: str, text: str, accounts: dict[str, Account]) -> tuple[float, int | None]:
    """Returns the processor time and the states. There are no states unless all goals have come out as wanted."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "twin.fsp").write_text(text)
        command = 'TENON_LOG=work "$0" check twin.fsp --jobs=1 --format=json --timeout="$1" 2>log'
        run = timed(["sh", "-c", command, tenon, str(LIMIT)], folder)
        log = pathlib.Path(folder, "log").read_text()
    for name, taken, counted, stretch in ACCOUNT.findall(log):
        accounts[name].taken += float(taken)
        accounts[name].counted += float(counted)
        accounts[name].stretch = max(accounts[name].stretch, float(stretch))
    results = json.loads(run.output)["results"]
    if not results and run.exit_code != UNDECIDED:
        sys.exit(f"{text}\n{log}")
    return run.seconds, results[0].get("states", 0) if run.exit_code == 0 else None


def main() -> int:
    tenon, wanted = os.path.abspath(sys.argv[1]), tuple(sys.argv[2:]) or ("",)
    accounts: dict[str, Account] = collections.defaultdict(Account)
    misses = 0
    print("twin               size  usual s    states   twin s    states  ratio")
    for family in (MESSAGES, THREADS, CONSTRUCTS):
        twins = {name: changes for name, changes in family.twins.items() if name.startswith(wanted)}
        for size in family.sizes if twins else []:
            usual, usual_states = check(tenon, family.model(size, {}), accounts)
            for name, changes in twins.items():
                seconds, states = check(tenon, family.model(size, changes), accounts)
                is_miss = None in (states, usual_states) or max(usual, seconds) > FACTOR * min(usual, seconds) + GRACE
                misses += is_miss
                print(f"{name:18} {size:4} {usual:8.2f} {usual_states!s:>9} {seconds:8.2f} {states!s:>9} "
                      f"{seconds / usual:6.2f}{'  MISSES' * is_miss}", flush=True)
    print("\nactivity                taken s  counted s  longest stretch s")
    for name, account in sorted(accounts.items()):
        print(f"{name:22} {account.taken:8.2f} {account.counted:10.2f} {account.stretch:18.2f}")
    return 1 if misses else 0


if __name__ == "__main__":
    sys.exit(main())
