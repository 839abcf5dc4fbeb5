package io.omerta.protocol.money.node;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.LedgerSetup;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.risk.RiskSettings;
import io.omerta.protocol.money.statement.StatementStorage;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the ledger of protocol v2 begins with.
 *
 * @param terms that all members of the network agree on
 * @param introducedMicros whom this peer believes from the start, and for how much: who invited it, and whom that one named
 * @param companions how many jurors must answer
 * @param rateMicros price of an hour that it offers
 * @param isSmall whether the network may still be so small that a peer believes fewer than its companions: then these are enough,
 *     and so is one of its anchors
 * @param fromMillis from when on no lock of version 1 begins at this peer
 * @param carried what sessions of version 1 have changed of the grants
 * @param provenSeconds for how long it must have listened to a neighbour before that one becomes its witness
 * @param choices of its owner
 * @param storage where the host lets it keep statements
 * @param neighbours how many trusted or listed neighbours keep it online; at most {@code companions} are needed
 */
public record MoneySetup(
        MoneyTerms terms,
        SortedMap<PeerId, Long> introducedMicros,
        int companions,
        long rateMicros,
        boolean isSmall,
        long fromMillis,
        CarriedBalances carried,
        long provenSeconds,
        MoneyChoices choices,
        StatementStorage storage,
        int neighbours)
        implements LedgerSetup {
    /** As many as it takes so that one liar among them does not decide what this peer hears. */
    public static final int COMPANIONS = 3;

    /** With statements on the heap. */
    public MoneySetup(
            MoneyTerms terms,
            SortedMap<PeerId, Long> introducedMicros,
            int companions,
            long rateMicros,
            boolean isSmall,
            long fromMillis,
            CarriedBalances carried,
            long provenSeconds,
            MoneyChoices choices) {
        this(
                terms,
                introducedMicros,
                companions,
                rateMicros,
                isSmall,
                fromMillis,
                carried,
                provenSeconds,
                choices,
                StatementStorage.HEAP,
                1);
    }

    /** With the default choices. */
    public MoneySetup(
            MoneyTerms terms,
            SortedMap<PeerId, Long> introducedMicros,
            int companions,
            long rateMicros,
            boolean isSmall,
            long fromMillis,
            CarriedBalances carried,
            long provenSeconds) {
        this(
                terms,
                introducedMicros,
                companions,
                rateMicros,
                isSmall,
                fromMillis,
                carried,
                provenSeconds,
                MoneyChoices.DEFAULT);
    }

    /** Of a peer in a large network that has known no other version. */
    public MoneySetup(MoneyTerms terms, SortedMap<PeerId, Long> introducedMicros, int companions, long rateMicros) {
        this(terms, introducedMicros, companions, rateMicros, false, 0);
    }

    /** Of a peer in a network that carries nothing over from version 1, to which any neighbour will do as a witness. */
    public MoneySetup(
            MoneyTerms terms,
            SortedMap<PeerId, Long> introducedMicros,
            int companions,
            long rateMicros,
            boolean isSmall,
            long fromMillis) {
        this(terms, introducedMicros, companions, rateMicros, isSmall, fromMillis, CarriedBalances.NONE, 0);
    }

    public MoneySetup {
        introducedMicros = Collections.unmodifiableSortedMap(new TreeMap<>(introducedMicros));
        if (companions < 0 || rateMicros < 0) {
            throw new IllegalArgumentException(
                    "companions and the price of an hour are at least 0, but are " + companions + " and " + rateMicros);
        }
    }

    /**
     * The money of a full node. Live and simulated nodes are both set up here, so that simulations show what nodes do.
     *
     * @param introducedMicros the node's first anchors with their trust limits
     */
    public static MoneySetup ofNode(
            MoneyTerms terms, SortedMap<PeerId, Long> introducedMicros, long rateMicros, MoneyChoices choices) {
        return new MoneySetup(
                terms,
                introducedMicros,
                COMPANIONS,
                rateMicros,
                true,
                0,
                CarriedBalances.NONE,
                MoneyTerms.DAY,
                choices);
    }

    /** The same in a network that has carried balances over from protocol v1. */
    public MoneySetup withCarried(CarriedBalances balances) {
        return new MoneySetup(
                terms,
                introducedMicros,
                companions,
                rateMicros,
                isSmall,
                fromMillis,
                balances,
                provenSeconds,
                choices,
                storage,
                neighbours);
    }

    /** The same with statements kept elsewhere. */
    public MoneySetup withStorage(StatementStorage other) {
        return new MoneySetup(
                terms,
                introducedMicros,
                companions,
                rateMicros,
                isSmall,
                fromMillis,
                carried,
                provenSeconds,
                choices,
                other,
                neighbours);
    }

    /** The same with another proving time for witnesses than a day. */
    public MoneySetup withProvenSeconds(long seconds) {
        return new MoneySetup(
                terms,
                introducedMicros,
                companions,
                rateMicros,
                isSmall,
                fromMillis,
                carried,
                seconds,
                choices,
                storage,
                neighbours);
    }

    /** The same with another head count of the jury; for experiments. With 0 a node is online even when it is alone. */
    public MoneySetup withCompanions(int count) {
        return new MoneySetup(
                terms,
                introducedMicros,
                count,
                rateMicros,
                isSmall,
                fromMillis,
                carried,
                provenSeconds,
                choices,
                storage,
                neighbours);
    }

    /** The same in a network that changes from protocol v1 to v2 at this time. */
    public MoneySetup withFromMillis(long millis) {
        return new MoneySetup(
                terms,
                introducedMicros,
                companions,
                rateMicros,
                isSmall,
                millis,
                carried,
                provenSeconds,
                choices,
                storage,
                neighbours);
    }

    @Override
    public MoneyNode open(NodeIdentity identity, MoneyObserver observer) {
        return new MoneyNode(identity, this, observer);
    }

    RiskSettings riskSettings() {
        return new RiskSettings(
                List.copyOf(introducedMicros.keySet()),
                companions,
                neighbours,
                isSmall,
                rateMicros,
                provenSeconds,
                fromMillis / 1000);
    }
}
