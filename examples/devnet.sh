#!/bin/sh
# Starts a development network of four nodes on this machine. All options: sh examples/devnet.sh --help
# Builds the CLI if it has changed, and runs tallystick devnet. On Linux it uses an installed copy, whose nodes start much faster.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=ledger-core/server/cli
status_without_tools=1 # the CLI's other exit codes are reserved
. "$root/.mvn/launch.sh"

fast=$target/fast
stamp=$target/fast.stamp # says which Java the last attempt used, and is as old as the jar that it installed
installed_for=$(command -v "$java")

is_prepared() {
    [ -f "$stamp" ] && [ "$(cat "$stamp")" = "$installed_for $root" ] &&
        [ -z "$(find "$jar" "$root/$module/launch.sh" "$root/$module/install.sh" -newer "$stamp")" ]
}

# The devnet also runs without the copy, so a failure is not an error.
prepare() {
    echo 'Archiving the classes of a node, so that nodes start faster.' >&2
    rm -rf "$fast" "$stamp"
    sh "$root/$module/install.sh" "$fast" >"$target/fast.log" 2>&1 ||
        echo "That is not possible here, so the nodes start more slowly. The reason is in $target/fast.log" >&2
    echo "$installed_for $root" >"$stamp"
}

case "$(uname) $* " in
*' --help '* | *' -h '*) ;;
'Linux '*)
    (
        if command -v flock >/dev/null 2>&1; then flock 9; fi
        is_prepared || prepare
    ) 9>"$target/fast.lock"
    ;;
esac

export JAVA_OPTS="$collector ${JAVA_OPTS:-}"
if is_prepared && [ -x "$fast/tallystick" ]; then
    exec "$fast/tallystick" devnet "$@"
fi
set -- devnet "$@"
. "$root/$module/launch.sh"
