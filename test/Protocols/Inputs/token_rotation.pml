// nightscout/nocturne, PR 326: parallel requests test and rotate one refresh token, which forks it or signs the user out.
// The fix: one statement revokes the token and tells who was first; the others go on with its successor.
int successors;
bool signedOut;
active [2] proctype Request() { if :: successors == 0 -> successors++ :: else -> signedOut = true fi }
active proctype OneRenewal() { assert(successors <= 1 && !signedOut) }
