#!/bin/sh
# What each pod of job.yaml runs. Pod 0 runs "lab cluster" with this script's arguments, and prints its JSON. The others are its
# hosts, and wait for it with sshd. One key, in $KEY_FILE, authenticates both sides; it grants only a shell in these pods.
set -eu
umask 077
cd "$HOME"
cat "$KEY_FILE" >key # ssh rejects a key that the group can read, as in a volume
port=2222

if [ "$JOB_COMPLETION_INDEX" != 0 ]; then
    ssh-keygen -y -f key >authorized
    exec "$(PATH=$PATH:/usr/sbin command -v sshd)" -D -e -f /dev/null -p $port -h "$HOME/key" -o PidFile=none \
        -o "AuthorizedKeysFile=$HOME/authorized" -o AuthenticationMethods=publickey -o DisableForwarding=yes \
        -o StrictModes=no # the group can write to a volume
fi

echo "* $(ssh-keygen -y -f key)" >known
ssh="ssh -F none -p $port -i $HOME/key -o UserKnownHostsFile=$HOME/known -o BatchMode=yes -o ConnectTimeout=5"
ssh="$ssh -o ServerAliveInterval=10"
: >hosts
for index in $(seq "$VALIDATORS"); do
    name=$JOB_NAME-$index.$JOB_NAME # the service has the job's name
    attempts=1
    until $ssh "$name" true 2>last-error; do
        attempts=$((attempts + 1))
        if [ $attempts -gt 300 ]; then
            echo "$name does not answer; the job needs VALIDATORS + 1 pods at once: $(cat last-error)" >&2
            exit 3
        fi
        sleep 1
    done
    echo "$name $ssh $name env JAVA_HOME=${JAVA_HOME:-}" >>hosts
done

# Java does not start with two collectors.
case "${JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
*-XX:+Use*GC*) collector='' ;;
*) collector=-XX:+UseSerialGC ;;
esac

status=0
# shellcheck disable=SC2086 # flags are split into words
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx512m $collector --enable-native-access=ALL-UNNAMED -Djava.io.tmpdir="$HOME" \
    ${JAVA_OPTS:-} org.tallystick.benchmarks.cli.Bench lab cluster --validators "$VALIDATORS" "$@" --hosts hosts --json result.json >&2 ||
    status=$?
if [ $status != 0 ]; then
    tail -n 40 tallystick-cluster-*/*/node.log >&2 || true # they vanish with the pod
fi
if [ -f result.json ]; then
    cat result.json
fi
exit $status
