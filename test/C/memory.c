// Pointers, structs, arrays of arrays, the heap, recursion and jumps. The formula proves it all, and with -D LAST=0 the
// interpreter passes it all on its way to the last assertion.
// RUN: tenon check %s
// RUN: tenon check %s --int=math
// RUN: tenon check %s --undefined=ignore
// RUN: %expect_exit 1 tenon check %s -D LAST=0 | FileCheck %s
// CHECK: box.corner[1].y = 9
// CHECK: assert(LAST);
#define LAST 1
typedef struct { int x, y; } point;
struct box { char name[3]; point corner[2]; long id; } box = {"ab", 1, 2, {.y = 4}};
struct list { int key; struct list *next; };
int grid[2000][2000], *middle = &grid[1000][1];

point flipped(point p) { p = (point){p.y, p.x}; return p; }
int length(const struct list *l) { return l ? 1 + length(l->next) : 0; }
int last(int n, int rows[][n]) { int *p = &n; return rows[1][*p - 1]; }
int byX(const void *a, const void *b) { return ((point *)a)->x - ((point *)b)->x; }
int kind(int n) {
  int r = 0;
  switch (n) {
  case 1: r++;
  case 2: r++; break;
  default: goto out;
  }
  r *= 10;
out:
  return r;
}

int main(int argc, char *argv[]) {
  int n = nondet_int();
  assume(n >= 1 && n <= 3);
  assert(sizeof box == 32 && flipped(box.corner[0]).x == 2 && box.corner[0].x == 1);
  (box.corner + 1)->y += 5;
  qsort(box.corner, 2, sizeof(point), byX);
  assert(box.corner[0].y == 9);
  memset(grid, -1, sizeof grid);
  grid[1000][n] = 7;
  assert(*middle == (n == 1 ? 7 : -1));
  struct list *head = NULL;
  for (int i = 0; i < n; i++) {
    struct list *made = malloc(sizeof *made);
    made->next = head;
    head = made;
  }
  assert(length(head) == n);
  free(head);
  int rows[2][n];
  rows[1][n - 1] = 5;
  assert(last(n, rows) == 5 && sizeof rows == 8 * n);
  assert(kind(n) == 30 - 10 * n);
  assert(LAST);
}
