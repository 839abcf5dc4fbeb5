#!/bin/sh
# Makes an empty Debian for the trials beside this file, with Java, systemd and a clock that can be set; one that is there is used
# again. Needs root and debootstrap.
#
# usage: empty-debian.sh FOLDER
set -eu

root=$1
wanted=openjdk-25-jre-headless,adduser,fontconfig,fonts-dejavu-core,libharfbuzz0b,systemd-sysv,iproute2,curl,libfaketime
if [ ! -e "$root/root/complete" ]; then
    debootstrap --variant=minbase --include=$wanted trixie "$root" >/dev/null
    touch "$root/root/complete"
fi
rm -rf "$root"/opt/omerta* "$root"/var/lib/omerta "$root"/etc/systemd/system/omerta.service.d "$root"/tmp/*
