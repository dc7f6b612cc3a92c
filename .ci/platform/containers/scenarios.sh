# Runs the image in $work/image.tar with Podman. ../containers.sh starts this in mount, network and process namespaces of its own.
# shellcheck shell=sh disable=SC2154
# shellcheck source=.ci/platform/lib/part.sh
. "$root/.ci/platform/lib/part.sh"
[ $$ -eq 1 ] || fail 'this script mounts over system folders; run it with: sh .ci/platforms containers'
PATH=$cli/bin:$PATH

# No cgroup limits the memory, so Java is told the limit. With -Xshare:on it starts only if it accepts the image's class archive.
java_options='-XX:MaxRAM=1g -Xshare:on'
mode_warnings='accessible to\|other users\|chmod\|file modes'

# Podman runs without cgroups, which a build machine often cannot delegate, and keeps no state outside $work.
start_engine() {
    ip link set lo up
    for folder in /run /dev/shm /var/lib /var/cache /sys/fs/cgroup; do mount -t tmpfs tmpfs $folder; done
    echo 'nameserver 127.0.0.1' >resolv.conf
    mount --bind resolv.conf /etc/resolv.conf
    cat >storage.conf <<CONF
[storage]
driver = "overlay"
graphroot = "$work/store"
runroot = "/run/containers/storage"
CONF
    configure_engine disabled
    export CONTAINERS_CONF="$work/containers.conf" CONTAINERS_STORAGE_CONF="$work/storage.conf" DOCKER_HOST=unix:///run/podman.sock
    podman load --quiet --input image.tar
    podman system service --time 0 $DOCKER_HOST >service.log 2>&1 &
    within 60 test -S /run/podman.sock || fail "Podman's service has not started: $(cat service.log)"
}

# configure_engine CGROUPS_MODE
configure_engine() {
    cat >containers.conf <<CONF
[containers]
cgroups = "$1"
default_ulimits = []
log_driver = "k8s-file"
[engine]
runtime = "crun"
cgroup_manager = "cgroupfs"
events_logger = "file"
lock_type = "file"
[network]
network_backend = "netavark"
network_config_dir = "/run/networks"
CONF
}

# The folder "shared" behaves like a Windows folder in a Linux container: everything has mode 0777, and chmod changes nothing.
mount_folder_without_modes() {
    mkdir shared shared-files
    bindfs --perms=a+rwx --chmod-ignore --create-as-mounter shared-files shared
}

# reject_mode_warnings LOG
reject_mode_warnings() {
    expect "$1" ' INFO '
    if grep -e "$mode_warnings" "$1"; then fail "$1 has a warning about file modes"; fi
}

# check_single_node VOLUME LOG
check_single_node() {
    echo "One node without a network, with /data in $1"
    # shellcheck disable=SC2016 # the container's shell expands them
    timeout 600 podman run --rm --read-only --network none --cap-drop all --tmpfs /tmp:noexec --volume "$1:/data" \
        --env "JAVA_OPTS=$java_options" --env TALLYSTICK_GATEWAY_LISTEN=127.0.0.1:8640 --entrypoint /bin/sh tallystick -euc '
        tallystick init Fryslân
        tallystick create trial /data/card.json --out /tmp/genesis.json >/tmp/created
        while read -r line; do chain_id=$line; done </tmp/created
        tallystick join /tmp/genesis.json "$chain_id"
        tallystick run &
        tallystick status --wait --timeout 300
        tallystick kv put platforms single value
        tallystick store backup /tmp/backup
        kill $!
        wait $!
        tallystick store verify' >"$2" 2>&1 || fail "the node has failed: $(tail -n 30 "$2")"
}

compose() {
    timeout 600 docker-compose --progress quiet -f "$network/compose.yaml" -f memory.yaml "$@"
}

container_of() {
    compose ps --all --quiet "$1"
}

# on NODE ARGUMENT... runs the CLI in a node's container. Its output is in the file "output".
on() {
    container=$(container_of "$1")
    shift
    timeout 400 podman exec "$container" tallystick "$@" >output 2>&1
}

