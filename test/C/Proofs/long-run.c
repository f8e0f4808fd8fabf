// A program without input is run for longer if the provers do not decide it.
// RUN: tenon check %s -DCALLS=2097151 --reader=built-in | FileCheck --check-prefix=HOLDS %s
// HOLDS: main safety holds
// RUN: %expect_exit 1 tenon check %s -DCALLS=7 --reader=built-in | FileCheck %s
// CHECK: main safety violated assertion fails at long-run.c:[[@LINE+4]]:
// CHECK-NEXT: the run has {{[0-9]+}} operations, and the trace only the first
int calls(int depth) { return depth ? 1 + calls(depth - 1) + calls(depth - 1) : 1; }

int main(void) { assert(calls(20) == CALLS); }
