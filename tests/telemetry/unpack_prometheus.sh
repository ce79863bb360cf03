#!/bin/sh
# Put `prometheus` and `promtool` into FOLDER for `make test-all`, unless both are on the PATH.
#
#   unpack_prometheus.sh FOLDER
#
# The system's package is only unpacked. Installing it would start a service that listens on all interfaces.
set -e
folder=$1

has() { PATH="$PATH:$folder" command -v "$1" >/dev/null; }

download() { (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download "$1"); }

update_package_lists() {
    if [ "$(id -u)" = 0 ]; then apt-get -qq update; else sudo -n apt-get -qq update; fi
}

if has prometheus && has promtool; then
    exit 0
elif ! has apt-get; then
    echo "\`make test-all\` needs the programs prometheus and promtool on the PATH." >&2
    exit 1
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$folder"
for program in prometheus promtool; do # Debian 12 has both in one package, and later systems in two.
    has $program && continue
    if ! download $program && ! { update_package_lists && download $program; }; then
        echo "The package $program cannot be downloaded. Run \`sudo apt-get update\`, then try again." >&2
        exit 1
    fi
    dpkg-deb --extract "$work/$program"_*.deb "$work/$program"
    mv "$work/$program"/usr/bin/* "$folder"
done
