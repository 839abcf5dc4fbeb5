package io.omerta.sim.economics.nodes.api;

import org.apiguardian.api.API;

/** A policy maker's parameters. Immutable: replications on several threads share it. */
@API(status = API.Status.INTERNAL)
public interface PolicyMakerSpec {
    /** The policy maker of one replication. */
    PolicyMaker create();
}
