#!/bin/sh
# Installs the library in the local Maven repository, then builds and runs the projects of the README and the guides against it:
# Spring Boot 3.5 and 4 on JDK 17 and 25, Micronaut, plain Java, the jars of Maven and Gradle, and the projects of tallystick new.
# It finds JDKs in /usr/lib/jvm, or by JAVA_17_HOME and JAVA_25_HOME.
set -eu
cd "$(dirname "$0")/.."
root=$PWD
# shellcheck source=.ci/tools.sh
. .ci/tools.sh
gradle_program
exec mvn -B -Pacceptance -Dacceptance.excluded=none -Dit.test=HostsIT,PackagingIT,NewProjectIT -Dfailsafe.failIfNoSpecifiedTests=false \
    -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false "$@" install
