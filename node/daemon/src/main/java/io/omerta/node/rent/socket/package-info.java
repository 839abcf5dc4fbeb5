/** The local socket over which programs talk to their node. */
@NullMarked
package io.omerta.node.rent.socket;

import org.jspecify.annotations.NullMarked;
