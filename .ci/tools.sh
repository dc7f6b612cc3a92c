# For scripts that need other programs; they set root first. Gives the functions tools and acceptance_tools.
# shellcheck shell=sh disable=SC2086,SC2154
for bin in /usr/lib/postgresql/*/bin; do PATH=$PATH:$bin; done
export PATH="$PATH:$root/target/tools/usr/bin"

# Installs the missing ones of some programs, all with one call of apt-get: tools COMMAND:DEBIAN_PACKAGE...
tools() {
    packages='' unpacked=''
    for pair in "$@"; do
        if command -v "${pair%:*}" >/dev/null 2>&1 || [ -x "/usr/sbin/${pair%:*}" ]; then
            continue
        elif [ "${pair#*:}" = prometheus ]; then # only its program is wanted, not its service
            unpacked=prometheus
        else
            packages="$packages ${pair#*:}"
        fi
    done
    [ -n "$packages$unpacked" ] || return 0
    if ! command -v apt-get >/dev/null 2>&1; then
        echo "Install these, and put their programs on the path:$packages $unpacked" >&2
        exit 3
    fi
    echo "Installing Debian's packages:$packages $unpacked" >&2
    sudo=$([ "$(id -u)" = 0 ] || echo sudo)
    [ -n "${updated:-}" ] || $sudo apt-get update -qq || true # one source that is down need not matter
    updated=yes
    if [ -n "$packages" ]; then
        $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $packages >/dev/null
    fi
    if [ -n "$unpacked" ]; then
        mkdir -p "$root/target/tools"
        (cd "$root/target/tools" && apt-get download -qq $unpacked && dpkg -x "$unpacked"_*.deb .)
    fi
}

# Installs all that the acceptance tier starts.
acceptance_tools() {
    tools chromium:chromium esbuild:esbuild curl:curl jq:jq openssl:openssl xxd:xxd initdb:postgresql \
        pgbouncer:pgbouncer nginx:nginx-light node:nodejs promtool:prometheus systemd-analyze:systemd
}
