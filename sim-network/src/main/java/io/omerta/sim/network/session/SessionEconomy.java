package io.omerta.sim.network.session;

import io.omerta.protocol.account.ChainTrust;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.sim.stats.Observation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** What comes of sessions in money and trust: who works for whom, who was paid, what was burnt. */
public final class SessionEconomy {
    private static final double MICROS = 1e6;
    private static final double MILLI = 1e3;

    /** A session as it was meant when it began: of nodes by their numbers. */
    public record Work(int consumer, int provider, long nanos) {}

    private final SessionPopulation population;
    private final CurrentKnowledge chains;
    private final ChainTrust trust;
    private final long[] paidMicros;
    private final List<List<Work>> days = new ArrayList<>();

    /** The rates of the locks of version 2 that are served and not closed, by session. */
    private final Map<Hash, Long> hourlyMicros = new LinkedHashMap<>();

    private long paidSeconds;
    private long burntMicros;

    /** @param trust by which providers are paid, if it is what their sessions earn */
    SessionEconomy(SessionPopulation population, CurrentKnowledge chains, ChainTrust trust) {
        this.population = population;
        this.chains = chains;
        this.trust = trust;
        this.paidMicros = new long[population.nodes()];
    }

    ChainTrust chainTrust() {
        return trust;
    }

    /** What a peer was ever given or paid, micro-credits. A node's further identities have none of what it earns. */
    long incomeMicros(PeerId peer) {
        OptionalInt node = population.known(peer);
        return population.incomeMicros(peer) + (node.isEmpty() ? 0 : paidMicros[node.getAsInt()]);
    }

    void begun(int day, Work work) {
        while (days.size() <= day) {
            days.add(new ArrayList<>());
        }
        days.get(day).add(work);
    }

    /** A consumer has recorded the {@code Settlement} of its session. */
    void settled(Struct settlement) {
        if (settlement.get("provider") instanceof PeerId provider) {
            population.address(provider).ifPresent(node -> paidMicros[node] += number(settlement, "payment"));
        }
        burntMicros += number(settlement, "burn");
        paidSeconds += number(settlement, "paid_seconds");
    }

    /** A provider of version 2 begins to serve under a lock. */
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

    /** How many nodes there are. */
    public int nodes() {
        return population.nodes();
    }

    /** The nodes whose machines can be used, ascending. */
    public int[] providers() {
        return population.providers();
    }

    /** Daily sessions that began on a day, from 0. */
    public List<Work> begunOn(int day) {
        return day < days.size() ? List.copyOf(days.get(day)) : List.of();
    }

    /** Credits that all providers were paid so far. */
    public double paid() {
        long micros = 0;
        for (long each : paidMicros) {
            micros += each;
        }
        return micros / MICROS;
    }

    /** Credits that were burnt so far. */
    public double burnt() {
        return burntMicros / MICROS;
    }

    /** Credits that there are: what everybody was given, less what was burnt. */
    public double supply() {
        return (population.givenMicros() - burntMicros) / MICROS;
    }

    /** Mean of the trust that the chains of providers show now. */
    public double meanTrust() {
        double sum = 0;
        for (int provider : providers()) {
            Chain chain = chains.chain(provider);
            sum += trust.ownerMilli(chains.blocks(chain, chain.checkpoint())) / MILLI;
        }
        return sum / providers().length;
    }

    private long longestChain() {
        long longest = 0;
        for (int node = 0; node < population.nodes(); node++) {
            longest = Math.max(longest, chains.chain(node).height() + 1);
        }
        return longest;
    }

    /**
     * @param earned whether trust is what sessions earn
     * @param feesMicros what the ledger has burnt, besides the settlements
     */
    List<Observation> observations(boolean earned, long feesMicros) {
        List<Observation> seen = new ArrayList<>(List.of(
                new Observation("money.paid", "paid to providers", "cr", paid()),
                new Observation("money.burnt", "burnt", "cr", burnt() + feesMicros / MICROS),
                new Observation("money.supply", "money supply", "cr", supply() - feesMicros / MICROS),
                new Observation("money.hours", "VM hours paid for", "h", paidSeconds / 3600.0)));
        if (earned) {
            seen.add(new Observation("trust.providers", "mean trust of providers", "", meanTrust()));
            seen.add(new Observation("chains.longest", "blocks of the longest chain", "", longestChain()));
        }
        return seen;
    }
}
