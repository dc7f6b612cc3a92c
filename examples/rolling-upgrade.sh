#!/bin/sh
# Upgrades a running network and a town from an earlier commit to this tree, by the commands of their guides.
#   sh examples/rolling-upgrade.sh COMMIT
set -eu
cd "$(dirname "$0")/.."
if [ $# -ne 1 ] || ! git rev-parse --quiet --verify "$1^{commit}" >/dev/null; then
    echo 'Name the commit of the previous release: sh examples/rolling-upgrade.sh COMMIT' >&2
    exit 2
fi
old=$(mktemp -d)
trap 'rm -rf "$old"' EXIT
git archive "$1" | tar -x -C "$old"
(cd "$old" && mvn -q -B -Dmaven.test.skip=true -pl examples,ledger-core/server/cli,examples/municipality/demo -am package)
mvn -B -T1 -Pacceptance -pl examples,examples/municipality/demo -am -Dacceptance.excluded=none \
    -Dit.test=RollingUpgradeIT,TownUpgradeIT -Dfailsafe.failIfNoSpecifiedTests=false \
    -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dtallystick.previous="$old" verify
