package io.omerta.node.egress;

import io.omerta.protocol.crypto.RecentlyUsed;
import java.io.IOException;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that are the consumer's own affair: private ones, its public ones, and all that its default route does not carry. The
 * system is not asked for each datagram. Not for use by several threads.
 */
final class Home implements IntPredicate {
    /** Asks the system which addresses its default route carries. */
    interface Source {
        IntPredicate read() throws IOException;
    }

    static final long FRESH_NANOS = 100_000_000;
    private static final int DECISIONS_MAX = 256;

    private final IntPredicate own;
    private final Source source;
    private final LongSupplier nanos;
    private final Map<Integer, Boolean> outside = new RecentlyUsed<>(DECISIONS_MAX);
    private @Nullable IntPredicate routes;
    private long askedAt;

    /** @param own the public addresses of the node */
    Home(IntPredicate own, Source source, LongSupplier nanos) {
        this.own = own;
        this.source = source;
        this.nanos = nanos;
    }

    @Override
    public boolean test(int address) {
        if (!Network.isPublic(address) || own.test(address)) {
            return true;
        }
        IntPredicate current = routes();
        return !outside.computeIfAbsent(address, current::test);
    }

    private IntPredicate routes() {
        long now = nanos.getAsLong();
        if (routes == null || now - askedAt >= FRESH_NANOS) {
            askedAt = now;
            outside.clear();
            try {
                routes = source.read();
            } catch (IOException unknown) {
                routes = address -> false; // any address may be at home
            }
        }
        return routes;
    }
}
