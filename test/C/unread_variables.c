// A variable without an initializer is no input if it is written before it is read, so the program is simply run.
// RUN: tenon check %s --undefined=ignore | grep holds
int main() {
  int i, x;
  for (i = 0; i < 100000; i++)
    x = i;
  assert(x);
}
