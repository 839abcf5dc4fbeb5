#!/bin/sh
# Builds the release in target/release: archive, Debian package, wheel, OCI image, notices, SBOM and their checksums.
# Needs a JDK, and Python 3.15 with pip; neither root nor Docker.
set -eu

fail() {
    echo "release.sh: $1" >&2
    exit 3
}

profiles=packages,image
case ${1:-} in
    -h | --help) echo "usage: release.sh [--no-image] [MAVEN OPTION]..."; exit ;;
    --no-image) profiles=packages; shift ;;
esac
CDPATH='' cd -- "$(dirname -- "$0")/../.."
version=$(sed -n 's,.*<revision>\(.*\)</revision>.*,\1,p' pom.xml)
built=node/target/omerta-$version
[ -z "$(git status --porcelain 2>/dev/null)" ] || echo "release.sh: warning: the release will contain uncommitted changes" >&2

# target/release is either complete or absent.
rm -rf target/release
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

python3 -m pip wheel --quiet --disable-pip-version-check --no-deps --wheel-dir "$out" ./node/python ||
    fail "cannot build the wheel, which needs Python 3.15 or newer with pip"
[ -f "$out/omerta-$version-py3-none-any.whl" ] || fail "the wheel has another version; run node/package/set-version.sh $version"

./mvnw -B "-P$profiles" -Dquick -Dmaven.test.skip "$@" clean package ||
    fail "the build failed. If the base image is out of reach, give -Domerta.image.base=IMAGE, or --no-image as the first option"
cp "$built.tar.gz" "$built.deb" "$built/THIRD-PARTY.txt" "$out"
cp "$built/sbom.cdx.json" "$out/omerta-$version.cdx.json"
[ "$profiles" = packages ] || cp node/target/omerta-image.tar "$out/omerta-$version.oci.tar"

sums=$(cd "$out" && if command -v sha256sum >/dev/null; then sha256sum -- *; else shasum -a 256 -- *; fi)
echo "$sums" >"$out/SHA256SUMS"
chmod -R a+rX "$out"
mkdir -p target
mv "$out" target/release
ls -1 target/release/*
