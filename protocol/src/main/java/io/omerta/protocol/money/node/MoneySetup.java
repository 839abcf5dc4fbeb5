package io.omerta.protocol.money.node;

import io.omerta.protocol.money.CarriedBalances;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the money of a peer begins with.
 *
 * @param terms that all members of the network agree on
 * @param introducedMicros whom this peer believes from the start, and for how much: who invited it, and whom that one named
 * @param companions of how many believed neighbours it must hear to be awake
 * @param rateMicros price of an hour that it offers
 * @param isSmall whether the network may still be so small that a peer believes fewer than its companions: then these are enough,
 *     and so are its {@link Anchors}
 * @param fromMillis from when on no lock of version 1 begins at this peer
 * @param carried what sessions of version 1 have changed of the grants
 * @param provenSeconds for how long it must have listened to a neighbour before that one becomes its witness
 */
public record MoneySetup(
        MoneyTerms terms,
        SortedMap<PeerId, Long> introducedMicros,
        int companions,
        long rateMicros,
        boolean isSmall,
        long fromMillis,
        CarriedBalances carried,
        long provenSeconds) {
    /** As many as it takes so that one liar among them does not decide what this peer hears. */
    public static final int COMPANIONS = 3;

    /** What somebody is believed for who introduces a newcomer. */
    public static final long INTRODUCED_MICROS = 20_000_000;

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
}
