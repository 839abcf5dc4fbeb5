# Runs the shards of a sweep on rented VMs. Copy this file into a folder that also holds
#   study.yaml   the scenario; add the files that it names to "in"
#   omerta/      the unpacked omerta-*.tar.gz of the version that you merge with
# and run:
#   omerta swarm run --file sweep-job.yaml
#   omerta merge shards/[0-9]*/out/*/parts-*
image: eclipse-temurin:25-jdk
memory: 2GiB
allow: none
count: 8
sum: 40
in: [study.yaml, omerta]
run: omerta/omerta sweep study.yaml --out out --shard $((OMERTA_TASK + 1))/$OMERTA_TASKS
# A shard stores each replication as it ends, so a restarted task continues where the last one stopped.
checkpoint: out
output: out
out: shards
