#!/bin/sh
# Founds networks with /root/earlier.deb, and upgrades them to /root/omerta.deb as the changelog says: identities, balances and payments
# must remain, and the members must trade again. "service.sh FOLDER from EARLIER.deb" runs it inside its container.
# Ann is steward and provider, and runs as the service. Bob and Eve are started by hand.
set -eu

# shellcheck source=SCRIPTDIR/trial-steps.sh
. /root/trial-steps.sh
unit=omerta-provider
members="ann bob eve"
grant=100
version=$(dpkg-deb --field /root/omerta.deb Version)

ann() { as omerta env OMERTA_DATA=$data omerta "$@"; }
bob() { as guest env OMERTA_DATA=/tmp/bob omerta "$@"; }
eve() { as guest env OMERTA_DATA=/tmp/eve omerta "$@"; }
field() { sed -n "s/^$1: //p"; }
credits() { "$1" node wallet | field "$2 credits"; }
is_connected() { "$1" node status 2>/dev/null | grep -q 'peers connected: 2'; }
all_are_upgraded() { [ "$(ann node peers 2>/dev/null | grep -cF " $version")" = 2 ]; }
has_its_identity() { "$1" node status 2>/dev/null | field peer | cmp -s "/tmp/$1.identity" -; }
wallet() { "$1" node wallet >$log; }
has_money() { credits "$1" free | grep -q '[1-9]'; }
is_paid() { wallet "$1" && payments | grep -q " +$2\$"; }
is_firm() { wallet "$1" && [ "$(field 'firm credits' <$log)" = "$(field 'free credits' <$log)" ] && ! grep -E '  given  | an hour  ' $log | grep -qv '  firm'; }
is_settled() { [ "$(credits bob locked)" = 0 ] && [ "$(credits ann lending)" = "$(credits bob renting)" ]; }

# The time, other side and amount of each gift in the last wallet.
payments() { awk '$5 == "given" { print $1, $2, $4 }' $log | sort; }

# What the last wallet is worth. Protocol v2 holds back deposits and income, and pays a grant in portions of 20; the import creates the rest.
worth() {
    awk -v grant=$grant '
        /^(free|incoming|deposit) credits: / { sum += $3 }
        /^(grant|reserve) credits: / { has_grant = 1 }
        $4 == "+20" { portions += 20 }
        END { printf "%.3f\n", sum + (has_grant ? 0 : grant - portions) }' $log
}

# Only fees may be missing: the import charges one for each payment that v2 had not confirmed.
has_its_money() {
    wallet "$1" 2>/dev/null && awk -v before="$(cat "/tmp/$1.worth")" -v after="$(worth)" 'BEGIN { exit !(after <= before && before - after < 0.01) }'
}

start() {
    for member in bob eve; do $member node start 2>>/tmp/$member.log & done
    for member in $members; do await "$member is connected" is_connected "$member"; done
}

join() {
    "$1" node join "$(ann node invite 127.0.0.1:9999 | field invite)" --name "$1" >/dev/null
    sed -i '/^listen:/d; /^admin:/d' "/tmp/$1/omerta.yaml"
    printf 'listen: {address: 127.0.0.1, port: %s}\nadmin: {http: off}\n' "$2" >>"/tmp/$1/omerta.yaml"
}

found() {
    say "a network from \"node $1\" of $(dpkg-deb --field /root/earlier.deb Version)"
    dpkg --purge omerta >/dev/null 2>&1 || :
    rm -rf $data /tmp/ann* /tmp/bob* /tmp/eve*
    dpkg -i /root/earlier.deb >/dev/null
    ann node "$1" --name ann --share 3.6 --grant $grant >/dev/null
    systemctl enable --quiet --now $unit
    await "the service runs" runs
    join bob 9998
    join eve 9997
    start
    ann node admit bob eve
}

pay() {
    say "payments"
    ann node pay bob 7.5
    ann node pay eve 2.25
    await "bob is paid" is_paid bob 7.5
    await "eve is paid" is_paid eve 2.25
    if has_money bob; then # under v2, only after an hour
        bob node pay eve 1.5
        await "eve is paid again" is_paid eve 1.5
    fi
    for member in $members; do
        $member node status | field peer | grep . >"/tmp/$member.identity"
        wallet "$member"
        worth >"/tmp/$member.worth"
        payments | grep . >"/tmp/$member.payments"
    done
}

upgrade() {
    say "the upgrade to $version"
    for member in $members; do $member node backup "/tmp/$member.backup"; done
    for member in bob eve; do $member node stop --drain; done
    wait
    DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends /root/omerta.deb >$log
    cp -r /root/prepared/images $data # in place of "machine image make", which needs a network
    chown -R omerta:omerta $data/images
    await "the service is back" runs
    start
}

compare() {
    say "identities, balances and payments remain"
    await "all run $version" all_are_upgraded # an imported node restarts itself when it has the base
    for member in $members; do
        await "$member has its identity" has_its_identity "$member"
        await "$member has its money" has_its_money "$member"
        echo "$member had $(cat "/tmp/$member.worth") credits and has $(worth), with these payments:"
        cat "/tmp/$member.payments"
        if payments | comm -13 - "/tmp/$member.payments" | grep .; then exit 1; fi
    done
}

trade() {
    say "the members trade again"
    echo 'rules: {testimony_pause: 5 s}' >>$data/omerta.yaml # or the witness takes ten minutes
    systemctl restart $unit
    for member in $members; do await "$member is connected" is_connected "$member"; done
    ann node pay bob 3
    bob node pay ann 2
    bob node pay eve 1
    eve node pay bob 0.5
    [ "$(bob machine run --allow none -- uname -s)" = Linux ]
    await "both agree on the bill" is_settled
    credits ann lending | grep '[1-9]'
    await "ann is paid" is_paid ann 2
    await "bob is paid" is_paid bob 0.5
    await "eve is paid" is_paid eve 1
    for member in $members; do
        await "$member's payments are firm" is_firm "$member"
        grep -E '^firm credits|  firm' $log
    done
    for member in bob eve; do $member node stop >/dev/null; done
    wait
    systemctl disable --quiet --now $unit
}

id guest >/dev/null 2>&1 || adduser --system --group --quiet --no-create-home guest
# In release 0.5, "create" founds protocol v3 and "init" v2.
for command in create init; do
    found $command
    pay
    upgrade
    compare
    trade
done
say "all of it works"
