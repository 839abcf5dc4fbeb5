package io.omerta.protocol.peer;

import io.omerta.protocol.gossip.GossipParameters;
import io.omerta.protocol.session.SessionLimits;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * How often a peer does what nobody asks it for, and how much it keeps of others.
 *
 * @param sessions bounds of its sessions
 * @param gossip bounds of its gossip
 * @param keepaliveMillis time between two keepalives to each neighbour
 * @param comparisonMillis time between two comparisons with some neighbour
 * @param requestMillis how long the answer to a request for blocks may take
 * @param headMillis shortest time between two records of one peer's head in the own chain
 * @param headsPerHour most records of heads in an hour: identities are free, and must not fill the chain
 * @param peersMax of how many peers the heads are known
 * @param chainsMax of how many peers the chains are kept; that which was not used for longest gives way
 * @param chainBytesMax most bytes of one peer's chain
 * @param fetchesMax how many chains are asked for at once
 * @param givesBlocks whether neighbours are given new blocks before they are told of the head, see {@link GivenBlocks}
 * @param chainsMemoryMax bytes that the chains of others may take together; then one that is too long loses its oldest blocks. With
 *     0 it gets no new ones, and there is no bound on all
 * @param features what it offers its neighbours
 */
public record PeerLimits(
        SessionLimits sessions,
        GossipParameters gossip,
        long keepaliveMillis,
        long comparisonMillis,
        long requestMillis,
        long headMillis,
        int headsPerHour,
        int peersMax,
        int chainsMax,
        int chainBytesMax,
        int fetchesMax,
        boolean givesBlocks,
        long chainsMemoryMax,
        Set<Feature> features) {
    /**
     * What suits a node: keepalives every 15 s, a comparison each minute, a head at most once an hour and 64 in all; 4,096
     * peers, and the chains of 64 of them of up to 4 MiB each.
     */
    public static final PeerLimits DEFAULT = new PeerLimits(
            SessionLimits.DEFAULT,
            GossipParameters.DEFAULT,
            15_000,
            60_000,
            10_000,
            3_600_000,
            64,
            4_096,
            64,
            4 << 20,
            16);

    private static final long NEVER = Long.MAX_VALUE;

    public PeerLimits {
        features = Collections.unmodifiableSortedSet(new TreeSet<>(features));
        if (keepaliveMillis < 1 || comparisonMillis < 1 || requestMillis < 1 || headMillis < 0) {
            throw new IllegalArgumentException("a peer waits at least 1 ms between what it does, but keepalives "
                    + keepaliveMillis + ", comparisons " + comparisonMillis + ", requests " + requestMillis
                    + " and heads " + headMillis + " ms were given");
        }
        if (headsPerHour < 0 || peersMax < 1 || chainsMax < 1 || chainBytesMax < 1 || fetchesMax < 1) {
            throw new IllegalArgumentException("a peer has room for at least 1 peer, chain and fetch, but " + peersMax
                    + ", " + chainsMax + " of " + chainBytesMax + " bytes, " + fetchesMax + " and " + headsPerHour
                    + " heads an hour were given");
        }
    }

    /** For a peer that offers no features. */
    public PeerLimits(
            SessionLimits sessions,
            GossipParameters gossip,
            long keepaliveMillis,
            long comparisonMillis,
            long requestMillis,
            long headMillis,
            int headsPerHour,
            int peersMax,
            int chainsMax,
            int chainBytesMax,
            int fetchesMax,
            boolean givesBlocks,
            long chainsMemoryMax) {
        this(
                sessions,
                gossip,
                keepaliveMillis,
                comparisonMillis,
                requestMillis,
                headMillis,
                headsPerHour,
                peersMax,
                chainsMax,
                chainBytesMax,
                fetchesMax,
                givesBlocks,
                chainsMemoryMax,
                EnumSet.noneOf(Feature.class));
    }

    /** Of a peer whose neighbours ask for new blocks when they hear of the head. */
    public PeerLimits(
            SessionLimits sessions,
            GossipParameters gossip,
            long keepaliveMillis,
            long comparisonMillis,
            long requestMillis,
            long headMillis,
            int headsPerHour,
            int peersMax,
            int chainsMax,
            int chainBytesMax,
            int fetchesMax) {
        this(
                sessions,
                gossip,
                keepaliveMillis,
                comparisonMillis,
                requestMillis,
                headMillis,
                headsPerHour,
                peersMax,
                chainsMax,
                chainBytesMax,
                fetchesMax,
                false,
                0);
    }

    /** The same for a peer whose disk may be lost: it gives its neighbours new blocks before it tells them of the head. */
    public PeerLimits givingBlocks() {
        return new PeerLimits(
                sessions,
                gossip,
                keepaliveMillis,
                comparisonMillis,
                requestMillis,
                headMillis,
                headsPerHour,
                peersMax,
                chainsMax,
                chainBytesMax,
                fetchesMax,
                true,
                chainsMemoryMax,
                features);
    }

    /** The same for a peer that offers these features. */
    public PeerLimits offering(Set<Feature> offered) {
        return new PeerLimits(
                sessions,
                gossip,
                keepaliveMillis,
                comparisonMillis,
                requestMillis,
                headMillis,
                headsPerHour,
                peersMax,
                chainsMax,
                chainBytesMax,
                fetchesMax,
                givesBlocks,
                chainsMemoryMax,
                offered);
    }

    /** The same with other times for keepalives, comparisons and requests, in milliseconds. */
    public PeerLimits withIntervals(long keepalive, long comparison, long request) {
        return new PeerLimits(
                sessions,
                gossip,
                keepalive,
                comparison,
                request,
                headMillis,
                headsPerHour,
                peersMax,
                chainsMax,
                chainBytesMax,
                fetchesMax,
                givesBlocks,
                chainsMemoryMax,
                features);
    }

    /** The same for a simulated peer that exchanges no chain heads, blocks or proofs of forks with its neighbours. */
    public PeerLimits withoutChainGossip() {
        return withIntervals(NEVER, NEVER, NEVER);
    }

    public boolean gossipsChains() {
        return keepaliveMillis != NEVER;
    }

    /** The same with other bounds of its sessions. */
    public PeerLimits with(SessionLimits others) {
        return new PeerLimits(
                others,
                gossip,
                keepaliveMillis,
                comparisonMillis,
                requestMillis,
                headMillis,
                headsPerHour,
                peersMax,
                chainsMax,
                chainBytesMax,
                fetchesMax,
                givesBlocks,
                chainsMemoryMax,
                features);
    }
}
