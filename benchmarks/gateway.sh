#!/bin/sh
# What HTTP, a projection and attacks cost: sh benchmarks/gateway.sh [http] [sql] [attacks] [attachments]
# Whether rows survive 30 kills: sh benchmarks/gateway.sh kills. Both sql and kills need PostgreSQL's programs.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=benchmarks
. "$root/.mvn/launch.sh"
exec "$java" -Xms2g -Xmx2g -XX:+UseParallelGC --enable-native-access=ALL-UNNAMED -Dorg.slf4j.simpleLogger.defaultLogLevel=error \
    -cp "$classpath" org.tallystick.benchmarks.gateway.GatewayBench "$@"
