# shellcheck shell=sh disable=SC2034,SC2154
# Builds a checkout whose sources have changed. Sourced by omerta, which sets $home, $program and $state.

stamp=$state/built
log=$state/build.log

find_sources() {
    (cd "$home" && find pom.xml .mvn ./*/pom.xml ./*/*/pom.xml ./*/src/main ./*/*/src/main "$@" 2>/dev/null) || true
}

checksum() {
    find_sources -type f -exec cksum {} + | LC_ALL=C sort | cksum
}

# The stamp carries the time at which the build began, so that what was saved meanwhile counts as newer. A file that was put
# back with its old time, as by "cp -p", is told by its content.
stale() {
    [ ! -f "$stamp" ] || [ ! -f "$program" ] || [ -n "$(find_sources -newer "$stamp" | head -n 1)" ] || {
        [ -n "$(find_sources -cnewer "$stamp" | head -n 1)" ] && [ "$(checksum)" != "$(cat "$state/checksum" 2>/dev/null)" ]
    }
}

build() {
    # For root, mvnw tries to install one.
    [ "$(id -u)" = 0 ] || find_java javac >/dev/null || fail "no JDK 25 or newer found; install one and set JAVA_HOME to its directory" 3
    if [ -f "$program" ]; then why="sources have changed"; else why="first run, about a minute"; fi
    echo "building omerta ($why)..." >&2
    # Maven takes a source that is older than its class for compiled, even if it was put back since.
    for before in "$stamp" "$state/starting"; do
        [ -f "$before" ] || continue
        find_sources -path './*/src/main/*' -cnewer "$before" | sed 's,/src/main/.*,,' | uniq | while read -r module; do
            rm -rf "$home/$module/target/classes"
        done
    done
    : >"$state/starting"
    checksum >"$state/checksum"
    # New files instead of overwritten ones: a program that is running keeps the ones it has open.
    rm -f "$stamp" "$state"/*.jsa "$home"/*/target/*.jar "$home"/*/*/target/*.jar "$home"/node/target/lib/*.jar
    # Tests are left out. Without its lists of their sources, Maven's next run compiles them anew for what has changed here.
    for target in "$home"/*/target "$home"/*/*/target; do
        rm -f "$target"/maven-status/maven-compiler-plugin/testCompile/*/inputFiles.lst
    done
    if ! (cd "$home" && ./mvnw -q -B -Dquick -Dmaven.test.skip package) >"$log" 2>&1 9>&-; then
        tail -n 40 "$log" >&2
        fail "the build failed; the whole log is $log"
    fi
    mv "$state/starting" "$stamp"
}
