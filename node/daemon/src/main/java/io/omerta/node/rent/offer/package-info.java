/** What providers and consumers both know of an offer. Imports neither side. */
@NullMarked
package io.omerta.node.rent.offer;

import org.jspecify.annotations.NullMarked;
