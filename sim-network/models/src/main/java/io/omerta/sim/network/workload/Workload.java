package io.omerta.sim.network.workload;

import io.omerta.sim.study.ReplicationModel;

/** What the nodes of one replication do. */
public interface Workload extends ReplicationModel {}
