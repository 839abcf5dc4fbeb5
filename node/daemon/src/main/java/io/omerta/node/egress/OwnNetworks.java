package io.omerta.node.egress;

import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The networks that this computer is in, without asking the system for each datagram. Not for use by several threads. */
final class OwnNetworks implements Supplier<List<Network>> {
    /** Asks the system. */
    interface Source {
        List<Network> read() throws IOException;
    }

    static final long FRESH_NANOS = 100_000_000;
    /** While nobody knows which they are, any may be one. */
    private static final List<Network> ALL = List.of(new Network(0, 0));

    private final Source source;
    private final LongSupplier nanos;
    private List<Network> known = ALL;
    private long askedAt;

    OwnNetworks(Source source, LongSupplier nanos) {
        this.source = source;
        this.nanos = nanos;
        this.askedAt = nanos.getAsLong() - FRESH_NANOS;
    }

    @Override
    public List<Network> get() {
        long now = nanos.getAsLong();
        if (now - askedAt >= FRESH_NANOS) {
            askedAt = now;
            try {
                known = source.read();
            } catch (IOException unknown) {
                known = ALL;
            }
        }
        return known;
    }
}
