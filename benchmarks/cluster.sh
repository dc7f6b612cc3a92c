#!/bin/sh
# Starts a cluster of Tallystick nodes on this machine, puts a load on it and checks what came of it.
# Builds the project first if it has changed. All flags: sh benchmarks/cluster.sh --help
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=benchmarks
. "$root/.mvn/launch.sh"
fast=$target/fast
main=org.tallystick.benchmarks.cluster.ClusterCommand

# Notes which classes a node loads while a cluster of one runs for a moment, and archives them.
archive() {
    "$java" -Xmx256m -Dtallystick.node.flags="-XX:DumpLoadedClassList=$fast/classes.lst" -cp "$fast/*" \
        $main --nodes 1 --clients 2 --accounts 4 --warmup 0s --duration 1s >/dev/null 2>&1 || return 1
    # Without the lines on lambdas, on which some JDKs 17 crash.
    grep -v '^@' "$fast/classes.lst" >"$fast/plain.lst" || return 1
    "$java" -Xshare:dump -Xmx256m -XX:+UseSerialGC -XX:SharedClassListFile="$fast/plain.lst" \
        -XX:SharedArchiveFile="$fast/node.jsa" -cp "$fast/*" >/dev/null 2>&1
}

# A copy that starts faster, with an archive of the classes that a node loads. All works without either.
if [ ! -d "$fast" ] || [ "$jar" -nt "$fast" ]; then
    rm -rf "$fast"
    if "$java" -cp "$classpath" org.tallystick.benchmarks.cluster.PlainJars "$fast" "$jar" "$target"/lib/*; then
        archive || rm -f "$fast/node.jsa"
        touch "$fast"
    else
        rm -rf "$fast"
    fi
fi
if [ -d "$fast" ]; then
    classpath="$fast/*"
fi
archived=
if [ -f "$fast/node.jsa" ]; then
    archived="-XX:SharedArchiveFile=$fast/node.jsa"
fi
terminal=false
if [ -t 2 ] && [ -z "${NO_COLOR:-}" ] && [ "${TERM:-dumb}" != dumb ]; then
    terminal=true
fi
exec "$java" -Xmx512m -XX:+UseSerialGC -Xshare:auto ${archived:+"$archived"} -Xlog:disable -Xlog:all=error:stderr \
    --enable-native-access=ALL-UNNAMED -Dtallystick.archive="$fast/node.jsa" \
    -Dtallystick.terminal=$terminal -cp "$classpath" $main "$@"
