/**
 * A small network of real nodes on one computer, founded so that it can have sessions at once, and the life of a session in
 * it from the lock to the check of health.
 *
 * <p>Imports {@code node.peer} and what it rests on, and {@code protocol}.
 */
@NullMarked
package io.omerta.node.devnet;

import org.jspecify.annotations.NullMarked;
