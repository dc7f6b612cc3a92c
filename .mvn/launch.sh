# Prepares a program of this checkout: finds Java, and builds the program's module if a source has changed.
# A script sets these variables and then reads this file with the dot command:
#   root                   the checkout, as an absolute path
#   module                 the program's module, relative to root
#   status_without_tools   optional: the exit status if Java or Maven is missing or the build fails; 3 by default
# It gets java, target, jar, classpath and collector. All messages go to standard error; standard output belongs to the program.
# shellcheck shell=sh disable=SC2034,SC2154

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
target=$root/$module/target
jar=$target/${module##*/}.jar
classpath=$jar:$target/lib/*

give_up() {
    echo "$1" >&2
    exit "${status_without_tools:-3}"
}

require_command() {
    command -v "$1" >/dev/null 2>&1 ||
        give_up "There is no $1 command; install a JDK, 17 or later, and Maven, 3.8 or later."
}

# The JVM rejects two garbage collectors, and Maven, nodes and load generators select their own. This removes the option
# that selects one from some environment variables, and stores it in collector, which is otherwise empty.
take_collector() {
    option='-XX:\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC'
    collector=
    for variable in "$@"; do
        if found=$(printenv "$variable" | grep -oE -e "$option"); then
            collector=$found
            export "$variable=$(printenv "$variable" | sed -E "s/[\"']$option[\"']|$option//g")"
        fi
    done
}

# The sources are every pom.xml and everything in a src/main folder.
is_up_to_date() {
    [ -f "$jar" ] && [ -d "$target/lib" ] && [ -z "$(
        cd "$root" && find . \( -name target -o -name node_modules -o -name .git -o -path '*/src/test' \) -prune -o \
            \( -name pom.xml -o -path '*/src/main*' \) -newer "$jar" -print | head -n 1
    )" ]
}

# Reads Maven's output. Prints a line for each module and for every hundredth download. Succeeds if the build did.
show_progress() {
    downloads=0
    outcome=1
    while IFS= read -r line; do
        case $line in
        '[INFO] Building '*'['*/*']')
            name=${line#'[INFO] Building '}
            echo "  [${line##*'['} ${name%% [0-9]*}"
            ;;
        *'Downloaded from '*)
            downloads=$((downloads + 1))
            [ $((downloads % 100)) -ne 0 ] || echo "  $downloads files downloaded"
            ;;
        *'The build succeeded.') outcome=0 ;;
        esac
    done
    return $outcome
}

# Packages the module and the modules that it needs, without tests. Downloads are logged for show_progress.
run_maven() {
    cd "$root" && mvn -B -Dstyle.color=never -Dorg.slf4j.simpleLogger.log.org.apache.maven.cli.transfer=info \
        -Dmaven.test.skip=true -pl "$module" -am package </dev/null 2>&1 &&
        echo 'The build succeeded.'
}

build() {
    log=$root/target/launch.log
    echo "Building $module. The first build downloads its libraries and takes a few minutes." >&2
    touch "$root/target/launch.began"
    rm -rf "$target/lib" # Maven adds new versions of libraries, but leaves the old ones
    if ! run_maven | tee "$log" | show_progress >&2; then
        rm -f "$jar"
        { grep '^\[ERROR\]' "$log" || cat "$log"; } | head -n 20 >&2
        give_up "The build failed. Maven's whole output is in $log"
    fi
    touch -r "$root/target/launch.began" "$jar" # a source that was edited during the build is newer than this
}

require_command "$java"
take_collector MAVEN_OPTS
take_collector JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
if ! is_up_to_date; then
    require_command mvn
    mkdir -p "$root/target"
    (
        # If several launchers start concurrently, one builds and the others wait.
        if command -v flock >/dev/null 2>&1; then flock 9; fi
        is_up_to_date || build
    ) 9>"$root/target/launch.lock" || exit
fi
