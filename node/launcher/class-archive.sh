# shellcheck shell=sh disable=SC2034,SC2154
# Creates the class data sharing archive in $state. Sourced by omerta.

sample=$home/scenarios/protocol/happy-path.yaml # its classes are archived
archive=$state/classes-$(echo "$home $java_home" | cat - "$java_home/release" | cksum | tr -cd 0-9).jsa
# shellcheck disable=SC3067
[ -O "$state" ] || archive= # an archive holds code, so another user's is not loaded

# Java reads and checks six thousand classes for a run and its report, which is a quarter of a short one. It can map them from an
# archive instead, which fits one build, in one folder, with one Java.
archive_is_due() {
    [ -f "$sample" ] && { [ ! -f "$archive" ] || [ -n "$(find "$program" "${program%/*}/lib" -cnewer "$archive" 2>/dev/null)" ]; }
}

plain_java() {
    LC_ALL=C.UTF-8 "$java_home/bin/java" -XX:MaxRAMPercentage=60 -XX:+UseParallelGC -XX:TieredStopAtLevel=1 -Djava.awt.headless=true "$@"
}

# Where Java makes none, an empty file says so until the next build.
make_archive() {
    echo "preparing omerta to start faster (some seconds)..." >&2
    rm -rf "$state/sample" "$archive"
    mkdir "$state/sample"
    made=$state/sample/classes.jsa
    list=$state/sample/classes.txt
    if ! {
        plain_java "-XX:DumpLoadedClassList=$list" -jar "$program" run "$sample" --replications 1 --out "$state/sample" &&
            plain_java -Xshare:dump "-XX:SharedClassListFile=$list" "-XX:SharedArchiveFile=$made" -cp "$program" &&
            mv "$made" "$archive"
    } >"$state/archive.log" 2>&1 9>&- </dev/null; then
        : >"$archive"
    fi
    rm -rf "$state/sample"
}
