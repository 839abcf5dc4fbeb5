# shellcheck shell=bash disable=SC2034,SC2154
# Prepares what the scheduled tests of a shard need, and names it in $properties. Sourced by .ci/run.

# Outside the checkout, because tests look through that. Everything here can be deleted.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/omerta-ci

# True if a planned class reads the system property omerta.$1.
is_read() { sources_of 'scheduled.*' | xargs grep -qF "\"omerta.$1\""; }

# Fills the folder $cache/$1 by running the further arguments in it, unless an earlier run has.
once() {
    local folder=$cache/$1
    [ ! -e "$folder.complete" ] || return 0
    announce "preparing $folder"
    rm -rf "$folder" && mkdir -p "$folder" && (cd "$folder" && "${@:2}") && touch "$folder.complete" && return
    echo ".ci/run: could not prepare $folder; the reason is above" >&2
    exit 3
}

install_inspect() { python3 -m venv . && bin/pip install -q --no-compile inspect-ai==0.3.299 mcp; }

install_kubernetes() {
    command -v micromamba >/dev/null || { echo "KubernetesIT needs micromamba on the PATH." >&2 && return 1; }
    micromamba create -q -y -p "$PWD/env" -c conda-forge etcd kubernetes-server=1.34.3 kubernetes-client=1.34.3
}

# apt's own mirror comes first: the snapshot archive has every version, but throttles.
download_pinned_packages() {
    local mirror list snapshot sha256 path
    # shellcheck disable=SC2016 # a field of apt
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
    for list in "$checkout/$pinned_lists"/packages-*.txt; do
        snapshot=https://snapshot.debian.org/archive/debian/$(sed -n 2p "$list")/
        while read -r sha256 _ path; do
            /usr/lib/apt/apt-helper -qq download-file "$mirror$path" "$PWD/${path##*/}" "SHA256:$sha256" ||
                /usr/lib/apt/apt-helper -qq download-file "$snapshot$path" "$PWD/${path##*/}" "SHA256:$sha256" || return 1
        done < <(tail -n +3 "$list")
    done
}

prepare_scheduled_tests() {
    local checkout=$PWD pinned_lists=node/daemon/src/main/resources/io/omerta/node/machine pinned
    install_packages qemu-system-arm debootstrap debian-archive-keyring systemd-container mmdebstrap e2fsprogs slurmctld slurmd slurm-client munge
    mkdir -p "$cache" || exit 3
    properties=(-Domerta.machines=all -Domerta.studies=all
        -Domerta.legal.plans=1000 -Domerta.lost-node=true "-Domerta.packages=$cache/debian" "-Domerta.kvm=$cache/kvm")

    if is_read inspect; then
        once inspect-0.3.299 install_inspect
        properties+=("-Domerta.inspect=$cache/inspect-0.3.299/bin/python")
    fi
    if is_read kubernetes; then
        once kubernetes-1.34.3 install_kubernetes
        properties+=("-Domerta.kubernetes=$cache/kubernetes-1.34.3/env/bin")
    fi
    if is_read pinned; then
        pinned=pinned-$(cat "$pinned_lists"/packages-*.txt | sha256sum | cut -c 1-12)
        once "$pinned" download_pinned_packages
        properties+=("-Domerta.pinned=$cache/$pinned")
    fi
}
