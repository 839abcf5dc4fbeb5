#!/bin/sh
# The part of kvm.sh that runs in the guest. It reports on the second serial port.
set -eu
exec >/dev/ttyS1 2>&1

data=/var/lib/omerta
unit=omerta-provider
trap 'echo "exit $?"; journalctl -u $unit -n 20 -o cat --no-pager; sleep 1; reboot -f' EXIT

say() { echo "== $*"; }
# As with sudo, SHELL is the account's: nologin.
node() { setpriv --reuid=omerta --regid=omerta --init-groups --reset-env omerta "$@"; }
logged() {
    for _ in $(seq 60); do
        if journalctl -u $unit -o cat | grep "$1"; then return; fi
        sleep 3
    done
    echo "not in the log: $1"
    exit 1
}

udevadm settle
systemctl set-environment OMERTA_JAVA_OPTS=-XX:TieredStopAtLevel=1

say "outside the group kvm, create names the remedy"
node node create --share --data $data 2>&1 | grep 'VMs are emulated.*usermod -aG kvm omerta'
cp -r /root/prepared/images $data
chown -R omerta:omerta $data/images

say "the unit starts before the module is loaded"
modprobe -r kvm_amd
udevadm settle
rm -f /dev/kvm
systemctl start $unit
logged 'VMs are emulated.*there is no /dev/kvm'
modprobe kvm_amd
logged 'no longer emulated; accelerator: kvm'

say "a VM has KVM, bubblewrap and a memory limit, and no nested virtualisation"
grep -qx '[1Y]' /sys/module/kvm_amd/parameters/nested
vm=$(node machine request --allow none --memory 192MiB --data $data)
qemu=$(pgrep ^qemu-system)
grep '^[0-9]' "/sys/fs/cgroup$(cut -d: -f3 "/proc/$qemu/cgroup")/memory.max"
pgrep -x bwrap >/dev/null
node machine exec --data $data "$vm" -- sh -c 'dmesg; cat /proc/cpuinfo' >/tmp/guest
grep 'Hypervisor detected: KVM' /tmp/guest
grep '^flags' /tmp/guest | grep -qvwE 'svm|vmx'
say "all of it works"
