#!/bin/bash
# Fill FOLDER with Debian's Docker Engine, Compose, and the files of a stand-in for each base image. Nothing is installed.
#
#   fetch.sh FOLDER PYTHON
#
# A stand-in is `images/base` with another folder of `images` on top.
set -euo pipefail
umask 022
folder=$1 python=$2
here=$PWD/tests/docker images=$1/images
earlier_release=d9ed6dd4b

inputs=$(cat "$0" "$here"/stand_ins/* requirements.lock deploy/kafka/pom.xml | sha256sum)
[ "$(cat "$folder/inputs" 2>/dev/null)" = "$inputs" ] && exit
echo "Fetching Docker Engine and the stand-ins for the base images into $folder …"
rm -rf "$folder"
mkdir -p "$folder/downloads" "$images"

from_conda() { micromamba create --yes --quiet --always-copy --override-channels --channel conda-forge --prefix "$@"; }

add_user() { # IMAGE NAME ID
    mkdir -p "$images/$1/etc"
    { cat "$images/base/etc/passwd"; echo "$2:x:$3:$3::/home/$2:/bin/bash"; } >"$images/$1/etc/passwd"
    { cat "$images/base/etc/group"; echo "$2:x:$3:"; } >"$images/$1/etc/group"
}

fetch_engine() {
    (cd "$folder/downloads" && apt-get -qq -o APT::Sandbox::User=root download docker.io containerd runc tini debootstrap \
        iptables libip4tc2 libip6tc2 libxtables12 libnetfilter-conntrack3 libnfnetlink0 libnftnl11)
    for package in "$folder"/downloads/*.deb; do dpkg-deb --extract "$package" "$folder/engine"; done
    ln -s xtables-nft-multi "$folder/engine/usr/sbin/iptables"
    ln -sf tini-static "$folder/engine/usr/bin/docker-init"
    from_conda "$folder/downloads/compose" docker-compose
    install -D "$(find "$folder/downloads/compose" -type f -name docker-compose)" "$folder/cli-plugins/docker-compose"
}

fetch_base() { # Its own mount namespace keeps a failed run from leaving /proc mounted in the folder.
    DEBOOTSTRAP_DIR=$folder/engine/usr/share/debootstrap unshare --mount "$folder/engine/usr/sbin/debootstrap" \
        --variant=minbase --include=ca-certificates,netbase,tzdata trixie "$images/base" >"$folder/debootstrap.log"
    rm "$images"/base/var/cache/apt/archives/*.deb
}

add_python() { # VERSION LOCK
    local root=$images/python-$1
    from_conda "$root/opt/tools" python="$1" pip
    "$root/opt/tools/bin/python" -m pip download --quiet --require-hashes --no-deps -r "$2" --dest "$root/wheels"
    mkdir "$root/etc"
    printf '%s\n' [global] no-index=true find-links=/wheels disable-pip-version-check=true >"$root/etc/pip.conf"
}

fetch_python() {
    add_python 3.15 requirements.lock
    git show $earlier_release:requirements.lock >"$folder/downloads/earlier.lock"
    add_python 3.11 "$folder/downloads/earlier.lock"
}

fetch_postgres() {
    local root=$images/postgres
    from_conda "$root/opt/tools" --relocate-prefix /opt/tools postgresql=18
    add_user postgres postgres 999
    install -d -o 999 -g 999 "$root/var/lib/postgresql" "$root/run/postgresql"
    install -D "$here/stand_ins/postgres.sh" "$root/start"
}

fetch_kafka() {
    local root=$images/kafka
    local libs=$root/opt/kafka/libs
    jlink --add-modules java.se,jdk.crypto.ec,jdk.management,jdk.unsupported --output "$root/opt/tools"
    add_user kafka appuser 1000
    install -d -o 1000 "$root"/{var/lib/kafka/data,opt/kafka/{bin,config},etc/kafka/{docker,secrets},mnt/shared/config}
    touch "$root"/etc/kafka/docker/{server.properties,log4j2.yaml,tools-log4j2.yaml}
    for name in opt/kafka/bin/kafka-{storage,server-start,broker-api-versions}.sh start; do
        install "$here/stand_ins/kafka.sh" "$root/$name"
    done
    cp -rL "$("$python" -c 'from deploy.kafka.jars import fetch_jars; print(fetch_jars())')" "$libs"
    # The class that starts the image's default command also needs a YAML parser.
    jackson=$(basename "$libs"/jackson-databind-*.jar .jar)
    for jar in "com.fasterxml.jackson.dataformat:jackson-dataformat-yaml:${jackson##*-}" org.yaml:snakeyaml:2.4; do
        mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
            -Dartifact="$jar" -DoutputDirectory="$libs"
    done
    chmod -R a+rX "$libs"
}

fetch_monitoring() {
    tests/telemetry/unpack_prometheus.sh build/prometheus
    install -D "$(PATH=$PATH:build/prometheus command -v prometheus)" "$images/prometheus/start"
    install -d -o 65534 "$images/prometheus/prometheus"
    install -D "$here/stand_ins/collector.sh" "$images/collector/start"
}

for part in engine base python postgres kafka monitoring; do fetch_$part; done
rm -r "$folder/downloads"
echo "$inputs" >"$folder/inputs"
