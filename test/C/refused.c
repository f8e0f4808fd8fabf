// What is outside of the subset is reported by its name, all of it in one run, each at its place; what follows from it
// is not.
// RUN: %tenon-error check --reader=built-in %s 2>&1 | grep "^[^ ]*: error:" | FileCheck %s --implicit-check-not=error:
union both { int i; char c; };     // CHECK: :[[@LINE]]:{{.*}} error: unions are outside the subset of C
double noise(void), f;
struct flags { int on : 1; };      // CHECK: :[[@LINE]]:{{.*}} error: bit fields are
struct tail { int n; char d[]; };  // CHECK: :[[@LINE]]:{{.*}} error: flexible array members are
int any(int n, ...) { return n; }  // CHECK: :[[@LINE]]:{{.*}} error: functions with any number of arguments
int sensor(int *), g;

int main() {
  g = noise();                     // CHECK: :[[@LINE]]:{{.*}} error: arbitrary floating point numbers are
  printf("%5.2a", g);              // CHECK: :[[@LINE]]:{{.*}} error: the conversion `%5.2a` is
  printf("%d %d", g);              // CHECK: :[[@LINE]]:{{.*}} error: this format takes 2 of the arguments, not 1
  fopen("a", "r");                 // CHECK: :[[@LINE]]:{{.*}} error: files are
  sensor(&g);                      // CHECK: :[[@LINE]]:{{.*}} error: `sensor` is defined nowhere
}
