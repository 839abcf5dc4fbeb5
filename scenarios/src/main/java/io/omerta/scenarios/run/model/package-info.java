/** Builds the model of one replication from a scenario. */
@NullMarked
package io.omerta.scenarios.run.model;

import org.jspecify.annotations.NullMarked;
