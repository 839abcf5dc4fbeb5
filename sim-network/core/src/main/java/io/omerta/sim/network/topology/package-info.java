/** Graph files (GML, GraphML, CAIDA, Rocketfuel, edge lists) and shortest-path routing over them. */
@NullMarked
package io.omerta.sim.network.topology;

import org.jspecify.annotations.NullMarked;
