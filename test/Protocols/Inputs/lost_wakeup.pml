// microsoft/usersim, PR 61: the stop flag is set and signalled between the worker's test and its wait, so it sleeps for ever.
// The fix: the flag is set under the worker's lock.
bool raised, held, asleep;
inline lock() { atomic { !held -> held = true } }
inline wait() { atomic { held = false; asleep = true }; !asleep; lock() }
active proctype Worker() {
  lock();
  do :: !raised -> wait() :: else -> break od;
  held = false
}
active proctype Stopper() { raised = true; asleep = false }
