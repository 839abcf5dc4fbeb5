# shellcheck shell=bash
# Installs the programs that tests need and builds do not. Elsewhere such tests are skipped; in .ci/run, which sources this, they must run.

# Installs those Debian packages, unless all are there.
install_packages() {
    for package; do
        if ! dpkg-query -W -f='${Status}' "$package" 2>/dev/null | grep -q 'ok installed'; then
            apt-get update -qq
            DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends "$@" >/dev/null || exit 3
            return
        fi
    done
}

# Installing package $1 would start a daemon, so it is only unpacked, into target/$2.
unpack() {
    [ ! -d "target/$2/usr" ] || return 0
    mkdir -p "target/$2"
    (cd "target/$2" && apt-get update -qq && apt-get download -qq "$1" && dpkg -x ./*.deb .) || exit 3
}

# Debian's compilers and interpreters are too old, so these must be on the PATH. The further arguments print the version of $1.
require_version() {
    local found
    found=$("${@:3}" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | head -n 1)
    printf '%s\n' "$2" "$found" | sort -C -V && return
    echo ".ci/run: the tests need $1 $2 or later as \"$3\" on the PATH; found ${found:-none}" >&2
    exit 3
}

install_programs() {
    require_version Python 3.15 python3 --version
    require_version Go 1.27 go version
    require_version Node.js 26 node --version
    require_version GCC 16 gcc -dumpversion

    local needed=(chromium qemu-system-x86 qemu-utils squashfs-tools bubblewrap openssh-client iproute2 nftables tcpdump python3-pandas
        r-base-core shellcheck umoci parallel git libc6-dev busybox systemd strace curl lsof
        desktop-file-utils xdg-utils xvfb xauth libglib2.0-bin)
    install_packages "${needed[@]}"

    unpack miniupnpd-nftables miniupnpd
    if ! command -v docker-registry >/dev/null; then
        unpack docker-registry registry
        PATH=$PWD/target/registry/usr/bin:$PATH
    fi
}
