/**
 * The port through which a node keeps its state, and its implementations in the heap. Imports nothing of this module.
 */
@NullMarked
package io.omerta.protocol.v3.store;

import org.jspecify.annotations.NullMarked;
