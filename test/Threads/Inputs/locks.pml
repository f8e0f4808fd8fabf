/* The locks of locks.fsp. Define N, BUG and the name of one lock. Each statement has at most one shared access. */

bool flag[N], inside[N], held, stick[N], asking[N];
byte turn, level[N], victim[N], next, serving, last, gate = N;
chan token = [1] of {bool};

#define me _pid
#define WAIT(condition) do :: condition :: else -> break od
#define WORK atomic { inside[me] = true; asking[me] = false }; inside[me] = false

active [N] proctype Thread() {
  byte k, l, mine;
  bool old;
#ifdef TOKEN
  if :: me == 0 -> token!true :: else fi;
#endif
  do :: asking[me] = true;
#if defined(PETERSON)
    if :: BUG -> turn = 1-me; flag[me] = true :: else -> flag[me] = true; turn = 1-me fi;
    do :: flag[1-me] -> if :: turn == 1-me :: else -> break fi :: else -> break od;
    WORK;
    flag[me] = false
#elif defined(DEKKER)
    flag[me] = true;
    do :: flag[1-me] -> if :: turn != me -> flag[me] = false; WAIT(turn != me); flag[me] = true :: else fi
       :: else -> break od;
    WORK;
    if :: !BUG -> turn = 1-me :: else fi;
    flag[me] = false
#elif defined(FILTER)
    for (l : 1 .. N-1-BUG) {
      level[me] = l;
      victim[l] = me;
      for (k : 0 .. N-1) { do :: k != me && level[k] >= l -> if :: victim[l] == me :: else -> break fi :: else -> break od }
    }
    WORK;
    level[me] = 0
#elif defined(TICKET)
    if :: BUG -> mine = next; next = (mine+1) % N :: else -> atomic { mine = next; next = (next+1) % N } fi;
    WAIT(serving != mine);
    WORK;
    serving = (mine+1) % N
#elif defined(TEST_AND_SET)
    do :: if :: BUG -> old = held; held = true :: else -> atomic { old = held; held = true } fi;
          if :: old :: else -> break fi od;
    WORK;
    held = false
#elif defined(BURNS)
    do :: flag[me] = false;
          for (k : 0 .. me-1) { WAIT(flag[k]) }
          flag[me] = true;
          old = false;
          for (k : 0 .. me-1) { if :: flag[k] -> old = true :: else fi }
          if :: old :: else -> break fi od;
    if :: !BUG -> for (k : me+1 .. N-1) { WAIT(flag[k]) } :: else fi;
    WORK;
    flag[me] = false
#elif defined(LAMPORT)
    do :: flag[me] = true;
          last = me;
          if :: gate != N -> flag[me] = false; WAIT(gate != N)
             :: else -> gate = me;
                if :: last == me -> break :: else fi;
                flag[me] = false;
                if :: !BUG -> for (k : 0 .. N-1) { WAIT(flag[k]) } :: else fi;
                if :: gate == me -> break :: else -> WAIT(gate != N) fi
          fi od;
    WORK;
    gate = N;
    flag[me] = false
#elif defined(ANDERSON)
    atomic { mine = next; next = (next+1) % N };
    WAIT(flag[mine] == (mine == 0));
    if :: !BUG -> flag[mine] = mine == 0 :: else fi;
    WORK;
    flag[(mine+1) % N] = (mine+1) % N != 0
#elif defined(PHILOSOPHERS)
    if :: me == N-1 && !BUG -> k = 0; l = me :: else -> k = me; l = (me+1) % N fi;
    atomic { !stick[k] -> stick[k] = true };
    atomic { !stick[l] -> stick[l] = true };
    WORK;
    stick[l] = false;
    stick[k] = false
#elif defined(TOKEN)
    token?old;
    if :: BUG -> token!true; WORK :: else -> WORK; token!true fi
#endif
  od
}

#if N == 2
#define INSIDE (inside[0] + inside[1])
#else
#define INSIDE (inside[0] + inside[1] + inside[2])
#endif
ltl Alone { [](INSIDE < 2) }
ltl First { [](asking[0] -> <>inside[0]) }
ltl Last { [](asking[N-1] -> <>inside[N-1]) }
ltl Some { []<>(INSIDE > 0) }
