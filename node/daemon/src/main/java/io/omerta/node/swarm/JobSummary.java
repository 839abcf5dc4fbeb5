package io.omerta.node.swarm;

import java.util.List;

/**
 * What a node keeps in memory of the progress of a job that is not loaded.
 *
 * @param finished tasks that have ended
 * @param done those of them that brought a result
 * @param hasOpenWork whether an unfinished task has a result or an attempt that a scheduler has yet to judge
 */
record JobSummary(Job.State state, int finished, int done, boolean hasOpenWork, List<ProviderSummary> providers) {}
