package io.omerta.sim.network.overlay;

/** An overlay that knows whether a workload has asked for anybody's neighbours. */
public final class WatchedOverlay implements Overlay {
    private final Overlay overlay;
    private boolean used;

    public WatchedOverlay(Overlay overlay) {
        this.overlay = overlay;
    }

    public boolean wasUsed() {
        return used;
    }

    @Override
    public int nodes() {
        return overlay.nodes();
    }

    @Override
    public long links() {
        return overlay.links();
    }

    @Override
    public int degree(int node) {
        used = true;
        return overlay.degree(node);
    }

    @Override
    public int neighbour(int node, int i) {
        used = true;
        return overlay.neighbour(node, i);
    }

    @Override
    public boolean isOutbound(int node, int i) {
        return overlay.isOutbound(node, i);
    }

    @Override
    public int components() {
        return overlay.components();
    }
}
