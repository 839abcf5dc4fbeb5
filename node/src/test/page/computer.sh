#!/bin/sh
# Runs a story on a computer with the users ann, bob and eve, in namespaces without a way out. Needs root.
#
# usage: computer.sh STORY SCRATCH PROGRAM   PROGRAM is a built checkout, or a Debian package that is installed for this run
set -eu

if [ $$ != 1 ]; then
    exec unshare --net --mount --pid --fork --kill-child --mount-proc sh "$0" "$@"
fi
story=$1 scratch=$2 program=$3
ip link set lo up
ip link add name lan type veth peer name nowhere
ip address add 192.168.77.2/24 dev lan
ip link set lan up
ip link set nowhere up

mount -t tmpfs -o mode=755 scratch "$scratch"
layer() {
    mkdir -p "$scratch/upper$1" "$scratch/work$1"
    mount -t overlay -o "lowerdir=$1,upperdir=$scratch/upper$1,workdir=$scratch/work$1" layer "$1"
}
layer /etc
if [ -d "$program" ]; then
    # The users may not be able to reach either folder.
    mkdir "$scratch/checkout" "$scratch/java" "$scratch/bin"
    mount --bind "$program" "$scratch/checkout"
    mount --bind "$JAVA_HOME" "$scratch/java"
    ln -s "$scratch/checkout/omerta" "$scratch/bin/omerta"
    export JAVA_HOME="$scratch/java" PATH="$scratch/bin:$PATH"
else
    layer /usr
    layer /var
    mount -t tmpfs run /run
    # This computer has a Java 25, but perhaps not from a package.
    dpkg -i --ignore-depends=openjdk-25-jre-headless "$program" >/dev/null
    unset JAVA_HOME
fi
export HOMES="$scratch/home"
mkdir "$HOMES"
for user in ann bob eve; do
    useradd --no-log-init --user-group --home-dir "$HOMES/$user" "$user"
    install -d -m 755 -o "$user" -g "$user" "$HOMES/$user"
done
node "$story" # as a child, so that this shell reaps the nodes
