/**
 * Records all that a live machine takes in, so that the same can happen again: inputs, and what its ports told it meanwhile,
 * each with a hash of what the machine did and of the state that it came to. A recording holds no key.
 *
 * <p>Imports {@code node.store} for the file, and the ports of {@code protocol} whose answers are recorded.
 */
@NullMarked
package io.omerta.node.recording;

import org.jspecify.annotations.NullMarked;
