/** Measurements that users bring: tables as people save them, and the networks and graphs in them. */
@NullMarked
package io.omerta.sim.network.measured;

import org.jspecify.annotations.NullMarked;
