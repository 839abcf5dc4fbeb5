package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives each TCP peer address a {@link StandIn}, so that the rest of the mesh treats a connection as another path. */
final class TcpPaths {
    private static final int COUNT_MAX = 8192;
    private static final int NUMBERS = 65_536 - StandIn.FIRST_TCP;

    private static final class End {
        final InetSocketAddress standIn;
        /** Whether the other side listens there. Otherwise it is the source of a connection that this node accepted. */
        boolean listens;

        TcpOutcome outcome = TcpOutcome.NONE;

        End(InetSocketAddress standIn) {
            this.standIn = standIn;
        }
    }

    private final Map<InetSocketAddress, End> byAddress = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<InetSocketAddress, InetSocketAddress> byStandIn = new HashMap<>();
    private int next;

    /** The path to a listening address. Sending on it connects if necessary. */
    InetSocketAddress to(InetSocketAddress address) {
        End end = end(address);
        end.listens = true;
        return end.standIn;
    }

    /** The path on which something has arrived. */
    InetSocketAddress from(InetSocketAddress address) {
        return end(address).standIn;
    }

    private End end(InetSocketAddress address) {
        End end = byAddress.get(address);
        if (end == null) {
            if (byAddress.size() >= COUNT_MAX) {
                remove(byAddress.keySet().iterator().next());
            }
            do {
                next = (next + 1) % NUMBERS;
                end = new End(StandIn.ofTcp(StandIn.FIRST_TCP + next, address));
            } while (byStandIn.putIfAbsent(end.standIn, address) != null);
            byAddress.put(address, end);
        }
        return end;
    }

    private void remove(InetSocketAddress address) {
        End end = byAddress.remove(address);
        if (end != null) {
            byStandIn.remove(end.standIn);
        }
    }

    /** The other end of a path, or null if the path is gone. */
    @Nullable
    InetSocketAddress address(InetSocketAddress standIn) {
        return byStandIn.get(standIn);
    }

    boolean listens(InetSocketAddress address) {
        End end = byAddress.get(address);
        return end != null && end.listens;
    }

    void closed(InetSocketAddress address, TcpOutcome outcome) {
        if (listens(address)) {
            end(address).outcome = outcome;
        } else {
            remove(address);
        }
    }

    TcpOutcome outcome(InetSocketAddress address) {
        End end = byAddress.get(address);
        return end == null ? TcpOutcome.NONE : end.outcome;
    }
}
