#!/bin/sh
# Starts a made-up town and prints an address for each role: sh examples/municipality.sh; --help tells more.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples/municipality
. "$root/.mvn/launch.sh"
pages=-XX:-UseLargePages
[ "$(uname)" = Linux ] && pages=-XX:+UseTransparentHugePages
exec "$java" -Xmn150m -Xmx2g -XX:+UseSerialGC "$pages" --enable-native-access=ALL-UNNAMED \
    -XX:+UnlockDiagnosticVMOptions -XX:-DisplayVMOutput "-XX:CompilerDirectivesFile=$root/$module/compiler.directives" \
    -cp "$classpath" org.tallystick.examples.municipality.demo.TownCommand "$@"
