#!/bin/sh
# Changes a contract, adds one and raises the protocol on four nodes under load: sh examples/upgrade.sh
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples
. "$root/.mvn/launch.sh"
# Five nodes share one JVM for less than a minute: the optimising compiler would take more processor time than it saves.
exec "$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \
    -Dorg.slf4j.simpleLogger.defaultLogLevel=off -cp "$classpath" org.tallystick.examples.upgrade.UpgradeUnderLoad
