#!/bin/sh
# Runs the provider's unit with KVM on an amd64 computer that need not have /dev/kvm: an emulated AMD guest without a network
# loads kvm_amd. Needs root, mmdebstrap, e2fsprogs, qemu-system-x86 and what "./mvnw -Ppackages package" has left.
#
# usage: kvm.sh FOLDER   a new guest is built there, or the one that is there is used again
set -eu

here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
mkdir -p "$1"
cd "$1"
if [ ! -e complete ]; then
    rm -rf root # mmdebstrap refuses what an interrupted run has left
    mmdebstrap --variant=apt --include=systemd-sysv,udev,kmod,dbus,dbus-user-session,libpam-systemd,adduser,procps \
        --include=linux-image-amd64,tiny-initramfs,qemu-system-x86,bubblewrap,openjdk-25-jre-headless,openssh-client trixie root
    touch complete
fi
version=$(ls root/lib/modules)
chroot root mktirfs -o /boot/initrd -m no -M no --include-modules=virtio_pci,virtio_blk,crc32c_generic,ext4 "$version"
cp "$here"/../target/omerta-*.deb root/root/omerta.deb
chroot root dpkg -i /root/omerta.deb >/dev/null
omerta=$PWD/root/usr/share/omerta/omerta
[ -d root/root/prepared ] || "$omerta" node create --data root/root/prepared >/dev/null
"$omerta" machine image make --data root/root/prepared
echo localhost >root/etc/hostname
echo 'nameserver 127.0.0.1' >root/etc/resolv.conf
cp "$here/kvm-trial.sh" root/root/trial.sh
printf '[Unit]\nAfter=systemd-logind.service\n[Service]\nExecStart=/bin/sh /root/trial.sh\n' >root/etc/systemd/system/trial.service
trap 'rm -f disk.raw' EXIT
mke2fs -q -F -t ext4 -d root disk.raw 5G

echo "booting; the progress is in $PWD/trial.log"
# With -icount the guest's clock counts instructions, so the node's time limits hold on a slow or busy computer.
timeout 3600 qemu-system-x86_64 -machine q35 -accel tcg -cpu EPYC,+svm,+npt -icount shift=0,sleep=on -smp 1 -m 3072 \
    -nic none -nodefaults -display none -no-reboot -serial file:console.log -serial file:trial.log -device virtio-rng-pci \
    -drive file=disk.raw,if=virtio,format=raw,cache=unsafe -kernel "root/boot/vmlinuz-$version" -initrd root/boot/initrd \
    -append 'root=/dev/vda rw console=ttyS0 quiet mitigations=off panic=-1 systemd.wants=trial.service' 2>qemu.log
cat trial.log
grep -q '^exit 0' trial.log
