#!/bin/bash
# Run a command with a Docker engine: the one in DOCKER_HOST, or else a private one whose base images are stand-ins.
#
#   engine.sh PYTHON COMMAND...
#
# The private engine and the command share new namespaces. Their network has no way out, and their processes end together.
set -euo pipefail
umask 022
cache=$PWD/build/docker
controllers=(cpu cpuacct devices freezer) # Without `memory`, the containers stay under the caller's memory limit.

skip() {
    echo "SKIPPED: the tests under Docker need DOCKER_HOST, or a private engine, $1." >&2
    exit 0
}

require_machine() {
    [ "$UID" = 0 ] || skip "which only root can start"
    for program in apt-get dpkg-deb git ip jlink micromamba mvn setpriv unshare; do
        command -v $program >/dev/null || skip "which needs the program $program"
    done
    for controller in "${controllers[@]}"; do
        [ -e /sys/fs/cgroup/"$controller"/tasks ] || skip "which needs version 1 of the cgroup controller $controller"
    done
    unshare --net --mount --pid --fork true || skip "but the machine refuses to create namespaces"
}

clean_up() {
    jobs -p | xargs -r kill -KILL 2>/dev/null || true
    for controller in "${controllers[@]}"; do
        local group=/sys/fs/cgroup/$controller/${work##*/}
        for _ in {1..30}; do # A group can go only when its processes have ended.
            [ -d "$group" ] && ! find "$group" -depth -type d -delete 2>/dev/null || break
            sleep 1
        done
        [ ! -d "$group" ] || echo "Could not remove $group." >&2
    done
    rm -rf "$work"
}

run_daemon() { # Empty folders hide other engines' sockets, and take what containerd writes to /opt.
    umount --recursive /sys/fs/cgroup
    mount -t sysfs sysfs /sys
    for folder in /run /opt /sys/fs/cgroup; do mount -t tmpfs tmpfs $folder; done
    for controller in "${controllers[@]}"; do
        mount --mkdir -t cgroup -o "$controller" cgroup /sys/fs/cgroup/"$controller"
    done
    echo "{\"deprecated-key-path\": \"$work/key.json\"}" >"$work/daemon.json"
    ln -s /bin/false /run/modprobe # The daemon may not load modules into the machine's kernel.
    local libraries
    libraries=$cache/engine/usr/lib/$(uname -m)-linux-gnu
    PATH=/run:$PATH LD_LIBRARY_PATH=$libraries XTABLES_LIBDIR=$libraries/xtables exec dockerd --config-file="$work/daemon.json" \
        --host="$DOCKER_HOST" --group=root --data-root="$work/data" --exec-root="$work/run" --pidfile="$work/pid" \
        --cgroup-parent="/${work##*/}" --oom-score-adjust=0 --dns=172.17.0.1
}

import_stand_in() { # FOLDER TAG INSTRUCTION...
    local changes=(--change='ENV LANG=C.UTF-8 PATH=/opt/tools/bin:/usr/sbin:/usr/bin' --change='CMD ["bash"]')
    for instruction in "${@:3}"; do changes+=(--change="$instruction"); done
    mount --mkdir -t overlay -o "lowerdir=$cache/images/$1:$cache/images/base" overlay "$work/$1" ||
        skip "but the machine refuses to mount an overlay"
    tar --create --numeric-owner -C "$work/$1" . | docker import "${changes[@]}" - "$2"
}

image_of() { sed -n "/^  $1:/,/image:/s/ *image: //p" docker-compose.yml; }

run_beside_daemon() {
    ip link set lo up || skip "but the machine refuses to set up its network"
    unshare --mount "$0" --daemon >"$work/engine.log" 2>&1 &
    until docker version >/dev/null 2>&1; do
        if ((SECONDS > 120)) || ! kill -0 $! 2>/dev/null; then
            tail -n 5 "$work/engine.log" >&2
            skip "which did not start on this machine"
        fi
        sleep 1
    done
    {
        import_stand_in python-3.15 "$(sed -n 's/^FROM //p' deploy/image/Dockerfile)"
        import_stand_in python-3.11 python:3.11-slim # The previous release's, for the upgrade.
        import_stand_in postgres "$(image_of postgres)" 'ENTRYPOINT ["/start"]' 'VOLUME /var/lib/postgresql' \
            'ENV PGDATA=/var/lib/postgresql/18/docker'
        import_stand_in kafka "$(image_of kafka)" 'CMD ["/start"]' 'USER appuser' \
            'VOLUME /var/lib/kafka/data /etc/kafka/secrets /mnt/shared/config'
        import_stand_in collector "$(image_of collector)" 'ENTRYPOINT ["/start"]'
        import_stand_in prometheus "$(image_of prometheus)" 'ENTRYPOINT ["/start"]' 'VOLUME /prometheus'
    } >/dev/null
    docker run --rm --entrypoint=true "$(image_of collector)" || skip "but the machine refuses to start a container"
    "$@"
}

case $1 in
--daemon) run_daemon ;;
--beside-daemon) run_beside_daemon "${@:2}" ;;
*)
    [ -z "${DOCKER_HOST:-}" ] || exec "${@:2}"
    require_machine
    tests/docker/fetch.sh "$cache" "$1"
    work=$(mktemp -d /tmp/reglament-engine.XXXX) # The paths of sockets must be short.
    trap clean_up EXIT
    chmod 755 "$work"
    ln -s "$cache/cli-plugins" "$work/cli-plugins"
    export work DOCKER_TEST_FOLDER=$work DOCKER_HOST=unix://$work/docker.sock DOCKER_CONFIG=$work
    export PATH=$cache/engine/usr/bin:$cache/engine/usr/sbin:$PATH
    setpriv --pdeathsig=KILL unshare --net --pid --mount-proc --kill-child "$0" --beside-daemon "${@:2}" &
    wait $! # In the foreground, it would outlive a signal to this script.
    ;;
esac
