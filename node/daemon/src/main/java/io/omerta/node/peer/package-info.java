/**
 * One live peer: the protocol's machine on a host, its data folder, its link to others and its recording, put together.
 *
 * <p>Imports the other node packages that it is made of, and {@code protocol}.
 */
@NullMarked
package io.omerta.node.peer;

import org.jspecify.annotations.NullMarked;
