/**
 * Mutation testing of a suite: which conditions of the protocol files can be removed without any scenario noticing. May import the
 * model, the loader, the runner, shards and the workloads that run protocol files.
 */
@NullMarked
package io.omerta.scenarios.mutate;

import org.jspecify.annotations.NullMarked;
