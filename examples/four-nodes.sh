#!/bin/sh
# Founds a ledger of four organisations and uses it: sh examples/four-nodes.sh. FourNodes.java tells more.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples
. "$root/.mvn/launch.sh"
exec "$java" --enable-native-access=ALL-UNNAMED -cp "$classpath" org.tallystick.examples.cluster.FourNodes "$@"
