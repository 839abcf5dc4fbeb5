/**
 * What a node serves on {@code admin.http}: the content of its status page, and its metrics.
 *
 * <p>Imports {@code node.ops}, which serves them, {@code node.admin} and what that rests on.
 */
@NullMarked
package io.omerta.node.monitoring;

import org.jspecify.annotations.NullMarked;
