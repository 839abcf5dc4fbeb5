package io.omerta.sim.network.session;

import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Price;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.v3.LedgerCommand.Reprice;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/** What each provider asks for an hour, in micro-credits, and the trust limits that its owner has set. As in a live node's configuration, a change outlives restarts. */
final class ProviderPrices {
    private static final int QUOTES_REMEMBERED = 10_000;

    private record Sale(int provider, Hash session) {}

    private record Debtor(int provider, PeerId consumer) {}

    private final long usualMicros;
    private final long memberTrustSeconds;
    private final Map<Integer, Long> present = new TreeMap<>();
    private final Map<Integer, Long> highest = new TreeMap<>();
    private final Map<Integer, Long> judged = new TreeMap<>();
    private final Map<Debtor, Long> trusted = new LinkedHashMap<>();
    private final Map<Debtor, Long> judgedTrust = new LinkedHashMap<>();
    private final SequencedMap<Sale, Long> quotes = new LinkedHashMap<>();

    ProviderPrices(long usualMicros, long memberTrustSeconds) {
        this.usualMicros = usualMicros;
        this.memberTrustSeconds = memberTrustSeconds;
    }

    Reprice usual() {
        return limitsAt(usualMicros);
    }

    Reprice present(int node) {
        return limitsAt(present.getOrDefault(node, usualMicros));
    }

    void set(int node, long hourlyMicros) {
        present.put(node, hourlyMicros);
        highest.merge(node, Math.max(usualMicros, hourlyMicros), Math::max);
    }

    void trusted(int node, PeerCommand.Trust order) {
        trusted.merge(new Debtor(node, order.peer()), order.micros(), Math::max);
    }

    /** The highest that a node's owner has set until that consumer's last rental ended. */
    long trustedMicros(int node, PeerId consumer) {
        return judgedTrust.getOrDefault(new Debtor(node, consumer), 0L);
    }

    /** A session keeps its first price, since a node that restarts asks again. */
    long quote(int node, Hash session) {
        long micros = quotes.computeIfAbsent(new Sale(node, session), first -> present.getOrDefault(node, usualMicros));
        if (quotes.size() > QUOTES_REMEMBERED) {
            quotes.pollFirstEntry();
        }
        return micros;
    }

    void rentalEnded(int node, PeerId consumer) {
        if (highest.containsKey(node)) {
            judged.put(node, highest.get(node));
        }
        Debtor debtor = new Debtor(node, consumer);
        if (trusted.containsKey(debtor)) {
            judgedTrust.put(debtor, trusted.get(debtor));
        }
    }

    /** At the highest price until the node's last rental ended. A later rise excuses no loss, and a cut makes none a violation. */
    Reprice judged(int node) {
        return limitsAt(judged.getOrDefault(node, usualMicros));
    }

    private Reprice limitsAt(long hourlyMicros) {
        return new Reprice(hourlyMicros, Price.ofSeconds(memberTrustSeconds, hourlyMicros, MoneyTerms.AMOUNT_MAX));
    }
}
