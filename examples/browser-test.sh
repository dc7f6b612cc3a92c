#!/bin/sh
# Tests the page in Chromium, and the gateway with Node, promtool and a generated client. Installs these if they are missing.
# Arguments go to Maven, such as -Dtest=PageIT. Screenshots go to examples/acceptance/target/screenshots.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
. "$root/.ci/tools.sh"
for name in chromium esbuild curl jq openssl xxd; do tool $name $name; done
tool node nodejs
tool promtool prometheus
exec mvn -B -f "$root/pom.xml" -Pacceptance -pl examples/acceptance -am -Dquick -Dtest=PageIT,TownIT,ClientsIT,DeployFilesIT \
    -Dsurefire.failIfNoSpecifiedTests=false "$@" package
