/** System states and their successors. */
@NullMarked
package io.omerta.protocol.explore.state;

import org.jspecify.annotations.NullMarked;
