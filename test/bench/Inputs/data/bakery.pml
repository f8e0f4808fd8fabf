/* See bakery.fsp. */
#define N 3
#define Top 14
bool choosing[N];
byte number[N], inside;
active [N] proctype Customer() {
  byte most, seen, j;
  do
  :: choosing[_pid] = true;
     most = 0;
     for (j : 0 .. N-1) {
       seen = number[j];
       if :: seen > most -> most = seen :: else fi;
       seen = 0
     }
     if :: most == Top -> break :: else fi;
     number[_pid] = most+1;
     most = 0;
     choosing[_pid] = false;
     for (j : 0 .. N-1) {
       !choosing[j];
       number[j] == 0 || number[j] > number[_pid] || (number[j] == number[_pid] && j >= _pid)
     }
     atomic { inside++; assert(inside == 1) }
     inside--;
     number[_pid] = 0
  od;
  choosing[_pid] = false
}
