// Names mean what the nearest declaration before them says.
// RUN: tenon check %s | FileCheck %s
// RUN: %tenon-error check --reader=built-in %s -D WRONG=1 2>&1 | FileCheck %s --check-prefix=WRONG
// CHECK: main safety holds
#include <assert.h>
#include <endian.h>
#if BYTE_ORDER != LITTLE_ENDIAN || __BYTE_ORDER__ == __ORDER_BIG_ENDIAN__ || __WORDSIZE != 64
#error
#endif

struct list;
struct secret;
extern struct secret unused;
extern struct list head;
struct list *first = &head;
struct list { struct secret *key; int weight; };
struct list head = {0, 3};

enum { N = 2 };
enum mask { LOW = 1, HIGH = 0x80000000, NEXT };
typedef int Row[N], Grid[N][N], count;
static int own = 5;

enum answer { NO, YES } yes(void) { return YES; }
int rowSize(int N, Grid grid) { return sizeof *grid + grid[1][1]; }
int oldStyle(n) count n; { count count = n; return count; }
int inParameter(enum { N = 9 } n) { return N + n; }

void linkage(int yes) {
  extern int own;
  extern int own;
  {
    enum answer yes(void);
    assert(yes() == YES && own == 5);
  }
}

void lengths(int N) {
  Row fixed;
  typedef char Line[N];
  N++;
  Line line;
  assert(sizeof fixed == 8 && sizeof line == 7);
}

int main(void) {
  Grid grid = {1, 2, 3, 4};
  assert(first->weight == 3 && rowSize(5, grid) == 12 && oldStyle(4) == 4 && inParameter(1) == 10 && N == 2);
  assert((long)NEXT == 2147483649 && sizeof(enum mask) == 4 && YES - 2 < 0 && yes() - 2 > 0);
  linkage(0);
  lengths(7);
  goto count;
count:
  return 0;
}

#ifdef WRONG
// WRONG: [[@LINE+1]]:27: error: the value of `OVER` overflows `int`
enum { MOST = 2147483647, OVER };
// WRONG: [[@LINE+1]]:20: error: no type holds both
enum { MINUS = -1, HUGE = 0xffffffffffffffff };
// WRONG: [[@LINE+1]]:15: error: the size of `struct secret` is not known
struct secret defined;
int towupper(int);
void wrong(int n) {
  { enum { INNER }; struct secret { int x; }; }
  // WRONG: [[@LINE+1]]:7: error: `INNER` is not declared
  n = INNER;
  struct list;
  // WRONG: [[@LINE+1]]:15: error: the size of `struct list` is not known
  struct list hidden;
  typedef int Some[n];
  // WRONG: [[@LINE+1]]:15: error: the size of this array must be constant
  static Some some;
  // WRONG: [[@LINE+1]]:3: error: wide characters are outside the subset of C: `towupper`
  towupper(n);
}
#endif
