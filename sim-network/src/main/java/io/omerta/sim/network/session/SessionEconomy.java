package io.omerta.sim.network.session;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.stats.Observation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.LongStream;

/** What comes of sessions in money: who was paid, what was burnt. */
final class SessionEconomy {
    private static final double MICROS = 1e6;

    private final SessionPopulation population;
    private final long[] paidMicros;

    /** The rates of the locks that are served and not closed, by session. */
    private final Map<Hash, Long> hourlyMicros = new LinkedHashMap<>();

    /** By node: what admissions during the run have created for it. */
    private final Map<Integer, Long> grantedMicros = new LinkedHashMap<>();
    /** By node: the gifts that it has received, less those that it has made. */
    private final Map<Integer, Long> giftsMicros = new LinkedHashMap<>();

    private long paidSeconds;

    SessionEconomy(SessionPopulation population) {
        this.population = population;

        this.paidMicros = new long[population.nodes()];
    }

    /** What a peer was ever given or paid, micro-credits. A node's further identities have none of what it earns. */
    long incomeMicros(PeerId peer) {
        OptionalInt node = population.known(peer);
        return population.incomeMicros(peer) + (node.isEmpty() ? 0 : gainedMicros(node.getAsInt()));
    }

    private long gainedMicros(int node) {
        return paidMicros[node] + grantedMicros.getOrDefault(node, 0L) + giftsMicros.getOrDefault(node, 0L);
    }

    /** @param totalMicros includes what the node began with */
    void granted(int node, long totalMicros) {
        grantedMicros.merge(node, Math.max(0, totalMicros - population.incomeMicros(population.peer(node))), Math::max);
    }

    /** A node has signed a payment without a session. */
    void gave(int node, PeerId payee, long micros) {
        giftsMicros.merge(node, -micros, Long::sum);
        population.known(payee).ifPresent(other -> giftsMicros.merge(other, micros, Long::sum));
    }

    /** A provider begins to serve under a lock. */
    void serves(Hash session, Struct lock) {
        hourlyMicros.put(session, number(lock, "rate"));
    }

    /** It has closed the lock. */
    void paid(int provider, Hash session, long micros) {
        paidMicros[provider] += micros;
        Long rate = hourlyMicros.remove(session);
        if (rate != null && rate > 0) {
            paidSeconds += Math.round(micros * 3600.0 / rate);
        }
    }

    private static long number(Struct record, String field) {
        return record.get(field) instanceof Value.Int number ? number.value() : 0;
    }

    /** @param feesMicros what the ledger has burnt */
    List<Observation> observations(long feesMicros) {
        double createdMicros = population.givenMicros()
                + grantedMicros.values().stream().mapToDouble(Long::doubleValue).sum();
        return List.of(
                new Observation(
                        "money.paid",
                        "paid to providers",
                        "cr",
                        LongStream.of(paidMicros).sum() / MICROS),
                new Observation("money.burnt", "burnt", "cr", feesMicros / MICROS),
                new Observation("money.supply", "money supply", "cr", createdMicros / MICROS - feesMicros / MICROS),
                new Observation("money.hours", "VM hours paid for", "h", paidSeconds / 3600.0));
    }
}
