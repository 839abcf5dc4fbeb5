/**
 * {@code omerta view}: a page that plays a replication, a scenario, a counterexample or what live nodes recorded.
 */
@NullMarked
package io.omerta.cli.view;

import org.jspecify.annotations.NullMarked;
