#!/bin/sh
# Changes a contract, adds one and raises the protocol on four nodes under load: sh examples/upgrade.sh
set -eu
module=examples
. "$(dirname "$0")/../benchmarks/run.sh"
exec "$java" --enable-native-access=ALL-UNNAMED -Dorg.slf4j.simpleLogger.defaultLogLevel=off -cp "$classpath" \
    org.tallystick.examples.upgrade.UpgradeUnderLoad
