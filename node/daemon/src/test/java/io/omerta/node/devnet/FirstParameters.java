package io.omerta.node.devnet;

import io.omerta.protocol.peer.PeerLimits;
import io.omerta.protocol.wire.Value;
import java.util.Map;
import java.util.TreeMap;

/** What makes the life of a session of version 1, which takes hours among strangers, short enough to be watched. */
final class FirstParameters {
    private static final long YEAR_MILLIS = 365L * 86_400_000;

    private FirstParameters() {}

    /** Parameters of the transactions, by name. */
    static Map<String, Value> ofTransactions() {
        Map<String, Value> values = new TreeMap<>();
        // Seven nodes: one cabal and the two parties.
        values.put("CANDIDATE_FLOOR", new Value.Int(5));
        values.put("TRIGGERS_PER_EPOCH", new Value.Int(7));
        // What a witness keeps for late questions.
        values.put("LOCK_EXPIRY", new Value.Int(15_000));
        values.put("DISPUTE_WINDOW", new Value.Int(5_000));
        values.put("ANSWER_RETENTION", new Value.Int(5_000));
        values.put("SERVICE_TIMEOUT", new Value.Int(8_000));
        // There is one beacon.
        values.put("EPOCH", new Value.Int(YEAR_MILLIS));
        return values;
    }

    /** The same for machines that take their time to boot. */
    static Map<String, Value> ofRealMachines() {
        Map<String, Value> values = ofTransactions();
        values.put("LOCK_EXPIRY", new Value.Int(600_000));
        return values;
    }

    /** Limits of a peer that tells its neighbours what is new at once. */
    static PeerLimits ofPeers() {
        PeerLimits usual = PeerLimits.DEFAULT;
        return new PeerLimits(
                usual.sessions(),
                usual.gossip(),
                500,
                2_000,
                1_000,
                usual.headMillis(),
                usual.headsPerHour(),
                usual.peersMax(),
                usual.chainsMax(),
                usual.chainBytesMax(),
                usual.fetchesMax());
    }
}
