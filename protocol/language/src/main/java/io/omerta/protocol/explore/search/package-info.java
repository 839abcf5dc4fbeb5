/** Search strategies, partial-order reduction and property checks. */
@NullMarked
package io.omerta.protocol.explore.search;

import org.jspecify.annotations.NullMarked;
