#!/bin/sh
# A city pass of one town is honoured in the next: sh examples/two-towns.sh. See TwoTowns.java.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples
. "$root/.mvn/launch.sh"
exec "$java" --enable-native-access=ALL-UNNAMED -cp "$classpath" org.tallystick.examples.towns.TwoTowns "$@"
