# Windows: a Windows JDK under Wine runs the quickstart, the CLI through tallystick.cmd, a devnet, and default tests.
# The folder windows has the substitutes for what Wine lacks: Unix domain sockets and curl.exe. PowerShell is not tested.
# shellcheck shell=sh disable=SC2154
sources=$root/.ci/platform/windows
jdk=$downloads/java/Library/lib/jvm
linux_jdk=${JAVA_HOME:+$JAVA_HOME/bin/}
home="$work/wine/drive_c/users/José de Vries"
windows_home='C:\users\José de Vries'
tested_modules='storage ledger-core/server/node ledger-core/server/cli'

install_programs() {
    tools wine:wine /usr/lib/wine:wine64 ip:iproute2
    if [ ! -f "$jdk/bin/vcruntime140.dll" ]; then
        command -v micromamba >/dev/null 2>&1 || fail 'put micromamba on the path; it installs the Windows JDK from conda-forge'
        rm -rf "$downloads/java"
        micromamba create -q -y -p "$downloads/java" -c conda-forge --platform win-64 'openjdk=17' >/dev/null
        for library in msvcp140 vcruntime140_1 vcruntime140; do cp "$downloads/java/$library.dll" "$jdk/bin"; done
    fi
    junit=$(tr : '\n' <"$root/storage/target/test.classpath" | sed -n 's|.*/junit-platform-engine-\(.*\)\.jar$|\1|p')
    junit_launcher=$downloads/junit-platform-launcher-$junit.jar
    [ -f "$junit_launcher" ] || mvn -B -q -N -f "$root/pom.xml" dependency:copy \
        "-Dartifact=org.junit.platform:junit-platform-launcher:$junit" "-DoutputDirectory=$downloads"
}

# Prints a Unix path or class path for Windows, whose drive Z: is the root.
on_z() {
    printf 'Z:%s\n' "$1" | sed '/^Z:/s/:\//;Z:\//2g' | tr / '\134'
}

start_wine() {
    export WINEPREFIX="$work/wine" WINEDEBUG=-all LC_ALL=C.UTF-8 USER=developer
    # With Wine's own C++ runtime, RocksDB hangs when it closes a database.
    export WINEDLLOVERRIDES='mscoree,mshtml=;msvcp140,vcruntime140,vcruntime140_1=n'
    unset DISPLAY JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS http_proxy all_proxy ALL_PROXY
    mkdir "$WINEPREFIX"
    trap 'wineserver -k || true' EXIT # ends only the processes of this prefix
    wineserver -p
    timeout 600 wine wineboot -i >wineboot.log 2>&1
    timeout 120 wine winecfg -v win10
    mkdir -p "$home"
    printf '@%%LINE%%\r\n' >"$WINEPREFIX/drive_c/line.cmd"
}

