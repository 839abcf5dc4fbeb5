# shellcheck shell=sh disable=SC2034,SC2154
# What service-trial.sh, upgrade-trial.sh and release-trial.sh share.

data=/var/lib/omerta
log=/tmp/omerta.log
unit=omerta
trap 'code=$?; [ $code = 0 ] || { systemctl status $unit; journalctl -u $unit -n 30; } || :; systemctl exit $code' EXIT

say() { echo "== $*"; }
as() { user=$1; shift; setpriv --reuid="$user" --regid="$user" --clear-groups env HOME=/tmp SHELL=/usr/sbin/nologin "$@"; }
shows() { [ "$(systemctl show $unit --property "$1" --value)" = "$2" ]; }
runs() { curl --silent --fail --max-time 2 http://127.0.0.1:9464/healthz >/dev/null; }
runs_anew() { runs && ! shows MainPID "$before"; }
ended_with() { shows ExecMainStatus "$1" && shows SubState auto-restart; }
takes_requests() { as omerta omerta machine list --data $data >/dev/null 2>&1; }
has_no_vm() { ! grep -qs ^qemu-system /proc/[0-9]*/comm; }

# Waits for something, and tells how long it took.
await() {
    what=$1
    shift
    seconds=0
    until "$@"; do
        seconds=$((seconds + 1))
        [ $seconds -lt 600 ] || { echo "not within $seconds s: $what"; exit 1; }
        sleep 1
    done
    echo "$what after $seconds s"
}
