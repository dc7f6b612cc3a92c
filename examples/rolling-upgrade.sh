#!/bin/sh
# Upgrades four nodes one by one from an earlier commit to this tree: sh examples/rolling-upgrade.sh [COMMIT], by default HEAD~1
# That commit must have the same formats; see ledger-core/docs/reference/compatibility.md.
set -eu
cd "$(dirname "$0")/.."
old=$(mktemp -d)
trap 'rm -rf "$old"' EXIT
git archive "${1:-HEAD~1}" | tar -x -C "$old"
(cd "$old" && mvn -q -B -Dquick -DskipTests -pl examples -am package)
mvn -B -Pacceptance -pl ledger-core/server/cli -am -Dacceptance.excluded=none -Dit.test=RollingUpgradeIT \
    -Dfailsafe.failIfNoSpecifiedTests=false -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false \
    -Dtallystick.previous="$old/examples/target/lib/*" verify
