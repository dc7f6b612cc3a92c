#!/bin/sh
# Starts a demo town and prints the address of its welcome page: sh examples/municipality.sh; see --help.
# shellcheck disable=SC2086 # options are split into words
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples/municipality/demo
. "$root/.mvn/launch.sh"
pages=-XX:-UseLargePages
[ "$(uname)" = Linux ] && pages=-XX:+UseTransparentHugePages
tuning="-Xmn150m -Xmx2g ${collector:--XX:+UseSerialGC} $pages -Xlog:disable -Xlog:all=warning:stderr"
# The option that keeps Java from announcing the directives also hides why it does not start.
refusal=$("$java" $tuning -version 2>&1) || give_up "$refusal"
exec "$java" $tuning --enable-native-access=ALL-UNNAMED \
    -XX:+UnlockDiagnosticVMOptions -XX:-DisplayVMOutput "-XX:CompilerDirectivesFile=$root/$module/compiler.directives" \
    -cp "$classpath" org.tallystick.examples.municipality.demo.cli.TownCommand "$@"
