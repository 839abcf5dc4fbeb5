/** The provider's side of renting. Imports nothing of the consumer's. */
@NullMarked
package io.omerta.node.rent.provider;

import org.jspecify.annotations.NullMarked;
