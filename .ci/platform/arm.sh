# ARM64 under QEMU: the quickstart continues a ledger written on x86-64, which then continues it again.
# shellcheck shell=sh disable=SC2154
tools qemu-aarch64:qemu-user
system=$downloads/system

# Unpacks Debian's Java for ARM64 through an apt state of its own, so that this machine gains no second architecture.
unpack_arm_java() {
    state=$work/apt
    mkdir -p "$state/lists/partial" "$state/archives/partial"
    : >"$state/status"
    set -- -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "Dir::State=$state" -o "Dir::State::status=$state/status" \
        -o "Dir::Cache=$state" -o "APT::Sandbox::User=$(id -un)" -o Debug::NoLocking=1
    apt-get "$@" update
    (cd "$state" && apt-get "$@" download openjdk-17-jre-headless libc6 libc-bin libgcc-s1 libstdc++6 zlib1g)
    rm -rf "$system" "$system.new"
    for package in "$state"/*.deb; do dpkg -x "$package" "$system.new"; done
    # An absolute link would lead to this machine's own files.
    find "$system.new" -type l -lname '/*' | while read -r link; do
        ln -sfnr "$system.new$(readlink "$link")" "$link"
    done
    mv "$system.new" "$system"
}

on_x86() {
    timeout 300 "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$quickstart:$cli/lib/*:$cli/lib/Linux-x86_64/*" Quickstart
}

# The interpreter and the first compiler are the fastest combination under emulation.
on_arm() {
    timeout 1200 qemu-aarch64 -cpu cortex-a72 -L "$system" "$system/usr/lib/jvm/java-17-openjdk-arm64/bin/java" \
        -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XshowSettings:properties -Xlog:library=info:file=libraries.log \
        -cp "$quickstart:$cli/lib/*:$cli/lib/Linux-aarch64/*" Quickstart
}

# append_entry COMMAND INDEX
append_entry() {
    echo "Entry $2, $1"
    "$1" >"entry-$2.log" 2>&1 || fail "the quickstart has failed: $(tail -n 30 "entry-$2.log")"
    expect "entry-$2.log" "^Entry $2: 3 lamps$"
    expect "entry-$2.log" '^Verified: 3 lamps, appended at '
}

[ "$(uname -m)" = x86_64 ] || fail 'this part needs an x86-64 machine'
[ -d "$system" ] || unpack_arm_java
append_entry on_x86 0
append_entry on_arm 1
expect entry-1.log 'os.arch = aarch64$'
# An ARM64 process cannot load a library for another processor.
expect libraries.log 'Loaded library .*librocksdbjni-linux-aarch64'
expect libraries.log 'Loaded library .*libamazonCorrettoCryptoProvider'
expect libraries.log 'Loaded library .*libnetty_transport_native_epoll_aarch_64'
append_entry on_x86 2
echo 'the quickstart continued one ledger on x86-64, on ARM64 with native RocksDB, cryptography and epoll, and on x86-64 again'
