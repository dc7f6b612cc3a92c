#!/bin/sh
# Installs the CLI of an unpacked archive or of a checkout in a new directory, optimised for fast startup. Run it as DIRECTORY/tallystick.
#   sh install.sh DIRECTORY    needs Linux, zip and unzip; JAVA_HOME chooses the Java that the CLI will use
set -eu
umask 022

fail() {
    echo "$1" >&2
    exit 1
}

# Prints an absolute path, which need not exist. Keeps symbolic links, so that an update of Java can change them.
absolute() {
    if [ -d "$1" ]; then
        (CDPATH='' cd -- "$1" && pwd)
    else
        parent=$(absolute "$(dirname -- "$1")")
        printf '%s/%s\n' "${parent%/}" "$(basename -- "$1")"
    fi
}

module=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
case $#:${1:-} in 1:[!-]*) ;; *) fail 'Usage: sh install.sh DIRECTORY' ;; esac
[ "$(uname)" = Linux ] || fail 'This script needs Linux. Elsewhere, run bin/tallystick of the CLI archive; it needs no installation.'
java=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java") || fail 'There is no java command; install Java 17 or later.'
{ command -v zip && command -v unzip; } >/dev/null || fail 'Install zip and unzip first.'
[ -d "$module/lib" ] || [ -f "$module/target/cli.jar" ] || fail "The CLI is not built yet. Run: $module/tallystick --help"
home=$(absolute "$1")
java=$(absolute "$java")
case $home$java in *[!A-Za-z0-9/._+-]*) fail "Use only letters, digits and ._+- in $home and $java" ;; esac
[ ! -e "$home" ] || fail "$home exists, and a node may be running from it. Choose a new directory."

mkdir -p "$(dirname "$home")"
mkdir "$home"
work=$home/unfinished
node=
clean_up() {
    [ -z "$node" ] || { kill "$node" && wait "$node"; } 2>/dev/null || true
    [ ! -d "$work" ] || rm -rf "$home"
}
trap clean_up EXIT
trap 'exit 1' HUP INT TERM
mkdir -m 700 "$work"
cd "$work"

# Java archives no class of a signed jar, and checks its signature at each start without checking the signer.
remove_signature() {
    unzip -l "$1" 'META-INF/*.SF' >/dev/null 2>&1 || return 0
    zip -q -d "$1" 'META-INF/*.SF' 'META-INF/*.[DR]SA'
    unzip -q -o "$1" META-INF/MANIFEST.MF
    sed -i '/^\r\{0,1\}$/q' META-INF/MANIFEST.MF # the digests follow the first empty line
    zip -q "$1" META-INF/MANIFEST.MF
}

