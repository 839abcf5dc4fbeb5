#!/bin/sh
# Runs Maven on this project with a JDK 25 or newer; arguments are Maven's own.
#
# It uses the Maven on the PATH if that is 3.10 or newer. Otherwise it downloads the version in .mvn/maven.sha512 from Apache's
# download site or archive, or only from the Maven repository that MVNW_REPOURL names, checks it and keeps it in ~/.m2/wrapper.
# For root, apt-get is the last resort.
set -eu

home=$(CDPATH='' cd -P -- "$(dirname -- "$0")" && pwd -P)
. "$home/node/launcher/find-java.sh"

fail() {
    echo "mvnw: $1" >&2
    exit 3
}

can_apt() { [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null 2>&1; }

# Installs package $1. The first attempt is silent: without package lists it fails, and the second fetches them.
apt_install() {
    echo "mvnw: installing $1 with apt-get ..." >&2
    set -- env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$1"
    "$@" </dev/null >/dev/null 2>&1 || { apt-get update >/dev/null && "$@" </dev/null >/dev/null; }
}

# True if the command "mvn" runs and is 3.10 or newer.
maven_on_path() {
    command -v mvn >/dev/null 2>&1 || return 1
    version=$(mvn --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9]*\)\.\([0-9]*\)\.\([0-9]*\).*/\1 \2 \3/p')
    [ -n "$version" ] || return 1
    # shellcheck disable=SC2086 # three words
    set -- $version
    [ $(($1 * 1000000 + $2 * 1000 + $3)) -ge 3010000 ]
}

# Downloads address $1 as $work/$zip, and checks it.
download() {
    rm -f "$work/$zip"
    # curl and wget know the user's proxies and credentials; Java is what is sure to be there.
    if command -v curl >/dev/null 2>&1; then
        curl -fsSL --connect-timeout 30 --speed-limit 1000 --speed-time 30 -o "$work/$zip" "$1" || return 1
    elif command -v wget >/dev/null 2>&1; then
        wget -nv -T 30 -t 1 -O "$work/$zip" "$1" || return 1
    fi
    "$JAVA_HOME/bin/java" "$home/.mvn/Download.java" "$1" "$sha512" "$work/$zip"
}

# Tries each of the given addresses, in three rounds.
download_any() {
    for pause in 0 2 5; do
        sleep "$pause"
        for address; do
            if download "$address"; then return 0; fi
        done
    done
    return 1
}

# Installs the pinned Maven as $fetched. It unpacks elsewhere and renames, so that two starts do not collide.
fetch_maven() (
    # The first is fast, but has only current versions; the second has all, but throttles.
    path=maven/maven-3/$maven_version/binaries/$zip
    set -- "https://dlcdn.apache.org/$path" "https://archive.apache.org/dist/$path"
    [ -z "${MVNW_REPOURL:-}" ] || set -- "${MVNW_REPOURL%/}/org/apache/maven/apache-maven/$maven_version/$zip"
    mkdir -p "${fetched%/*}" && work=$(mktemp -d "$fetched.XXXXXX") || exit 1
    trap 'rm -rf "$work"' EXIT
    echo "mvnw: downloading Maven $maven_version ..." >&2
    download_any "$@" || exit 1
    cd "$work" && "$JAVA_HOME/bin/jar" xf "$zip" && chmod +x "apache-maven-$maven_version/bin/mvn" || exit 1
    mv "apache-maven-$maven_version" "${fetched%/*}" 2>/dev/null || [ -x "$fetched/bin/mvn" ]
)

if ! JAVA_HOME=$(find_java javac); then
    if can_apt; then
        apt_install openjdk-25-jdk-headless || :
    fi
    JAVA_HOME=$(find_java javac) || fail "no JDK 25 or newer found; install one and set JAVA_HOME to its directory"
fi
export JAVA_HOME

mvn=mvn
if ! maven_on_path; then
    read -r sha512 zip <"$home/.mvn/maven.sha512"
    zip=${zip%.zip*}.zip # an older clone may have CR LF
    maven_version=${zip#apache-maven-}
    maven_version=${maven_version%-bin.zip}
    fetched=${HOME:-/root}/.m2/wrapper/apache-maven-$maven_version
    if [ -x "$fetched/bin/mvn" ] || fetch_maven; then
        mvn=$fetched/bin/mvn
    elif ! { can_apt && apt_install maven && maven_on_path; }; then
        fail "no Maven found; install 3.10 or newer, or set MVNW_REPOURL to a Maven repository that you can reach"
    fi
fi

# What a build was made from is written into it; without git it says "unknown".
commit=$(git -C "$home" describe --always --dirty --abbrev=40 --exclude='*' 2>/dev/null) || commit=unknown
exec "$mvn" "-Domerta.commit=$commit" "$@"
