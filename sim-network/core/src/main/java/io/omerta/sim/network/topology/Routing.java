package io.omerta.sim.network.topology;

import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.measured.DataError;
import io.omerta.sim.network.measured.FileNotes;
import io.omerta.sim.network.measured.Host;
import java.util.List;

/** Which path a message takes through a topology. */
enum Routing {
    LEAST_DELAY,
    /** The edge between its two vertices if there is one, even if a detour is faster. */
    DIRECT;

    /** Triangles that are searched for a detour: all of a graph with up to 580 vertices, else those of its first vertices. */
    private static final long MOST_TRIANGLES = 200_000_000;

    /**
     * The edges of a complete graph are usually measured end to end, and should not be replaced by detours.
     *
     * @param arcs at most one for each ordered pair, with all self-loops
     */
    static void refuseDetours(List<Arc> arcs, List<Host> hosts) {
        int size = hosts.size();
        if (arcs.size() != (long) size * size) {
            return;
        }
        long[][] nanos = new long[size][size];
        arcs.forEach(arc -> nanos[arc.from()][arc.to()] = arc.from() == arc.to() ? 0 : arc.nanos());
        for (int from = 0; from < Math.min(size, MOST_TRIANGLES / arcs.size()); from++) {
            for (int via = 0; via < size; via++) {
                for (int to = 0; to < size; to++) {
                    long detour = nanos[from][via] + nanos[via][to];
                    if (100 * detour < 99 * nanos[from][to]) {
                        throw new DataError(
                                0,
                                "the graph is complete, but detours replace some edges: "
                                        + FileNotes.quote(hosts.get(from).name()) + " to "
                                        + FileNotes.quote(hosts.get(to).name()) + " takes " + VirtualTime.format(detour)
                                        + " through "
                                        + FileNotes.quote(hosts.get(via).name())
                                        + ", not " + VirtualTime.format(nanos[from][to]),
                                "set routing: direct, or routing: least-delay");
                    }
                }
            }
        }
    }
}
