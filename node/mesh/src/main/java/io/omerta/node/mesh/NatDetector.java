package io.omerta.node.mesh;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what stands between this node and the others, for one family of addresses. Each network has one voice about where
 * this node is, for two minutes; so one that lies changes nothing where three speak. What is let in is known from what
 * arrives although nothing was sent there.
 */
final class NatDetector {
    private static final long SECOND = 1_000_000_000L;
    private static final long REPORT_LIFETIME = 120 * SECOND;
    private static final long EVIDENCE_LIFETIME = 600 * SECOND;
    private static final long CHECK_PATIENCE = 3 * SECOND;

    /** For how long a router may let in what answers an earlier life of this node; RFC 4787 recommends five minutes. */
    private static final long ROUTER_MEMORY = 300 * SECOND;

    private static final int NETWORKS_MAX = 64;
    private static final int AGREEING_MIN = 2;
    private static final int DIFFERING_MIN = 3;
    private static final int FRUITLESS_CHECKS = 2;
    private static final int SEQUENCE_MAX = 64;
    private static final int STEP_MAX = 16;

    private record Report(InetSocketAddress seen, long at) {}

    /** By network of who reports, the latest last. */
    private final Map<ByteBuffer, Report> reports = new LinkedHashMap<>();

    private final long begunAt;
    private long openUntil;

    /** Like {@link #openUntil}, from what an earlier life may have caused: it is checked, and no reason to do without relays. */
    private long presumedUntil;

    private long addressUntil;
    private long portUntil;
    private long token;
    private long checkUntil;
    private int fruitless;

    /** @param now when this life of the node begins */
    NatDetector(long now) {
        this.begunAt = now;
    }

    void observed(InetSocketAddress observer, InetSocketAddress seen, long now) {
        ByteBuffer network = Addresses.prefix(observer);
        reports.remove(network);
        reports.put(network, new Report(seen, now));
        reports.values().removeIf(report -> now - report.at > REPORT_LIFETIME);
        if (reports.size() > NETWORKS_MAX) {
            reports.remove(reports.keySet().iterator().next());
        }
    }

    /** This node is in another network now. */
    void reset() {
        reports.clear();
        openUntil = 0;
        presumedUntil = 0;
        addressUntil = 0;
        portUntil = 0;
        checkUntil = 0;
        fruitless = 0;
    }

    /** Somebody to whose address nothing was sent has reached this node. */
    void reachedUnasked(long now) {
        if (now - begunAt < ROUTER_MEMORY) {
            presumedUntil = now + EVIDENCE_LIFETIME;
        } else {
            openUntil = now + EVIDENCE_LIFETIME;
        }
    }

    private boolean isOpen(long now) {
        return now < openUntil
                || (now < presumedUntil
                        && now >= portUntil
                        && (agreed(now) != null || seen(now).size() < AGREEING_MIN));
    }

    /**
     * Whether others probably need no help to reach this node.
     *
     * @param local addresses of this machine
     */
    boolean isReachable(Collection<InetSocketAddress> local, long now) {
        InetSocketAddress agreed = agreed(now);
        return now < openUntil
                || (isOpen(now) && seen(now).stream().anyMatch(local::contains))
                || (agreed != null && local.contains(agreed) && now >= portUntil);
    }

    private List<InetSocketAddress> seen(long now) {
        return reports.values().stream()
                .filter(report -> now - report.at <= REPORT_LIFETIME)
                .map(Report::seen)
                .toList();
    }

    /** Whether anybody has seen this node at an address of the family lately. */
    boolean isSeen(long now) {
        return !seen(now).isEmpty();
    }

    /** Where more than half of the networks, and at least two, see this node, or null. */
    @Nullable
    InetSocketAddress agreed(long now) {
        Map<InetSocketAddress, Integer> votes = new LinkedHashMap<>();
        List<InetSocketAddress> seen = seen(now);
        seen.forEach(address -> votes.merge(address, 1, Integer::sum));
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue() >= AGREEING_MIN && 2 * vote.getValue() > seen.size())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /** @param local addresses of this machine */
    NatType type(Collection<InetSocketAddress> local, long now) {
        InetSocketAddress agreed = agreed(now);
        if (agreed == null) {
            return seen(now).size() >= DIFFERING_MIN ? NatType.SYMMETRIC : NatType.UNKNOWN;
        }
        boolean own = local.contains(agreed);
        if (isOpen(now)) {
            return own ? NatType.PUBLIC : NatType.FULL_CONE;
        }
        if (now < addressUntil) {
            // Without a router there can only be a firewall, and those look at the port as well.
            return own ? NatType.PUBLIC : NatType.ADDRESS_RESTRICTED;
        }
        return now < portUntil ? NatType.PORT_RESTRICTED : NatType.UNKNOWN;
    }

    /** The distance at which outside ports follow each other, or 0 if they have no order. */
    int portStep(long now) {
        TreeSet<Integer> ports = new TreeSet<>();
        seen(now).forEach(address -> ports.add(address.getPort()));
        if (ports.size() < DIFFERING_MIN || ports.last() - ports.first() > SEQUENCE_MAX * STEP_MAX) {
            return 0;
        }
        int step = 0;
        int before = ports.first();
        for (int port : ports) {
            step = greatestCommonDivisor(port - before, step);
            before = port;
        }
        return step <= STEP_MAX && (ports.last() - ports.first()) / step <= SEQUENCE_MAX ? step : 0;
    }

    private static int greatestCommonDivisor(int a, int b) {
        return b == 0 ? a : greatestCommonDivisor(b, a % b);
    }

    /** Where a peer may try to reach this node: the address that counts, or else the lowest and highest port that were seen. */
    List<InetSocketAddress> candidates(long now) {
        InetSocketAddress agreed = agreed(now);
        if (agreed != null) {
            return List.of(agreed);
        }
        List<InetSocketAddress> seen = seen(now).stream()
                .distinct()
                .sorted(Comparator.comparingInt(InetSocketAddress::getPort))
                .toList();
        return seen.size() < 2 ? seen : List.of(seen.get(0), seen.get(seen.size() - 1));
    }

    /** Whether it is time to find out what is let in. */
    boolean wantsCheck(long now) {
        if (checkUntil != 0 && now >= checkUntil) {
            checkUntil = 0;
            fruitless = now < Math.max(openUntil, addressUntil) ? 0 : fruitless + 1;
            if (fruitless >= FRUITLESS_CHECKS) {
                fruitless = 0;
                portUntil = now + EVIDENCE_LIFETIME;
            }
        }
        return checkUntil == 0 && agreed(now) != null && now >= Math.max(openUntil, Math.max(addressUntil, portUntil));
    }

    /** Others were asked to call this node with a token. */
    void checking(long newToken, long now) {
        token = newToken;
        checkUntil = now + CHECK_PATIENCE;
    }

    /**
     * Somebody calls.
     *
     * @param contacted whether something was sent to his address, from which he now uses another port
     */
    void called(long answer, boolean contacted, long now) {
        if (checkUntil == 0 || answer != token) {
            return;
        }
        if (contacted) {
            addressUntil = now + EVIDENCE_LIFETIME;
        } else {
            reachedUnasked(now);
        }
    }

    NatStatus status(Collection<InetSocketAddress> local, long now) {
        return new NatStatus(type(local, now), agreed(now), seen(now).size(), portStep(now));
    }
}
