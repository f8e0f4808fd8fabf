// Each kind of undefined behavior is named, with its values. The last cases are about arbitrary values and bounds.
// RUN: rm -f %t
// RUN: %expect_exit 1 tenon check %s -D CASE=0 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=1 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=2 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=3 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=4 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=5 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=6 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=7 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=8 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=9 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=10 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=11 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=12 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=13 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=14 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=15 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=16 >> %t
// RUN: %expect_exit 3 tenon check %s -D CASE=-1 >> %t
// RUN: FileCheck %s < %t
// RUN: tenon check %s -D CASE=0 --undefined=ignore
struct pair { char name[2], count; };
extern int outside;
int sign(int x) { if (x) return 1; }
int *escape(void) { int x = 1; return &x; }

int test(int n) {
  switch (CASE) {
  // CHECK: violated division by 0 at undefined.c:[[@LINE+1]]:{{[0-9]+}}: 7 / 0
  case 0: { return 7 / n; }
  // CHECK: violated signed overflow at undefined.c:[[@LINE+1]]:{{[0-9]+}}: 1 + 2147483647
  case 1: { return n + 2147483647; }
  // CHECK: violated signed overflow at undefined.c:[[@LINE+1]]:{{[0-9]+}}: {{[0-9]+ \* [0-9]+}}
  case 2: { assume(n > 0); return n * n; }
  // CHECK: violated shift by too much at undefined.c:[[@LINE+1]]:{{[0-9]+}}: 1 >> 32
  case 3: { assume(n >= 0); return 1 >> (long)n; }
  // CHECK: violated access outside of the array at undefined.c:[[@LINE+1]]:{{[0-9]+}}: index 3, but the length is 3
  case 4: { int m[2][3] = {0}; return m[0][n & 3]; }
  // CHECK: violated uninitialized read at undefined.c:[[@LINE+1]]:{{[0-9]+}}: `own` has no value
  case 5: { int own = own; return 0; }
  // CHECK: violated uninitialized read at undefined.c:[[@LINE+1]]:{{[0-9]+}}: `q.name[1]` has no value
  case 6: { struct pair p, q; p.count = 1; q = p; return q.name[1]; }
  // CHECK: violated missing return value at undefined.c:[[@LINE+1]]:{{[0-9]+}}: `sign` gives back no value
  case 7: { sign(0); return sign(n); }
  // CHECK: violated use of a dangling pointer at undefined.c:[[@LINE+1]]:{{[0-9]+}}: `x` exists no more
  case 8: { return *escape(); }
  // CHECK: violated invalid `free` at undefined.c:[[@LINE+1]]:{{[0-9]+}}: the memory has been freed before
  case 9: { int *p = malloc(4); free(p); if (n) free(p); return 0; }
  // CHECK: violated access beyond a member at undefined.c:[[@LINE+1]]:{{[0-9]+}}: in `p`
  case 10: { struct pair p; strcpy(p.name, "ab"); return 0; }
  // CHECK: violated invalid length of an array at undefined.c:[[@LINE+1]]:{{[0-9]+}}: `a` would hold 0 values
  case 11: { int a[n]; return 0; }
  // CHECK: violated access outside of the array at undefined.c:[[@LINE+1]]:{{[0-9]+}}: index 3 of `s`, whose length is 3
  case 12: { char s[3]; return scanf("%s", s); }
  // CHECK: violated use of a NULL pointer at undefined.c:[[@LINE+1]]:
  case 13: { int *p = n ? &n : 0; return *p; }
  // CHECK: violated write to a string literal at undefined.c:[[@LINE+1]]:
  case 14: { char *s = "a"; return *s = 0; }
  // CHECK: violated assertion fails at undefined.c:[[@LINE+1]]:
  case 15: { assert(nondet_size_t() <= 4294967295 || outside == 0); return 0; }
  // CHECK: violated assertion fails at undefined.c:[[@LINE+1]]:
  case 16: { for (int i = 0; i < 40 && n; i++) assert(i < 39); return 0; }
  }
  // CHECK: unknown {{.*}} the recursion at undefined.c:[[@LINE+1]]:18 can go on
  return n > 0 ? test(n - 1) : 0;
}
