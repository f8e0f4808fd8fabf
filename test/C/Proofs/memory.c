// Proofs follow pointers, structs, the heap and the library.
// DEFINE: %{check} = tenon check %s --timeout 120
// RUN: %{check} -DRING --certify | FileCheck %s
// RUN: %{check} -DHEAP --certify | FileCheck %s
// RUN: %{check} -DFRESH --certify | FileCheck %s
// CHECK: main safety holds proved without a bound; certified after translation
//
// RUN: %expect_exit 1 %{check} -DRING -DLAST=8 | FileCheck --check-prefix=OUTSIDE %s
// OUTSIDE: main safety violated access
//
// The bounded verdict stays where the translation declines.
// RUN: %expect_exit 3 %{check} -DLIST | FileCheck --check-prefixes=BOUNDED,LIST %s
// RUN: %expect_exit 3 %{check} -DRECURSIVE | FileCheck --check-prefixes=BOUNDED,RECURSIVE %s
// BOUNDED: main safety unknown no violation where {{.*}} at most 5 times
#include <stdio.h>
#include <stdlib.h>

#define LAST 7

struct Ring {
  int items[8];
  int next;
};

struct Node {
  struct Node *next;
};

void put(struct Ring *ring, int item) {
  ring->items[ring->next] = item;
  ring->next = ring->next == LAST ? 0 : ring->next + 1;
}

// RECURSIVE: a proof without a bound cannot follow the recursion at memory.c:[[@LINE+1]]:
int depth(int n) { return n ? depth(n - 1) + 1 : 0; }

int main(void) {
  int n;
  scanf("%d", &n); // tenon: allow unchecked-input
  assume(n > 0 && n < 100000);
#if RING
  struct Ring ring = {0};
  while (n--)
    put(&ring, n);
  assert(ring.next <= LAST);
#elif HEAP
  int *even = malloc(n * sizeof(int));
  for (int i = 0; i < n; i++)
    even[i] = 2 * i;
  for (int j = 0; j < n; j++)
    assert(even[j] >= j);
  free(even);
#elif FRESH
  while (n--) {
    int *cell = malloc(sizeof(int));
    *cell = n;
    printf("%d\n", *cell);
    assert(*cell >= 0);
    free(cell);
  }
#elif LIST
  struct Node *head = 0;
  // LIST: cannot follow the many objects or threads that outlast their round of the loop at memory.c:[[@LINE+1]]:3
  while (n--) {
    struct Node *node = malloc(sizeof *node);
    node->next = head;
    head = node;
  }
#elif RECURSIVE
  assert(depth(n) == n);
#endif
}
