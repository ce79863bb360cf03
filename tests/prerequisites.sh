#!/bin/sh
# Check the system packages that `make test-system` needs, before anything slow starts.
#
#   prerequisites.sh VENV [PYTHON]
#
# Installs the missing packages when run as root or with passwordless sudo. Otherwise prints the one command that
# installs all of them, and fails. Package names are those of Debian 12 and Ubuntu 24.04 or later.
# If EXHAUSTIVE is set, it also checks those of `make test-all`.
venv=$1
python=$2
find_python="${0%/*}/../deploy/environment.sh"

# Ubuntu ships Chromium only as a snap. There `make browser` downloads Playwright's build, which needs these packages.
playwright_libraries="libasound2t64 libatk-bridge2.0-0t64 libatk1.0-0t64 libatspi2.0-0t64 libcairo2 libcups2t64
libdbus-1-3 libdrm2 libgbm1 libglib2.0-0t64 libnspr4 libnss3 libpango-1.0-0 libx11-6 libxcb1 libxcomposite1 libxdamage1
libxext6 libxfixes3 libxkbcommon0 libxrandr2 fonts-liberation"

has() { PATH="$PATH:${SBIN-/usr/sbin}" command -v "$1" >/dev/null; } # Debian gives users no /usr/sbin, where nft is

has_python() {
    "$venv/bin/python" -c "import pip" 2>/dev/null || "$find_python" --find "$python" >/dev/null 2>&1
}

has_java_17() {
    version=$(java -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
    [ "${version:-0}" -ge 17 ]
}

has_chromium() { # the same names as in tests/browser/chromium.py
    [ -n "$CHROMIUM" ] || has chromium-headless-shell || has chromium || has chromium-browser || has google-chrome
}

is_ubuntu() { grep -Eqs '^ID(_LIKE)?=.*ubuntu' "${OS_RELEASE:-/etc/os-release}"; }

print_missing_packages() {
    has_java_17 || echo default-jre-headless
    has mvn || echo maven
    has git || echo git
    has ps || echo procps
    has ip || echo iproute2
    has nft || echo nftables
    locale -m 2>/dev/null | grep -qx UTF-8 || echo locales
    [ -z "$EXHAUSTIVE" ] || has npm || echo nodejs npm
    if has_chromium; then
        return
    elif is_ubuntu; then
        for package in $playwright_libraries; do
            dpkg-query --show --showformat='${Status}' "$package" 2>/dev/null | grep -q "ok installed" || echo "$package"
        done
    else
        echo chromium-headless-shell
    fi
}

# Debian 12 and Ubuntu 24.04 have no package for Python 3.15, so this script cannot install it.
has_python || exec "$find_python" --find "$python"

missing=$(echo $(print_missing_packages))
[ -n "$missing" ] || exit 0

if ! has apt-get; then
    echo "The tests need your system's equivalents of these Debian packages: $missing" >&2
    exit 1
elif [ "$(id -u)" = 0 ]; then
    sudo=
elif sudo -n true 2>/dev/null; then
    sudo="sudo -n"
else
    echo "The system tests need Java 17 or later and some other system packages." >&2
    echo "On Debian 12 or Ubuntu 24.04 and later, run this command, then try again:" >&2
    echo "  sudo apt-get update && sudo apt-get install --yes --no-install-recommends $missing" >&2
    exit 1
fi

echo "Installing system packages for the tests: $missing"
$sudo apt-get -qq update
$sudo env DEBIAN_FRONTEND=noninteractive apt-get -qq install --yes --no-install-recommends $missing >/dev/null

missing=$(echo $(print_missing_packages))
if [ -n "$missing" ]; then
    echo "These packages failed to install or are too old (the tests need Java 17 or later):" >&2
    echo "  sudo apt-get update && sudo apt-get install --yes --no-install-recommends $missing" >&2
    exit 1
fi
