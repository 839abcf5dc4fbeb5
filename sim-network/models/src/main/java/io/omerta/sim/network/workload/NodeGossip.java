package io.omerta.sim.network.workload;

import io.omerta.protocol.peer.NodeLimits;
import io.omerta.protocol.peer.PeerLimits;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;

/** What simulated full nodes of protocol v2 gossip. */
@API(status = API.Status.STABLE)
public enum NodeGossip {
    /** Locks and claims, as live nodes do. Chains are left out, because no payment depends on them. */
    STATEMENTS,
    /** Chain heads and blocks too, with all settings of a live node. */
    LIVE,
    /** As releases without feature negotiation were simulated: each statement is announced to all neighbours, heads once an hour. */
    LEGACY;

    @API(status = API.Status.INTERNAL)
    public PeerLimits limits() {
        PeerLimits usual = PeerLimits.DEFAULT;
        return switch (this) {
            case STATEMENTS -> NodeLimits.V2.withoutChainGossip();
            case LIVE -> NodeLimits.V2;
            case LEGACY -> new PeerLimits(
                    usual.sessions(),
                    usual.gossip(),
                    TimeUnit.HOURS.toMillis(1),
                    TimeUnit.HOURS.toMillis(6),
                    TimeUnit.MINUTES.toMillis(10),
                    usual.headMillis(),
                    0,
                    usual.peersMax(),
                    usual.chainsMax(),
                    usual.chainBytesMax(),
                    usual.fetchesMax());
        };
    }
}
