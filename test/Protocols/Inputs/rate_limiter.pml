// apache/apisix, PR 13574: workers read the counter and increment it later, so more requests pass than the limit allows.
// The fix: a script on the Redis server compares and increments in one step.
#define Limit 2
int count;
active proctype Redis() {
  do :: count = 0 od
}
active [3] proctype Worker() {
  int seen;
  do :: seen = count; if :: seen < Limit -> count++; assert(count <= Limit) :: else fi od
}
