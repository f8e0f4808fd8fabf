// With `i--` no assertion is reached any more. That is no repair, also where the program itself passes the bound.
// RUN: tenon repair %s --no-mutate main --level 1 --max-size 1 -DMOST=3 | FileCheck %s
// RUN: tenon repair %s --no-mutate main --level 1 --max-size 1 -DMOST=99 | FileCheck --check-prefixes=CHECK,LONG %s
// LONG: the loop at {{.*}} can go on
// CHECK: +  for (i = 0; i < n; i++)
// CHECK: {{^}}1 repair
// LONG-SAME: 1 candidate would fail or not end beyond the bound
int nondet_int();
int count(int n) {
  int i;
  int c = 0;
  for (i = 0; i <= n; i++)
    c++;
  return c;
}
int main() {
  int n = nondet_int();
  assume(n >= 0 && n <= MOST);
  assert(count(n) == n);
}