# Installs the CLI in the user's folder. Only this copy gets the substitute for Unix domain sockets.
install_cli() {
    "${linux_jdk}javac" --release 17 -proc:none -d classes -cp "$junit_launcher:$(cat "$root/storage/target/test.classpath")" \
        "$sources"/*.java
    cp -R "$cli" "$home/cli"
    "${linux_jdk}jar" uf "$home"/cli/lib/tallystick-cli-*.jar \
        -C classes org/tallystick/cli/internal/command/UnixSockets.class
    if [ ! -f "$downloads/curl/curl.exe" ] || [ "$sources/Curl.java" -nt "$downloads/curl/curl.exe" ]; then
        rm -rf "$downloads/curl"
        mkdir curl
        "${linux_jdk}jar" cf curl/curl.jar -C classes Curl.class
        timeout 600 wine "$jdk/bin/jpackage.exe" --type app-image --win-console --name curl --input curl --main-jar curl.jar \
            --main-class Curl --add-modules java.base --dest "$(on_z "$downloads")"
    fi
}

# Runs a line in cmd, in the user's folder. A variable carries it, since Wine would change the quotes in an argument.
cmd() {
    (cd "$home" && LINE=$1 JAVA_HOME=$(on_z "$jdk") \
        WINEPATH="$windows_home\\cli\\bin;$windows_home\\maven;$(on_z "$downloads/curl")" \
        timeout 900 wine cmd /d /c 'C:\line.cmd' </dev/null 2>&1)
}

# Runs a line in cmd, which must succeed and print a pattern: typed LINE PATTERN
typed() {
    printf '> %s\n' "$1"
    cmd "$1" >raw.log || fail "exit code $?: $(cat raw.log)"
    tr -d '\r' <raw.log >typed.log
    expect typed.log "$2"
}

# Each start unpacks RocksDB's library, which Windows cannot delete while it is loaded.
count_libraries() {
    find "$WINEPREFIX/drive_c" -name '*rocksdbjni*.dll' | wc -l
}

test_quickstart() {
    for entry in 0 1 2; do
        typed "\"$(on_z "$jdk/bin/java.exe")\" -cp \"$(on_z "$quickstart");cli\\lib\\*\" Quickstart" "^Entry $entry: 3 lamps$"
        expect typed.log '^Verified: 3 lamps, appended at '
    done
    [ "$(count_libraries)" -le 1 ] || fail "three starts have left $(count_libraries) copies of RocksDB's library"
}

test_setup_commands() {
    typed 'tallystick -d Fryslân init Fryslân' 'Fryslân.card.json'
    expect "$home/Fryslân/card.json" '"Fryslân"'
    typed 'tallystick -d Łódź init lodz' 'Łódź.card.json' # the system's code page lacks two of these letters
    expect "$home/Łódź/card.json" '"lodz"'
    typed 'tallystick new "my app"' 'mvn package'
    typed 'tallystick testnet "my testnet" --validators 1' '^  tallystick -d node1 run$'
}

# Appends an argument to a log, and reads it back: append INDEX ARGUMENT PATTERN
append() {
    typed "tallystick -d net\\node1 log append audit $2" 'Final in block'
    typed "tallystick -d net\\node1 log get audit $1" "$3"
}

test_arguments() {
    append 0 '"{\"user\": 7}"' '{"user": 7}'
    append 1 '"R&D: a=b, <c> | why?"' 'R&D: a=b, <c> | why?'
    append 2 '"{""city"": ""Łódź & Fryslân""}"' '{"city": "Łódź & Fryslân"}'
}

devnet_has_settled() {
    grep -q 'Ctrl-C stops the network' devnet.log || ! kill -0 "$devnet" 2>/dev/null
}

# Types the commands that a devnet prints, each after the printed change of directory.
test_running_devnet() {
    cmd 'tallystick devnet -d net --nodes 2' >devnet.log &
    devnet=$!
    within 600 devnet_has_settled || true
    expect devnet.log 'Ctrl-C stops the network'
    tr -d '\r' <devnet.log | sed -n 's/^  \(pushd \|\.\\tallystick \|curl\.exe \)/\1/p' >printed.txt
    [ "$(wc -l <printed.txt)" -ge 8 ] || fail "the devnet has printed too few commands: $(cat devnet.log)"
    change_directory=$(head -n 1 printed.txt)
    sed 1d printed.txt >commands.txt
    while IFS= read -r line; do typed "$change_directory && $line" .; done <commands.txt
    test_arguments
    typed "$change_directory && .\\tallystick devnet stop node1 node2" 'node2 has stopped'
    for node in 1 2; do expect "$home/net/node$node/node.log" 'closed locally: SHUTTING_DOWN'; done
    wineserver -k
    wait "$devnet" || true
    wineserver -p
}

# Writes a checkout with the files that examples\devnet.cmd needs. Wine's cmd cannot run Maven's mvn.cmd, so a substitute
# puts the jars of the Linux build in place.
write_checkout() {
    module=ledger-core/server/cli
    mkdir -p "$home/checkout/$module/target/built" "$home/maven"
    (cd "$root" && cp --parents examples/devnet.cmd $module/archive/src/files/bin/tallystick.cmd "$home/checkout")
    cp "$home"/cli/lib/*.jar "$home/checkout/$module/target/built"
    mv "$home/checkout/$module"/target/built/tallystick-cli-*.jar "$home/checkout/$module/target/cli.jar"
    printf '@ren ledger-core\\server\\cli\\target\\built lib\r\n@exit /b 0\r\n' >"$home/maven/mvn.cmd"
}

# Runs the README's first command. The check compares the output of each printed command too. This devnet is a temporary one,
# which must be deleted.
test_devnet_check() {
    mkdir "$home/Temp"
    write_checkout
    # Wine's cmd fails with a space in TMP.
    typed "set JAVA_OPTS=\"-Djava.io.tmpdir=$windows_home\\Temp\" && cd checkout && examples\\devnet.cmd --check" \
        'commands worked'
    expect typed.log 'network in .*José de Vries.Temp.devnet-'
    [ -z "$(find "$home/Temp" -name 'devnet-*')" ] || fail 'the temporary devnet was not deleted'
}

# The class path is in a file, since a command line has at most 32,767 characters.
run_default_tests() {
    for module in $tested_modules; do
        target=$root/$module/target
        log=$work/tests-${module##*/}.log
        on_z "$work/classes:$target/test-classes:$target/classes:$junit_launcher:$(cat "$target/test.classpath")" |
            sed 's|\\|/|g; s/.*/-cp "&"/' | iconv -f UTF-8 -t CP1252 >class-path.args
        echo "The default tests of $module"
        (cd "$root/$module" && timeout 1200 wine "$jdk/bin/java.exe" -ea -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
            -Dfile.encoding=UTF-8 "@$(on_z "$work/class-path.args")" DefaultTests slow architecture) >"$log" 2>&1 ||
            fail "$(grep -a '^Failed: \|^Tests: ' "$log"); see $log"
        grep -a '^Skipped: \|^Tests: ' "$log" | tr -d '\r'
    done
    totals=$(cat tests-*.log | awk '/^Tests: / { passed += $2; skipped += $6 } END { print passed " default tests passed, " skipped " were skipped" }')
}

if [ -z "${junit_launcher:-}" ]; then
    install_programs
    export junit_launcher
    # shellcheck disable=SC2016 # the new shell expands the variables
    exec unshare --net sh -euc '. "$root/.ci/platform/lib/part.sh"; . "$root/.ci/platform/windows.sh"'
fi
ip link set lo up
start_wine
install_cli
test_quickstart
test_setup_commands
test_running_devnet
test_devnet_check
run_default_tests
echo "under $(wine --version 2>/dev/null | cut -d ' ' -f 1), the quickstart, the CLI and the devnet's commands worked; $totals"
