#!/bin/sh
# Builds the image without an engine or a registry, and runs a node in its file system: read-only, not as root, without a
# network, and only if Java accepts the CDS archive. Needs root on Debian.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd)
. "$root/.ci/tools.sh"
tools buildah:buildah mmdebstrap:mmdebstrap ip:iproute2
sh "$root/.ci/release" cli >/dev/null
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
b() { buildah --root "$work/store" --runroot "$work/run" --storage-driver vfs "$@"; }

mkdir "$work/cli"
tar -xzf "$root"/target/release/tallystick-cli-*.tar.gz -C "$work/cli" --strip-components=1
mmdebstrap --quiet --variant=apt bookworm "$work/base.tar"
base=$(b from scratch)
b add -q "$base" "$work/base.tar" /
b commit -q --rm "$base" base
b build -q --isolation chroot --pull-never --build-arg BASE=localhost/base -t tallystick \
    -f "$work/cli/deploy/Containerfile" "$work/cli" >"$work/log" 2>&1 || { tail -20 "$work/log"; exit 1; }
IMAGE=$(b mount "$(b from --pull-never tallystick)")
ACCOUNT=$(b inspect -t image -f '{{.OCIv1.Config.User}}' tallystick)
SETTINGS=$(b inspect -t image -f '{{range .OCIv1.Config.Env}}{{.}} {{end}}' tallystick)
megabytes=$(du -s --apparent-size -B 1MB "$IMAGE" | cut -f 1)
export IMAGE ACCOUNT SETTINGS
mkdir -p "$IMAGE/proc" "$IMAGE/dev"
timeout 300 unshare --mount --net --pid --kill-child sh -euc '
    ip link set lo up
    mount --bind -o ro "$IMAGE" "$IMAGE"
    mount -t proc proc "$IMAGE/proc"
    mount --bind /dev "$IMAGE/dev"
    for writable in data tmp; do mount -t tmpfs -o noexec tmpfs "$IMAGE/$writable"; done
    t="env -i $SETTINGS JAVA_OPTS=-Xshare:on TALLYSTICK_GATEWAY_LISTEN=127.0.0.1:8640 $(command -v chroot) --userspec=$ACCOUNT $IMAGE tallystick"
    $t init Fryslân
    $t join /tmp/genesis.json "$($t create trial /data/card.json --out /tmp/genesis.json | tail -n 1)"
    $t run &
    $t status --wait
    $t propose call members AdmitOrganisation name=second
    $t store backup /tmp/backup
    kill $! && wait $!
    $t store verify'
[ "$megabytes" -le 180 ] || { echo "FAILED: the image has $megabytes MB, above 180"; exit 1; }
echo "PASSED: the image has $megabytes MB, and its node runs as $ACCOUNT"
