# Judges an edit of a program. The arguments are a name, the program, the edit for sed, and further options.
try() {
  name=$1 program=$2 new=new.${2##*.}
  sed "$3" $program > $new
  shift 3
  tenon repair $program --try $new "$@" > report 2>&1
  echo "== $name: $?"
  grep '^rejected\|^undecided\|^1 repair\|but:\|error' report
}
