/**
 * The life cycle of a node: opens its parts in order, reloads their configuration, and ends them.
 *
 * <p>Imports those parts, which know the node only by the interfaces that {@code RunningNode} implements.
 */
@NullMarked
package io.omerta.node.service;

import org.jspecify.annotations.NullMarked;
