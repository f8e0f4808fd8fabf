/* See sorter.fsp. */
#define N 7
chan pipe[N+1] = [2] of { byte };
byte count, last = 5;
active [N] proctype Stage() {
  chan inp = pipe[_pid], out = pipe[_pid+1];
  byte kept, v, i;
  xr inp; xs out;
  inp?kept;
  for (i : _pid+1 .. N-1) {
    inp?v;
    if :: v > kept -> out!kept; kept = v :: else -> out!v fi;
    v = 0
  }
  atomic { count == _pid -> assert(kept <= last); last = kept; count++; kept = 0 }
}
active proctype Feeder() {
  byte i;
  chan out = pipe[0];
  xs out;
  for (i : 1 .. N) { if :: out!0 :: out!1 :: out!2 :: out!3 :: out!4 :: out!5 fi }
}
