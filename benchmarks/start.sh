#!/bin/sh
# How long a single node takes from the start of the JVM until it is ready, and what memory it holds when idle beside a JVM
# that does nothing: sh benchmarks/start.sh [--runs N] [--idle TIME] [--flags "..."] [--json FILE]
# Builds first what has changed.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=benchmarks
. "$root/.mvn/launch.sh"
cd "$root"
exec "$java" -Xmx128m -XX:+UseSerialGC -cp "$classpath" org.tallystick.benchmarks.start.StartCommand "$@"
