# Containers: builds the image from the archive's Containerfile, and runs it with Podman: alone, with Compose and as the chart's pod.
# shellcheck shell=sh disable=SC2154
[ "$(id -u)" = 0 ] || fail 'this part needs root'
tools podman:podman buildah:buildah crun:crun catatonit:catatonit /usr/share/doc/netavark:netavark \
    /usr/share/doc/aardvark-dns:aardvark-dns iptables:iptables ip:iproute2 mmdebstrap:mmdebstrap bindfs:bindfs curl:curl \
    /usr/lib/python3/dist-packages/yaml:python3-yaml
conda_program helm kubernetes-helm 'the Helm chart'
conda_program docker-compose docker-compose 'the Compose file'
{ command -v helm && command -v docker-compose; } >/dev/null || fail 'this part needs helm and docker-compose on the path'

# The builder's layers are kept between runs. Its mounts end with each command.
builder() {
    unshare --mount buildah --root "$downloads/layers" --runroot "$work/builder" --storage-driver overlay "$@"
}

# Debian's own packages replace the base image, so that no registry is needed.
create_base_image() {
    unshare --mount mmdebstrap --quiet --variant=apt bookworm base.tar
    base=$(builder from scratch)
    builder add --quiet "$base" base.tar /
    builder commit --quiet --rm "$base" base
    rm base.tar
}

echo 'Building the image'
builder inspect --type image localhost/base >/dev/null 2>&1 || create_base_image
builder build --layers --isolation chroot --pull-never --build-arg BASE=localhost/base -t tallystick \
    -f "$cli/deploy/Containerfile" "$cli" >build.log 2>&1 || fail "the image does not build: $(tail -n 30 build.log)"
builder push --quiet tallystick docker-archive:image.tar:localhost/tallystick:latest
megabytes=$(du --apparent-size -B 1MB image.tar | cut -f 1)
[ "$megabytes" -le 180 ] || fail "the image has $megabytes MB, above 180"

# Every container, mount, bridge and firewall rule ends with these namespaces, however the part ends.
unshare --mount --net --pid --fork --kill-child --mount-proc sh -eu "$root/.ci/platform/containers/scenarios.sh"
rm -rf image.tar store
echo "the image of $megabytes MB ran alone, as four Compose nodes with a replacement, also from files of mode 0777, and as the chart's pod"
