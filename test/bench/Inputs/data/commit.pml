/* See commit.fsp. */
#define N 6
mtype = { prepare, commit, abort };
chan order[N] = [2] of { mtype };
chan answer = [N] of { bool };
byte refusals;
active [N] proctype Site() {
  chan inp = order[_pid];
  mtype o;
  bool willing;
  xr inp;
  do
  :: inp?_;
     if :: willing = true :: willing = false; refusals++ fi;
     answer!willing;
     inp?o;
     if :: o == commit -> assert(refusals == 0) :: o != commit && !willing -> refusals-- :: else fi;
     o = 0; willing = false;
     answer!true
  od
}
active proctype Coordinator() {
  bool all, yes;
  byte i;
  xr answer;
  do
  :: for (i : 0 .. N-1) { order[i]!prepare }
     all = true;
     for (i : 0 .. N-1) { answer?yes; all = all && yes; yes = false }
     for (i : 0 .. N-1) { order[i]!(all -> commit : abort) }
     all = false;
     for (i : 0 .. N-1) { answer?_ }
  od
}
