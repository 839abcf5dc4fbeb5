/**
 * A bad network between the nodes of one computer, where the operating system offers none.
 *
 * <p>Imports nothing of ours.
 */
@NullMarked
package io.omerta.node.proxy;

import org.jspecify.annotations.NullMarked;
