/** Assembles provider and consumer, and answers requests on the local socket. */
@NullMarked
package io.omerta.node.rent.api;

import org.jspecify.annotations.NullMarked;
