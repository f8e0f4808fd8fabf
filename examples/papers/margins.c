// Three signs are wrong, and no failing run depends on all statements.
//
// Shows: repair by mutations, and the places of which one must change. The arithmetic is that of Figure 4 in Frenkel,
// Grumberg, Rothenberg and Sheinvald, "Automated Program Repair Using Formal Verification Techniques". The paper prints
// no repair for it. Among similar operators there is exactly one minimal repair, which this command finds:
//
//   tenon repair margins.c --int=math --level 1 --all --explain

void margins(int middle, int load) {
  int sag = 0;
  int upper = middle - 3;
  int lower = middle + 3;
  if (load > 3) {
    sag = lower + load;
    assert(sag < middle);
    upper = upper + 10;
  }
  assert(upper > lower);
}
