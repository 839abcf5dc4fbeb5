#!/bin/sh
# Lets systemd run the installed service in a container of its own, and gives it all the trouble of an operator's life: the node
# must be back by itself when the cause has gone. Needs root, debootstrap, systemd-container and what "./mvnw -Ppackages package"
# has left. The container has a loopback interface and nothing else.
#
# usage: service.sh FOLDER                    a new root is made there, or the one that is there is used again
#        service.sh FOLDER upgrade            instead, upgrades the package while a VM is rented
#        service.sh FOLDER from EARLIER.deb   instead, upgrades networks that an earlier release has founded
set -eu

case $#:${2-} in
    1:) trial=service-trial.sh ;;
    2:upgrade) trial=upgrade-trial.sh ;;
    3:from) trial=release-trial.sh; dpkg-deb --info "$3" >/dev/null ;;
    *) echo "usage: service.sh FOLDER [upgrade | from EARLIER.deb]" >&2; exit 3 ;;
esac

here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
mkdir -p "$1"
root=$(CDPATH='' cd -- "$1" && pwd)
"$here/empty-debian.sh" "$root"
cp "$here"/../target/omerta-*.deb "$root/root/omerta.deb"
if [ $# = 3 ]; then
    cp "$3" "$root/root/earlier.deb"
    chroot "$root" dpkg --purge omerta >/dev/null 2>&1 || :
    # It may need an older Java, whose installation needs /proc.
    unshare --fork --pid --mount-proc --root="$root" \
        apt-get satisfy -qq -y --no-install-recommends "$(dpkg-deb --field "$3" Depends)" >/dev/null
fi
# What a provider needs. The container has no network, so the VM image is built out here.
chroot "$root" apt-get install -qq -y --no-install-recommends qemu-system-x86 bubblewrap dbus-user-session openssh-client >/dev/null
dpkg -x "$root/root/omerta.deb" "$root/root/unpacked"
omerta=$root/root/unpacked/usr/share/omerta/omerta
[ -d "$root/root/prepared" ] || "$omerta" node create --data "$root/root/prepared" >/dev/null
"$omerta" machine image make --data "$root/root/prepared"
cp "$here/trial-steps.sh" "$root/root"
cp "$here/$trial" "$root/root/trial.sh"
cat >"$root/etc/systemd/system/trial.service" <<'END_OF_UNIT'
[Service]
Type=oneshot
ExecStart=/bin/sh /root/trial.sh
StandardOutput=file:/root/trial.log
StandardError=inherit
END_OF_UNIT
mkdir -p "$root/etc/systemd/system/multi-user.target.wants"
ln -sf ../trial.service "$root/etc/systemd/system/multi-user.target.wants/trial.service"
: >"$root/root/trial.log"

tail -n +1 -f "$root/root/trial.log" &
tail=$!
trap 'kill $tail' EXIT
# Without a terminal, and without the word of a host that may run no systemd itself.
systemd-nspawn --quiet --register=no --keep-unit --private-network --console=pipe --directory="$root" --boot \
    </dev/null >"$root/root/boot.log" 2>&1
