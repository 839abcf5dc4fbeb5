package io.omerta.importer;

import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the members of a network of protocol v1 or v2 agreed on.
 *
 * @param accountsMicros all money, and who had it at the beginning
 * @param carriedMicros what sessions of protocol v1 have changed of that, by a member's list
 * @param graceFromSeconds a lock that starts earlier has no grace period
 */
record OldTerms(
        Map<String, Value> v1Parameters,
        Map<String, Value> v2Parameters,
        Map<PeerId, Long> accountsMicros,
        Map<PeerId, Long> carriedMicros,
        long graceSeconds,
        long graceFromSeconds) {
    static final long HOUR = 3_600;
    static final long DAY = 24 * HOUR;
    static final long GRACE_DAYS_MAX = 30;

    /** What each lock holds besides its amount, for 30 days. */
    static final long DEPOSIT_MICROS = 10_000;

    /** To each witness of a lock, and to each meter for each begun hour. */
    static final long FEE_MICROS = 200;

    static final long SECONDS_MAX = 1L << 38;
    static final long LOCK_MICROS_MAX = 2_000_000_000_000_000L;

    /** The grace period is stored as a parameter, whose name was a message to the programs without one. */
    private static final String GRACE = "for a grace period; upgrade omerta to use this network";

    static OldTerms read(byte[] stored) {
        try {
            if (new CanonicalDecoder().decode(stored) instanceof Decoded.Accepted accepted
                    && accepted.value() instanceof Struct terms
                    && terms.shape().name().equals("NETWORK_TERMS")) {
                return of(terms);
            }
            throw new IllegalArgumentException("they are no terms of a network");
        } catch (RuntimeException e) {
            throw unreadable(e);
        }
    }

    static ImportException unreadable(RuntimeException cause) {
        return new ImportException("the terms cannot be read", cause);
    }

    /** A network that never ran protocol v2 begins with its grants: of all that its members know, only those are the same for all. */
    private static OldTerms of(Struct terms) {
        Struct metered = terms.get("metered") instanceof Struct given ? given : null;
        Map<String, Value> parameters = metered == null ? new TreeMap<>() : parameters(metered.get(0));
        Struct grace = (Struct) parameters.remove(GRACE);
        Value carried = terms.get("carried");
        return new OldTerms(
                parameters(terms.get(0)),
                parameters,
                amounts(metered == null ? terms.get(1) : metered.get(1)),
                carried == null ? new TreeMap<>() : amounts(carried),
                grace == null ? 0 : DAY * Fields.within(Fields.number(grace.get(0)), 0, GRACE_DAYS_MAX),
                grace == null ? 0 : Fields.number(grace.get(1)));
    }

    private static Map<String, Value> parameters(Value pairs) {
        Map<String, Value> parameters = new TreeMap<>();
        ((ValueList) pairs)
                .elements(Struct.class)
                .forEach(pair -> parameters.put(((Text) pair.get(0)).text(), pair.get(1)));
        return parameters;
    }

    private static Map<PeerId, Long> amounts(Value pairs) {
        Map<PeerId, Long> amounts = new TreeMap<>();
        ((ValueList) pairs)
                .elements(Struct.class)
                .forEach(pair -> amounts.put((PeerId) pair.get(0), Fields.micros(Fields.number(pair.get(1)))));
        return amounts;
    }

    /** All money of the network. */
    long totalMicros() {
        return Stream.concat(accountsMicros.values().stream(), carriedMicros.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    long foundingMicros(PeerId account) {
        return accountsMicros.getOrDefault(account, 0L);
    }

    /** The longest grace period of a lock that starts at this time. */
    long graceSecondsAt(long startSeconds) {
        return startSeconds >= graceFromSeconds ? graceSeconds : 0;
    }
}
