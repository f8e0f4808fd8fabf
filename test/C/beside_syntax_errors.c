// A syntax error hides no construct that is outside the subset, and nothing that may come of it is reported.
// RUN: %tenon-error check --reader=built-in %s 2>&1 | FileCheck %s --implicit-check-not=error:
// CHECK: [[@LINE+1]]:13: error: {{.*}} outside the subset of C: `system`
void pf() { system("x"); }
// CHECK: [[@LINE+1]]:20: error: unexpected `;`
int broken() { x + ; }
int main() { return broken() + missing; }
