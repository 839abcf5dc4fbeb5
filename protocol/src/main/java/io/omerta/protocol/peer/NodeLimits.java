package io.omerta.protocol.peer;

import java.util.EnumSet;

/** The {@link PeerLimits} of a live node with its default heap of 384 MiB. Simulated full nodes use the same. */
public final class NodeLimits {
    private static final long CHAINS_MEMORY_MAX = 80 << 20;
    private static final long GOSSIP_BYTES_MAX = 32 << 20;
    private static final int GOSSIP_ITEMS_MAX = 20_000;
    private static final long PROOF_BYTES_PER_DAY = 512 << 10;
    private static final long IDLE_BYTES_MAX = 4 << 20;

    /** One for each connection that the mesh allows, or the chains of neighbours would displace each other. */
    private static final int CHAINS_MAX = 1_024;

    /** Protocol v1 draws witnesses from recorded heads, so it needs the heads of all members. */
    public static final PeerLimits V1 =
            recordingHeads(PeerLimits.DEFAULT.headMillis(), PeerLimits.DEFAULT.headsPerHour());

    /** Each recorded head is a block that is kept for ever, so protocol v2 records a peer once a week. */
    public static final PeerLimits V2 = recordingHeads(7 * 86_400_000L, 8).offering(EnumSet.allOf(Feature.class));

    /** No decision of protocol v3 reads a chain of blocks, so each stays a local log. */
    public static final PeerLimits V3 = V2.withoutChainGossip().offering(EnumSet.of(Feature.MEMBER_LISTS));

    private NodeLimits() {}

    private static PeerLimits recordingHeads(long headMillis, int headsPerHour) {
        PeerLimits usual = PeerLimits.DEFAULT;
        return new PeerLimits(
                usual.sessions().withIdleBytes(IDLE_BYTES_MAX),
                usual.gossip().keeping(GOSSIP_ITEMS_MAX, GOSSIP_BYTES_MAX, PROOF_BYTES_PER_DAY),
                usual.keepaliveMillis(),
                usual.comparisonMillis(),
                usual.requestMillis(),
                headMillis,
                headsPerHour,
                usual.peersMax(),
                CHAINS_MAX,
                usual.chainBytesMax(),
                usual.fetchesMax(),
                true,
                CHAINS_MEMORY_MAX);
    }
}
