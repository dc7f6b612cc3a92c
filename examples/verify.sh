#!/bin/sh
# Checks a proof file offline, without a node: sh examples/verify.sh FILE --genesis GENESIS
# Builds the project first if it has changed. All flags: sh examples/verify.sh --help
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
module=examples
. "$root/.mvn/launch.sh"
exec "$java" -Xmx512m -XX:+UseSerialGC -cp "$classpath" org.tallystick.examples.verify.VerifyCommand "$@"
