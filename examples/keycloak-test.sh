#!/bin/sh
# Signs in, and out again, at a real Keycloak, in Chromium. It downloads Keycloak (176 MB), whose first start takes a minute or two.
set -eu
cd "$(dirname "$0")/.."
version=26.7.3
home=$PWD/target/tools/keycloak-$version
if [ ! -d "$home" ]; then
    mvn -q -B -N dependency:unpack "-Dartifact=org.keycloak:keycloak-quarkus-dist:$version:tar.gz" \
        -DoutputDirectory=target/tools -Dmdep.overWriteReleases=true
fi
exec .ci/acceptance KeycloakIT -Dacceptance.excluded=none "-Dkeycloak.home=$home" "$@"