fail_with_logs() {
    compose logs --tail 8 >&2 || true
    fail "$1: $(cat output)"
}

await_ready() {
    on "$1" status --wait --timeout 300 || fail_with_logs "$1 is not ready"
}

# Each write has a store of its own, since only the first writer may use one: write NODE STORE
write() {
    on "$1" kv put "$2" key "value-of-$2" || fail_with_logs "the write of $2 has failed"
    expect output 'Final in block'
}

# has_value NODE STORE
has_value() {
    on "$1" kv get "$2" key && grep -q "value-of-$2" output
}

# await_value NODE STORE
await_value() {
    within 180 has_value "$1" "$2" || fail_with_logs "$1 lacks $2"
}

# check_compose DIRECTORY
check_compose() {
    echo "Four Compose nodes in $1"
    network=$1
    nodes='node1 node2 node3 node4'
    tallystick testnet "$network" --for compose >/dev/null
    echo 'services:' >memory.yaml
    for node in $nodes; do echo "  $node: {environment: {JAVA_OPTS: '$java_options'}}" >>memory.yaml; done
    # shellcheck disable=SC2086 # one name a word
    compose up --detach $nodes
    for node in $nodes; do await_ready "$node"; done
    write node1 first
    await_value node4 first
    curl -fsS --max-time 60 --noproxy '*' --cacert "$network/ca.pem" https://localhost:8701/health/ready >/dev/null

    echo 'Replacing the container of node4'
    replaced=$(container_of node4)
    compose rm --stop --force node4
    write node2 missed
    compose up --detach node4
    [ "$(container_of node4)" != "$replaced" ] || fail 'node4 has its old container'
    await_ready node4
    await_value node4 missed
    # Without node3, a quorum needs the vote of the new container.
    compose stop node3
    write node4 last
    await_value node1 last

    for node in $nodes; do
        [ "$(podman inspect --format '{{.RestartCount}}' "$(container_of "$node")")" = 0 ] || fail_with_logs "$node has restarted"
    done
    compose logs >"${network##*/}.log" 2>&1
    reject_mode_warnings "${network##*/}.log"
    compose down --volumes
}

# Podman's pods need a cgroups mode other than "disabled", so the runtime is told to create none.
podman_for_pods() {
    timeout 400 podman --runtime-flag cgroup-manager=disabled "$@"
}

passes_probe() {
    curl -fsk --max-time 5 --noproxy '*' "$1" >/dev/null
}

check_pod() {
    echo "The chart's pod"
    tallystick testnet helm --for helm --validators 1 --image localhost/tallystick:latest >/dev/null
    helm template testnet "$cli/deploy/chart" -f helm/values.yaml --set "javaOptions=$java_options" >rendered.yaml
    /usr/bin/python3 "$root/.ci/platform/containers/pod.py" "$work/pod" rendered.yaml helm/secrets.yaml
    configure_engine no-conmon
    podman_for_pods kube play --quiet pod/pod.yaml
    address=$(podman inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' chart-node)
    while read -r scheme port path; do
        within 300 passes_probe "$scheme://$address:$port$path" || fail "the probe $path fails: $(podman logs chart-node 2>&1)"
    done <pod/probes
    podman_for_pods exec chart-node tallystick kv put platforms pod value >output 2>&1 || fail "the write has failed: $(cat output)"
    expect output 'Final in block'
    [ "$(stat -c %u pod/data/store)" = 10001 ] || fail "the node does not run as the image's user"
    podman logs chart-node 2>&1 | cat - output >pod.log
    reject_mode_warnings pod.log
}

start_engine
mount_folder_without_modes
check_single_node single single.log
reject_mode_warnings single.log
mkdir shared/single
check_single_node "$work/shared/single" single-0777.log
expect single-0777.log 'does not store file modes'
check_compose "$work/compose"
check_compose "$work/shared/compose-0777"
[ "$(stat -c %a shared/compose-0777/node1/passphrase)" = 777 ] || fail 'the shared folder does not show mode 0777'
check_pod
