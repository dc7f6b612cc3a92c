#!/bin/sh
# What a node bears: sh benchmarks/soak.sh kills|flips|disk|import|join --dir DIR, or erasure|attachments|hostile; --help tells more.
# SOAK_JVM sets other flags for Java.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=benchmarks
. "$root/.mvn/launch.sh"
cd "$root"
pages=
[ "$(uname)" = Linux ] && pages=-XX:+UseTransparentHugePages # as the nodes of a cluster do
# shellcheck disable=SC2086 # the flags are words
exec "$java" ${SOAK_JVM:--Xmx2g -XX:+UseParallelGC $pages} -Dorg.slf4j.simpleLogger.defaultLogLevel=off \
    -cp "$classpath" org.tallystick.benchmarks.soak.Soak "$@"
