# Helpers for the parts of .ci/platforms, which describes their variables.
# shellcheck shell=sh

# A part that is interrupted or out of time still runs its EXIT trap.
trap 'exit 1' HUP INT TERM

# Ends the part: fail REASON
fail() {
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

# Repeats a command until it succeeds. Returns 1 if the time is over first: within SECONDS COMMAND...
within() {
    within_deadline=$(($(date +%s) + $1))
    shift
    until "$@"; do
        [ "$(date +%s)" -lt "$within_deadline" ] || return 1
        sleep 1
    done
}

# Ends the part unless a line of the file matches a basic regular expression: expect FILE PATTERN
expect() {
    grep -q -e "$2" "$1" || fail "$1 lacks '$2': $(tail -n 30 "$1")"
}
