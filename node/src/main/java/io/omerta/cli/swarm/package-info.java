/**
 * {@code omerta swarm}: the commands that run a job on many rented machines and fetch its results.
 */
@NullMarked
package io.omerta.cli.swarm;

import org.jspecify.annotations.NullMarked;
