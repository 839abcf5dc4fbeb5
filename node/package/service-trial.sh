#!/bin/sh
# The part of service.sh that happens inside the container, where systemd is the first process. Its exit code is the container's.
set -eu

# shellcheck source=SCRIPTDIR/trial-steps.sh
. /root/trial-steps.sh

say "installed, without a node"
mkdir -p $data
mount -t tmpfs -o size=96m,mode=700 tmpfs $data # a disk that is easily filled
dpkg --purge omerta >/dev/null 2>&1 || :
dpkg -i /root/omerta.deb >/dev/null
systemctl is-enabled --quiet omerta
chown omerta:omerta $data
shows ActiveState inactive
as omerta omerta node create --data $data >/dev/null
systemctl start omerta
await "it runs" runs

say "killed"
before=$(systemctl show omerta --property MainPID --value)
systemctl kill --signal=KILL omerta
await "it is back" runs_anew

say "a full disk"
head -c 200M /dev/zero >$data/filler 2>/dev/null || :
systemctl restart omerta
await "it has given up for now" ended_with 75
as omerta omerta node doctor --data $data >$log || [ $? = 3 ]
grep 'disk' $log
rm $data/filler
await "it is back" runs

say "a disk that fills while it runs"
id guest >/dev/null 2>&1 || adduser --system --group --quiet --no-create-home guest
invite=$(as omerta omerta node invite 127.0.0.1:9999 --data $data | sed -n 's/^invite: //p')
as guest omerta node join "$invite" --data /tmp/second >/dev/null # whom it meets is written down
printf 'listen: {address: 127.0.0.1, port: 9998}\nadmin: {http: off}\n' >/tmp/second/omerta.yaml
head -c 200M /dev/zero >$data/filler 2>/dev/null || : # after the invite: any write now ends the node
as guest omerta node start --data /tmp/second 2>/tmp/second.log &
await "it has given up for now" ended_with 75
rm $data/filler
await "it is back" runs
as guest omerta node stop --data /tmp/second >/dev/null

say "a clock that is an hour late"
mkdir -p /etc/systemd/system/omerta.service.d
faketime=$(find /usr/lib -name libfaketimeMT.so.1)
cat >/etc/systemd/system/omerta.service.d/clock.conf <<END_OF_UNIT
[Service]
Environment=LD_PRELOAD=$faketime FAKETIME_TIMESTAMP_FILE=/etc/clock
Environment=FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
END_OF_UNIT
echo -1h >/etc/clock
systemctl daemon-reload
before=$(systemctl show omerta --property MainPID --value)
systemctl restart omerta
await "it runs all the same" runs_anew
rm -r /etc/systemd/system/omerta.service.d
systemctl daemon-reload

say "a port that is in use"
systemctl stop omerta
perl -MIO::Socket::INET -e '$socket = IO::Socket::INET->new(Proto => "udp", LocalPort => 9999) or die; sleep 600' &
other=$!
sleep 1
systemctl start omerta
await "it has given up for now" ended_with 75
as omerta omerta node doctor --data $data >$log || [ $? = 3 ]
grep 'port' $log
kill $other
await "it is back" runs

say "a wrong configuration, which only its operator can mend"
cp $data/omerta.yaml /root/omerta.yaml
echo 'lisden: {port: 1}' >>$data/omerta.yaml
systemctl restart omerta
await "it has given up" shows ActiveState failed
shows ExecMainStatus 3
as omerta omerta node doctor --data $data >$log || [ $? = 3 ]
grep 'configuration' $log
cp /root/omerta.yaml $data/omerta.yaml
systemctl start omerta
await "it runs" runs

say "stopped"
systemctl stop omerta
shows Result success

say "a provider, with its unit as shipped"
unit=omerta-provider
umount $data
chown omerta:omerta $data
as omerta omerta node create --share --data $data
cp -r /root/prepared/images $data
chown -R omerta:omerta $data/images
systemctl enable --now $unit
await "it takes requests" takes_requests
vm=$(as omerta omerta machine request --allow none --data $data)
[ "$(as omerta omerta machine exec --data $data "$vm" -- uname -s)" = Linux ]
grep -qsx bwrap /proc/[0-9]*/comm
if has_no_vm; then exit 1; fi

say "a provider that is killed leaves no VM"
before=$(systemctl show $unit --property MainPID --value)
systemctl kill --signal=KILL $unit
await "the VM is gone" has_no_vm
await "it is back" runs_anew

say "with both units enabled, a boot starts the provider"
systemctl stop $unit
shows Result success
systemctl start --no-block multi-user.target
await "it runs" runs
shows ActiveState active
systemctl disable --now $unit
say "all of it works"
