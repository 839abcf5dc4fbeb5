# shellcheck shell=sh disable=SC2154
# Serialises writes to $state. Sourced by omerta.

# Waits for a build that another start of this launcher is doing. The system drops a flock with its holder; where
# there is no flock(1), a directory stands for the lock.
lock() {
    mkdir -p "$state"
    if command -v flock >/dev/null 2>&1; then
        exec 9>"$state/lock"
        flock -n 9 || {
            echo "waiting for another build of omerta..." >&2
            flock 9
        }
        return
    fi
    waited_s=0
    until mkdir "$state/lock.d" 2>/dev/null; do
        sleep 1
        waited_s=$((waited_s + 1))
        [ $waited_s -lt 900 ] || fail "another build holds $state/lock.d; if there is none, remove it and try again"
    done
    trap 'rmdir "$state/lock.d"' EXIT
    trap 'exit 130' INT TERM HUP
}

unlock() {
    exec 9>&-
    [ ! -d "$state/lock.d" ] || rmdir "$state/lock.d"
    trap - EXIT INT TERM HUP
}

# Runs the function $2 if the function $1 succeeds, and still does once the lock is held.
once_if() {
    "$1" || return 0
    lock
    if "$1"; then "$2"; fi
    unlock
}
