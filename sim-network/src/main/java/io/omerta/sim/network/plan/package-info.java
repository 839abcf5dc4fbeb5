/** Attack plans as data: the vocabulary of moves, the challenges that limit them, and the flaws that can be planted. */
@NullMarked
package io.omerta.sim.network.plan;

import org.jspecify.annotations.NullMarked;
