package io.omerta.sim.network.topology;

import io.omerta.sim.network.region.Routes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Paths of least delay, found when they are first used. A pair always gets the same path, whatever was asked before. */
final class ShortestRoutes extends Routes {
    private static final int MOST_CACHED = 1 << 18;

    private final int vertices;
    private final List<Arc> arcs;
    private final int[] loops;
    private final boolean hasLoss;
    private final boolean hasCapacities;
    private final Deque<PathSearch> idleSearches = new ArrayDeque<>();

    /** Shared without a lock: routes are immutable, and a thread that misses one finds the same again. */
    private final @Nullable Route[] cache;

    /** By pair, the arcs that are taken even if a detour is faster. */
    private final Map<Long, Integer> directArcs = new LinkedHashMap<>();

    private record Route(long pair, int[] arcs, double millis, double loss) {}

    /** @param arcs strongly connected, with one self-loop at each vertex */
    ShortestRoutes(int vertices, List<Arc> arcs, boolean prefersDirect) {
        this.vertices = vertices;
        this.arcs = List.copyOf(arcs);
        loops = new int[vertices];
        for (int i = 0; i < arcs.size(); i++) {
            if (arcs.get(i).from() == arcs.get(i).to()) {
                loops[arcs.get(i).from()] = i;
            } else if (prefersDirect) {
                directArcs.put(
                        (long) arcs.get(i).from() * vertices + arcs.get(i).to(), i);
            }
        }
        hasLoss = arcs.stream().anyMatch(arc -> arc.loss() > 0);
        hasCapacities = arcs.stream().anyMatch(arc -> Double.isFinite(arc.bitsPerSecond()));
        cache = new Route[(int) Math.min((long) vertices * vertices, MOST_CACHED)];
    }

    private Route route(int from, int to) {
        long pair = (long) from * vertices + to;
        int slot = (int) (pair % cache.length);
        Route route = cache[slot];
        if (route == null || route.pair() != pair) {
            Integer direct = from == to ? Integer.valueOf(loops[from]) : directArcs.get(pair);
            int[] path = direct != null ? new int[] {direct} : search(from, to);
            long nanos = 0;
            double delivered = 1;
            for (int arc : path) {
                nanos += arcs.get(arc).nanos();
                delivered *= 1 - arcs.get(arc).loss();
            }
            route = new Route(pair, path, nanos / 1e6, 1 - delivered);
            cache[slot] = route;
        }
        return route;
    }

    /** Replications on several threads each borrow a search of their own. */
    private int[] search(int from, int to) {
        PathSearch idle;
        synchronized (idleSearches) {
            idle = idleSearches.poll();
        }
        PathSearch search = idle == null ? new PathSearch(vertices, arcs) : idle;
        int[] path = search.path(from, to);
        synchronized (idleSearches) {
            idleSearches.push(search);
        }
        return path;
    }

    @Override
    public int size() {
        return vertices;
    }

    @Override
    public int[] path(int from, int to) {
        return route(from, to).arcs();
    }

    @Override
    public int arcs() {
        return arcs.size();
    }

    @Override
    public double bitsPerSecond(int arc) {
        return arcs.get(arc).bitsPerSecond();
    }

    @Override
    public double arcDelayMillis(int arc) {
        return arcs.get(arc).nanos() / 1e6;
    }

    @Override
    public double delayMillis(int from, int to) {
        return route(from, to).millis();
    }

    @Override
    public double loss(int from, int to) {
        return route(from, to).loss();
    }

    @Override
    public double leastDelayMillis() {
        return arcs.stream().mapToLong(Arc::nanos).min().orElseThrow() / 1e6;
    }

    @Override
    public boolean hasLoss() {
        return hasLoss;
    }

    @Override
    public boolean hasCapacities() {
        return hasCapacities;
    }
}
