# shellcheck shell=sh
# Finds Java. Sourced by mvnw and omerta, so that both choose the same one.

# Prints $1 if it is the home of a Java 25 or newer that has the program $2. Reading the release file is cheaper than starting Java.
usable_java() {
    [ -n "$1" ] && [ -x "$1/bin/$2" ] && [ -r "$1/release" ] || return 1
    feature=$(sed -n 's/^JAVA_VERSION="\{0,1\}\([0-9]*\).*/\1/p' "$1/release")
    [ "${feature:-0}" -ge 25 ] && echo "$1"
}

# Prints the home of a Java 25 or newer that has the program $1 (java or javac). Further arguments are folders to try last.
find_java() {
    tool=$1
    shift
    usable_java "${JAVA_HOME:-}" "$tool" && return
    on_path=$(readlink -f "$(command -v "$tool")" 2>/dev/null) || on_path=
    usable_java "${on_path%/bin/"$tool"}" "$tool" && return
    # A shim (asdf, jenv, macOS) is not inside its Java, so it has to be asked.
    usable_java "$(java -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p')" "$tool" && return
    for candidate in /usr/lib/jvm/* /opt/java/* "$(/usr/libexec/java_home -v 25+ 2>/dev/null)" "$@"; do
        usable_java "$candidate" "$tool" && return
    done
    return 1
}
