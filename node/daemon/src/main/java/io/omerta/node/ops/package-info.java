/**
 * What an operator sees of a node: its log, refusals and version, its metrics and health over HTTP, and the socket by which it is asked.
 *
 * <p>Imports Jackson, the Prometheus client, {@code node.config} and {@code node.file}.
 */
@NullMarked
package io.omerta.node.ops;

import org.jspecify.annotations.NullMarked;
