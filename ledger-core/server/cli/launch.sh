# Starts the CLI, given java and classpath. JAVA_OPTS adds JVM options.
# TALLYSTICK_CLASSPATH adds the jars of an application, as in /opt/town/*. tallystick.cmd has the same options for Windows, except those for containers.
# shellcheck shell=sh disable=SC2086,SC2154,SC3028

# Java decodes arguments and file names by the locale, and cron and systemd give it none.
case ${OSTYPE:-} in darwin*) export LC_ALL=en_US.UTF-8 ;; *) export LC_ALL=C.UTF-8 ;; esac
umask 077

# Java would give the number of a closed stream to one of its own files. Writing to a closed standard output still fails.
true 3>&2 || exec 2>/dev/null
{ true 3>&1; } 2>/dev/null || exec 1</dev/null
{ true 3<&0; } 2>/dev/null || exec 0</dev/null

subcommand='' previous='' node_directory=${TALLYSTICK_DIRECTORY:-ledger}
for word in "$@"; do
    case $previous in
    -d | --directory) node_directory=$word word='' ;;
    -t | --tenant) word='' ;;
    *) case $word in --directory=*) node_directory=${word#*=} ;; -*) ;; *) subcommand=${subcommand:-$word} ;; esac ;;
    esac
    previous=$word
done

# With less inlining the optimising compiler finishes much sooner. benchmarks/bench.sh reads this line.
compiler='-XX:MaxInlineLevel=3 -XX:FreqInlineSize=70 -XX:InlineSmallCode=500 -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0'

# Java does not start with two collectors, and in a container the commands have the environment of the node.
case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
*-XX:+Use*GC*) collector='' ;;
*) collector=-XX:+UseSerialGC ;;
esac

has_tenants() {
    [ "${TALLYSTICK_TENANTS:-}" != true ] || return 0
    [ -r "$node_directory/tallystick.properties" ] || return 1
    while read -r line || [ -n "$line" ]; do
        case $line in tenants*[=:\ ]true*) return 0 ;; esac
    done <"$node_directory/tallystick.properties"
    return 1
}

# Prints the memory options for a Linux container of at most 1 GiB, or for the one that MaxRAM simulates. Fails elsewhere.
container_options() {
    limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null) || true # one of them is missing
    case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-XX:MaxRAM=*) ;;
    *) [ "$limit" -le 1073741824 ] 2>/dev/null || return 1 ;;
    esac
    # So small a heap reaches its maximum anyway, but only after hours. Allocated at once, it shows early whether the node fits.
    printf %s '-XX:InitialRAMPercentage=40 -XX:+AlwaysPreTouch -XX:-UseAdaptiveSizePolicy'
    # This returns the native memory that a backup or a compaction has freed. Early updates of Java 17 and 21 reject it.
    trim=-XX:TrimNativeHeapInterval=10000
    if JAVA_TOOL_OPTIONS='' JDK_JAVA_OPTIONS='' _JAVA_OPTIONS='' "$java" $trim -version >/dev/null 2>&1; then printf ' %s' $trim; fi
}

if [ "$subcommand" = run ]; then
    # Outside a small container the heap starts small, and grows while collections take over 5 % of the time.
    memory=$(container_options) || memory=-Xms64m
    # A host of many ledgers has a large heap, and keeps the JVM's default collector for its shorter pauses.
    if [ -z "$collector" ] || has_tenants; then collector=''; else collector='-XX:+UseParallelGC -XX:GCTimeRatio=19'; fi
    # A node needs up to 270 MB outside its heap, so a heap of half the memory would not fit in a container of 512 MB.
    # A node recovers from heap exhaustion automatically. Platforms set the option to crash in JAVA_TOOL_OPTIONS.
    tuning="$compiler $collector $memory -XX:MaxRAMPercentage=40 -XX:-CrashOnOutOfMemoryError"
    tuning="$tuning -Dio.netty.jfr.enabled=false" # loading JDK Flight Recorder takes a tenth of the startup time
    # glibc keeps freed memory in up to eight arenas per processor, each of which stays at its own peak.
    export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-2}"
    trap '' HUP USR1 USR2 # also while Java starts
    export _JAVA_SR_SIGNUM=26 # Java 17 crashes on a SIGUSR2 from outside, so it gets SIGVTALRM for its own use
elif [ "$subcommand" = poll ] || [ "$subcommand" = check-export ]; then
    # A verification computes for seconds or minutes, which repays the optimising compiler. Less inlining saves a fifth of the CPU time.
    tuning="-XX:InlineSmallCode=400 -XX:FreqInlineSize=100 $collector"
else
    tuning="-XX:TieredStopAtLevel=1 $collector"
fi

# To keep its counters Java changes to a directory in /tmp, and stays there if it may not read the one that it came from,
# as after sudo in /root. Relative names would then put keys and backups into /tmp.
{ [ -r . ] && [ -x . ]; } || tuning="$tuning -XX:-UsePerfData"

# Standard output is for the result alone, so the JVM's own messages go to standard error.
# Exiting on OutOfMemoryError uses the exit code of a wrong passphrase, which systemd does not retry. So JAVA_OPTS cannot enable it.
# From Java 24 on, the JVM warns that protobuf uses sun.misc.Unsafe. A property allows it, since Java 17 rejects the option.
set -f
exec "$java" $tuning -XX:+DisplayVMOutputToStderr -Xlog:disable -Xlog:all=warning:stderr \
    --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow \
    ${JAVA_OPTS:-} -XX:-ExitOnOutOfMemoryError \
    -cp "$classpath${TALLYSTICK_CLASSPATH:+:$TALLYSTICK_CLASSPATH}" org.tallystick.cli.TallystickCli "$@"
