# For the scripts that run a program: finds Java, and builds the project if it has changed.
# The caller sets module; this gives root, target, java and classpath.
# shellcheck shell=sh
case $module in */*) ;; *) root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd) ;; esac # a nested module sets root
target=$root/$module/target
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
needs() {
    command -v "$1" >/dev/null 2>&1 || {
        echo "There is no $1 command; install a JDK, 17 or later, and Maven, 3.8 or later." >&2
        exit "${status_without_tools:-3}"
    }
}
needs "$java"
jar=$target/${module##*/}.jar
if [ ! -f "$jar" ] || [ -n "$(find "$root/pom.xml" "$root"/*/pom.xml "$root"/*/src/main "$root"/ledger-core/src/test \
    "$root"/*/*/pom.xml "$root"/*/*/src/main "$root"/consensus/src/test -newer "$jar" -print | head -n 1)" ]; then
    needs mvn
    echo "Building the project; the first time this takes a few minutes." >&2
    # The tests have their own command (see README.md); here only the programs are wanted.
    MAVEN_OPTS="-Djansi.noreset=true ${MAVEN_OPTS:-}" mvn -q -B -Dstyle.color=never -f "$root/pom.xml" -pl "$module" -am -Dquick -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false package >&2
    touch "$jar"
fi
# shellcheck disable=SC2034 # the scripts use it
classpath=$jar:$target/lib/*
