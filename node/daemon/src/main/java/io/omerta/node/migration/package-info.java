/** Works out what a network carries over from protocol v1 to v2, and from v2 to v3. Nothing here does I/O. */
@NullMarked
package io.omerta.node.migration;

import org.jspecify.annotations.NullMarked;
