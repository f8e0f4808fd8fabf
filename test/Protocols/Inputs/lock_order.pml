// sleuthkit, PR 2402: readers hold the last connections and wait for the lock, whose owner waits for a connection.
// The fix: everybody takes the lock before a connection.
byte mutex = 1, pool = 2;
inline down(s) { atomic { s > 0 -> s-- } }
active [2] proctype Reader() {
  do :: down(pool); down(mutex); printf("query"); mutex++; pool++ od
}
active proctype Writer() {
  do :: down(mutex); down(pool); printf("update"); pool++; mutex++ od
}
