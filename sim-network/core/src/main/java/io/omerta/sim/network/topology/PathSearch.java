package io.omerta.sim.network.topology;

import java.util.Arrays;
import java.util.List;

/**
 * Finds single shortest paths by bidirectional Dijkstra, guided by landmarks (ALT) where paths are long.
 * A run asks for a path with almost every message, so the
 * search works on arrays that it reuses; JGraphT's searches allocate for every vertex and take over a millisecond on a graph of 10,000.
 * Of equally short paths, a pair always gets the same. For one thread at a time.
 */
final class PathSearch {
    private static final int LANDMARKS = 8;

    /** In graphs with shorter paths, such as those of the Internet, landmarks cost more than they save. */
    private static final int LEAST_HOPS_GUIDED = 30;

    private static final long UNREACHED = Long.MAX_VALUE / 4;

    private final Side forward;
    private final Side backward;

    /** Distances from the landmarks, at vertex x LANDMARKS + landmark. */
    private final long[] fromLandmarks;

    private boolean guided;
    private int source;
    private int target;
    private long shortest;
    private int meeting;

    /** @param arcs strongly connected */
    PathSearch(int vertices, List<Arc> arcs) {
        forward = new Side(vertices, arcs, 1);
        backward = new Side(
                vertices,
                arcs.stream().map(arc -> arc.between(arc.to(), arc.from())).toList(),
                -1);
        fromLandmarks = new long[vertices * LANDMARKS];
        placeLandmarks(vertices);
    }

    /** Each as far as possible from the earlier ones. */
    private void placeLandmarks(int vertices) {
        long[] nearest = new long[vertices];
        Arrays.fill(nearest, UNREACHED);
        int next = 0;
        for (int landmark = 0; landmark < LANDMARKS; landmark++) {
            shortest = UNREACHED;
            forward.start(next);
            while (forward.queued > 0) {
                forward.settleNext(backward);
            }
            next = 0;
            for (int vertex = 0; vertex < vertices; vertex++) {
                fromLandmarks[vertex * LANDMARKS + landmark] = forward.distance[vertex];
                nearest[vertex] = Math.min(nearest[vertex], forward.distance[vertex]);
                next = nearest[vertex] > nearest[next] ? vertex : next;
            }
            if (landmark == 0 && forward.depth(next) < LEAST_HOPS_GUIDED) {
                return;
            }
        }
        guided = true;
    }

    /** The indices of the arcs from one vertex to another, in order. */
    int[] path(int from, int to) {
        source = from;
        target = to;
        shortest = UNREACHED;
        forward.start(from);
        backward.start(to);
        while (forward.queued > 0 && backward.queued > 0 && forward.keys[0] + backward.keys[0] < 2 * shortest) {
            boolean ahead = forward.queued <= backward.queued;
            (ahead ? forward : backward).settleNext(ahead ? backward : forward);
        }
        int before = forward.depth(meeting);
        int[] path = new int[before + backward.depth(meeting)];
        forward.walkBack(meeting, path, before - 1);
        backward.walkBack(meeting, path, before);
        return path;
    }

    /** A lower bound of the way to the target less one of the way from the source: twice a potential that suits both directions. */
    private long potential(int vertex) {
        long ahead = 0;
        long behind = 0;
        for (int i = 0; i < LANDMARKS; i++) {
            long here = fromLandmarks[vertex * LANDMARKS + i];
            ahead = Math.max(ahead, fromLandmarks[target * LANDMARKS + i] - here);
            behind = Math.max(behind, here - fromLandmarks[source * LANDMARKS + i]);
        }
        return ahead - behind;
    }

    /** The search from one end. */
    private final class Side {
        private final int sign;

        // The arcs that leave a vertex lie side by side, from first[vertex] on.
        private final int[] first;
        private final int[] indices;
        private final int[] heads;
        private final long[] nanos;

        // By vertex.
        private final long[] distance;
        private final int[] parent;
        private final int[] parentArc;
        private final int[] placeInHeap;

        private final int[] reached;
        private int reachedCount;

        // A binary heap of vertices.
        private final int[] heap;
        private final long[] keys;
        private int queued;

        Side(int vertices, List<Arc> arcs, int sign) {
            this.sign = sign;
            first = new int[vertices + 1];
            for (Arc arc : arcs) {
                first[arc.from() + 1]++;
            }
            for (int vertex = 0; vertex < vertices; vertex++) {
                first[vertex + 1] += first[vertex];
            }
            indices = new int[arcs.size()];
            heads = new int[arcs.size()];
            nanos = new long[arcs.size()];
            int[] free = first.clone();
            for (int i = 0; i < arcs.size(); i++) {
                int place = free[arcs.get(i).from()]++;
                indices[place] = i;
                heads[place] = arcs.get(i).to();
                nanos[place] = arcs.get(i).nanos();
            }
            distance = new long[vertices];
            Arrays.fill(distance, UNREACHED);
            parent = new int[vertices];
            parentArc = new int[vertices];
            placeInHeap = new int[vertices];
            reached = new int[vertices];
            heap = new int[vertices];
            keys = new long[vertices];
        }

        void start(int vertex) {
            while (reachedCount > 0) {
                distance[reached[--reachedCount]] = UNREACHED;
            }
            queued = 0;
            parent[vertex] = -1;
            lower(vertex, 0);
        }

        void settleNext(Side other) {
            int vertex = removeFirst();
            for (int i = first[vertex]; i < first[vertex + 1]; i++) {
                int head = heads[i];
                long through = distance[vertex] + nanos[i];
                if (through < distance[head] && through < shortest) {
                    parent[head] = vertex;
                    parentArc[head] = indices[i];
                    lower(head, through);
                    if (through + other.distance[head] < shortest) {
                        shortest = through + other.distance[head];
                        meeting = head;
                    }
                }
            }
        }

        private void lower(int vertex, long nanosSoFar) {
            if (distance[vertex] == UNREACHED) {
                reached[reachedCount++] = vertex;
                placeInHeap[vertex] = queued++;
            }
            distance[vertex] = nanosSoFar;
            long key = 2 * nanosSoFar + (guided ? sign * potential(vertex) : 0);
            int place = placeInHeap[vertex];
            for (; place > 0 && keys[(place - 1) / 2] > key; place = (place - 1) / 2) {
                put(place, heap[(place - 1) / 2], keys[(place - 1) / 2]);
            }
            put(place, vertex, key);
        }

        private int removeFirst() {
            int vertex = heap[0];
            int last = --queued;
            int place = 0;
            for (int child = 1; child < last; child = 2 * place + 1) {
                child += child + 1 < last && keys[child + 1] < keys[child] ? 1 : 0;
                if (keys[child] >= keys[last]) {
                    break;
                }
                put(place, heap[child], keys[child]);
                place = child;
            }
            put(place, heap[last], keys[last]);
            return vertex;
        }

        private void put(int place, int vertex, long key) {
            heap[place] = vertex;
            keys[place] = key;
            placeInHeap[vertex] = place;
        }

        int depth(int vertex) {
            int depth = 0;
            for (int at = vertex; parent[at] >= 0; at = parent[at]) {
                depth++;
            }
            return depth;
        }

        /** Writes the arcs between a vertex and this side's end into a path, outwards from a place. */
        void walkBack(int vertex, int[] path, int from) {
            for (int at = vertex, place = from; parent[at] >= 0; at = parent[at], place -= sign) {
                path[place] = parentArc[at];
            }
        }
    }
}
