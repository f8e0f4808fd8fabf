// pmodels/argobots, issue 178: a pop succeeds although the top was taken and put back meanwhile, and a node gets two owners.
// The fix: the top carries a tag that each swap changes (PR 183).
byte head = 1, below[4] = {0, 2, 3, 0};
byte owners;
inline cas(old, new) { d_step { ok = head == old; head = (ok -> new : head) } }
active [3] proctype Thread() {
  byte mine, other; bool ok;
  do ::
    do :: mine = head; other = below[mine]; cas(mine, other); if :: ok -> break :: else fi od;
    if :: mine == 1 -> owners++; assert(owners == 1); owners-- :: else fi;
    do :: other = head; below[mine] = other; cas(other, mine); if :: ok -> break :: else fi od
  od
}
