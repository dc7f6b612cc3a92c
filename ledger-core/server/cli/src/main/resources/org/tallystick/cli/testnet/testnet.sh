#!/bin/sh
# Runs the test network in this directory as background processes. Logs and process ids are in the folder run.
#   sh testnet.sh start|stop|status [NAME]...
# NAME is a node, prometheus or grafana; without one, the command applies to all. The nodes: {{nodes}}
# TALLYSTICK names the CLI if it is not on the path, and GRAFANA_HOME the installation of Grafana.
set -eu
umask 077
nodes='{{nodes}}'
has_hosts={{hasHosts}}
home=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
run=$home/run
tallystick=${TALLYSTICK:-tallystick}
grafana_home=${GRAFANA_HOME:-/usr/share/grafana}
export JAVA_OPTS="${JAVA_OPTS:--Xmx512m}"

fail() {
    echo "$1" >&2
    exit "${2:-1}"
}

# Process ids are reused, so the process must also have its own folder among its arguments.
is_running() {
    [ -f "$run/$1.pid" ] && read -r pid <"$run/$1.pid" || return 1
    if [ -d /proc/self ]; then
        arguments=$(tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline") || return 1
    else
        arguments=$(ps -ww -p "$pid" -o args=) || return 1
    fi
    case "$arguments " in *"$home/$1 "* | *"$home/$1/"*) return 0 ;; esac
    return 1
}

program_of() {
    case $1 in
    prometheus) command -v prometheus ;;
    grafana) [ -x "$grafana_home/bin/grafana" ] && echo "$grafana_home/bin/grafana" ;;
    *) command -v "$tallystick" ;;
    esac
}

# launch NAME PROGRAM
launch() {
    case $1 in
    prometheus)
        exec nohup "$2" --config.file="$home/prometheus/prometheus.yaml" --storage.tsdb.path="$run/prometheus" \
            --web.listen-address=127.0.0.1:{{prometheusPort}}
        ;;
    grafana)
        set -a
        . "$home/grafana.env"
        export GF_SERVER_HTTP_ADDR=127.0.0.1 GF_PATHS_DATA="$run/grafana" GF_PATHS_PLUGINS="$run/grafana/plugins" \
            GF_LOG_MODE=console TESTNET_DASHBOARDS="$home/grafana/dashboards"
        exec nohup "$2" server --homepath "$grafana_home" "cfg:default.paths.provisioning=$home/grafana/provisioning"
        ;;
    *) exec nohup "$2" -d "$home/$1" run --json ;;
    esac
}

# Waits until a process listens. Fails with the end of its log if it exits first.
await_start() {
    seconds=0
    until grep -qE '"listen":|ready to receive web requests|HTTP Server Listen' "$run/$1.log"; do
        sleep 1
        seconds=$((seconds + 1))
        if ! is_running "$1" || [ "$seconds" -gt 300 ]; then
            tail -n 5 "$run/$1.log" >&2
            fail "$1 has not started; see $run/$1.log. Fix the cause and start again, or stop the others: sh $0 stop"
        fi
    done
    echo "$1 has started."
}

start() {
    for name in "$@"; do
        [ -d "$home/$name" ] || fail "There is no $home/$name. Copy that folder to this machine." 2
        case $name in
        prometheus | grafana) ;;
        *) program_of "$name" >/dev/null || fail "There is no $tallystick command. Put it on the path, or set TALLYSTICK." 2 ;;
        esac
    done
    mkdir -p "$run"
    started='' missing=''
    for name in "$@"; do
        if is_running "$name"; then
            echo "$name is running already."
        elif program=$(program_of "$name"); then
            [ ! -f "$run/$name.log" ] || mv "$run/$name.log" "$run/$name.previous.log"
            : >"$run/$name.log"
            launch "$name" "$program" </dev/null >>"$run/$name.log" 2>&1 &
            echo $! >"$run/$name.pid"
            started="$started $name"
        else
            echo "$name is not installed. Install it, then run: sh $0 start $name" >&2
            missing=yes
        fi
    done
    for name in $started; do await_start "$name"; done
    if $all; then
        "$tallystick" -d "$home/${nodes%% *}" status --wait --timeout 180 || [ $? = 9 ] # 9 is a warning
    else
        [ -z "$missing" ]
    fi
}

stop() {
    stopped=''
    for name in "$@"; do
        if is_running "$name"; then
            kill "$pid"
            stopped="$stopped $name"
        fi
    done
    for name in "$@"; do
        seconds=0
        while is_running "$name"; do
            [ $((seconds += 1)) -le 120 ] || fail "$name has not stopped. End it with: kill -9 $pid"
            sleep 1
        done
        rm -f "$run/$name.pid"
    done
    if [ -n "$stopped" ]; then echo "Stopped:$stopped"; else echo "Not running: $*"; fi
}

status() {
    for name in "$@"; do
        if is_running "$name"; then echo "$name is running as process $pid."; else echo "$name is stopped."; fi
    done
}

action=${1:-}
case $action in start | stop | status) shift ;; *) fail "$(sed -n '2,/^set /s/^# //p' "$0")" 2 ;; esac
for name in "$@"; do
    case " $nodes prometheus grafana " in *" $name "*) ;; *) fail "There is no $name. Choose from: $nodes prometheus grafana" 2 ;; esac
done
all=false
if [ $# = 0 ]; then
    if $has_hosts && [ "$action" = start ]; then # a node that ran on two machines would double-sign
        fail "Name the nodes of this machine, as in: sh $0 start ${nodes%% *}" 2
    fi
    all=true
    # shellcheck disable=SC2086
    set -- $nodes prometheus grafana
fi
"$action" "$@"
