#!/bin/sh
# Creates a network of four organisations and uses it: sh examples/four-nodes.sh. See FourNodes.java.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples
. "$root/.mvn/launch.sh"
exec "$java" --enable-native-access=ALL-UNNAMED -cp "$classpath" org.tallystick.examples.cluster.FourNodes "$@"
