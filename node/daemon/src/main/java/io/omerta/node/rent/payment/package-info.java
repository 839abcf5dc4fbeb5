/** How a consumer pays for a rental. */
@NullMarked
package io.omerta.node.rent.payment;

import org.jspecify.annotations.NullMarked;
