#!/bin/sh
# Installs /root/omerta.deb over itself during a paid rental, which dpkg does as an upgrade. service.sh runs it inside its container.
# The consumer is started by hand, so its jars are replaced while it runs.
set -eu

# shellcheck source=SCRIPTDIR/trial-steps.sh
. /root/trial-steps.sh
unit=omerta-provider

provider() { as omerta env OMERTA_DATA=$data omerta "$@"; }
consumer() { as guest env OMERTA_DATA=/tmp/consumer omerta "$@"; }
field() { sed -n "s/^$1: //p"; }
in_vm() { consumer machine exec "$vm" -- "$@"; }
is_connected() { consumer node status 2>/dev/null | grep -q 'peers connected: 1'; }
is_settled() { [ "$(consumer node wallet | field 'spent credits')" = "$(provider node wallet | field 'earned credits')" ]; }
has_grant() { [ "$(consumer node wallet | field 'free credits')" = 100 ]; }
has_ended() { ! kill -0 "$upgrade" 2>/dev/null; }

begin_upgrade() {
    : >$log
    apt-get install -qq --reinstall --no-install-recommends /root/omerta.deb >$log 2>&1 &
    upgrade=$!
    await "dpkg waits" grep -q 'rentals left: 1' $log
}

say "a rental between two nodes"
dpkg --purge omerta >/dev/null 2>&1 || :
dpkg -i /root/omerta.deb >/dev/null
id guest >/dev/null 2>&1 || adduser --system --group --quiet --no-create-home guest
provider node create --share 3.6 --grant 100 >/dev/null
cp -r /root/prepared/images $data
chown -R omerta:omerta $data/images
systemctl enable --quiet --now $unit
await "the provider runs" runs
consumer node join "$(provider node invite 127.0.0.1:9999 | field invite)" >/dev/null
sed -i '/^listen:/d; /^admin:/d' /tmp/consumer/omerta.yaml
printf 'listen: {address: 127.0.0.1, port: 9998}\nadmin: {http: off}\n' >>/tmp/consumer/omerta.yaml
consumer node start 2>/tmp/consumer.log &
await "they are connected" is_connected
identity=$(provider node status | field peer)
provider node admit "$(consumer node status | field peer)" >/dev/null
await "the consumer has its grant" has_grant
vm=$(consumer machine request --allow none)
in_vm sh -c 'echo work >/tmp/result'
before=$(systemctl show $unit --property MainPID --value)

say "resuming the node cancels the upgrade"
begin_upgrade
provider node resume
if wait "$upgrade"; then exit 1; fi
cat $log
shows MainPID "$before"
provider node status | grep 'offer: open'

say "the upgrade waits for the rental"
begin_upgrade
[ "$(in_vm cat /tmp/result)" = work ]
shows MainPID "$before"
consumer machine release "$vm"
await "dpkg has ended" has_ended
wait "$upgrade"
cat $log
await "the provider is back" runs_anew

say "identity and money remain"
await "they are connected" is_connected
provider node status >$log
[ "$(field peer <$log)" = "$identity" ]
version=$(dpkg-deb --field /root/omerta.deb Version)
[ "$(field version <$log)" = "$version" ]
await "both agree on the bill" is_settled
provider node wallet | tee $log
field 'earned credits' <$log | grep -q '[1-9]'
[ "$(field 'grant credits' <$log)" = 100 ]
provider node peers

say "the consumer rents from the upgraded provider, and keeps that VM through its own restart"
vm=$(consumer machine request --allow none)
in_vm sh -c 'echo more >/tmp/result'
consumer node stop
consumer node start 2>>/tmp/consumer.log &
await "they are connected" is_connected
await "the VM answers" in_vm grep -qx more /tmp/result
provider node peers | grep -F " $version"

say "stopping the unit ends the wait"
before=$(systemctl show $unit --property MainPID --value)
begin_upgrade
systemctl stop $unit
await "dpkg has ended" has_ended
wait "$upgrade"
has_no_vm
await "the provider is back" runs_anew

say "the network trades on"
await "they are connected" is_connected
await "both agree on the bill" is_settled
[ "$(consumer machine run --allow none -- uname -s)" = Linux ]
systemctl disable --quiet --now $unit
say "all of it works"
