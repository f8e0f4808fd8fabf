/* It fails only for the extremes of the 64-bit types, which its text does not spell in decimal. */
long nondet_long(void);
unsigned long nondet_ulong(void);

int main(void) {
  long high = nondet_long(), low = nondet_long();
  unsigned long top = nondet_ulong();
  assume(high == 0x7fffffffffffffff && low == -high - 1 && top + 1 == 0);
  long below = high - 2;
  long above = low + 3;
  unsigned long half = top / 2 + 1;
  unsigned long small = (top >> 11) + 2;
  assert(below > 0 && above < 0 && half < small);
  return 0;
}
