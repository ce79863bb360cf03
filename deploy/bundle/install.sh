#!/bin/sh
# sha256 of the rest of this file: @CHECKSUM@
#
# Install or upgrade Reglament on a machine without a network. `make bundle` appends a tar archive to this script.
#
#   sh BUNDLE [--older] [FOLDER]   FOLDER is /opt/reglament by default. PYTHON names the interpreter to use.
#
# Each release gets a folder of its own, and the link FOLDER/current is switched last. A failure changes nothing.
set -eu
umask 022

fail() {
    echo "$*" >&2
    exit 2
}

# This comes first, and needs nothing below it, because the file may be cut off anywhere.
[ -f "$0" ] || fail "Run the bundle as a file: sh BUNDLE [FOLDER]"
[ "$(tail -n +3 "$0" | sha256sum | cut -d " " -f 1)" = "$(sed -n '2{s/.* //p;q}' "$0")" ] ||
    fail "$0 is damaged: it is cut off or was changed. Copy it again, in binary mode."

release=@RELEASE@
needed_system=@SYSTEM@
needed_glibc=@GLIBC@
needed_python=@PYTHON@
archive_line=@ARCHIVE_LINE@

is_older() { [ "$1" != "$2" ] && [ "$(printf '%s\n' "$1" "$2" | sort -V | head -n 1)" = "$1" ]; }

check_platform() {
    system=$(uname -s)-$(uname -m)
    [ "$system" = "$needed_system" ] ||
        fail "This bundle is for $needed_system, but this machine is $system. Build one on a machine of this kind."
    glibc=$(getconf GNU_LIBC_VERSION 2>/dev/null) ||
        fail "This bundle needs glibc $needed_glibc or later, but this machine has another C library."
    if is_older "${glibc#glibc }" "$needed_glibc"; then
        fail "This bundle needs glibc $needed_glibc or later, but this machine has $glibc. Build one on a system of its age."
    fi
}

find_python() {
    # The system's interpreter is preferred, because the service's user cannot run one in root's home folder.
    python=${PYTHON:-$(PATH=/usr/bin:/usr/local/bin:$PATH command -v "python$needed_python" || echo python3)}
    found=$("$python" -I -c 'import sys; print("%d.%d%s" % (*sys.version_info[:2], sys.abiflags))' 2>/dev/null) ||
        fail "This bundle needs Python $needed_python, but $python does not run. Install it, or set PYTHON to its path."
    [ "$found" = "$needed_python" ] ||
        fail "This bundle needs Python $needed_python, but $python is $found. Set PYTHON to the path of Python $needed_python."
    "$python" -I -c 'import ensurepip, venv' 2>/dev/null ||
        fail "$python lacks the module venv. Install it (Debian: python$needed_python-venv), or set PYTHON to another interpreter."
}

lock_folder() {
    [ ! -f "$folder" ] || fail "$folder is a file. Name one bundle, and then at most a folder: sh BUNDLE [FOLDER]"
    if [ -e "$folder/current" ] && [ ! -L "$folder/current" ]; then
        fail "$folder/current was not installed from a bundle. Move it away, or choose another folder."
    fi
    mkdir -p "$folder/releases" 2>/dev/null && [ -w "$folder" ] && [ -w "$folder/releases" ] ||
        fail "$folder cannot be written. Run this as root, or name another folder: sh $0 FOLDER"
    folder=$(CDPATH='' cd "$folder" && pwd)
    exec 9<"$folder/releases"
    flock -n 9 || fail "Another bundle is being installed into $folder."
}

# Run a command. After two seconds, show its title and the time on a terminal, until it ends.
with_progress() {
    title=$1
    shift
    [ -t 2 ] && [ "${TERM:-}" != dumb ] || { "$@"; return; }
    (
        seconds=2
        sleep 2
        while kill -0 $$; do
            printf '\r\033[K%s  %d:%02d' "$title" $((seconds / 60)) $((seconds % 60)) >&3
            seconds=$((seconds + 1))
            sleep 1
        done
    ) 3>&2 >/dev/null 2>&1 9<&- &
    clock=$! status=0
    messages=$("$@" 2>&1) || status=$?
    kill "$clock"
    printf '\r\033[K' >&2
    [ -z "$messages" ] || echo "$messages" >&2
    return "$status"
}

unpack_archive() { tail -n "+$archive_line" "$0" | tar -x --no-same-owner -C "$target"; }

install_release() {
    rm -rf "$target"
    trap '[ -e "$target/installed" ] || rm -rf "$target"' EXIT
    trap 'exit 130' HUP INT TERM
    echo "Installing Reglament $release into $folder …"
    with_progress "Step 1 of 5: creating the environment" "$python" -I -m venv "$target" &&
        with_progress "Step 2 of 5: unpacking" unpack_archive &&
        with_progress "Step 3 of 5: installing the packages" \
            env PIP_CONFIG_FILE=/dev/null "$target/bin/python" -I -m pip --isolated --disable-pip-version-check --quiet install \
            --no-index --no-cache-dir --no-deps --find-links "$target/wheels" --require-hashes -r "$target/requirements.lock" &&
        package=$("$target/bin/python" -I -c 'import sysconfig; print(sysconfig.get_path("purelib"))') &&
        mv "$target/kafka" "$package/deploy/kafka/libs" &&
        cp -R "$package/deploy/systemd" "$package/deploy/nginx" "$package/deploy/prometheus" "$target" &&
        rm -r "$target/wheels" &&
        with_progress "Step 4 of 5: checking" "$target/bin/python" -I -c 'import reglament.embedded.running' &&
        with_progress "Step 5 of 5: writing to the disk" sync -f "$target" && touch "$target/installed" ||
        fail "The installation failed for the reason above. Nothing in $folder was changed."
}

warn_about_java() {
    java=$(java -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
    [ "${java:-0}" -ge 17 ] ||
        echo "warning: this machine has no Java 17 or later. \`reglament run\` works without it, but \`reglament stack\`" \
            "needs it for Kafka (Debian: openjdk-17-jre-headless)." >&2
}

allow_older=
[ "${1:-}" != --older ] || { allow_older=1; shift; }
case "$#:${1:-}" in 0: | 1:[!-]*) ;; *) fail "Usage: sh $0 [--older] [FOLDER]" ;; esac
folder=${1:-/opt/reglament}
check_platform
find_python
lock_folder
target=$folder/releases/$release
before=$(basename "$(readlink "$folder/current" || echo "$release")")
if is_older "$release" "$before" && [ -z "$allow_older" ]; then
    fail "$folder has the newer release $before, which may have migrated the databases. To go back, add --older," \
        "and restore a backup that $release took."
fi
[ -e "$target/installed" ] || install_release
ln -sfn "releases/$release" "$folder/current.new"
mv -T "$folder/current.new" "$folder/current"
warn_about_java
echo "Reglament $release is installed. The command is $folder/current/bin/reglament."
[ "$before" = "$release" ] || echo "It replaces $before. Restart the installation, and run \`reglament verify\`."
exit 0
