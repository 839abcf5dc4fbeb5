package io.omerta.sim.network;

import io.omerta.sim.network.region.Routes;
import java.util.Arrays;

/** The queues of all links, and which of them a message passes. */
final class LinkQueues {
    private final Links links;
    private final LinkQueue[] uplinks;
    private final LinkQueue[] downlinks;
    private final LinkQueue[] arcs;

    LinkQueues(Links links) {
        Routes routes = links.routes();
        this.links = links;
        this.uplinks = new LinkQueue[links.nodes()];
        this.downlinks = new LinkQueue[links.nodes()];
        this.arcs = new LinkQueue[routes == null ? 0 : routes.arcs()];
        for (int node = 0; node < uplinks.length; node++) {
            uplinks[node] = new LinkQueue(links.uploadNanosPerByte(node));
            downlinks[node] = new LinkQueue(links.downloadNanosPerByte(node));
        }
        Arrays.setAll(arcs, arc -> new LinkQueue(links.arcNanosPerByte(arc)));
    }

    LinkQueue uplink(int node) {
        return uplinks[node];
    }

    LinkQueue downlink(int node) {
        return downlinks[node];
    }

    void setRates(int node, double factor, long now) {
        links.setRates(node, factor);
        uplinks[node].setRate(now, links.uploadNanosPerByte(node), factor);
        downlinks[node].setRate(now, links.downloadNanosPerByte(node), factor);
    }

    /**
     * The hops after the uplink: one for each edge with a capacity, then the downlink.
     *
     * @param delayNanos of the whole path; the edges share it in proportion to their own delays
     */
    Hop path(Transit transit, long delayNanos) {
        int[] path = links.path(transit.from, transit.to);
        Hop first = new Hop(transit, downlinks[transit.to], path.length + 1, delayNanos);
        Routes routes = links.routes();
        if (routes == null) {
            return first;
        }
        double totalMillis = 0;
        for (int arc : path) {
            totalMillis += routes.arcDelayMillis(arc);
        }
        double millis = totalMillis;
        for (int i = path.length - 1; i >= 0; i--) {
            millis -= routes.arcDelayMillis(path[i]);
            if (links.arcNanosPerByte(path[i]) > 0) {
                long fromSender = millis <= 0 ? 0 : Math.round((double) delayNanos * (millis / totalMillis));
                Hop edge = new Hop(transit, arcs[path[i]], i + 1, Math.min(fromSender, first.delay));
                first.delay -= edge.delay;
                edge.next = first;
                first = edge;
            }
        }
        return first;
    }
}
