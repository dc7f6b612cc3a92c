#!/bin/sh
# Checks the formal model of bft. Needs spin and gcc. See ledger-core/docs/reference/consensus-bft.md.
#   sh consensus/model/check.sh                the model, then all seeded faults
#   sh consensus/model/check.sh model [VIEWS]  all interleavings of 2 views, then VIEWS views one by one (2 to 5, default 4)
#   sh consensus/model/check.sh faults         each seeded fault must lead to a fork
#   sh consensus/model/check.sh fault NAME     prints an execution in which that fault leads to a fork
#   sh consensus/model/check.sh trace FILE...  checks recorded traces against the rules
# Exits with 0 if the checks pass, 1 if one fails, 2 for wrong arguments, and 3 if a program is missing.
set -eu
model=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)

fail() {
    echo "$2" >&2
    exit "$1"
}

usage_error() {
    fail 2 "$1 See check.sh --help."
}

fault_names() {
    grep -oh 'FAULT_[A-Z][A-Z_]*' "$model"/*.pml | sed 's/^FAULT_//' | LC_ALL=C sort -u
}

# Generates and compiles the verifier $work/pan: build FILE GCC_OPTION SPIN_OPTION...
build() {
    file=$1 optimization=$2
    shift 2
    rm -f "$work"/pan* "$work"/*.trail
    (cd "$work" && spin "$@" -a "$file" && gcc "$optimization" -w -DSAFETY -DNOREDUCE -DNOFAIR -o pan pan.c) >"$work/log" 2>&1 ||
        fail 1 "$file does not compile: $(cat "$work/log")"
}

search() {
    (cd "$work" && ./pan -n -m100000 "$@") >"$work/log" 2>&1 || true
}

states() {
    awk '/states, stored/ { print $1 }' "$work/log"
}

# Searches all states: check_states DESCRIPTION GCC_OPTION SPIN_OPTION...
check_states() {
    description=$1
    shift
    build search.pml "$@"
    search -w22
    # The verifier also reports no errors if it ran out of depth or memory.
    if ! grep -q 'errors: 0$' "$work/log" || grep -E -q 'too small|not completed|out of memory' "$work/log"; then
        fail 1 "The model failed: $(cat "$work/log")"
    fi
    required=$(sed -n 's/^ *REACH(\([A-Za-z]*\),.*/\1/p' "$model"/*.pml)
    for name in $required; do
        grep -qx "reached $name" "$work/log" || fail 1 "The model is too restrictive: it never reaches $name."
    done
    echo "$description: no violation in $(states) states; all $(echo "$required" | grep -c .) reachability checks pass"
}

check_model() {
    check_states "2 views, interleaved" -O0 -DVIEWS=2
    check_states "$1 views, one by one" -O1 "-DVIEWS=$1" -DVIEW_BY_VIEW
}

# Searches for the fork that a fault causes. Two views are enough for each: find_fork NAME SPIN_OPTION...
find_fork() {
    name=$1
    shift
    build search.pml -O0 -DVIEWS=2 -DUNTIL_FORK "-DFAULT_$name" "$@"
    search -w20
    grep -q 'assertion violated Agreement' "$work/log" || fail 1 "The fault $name was not found: $(cat "$work/log")"
}

check_faults() {
    for fault in $(fault_names); do
        find_fork "$fault"
        invariants=$(sed -n 's/^violated //p' "$work/log" | LC_ALL=C sort | paste -sd' ' -)
        echo "fault $fault: fork after $(states) states; violated invariants: ${invariants:-none}"
    done
}

print_counterexample() {
    fault_names | grep -qxF -- "$1" || fail 2 "There is no fault \"$1\". The faults are: $(fault_names | paste -sd' ' -)"
    find_fork "$1" -DCOUNTEREXAMPLE
    (cd "$work" && ./pan -S -r search.pml.trail) | grep -E '^validator |^  the vote |^blocks '
}

check_traces() {
    for trace in "$@"; do
        [ -f "$trace" ] || usage_error "There is no file $trace."
    done
    build trace.pml -O0
    status=0
    for trace in "$@"; do
        search -w10 <"$trace"
        echo "$trace: $(grep -E -m1 '^accepted|^rejected' "$work/log" || head -n 1 "$work/log")"
        grep -q '^accepted' "$work/log" && grep -q 'errors: 0$' "$work/log" || status=1
    done
    return $status
}

case ${1:-} in --help | -h)
    sed -n '2,/^set /s/^# //p' "$0"
    exit
    ;;
esac
for program in spin gcc; do
    command -v $program >/dev/null 2>&1 || fail 3 "$program is not on the path. On Debian: apt-get install spin gcc libc6-dev"
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
cp "$model"/*.pml "$work"

case ${1:-all}:$# in
all:0)
    check_model 4
    check_faults
    ;;
model:[12])
    case ${2:-4} in [2345]) check_model "${2:-4}" ;; *) usage_error "The number of views must be 2 to 5." ;; esac
    ;;
faults:1) check_faults ;;
fault:2) print_counterexample "$2" ;;
trace:1) usage_error "Name at least one trace file." ;;
trace:*)
    shift
    check_traces "$@"
    ;;
*) usage_error "Unknown arguments: $*." ;;
esac
