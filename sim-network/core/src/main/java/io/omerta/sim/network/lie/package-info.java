/** Controlled nodes that withhold, repeat and alter their messages. Start with {@link io.omerta.sim.network.lie.Liars}. */
@NullMarked
package io.omerta.sim.network.lie;

import org.jspecify.annotations.NullMarked;
