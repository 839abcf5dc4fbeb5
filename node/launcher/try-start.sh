# shellcheck shell=sh disable=SC2154
# Sourced by omerta. A JVM that cannot start exits with status 1, which would mean that a property was violated.

# Does a dry run with these arguments if the environment could keep the JVM from starting.
try_start() {
    causes=
    for variable in OMERTA_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
        if [ -n "$(printenv "$variable")" ]; then causes="$causes, $variable"; fi
    done
    # shellcheck disable=SC3045
    case $(ulimit -v 2>/dev/null) in
        [0-9]*) causes="$causes, the limit of virtual memory (ulimit -v)" ;;
    esac
    # shellcheck disable=SC3045
    case $(ulimit -Hn 2>/dev/null) in
        [0-9] | [0-9][0-9] | 1[0-9][0-9]) causes="$causes, the limit of open files (ulimit -n)" ;;
    esac
    [ -n "$causes" ] || return 0
    case " $inherited $options" in
        *\ -agent* | *\ -javaagent* | *\ -Xrun*) return 0 ;; # a debugger would be waited for twice
    esac
    if ! said=$("$java_home/bin/java" --dry-run "$@" 2>&1 </dev/null); then
        printf '%s\n' "$said" >&2
        fail "Java did not start, for the reason above; nothing was run. Check ${causes#, }" 3
    fi
}
