/** Reads what a network carries over from protocol v1. */
@NullMarked
package io.omerta.node.migration;

import org.jspecify.annotations.NullMarked;
