# usage: patiently.sh 'COMMAND'
# For a run that has to get somewhere before its time limit ends it. The shell command has that limit in $limit, and is
# tried with ever longer ones until it succeeds, so a slow machine only takes longer.
for limit in 0.25 1 4 16 64; do
  limit=$limit bash -o pipefail -c "$1" && exit 0
done
exit 1
