/**
 * What an operator sees of a node: its log, its metrics and health over HTTP, and the socket by which it is asked.
 *
 * <p>Imports Jackson, the Prometheus client and {@code node.config}.
 */
@NullMarked
package io.omerta.node.ops;

import org.jspecify.annotations.NullMarked;
