#!/bin/sh
# Builds the manual as a site in target/site, which works from the disk and asks no other host for anything.
# Exits with status 3 if its tools cannot be installed.
set -eu

[ $# = 0 ] || { echo "usage: node/site/build.sh" >&2 && exit 2; }
CDPATH='' cd -- "$(dirname -- "$0")"

# Outside the checkout, because tests look through that. The folder can be deleted.
tools=${XDG_CACHE_HOME:-$HOME/.cache}/omerta-site/$({ cat requirements.txt package-lock.json && python3 -V; } | cksum | cut -d ' ' -f 1)

install_tools() {
    echo "Installing the site's tools in $tools" >&2
    rm -rf "$tools" && python3 -m venv "$tools" &&
        "$tools/bin/pip" install --quiet --disable-pip-version-check --no-deps -r requirements.txt &&
        cp package.json package-lock.json "$tools" && (cd "$tools" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error) >&2 &&
        touch "$tools/complete"
}

[ -e "$tools/complete" ] || install_tools || {
    echo "build.sh: cannot install the site's tools. They need Python 3.15 or newer with venv, Node.js 26 or newer with npm, and access to both registries. No site was built." >&2
    exit 3
}
exec "$tools/bin/python" -B build.py "$tools/node_modules"
