# For scripts that need other programs. Gives the function: tool COMMAND DEBIAN_PACKAGE
# shellcheck shell=sh
for bin in /usr/lib/postgresql/*/bin; do PATH=$PATH:$bin; done
tool() {
    command -v "$1" >/dev/null 2>&1 && return
    if ! command -v apt-get >/dev/null 2>&1; then
        echo "Install $1, and put it on the path." >&2
        exit 3
    fi
    echo "Installing Debian's package $2." >&2
    sudo=$([ "$(id -u)" = 0 ] || echo sudo)
    [ -n "${updated:-}" ] || $sudo apt-get update -qq || true # one source that is down need not matter
    updated=yes
    if [ "$2" = prometheus ]; then # only its program is wanted, not its service
        mkdir -p "$root/target/tools"
        (cd "$root/target/tools" && apt-get download -qq "$2" && dpkg -x "$2"_*.deb .)
    else
        $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2" >/dev/null
    fi
}
export PATH="$PATH:$root/target/tools/usr/bin"
