/** The consumer's side of renting. Imports nothing of the provider's. */
@NullMarked
package io.omerta.node.rent.consumer;

import org.jspecify.annotations.NullMarked;
