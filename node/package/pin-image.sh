#!/bin/sh
# Rewrites the lists of Debian packages from which the small image is built without apt. Run it on Debian, at least two days
# after a point release. apt checks the signed index from which the hashes come. Installs nothing, and needs no root.
#
# usage: pin-image.sh SUITE MIRROR [FOLDER]   the packages are downloaded into FOLDER, for PinnedImageIT
set -eu
export LC_ALL=C

suite=$1
lists=$(CDPATH='' cd -- "$(dirname -- "$0")/../daemon/src/main/resources/io/omerta/node/machine" && pwd)
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
mkdir -p "$work/lists/partial"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $2 $suite main" >"$work/sources.list"
echo '#clear APT::Update;' >"$work/apt.conf"

own() {
    "$@" -c "$work/apt.conf" -oDir::Etc::SourceList="$work/sources.list" -oDir::Etc::SourceParts=- -oDir::State::Lists="$work/lists" \
        -oDir::State::Status=/dev/null -oDir::Cache="$work" -oDir::Cache::pkgcache=packages.bin -oAcquire::Languages=none \
        -oAPT::Architecture="$arch" -oAPT::Architectures="$arch"
}
needs() { own apt-cache depends --important "$@" | sed -E 's/^ +(Pre)?Depends: //'; }

for arch in amd64 arm64; do
    own apt-get -qq update
    packages=$(
        echo busybox-static dropbear-bin mawk openssh-sftp-server
        needs --recurse "linux-image-cloud-$arch" | grep -E '^linux-(image|binary|modules)-[0-9]'
        { needs --recurse dropbear-bin; needs openssh-sftp-server; } | grep -E '^z?lib'
    )
    released=$(sed -n 's/^Date: //p' "$work"/lists/*InRelease)
    # shellcheck disable=SC2086
    own apt-cache show $packages >"$work/shown"
    {
        echo "# Debian $(sed -n 's/^Version: //p' "$work"/lists/*InRelease), written by pin-image.sh: the snapshot, then SHA-256, bytes and path."
        date -u -d "$released + 2 days" +%Y%m%dT000000Z
        awk '{ field[$1] = $2 } /^$/ { print field["SHA256:"], field["Size:"], field["Filename:"] }' "$work/shown" | sort -u -k3
    } >"$lists/packages-$arch.txt"
    if [ $# -gt 2 ]; then
        mkdir -p "$3"
        # shellcheck disable=SC2086
        (cd "$work" && own apt-get -qq download $packages)
        # A mirror's file names have no epoch.
        for file in "$work"/*.deb; do mv "$file" "$3/$(basename "$file" | sed 's/_[0-9]*%3a/_/')"; done
    fi
done