# Keeps only this machine's libraries. No start has to unpack them, and no writable directory has to allow execution.
unpack_native_libraries() {
    platform=-$(uname -m)
    [ "$platform" != -x86_64 ] || platform=64
    if ldd "$java" 2>&1 | grep -q musl; then platform=$platform-musl; fi
    unzip -q -d "$home/native" "$home"/lib/rocksdbjni-*.jar "librocksdbjni-linux$platform.so"
    zip -q -d "$home"/lib/rocksdbjni-*.jar 'librocksdbjni*'
    unzip -q -j -d "$home/native" "$home"/lib/jna-*.jar "com/sun/jna/linux-$(uname -m | tr _ -)/libjnidispatch.so"
    zip -q -d "$home"/lib/jna-*.jar '*jnidispatch*'
    # The node also runs without these two, which do not exist for every platform.
    unzip -q -j -d "$home/native" "$home"/lib/netty-transport-native-epoll-*-"$(uname -m | sed s/aarch/aarch_/)".jar '*.so' || true
    if unzip -q -j -d "$home/native" "$home"/lib/AmazonCorrettoCryptoProvider-*.jar '*.so'; then
        zip -q -d "$home"/lib/AmazonCorrettoCryptoProvider-*.jar '*.so'
    fi
    chmod 644 "$home"/native/*
}

# write_launcher [JVM OPTION]
write_launcher() {
    cat >"$home/tallystick" <<LAUNCHER
#!/bin/sh
java=$java
classpath='$classpath'
export LD_LIBRARY_PATH="$home/native\${LD_LIBRARY_PATH:+:\$LD_LIBRARY_PATH}"
JAVA_OPTS="-Djna.boot.library.path=$home/native -Dcom.amazon.corretto.crypto.provider.useExternalLib=true ${1:-} \${JAVA_OPTS:-}"
. $home/launch.sh
LAUNCHER
    chmod 755 "$home/tallystick"
}

# train SECONDS JVM_OPTIONS
# Runs a temporary network under load, and then a node and two commands.
# The caller's environment could name a real node's files, so none of it is passed on.
train() {
    rm -rf ledger
    env -i TALLYSTICK_DEVELOPMENT=true TALLYSTICK_LISTEN=127.0.0.1:0 TALLYSTICK_GATEWAY_LISTEN=127.0.0.1:0 \
        JAVA_OPTS="-Xmx512m $2" "$home/tallystick" run --train "$1" >log 2>&1 &
    node=$!
    {
        env -i "$home/tallystick" status --wait --timeout 300 &&
            env -i "$home/tallystick" call token Issue symbol=EUR "to=$(printf %064d 1)" amount=1 --new-account
    } >answers 2>&1 || fail "The installed CLI does not run: $(cat log answers)"
    kill "$node"
    wait "$node" || true
    node=
}

# Options in the environment could name a second collector.
dump() {
    env -i "$java" -Xmx256m -XX:+UseSerialGC -XX:-CreateCoredumpOnCrash --enable-native-access=ALL-UNNAMED \
        "$@" -cp "$classpath" >/dev/null 2>&1
}

# From Java 25 on, an ahead-of-time cache holds linked classes and the method profiles of the training.
create_cache() {
    env -i "$java" -XX:+PrintFlagsFinal -version 2>&1 | grep -q AOTCacheOutput || return 1
    train 15 '-XX:AOTMode=record -XX:AOTConfiguration=training.conf'
    dump -XX:AOTMode=create -XX:AOTConfiguration=training.conf -XX:AOTCache=classes.aot && mv classes.aot "$home"
}

create_archive() {
    train 1 '-XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=classes'
    grep -v '^@' classes >without-lambdas || true # some builds of JDK 17 crash on those lines
    for list in classes without-lambdas; do
        if dump -Xshare:dump -XX:SharedClassListFile=$list -XX:SharedArchiveFile=classes.jsa; then
            mv classes.jsa "$home"
            return
        fi
    done
    return 1
}

mkdir "$home/lib"
if [ -d "$module/lib" ]; then
    install -m 644 -t "$home/lib" "$module"/lib/*.jar
    for_platform=$module/lib/$(uname -s)-$(uname -m)
    [ ! -d "$for_platform" ] || install -m 644 -t "$home/lib" "$for_platform"/*.jar
    install -m 644 "$module/lib/launch.sh" "$home"
    cp -R "$module/LICENSE" "$module/THIRD-PARTY.txt" "$module/licenses" "$home"
else
    install -m 644 -t "$home/lib" "$module/target/cli.jar" "$module"/target/lib/*
    install -m 644 "$module/launch.sh" "$home"
fi
for jar in "$home"/lib/*; do remove_signature "$jar"; done
unpack_native_libraries

# A CDS archive depends on the jars' order and timestamps. A wildcard has no order, and image layers round timestamps.
touch -t 202601010000 "$home"/lib/*
classpath=$(printf '%s:' "$home"/lib/*)
classpath=${classpath%:}
write_launcher

if create_cache; then
    archive=-XX:AOTCache=$home/classes.aot
elif create_archive; then
    archive=-XX:SharedArchiveFile=$home/classes.jsa
else
    archive=
    echo 'This Java cannot archive classes, so the program starts more slowly.' >&2
fi
mkdir "$home/application"
classpath=$classpath:$home/application/*
write_launcher "$archive"
rm -rf "$work"
echo "Installed $home/tallystick"
