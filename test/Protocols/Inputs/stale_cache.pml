// logto-io/logto, PR 9428: a slow read puts its old result into the cache after an update has invalidated the entry.
// The fix: invalidating counts up a generation, and a read writes back only within the generation in which it began.
int row = 1;
int entry = 0;
byte quiet;
active proctype Reader() { int v; v = row; entry = v; quiet++ }
active proctype Writer() { row = 2; entry = 0; quiet++ }
active proctype Fresh() { quiet == 2 -> assert(entry == 0 || entry == row) }
