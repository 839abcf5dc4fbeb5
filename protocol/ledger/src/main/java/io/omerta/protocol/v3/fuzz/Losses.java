package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Checks {@link Claim#BOUNDED_LOSSES} with its own record of what each provider has served. */
final class Losses {

    private static final class Sale {
        final PeerId consumer;
        final long startMillis;
        long servedMicros;
        long earnedMicros;

        /** The lock has been firm at its provider, or has counted there for the release time. */
        boolean isReleased;

        /** Whether the provider listed the consumer when it served. */
        boolean wasListed;

        /** The provider was restored since, and knows only what the history records. */
        boolean isForgotten;

        /** The least that the history has recorded of a forgotten sale, at any time when its provider took a new risk. */
        long recordedMicros = Long.MAX_VALUE;

        Sale(PeerId consumer, long startMillis) {
            this.consumer = consumer;
            this.startMillis = startMillis;
        }

        boolean isAtRisk() {
            return !isReleased && servedMicros > 0;
        }
    }

    private final Club club;
    private final Log log;
    private final Map<Member, Map<Hash, Sale>> sales = new LinkedHashMap<>();

    /** For each provider, the restores after which it has taken a risk without the record of an earlier one. */
    private final Map<Member, Set<Integer>> blindRestores = new LinkedHashMap<>();

    private final Map<Member, Integer> restores = new LinkedHashMap<>();

    Losses(Club club, Log log) {
        this.club = club;
        this.log = log;
    }

    /** Must come before the provider is asked, since the release time begins then. */
    void asked(Member provider, Hash lock, PeerId consumer) {
        salesOf(provider).putIfAbsent(lock, new Sale(consumer, club.now()));
    }

    void served(Member provider, Hash lock, long totalMicros) {
        Sale sale = requireNonNull(salesOf(provider).get(lock));
        log.count(Count.RENTALS_ON_TRUST, sale.servedMicros == 0 && !sale.isReleased ? 1 : 0);
        boolean risksMore = !sale.isReleased && totalMicros > sale.servedMicros;
        sale.servedMicros = totalMicros;
        sale.wasListed |= provider.lists(sale.consumer);
        if (risksMore) {
            salesOf(provider).forEach((id, earlier) -> review(provider, id, earlier));
            require(provider, "risks", id -> 0);
        }
    }

    private void review(Member provider, Hash lock, Sale sale) {
        if (sale.isForgotten && sale.isAtRisk()) {
            long recorded = recordedMicros(provider, lock);
            if (recorded < sale.servedMicros) {
                log.count(Count.RISKS_WITHOUT_A_RECORD, sale.recordedMicros == Long.MAX_VALUE ? 1 : 0);
                sale.recordedMicros = Math.min(sale.recordedMicros, recorded);
                blindRestores
                        .computeIfAbsent(provider, unused -> new LinkedHashSet<>())
                        .add(requireNonNull(restores.get(provider)));
            }
        }
    }

    /** The highest closing that the provider holds for a lock; without one, the lock's amount if it holds that. */
    private static long recordedMicros(Member provider, Hash id) {
        if (!(provider.node().history().fact(id) instanceof Lock lock)) {
            return 0;
        }
        return provider.slots().candidates(Slot.outcomeOf(lock)).stream()
                .filter(outcome ->
                        provider.node().archive().statement(outcome.id()).kind() == Kind.CLOSING)
                .mapToLong(closing -> ((Outcome) closing).totalMicros())
                .max()
                .orElse(lock.amountMicros());
    }

    /** After any input of a provider. */
    void step(Member provider) {
        salesOf(provider).forEach((lock, sale) -> {
            sale.isReleased = sale.isReleased
                    || provider.firm().counts(lock)
                    || (club.now() >= sale.startMillis + club.rules().get(ProtocolRule.RISK_RELEASE)
                            && provider.ledger().counts(lock));
            if (sale.isReleased) {
                sale.earnedMicros = Math.max(sale.earnedMicros, provider.firm().paidMicros(lock));
            }
        });
    }

    void restored(Member provider) {
        restores.merge(provider, 1, Integer::sum);
        for (Sale sale : salesOf(provider).values()) {
            log.count(Count.RISKS_OPEN_AT_A_RESTORE, sale.isAtRisk() ? 1 : 0);
            sale.isForgotten = true;
        }
    }

    void end(Ledger ledger) {
        sales.forEach((provider, own) -> {
            own.forEach((lock, sale) -> log.count(Count.RENTALS_LOST, sale.isAtRisk() && !ledger.counts(lock) ? 1 : 0));
            require(provider, "has lost", ledger::paidMicros);
        });
    }

    /** What is recorded must fit the limits. With all else, they may be exceeded once for each restore that has left risks unrecorded. */
    private void require(Member provider, String verb, ToLongFunction<Hash> paidMicros) {
        int times =
                1 + blindRestores.getOrDefault(provider, Collections.emptySet()).size();
        long excess = Math.max(
                excess(provider, 1, sale -> Math.min(sale.servedMicros, sale.recordedMicros), paidMicros),
                excess(provider, times, sale -> sale.servedMicros, paidMicros));
        if (excess > 0) {
            throw new Violation(
                    Claim.BOUNDED_LOSSES, provider + " " + verb + " " + Log.credits(excess) + " more than its limits");
        }
    }

    /** What exceeds the trust in each consumer must fit the one allowance. */
    private long excess(
            Member provider, int times, ToLongFunction<Sale> servedMicros, ToLongFunction<Hash> paidMicros) {
        Map<PeerId, Long> beyondTrust = new LinkedHashMap<>();
        salesOf(provider).forEach((lock, sale) -> {
            long risk =
                    sale.isAtRisk() ? Math.max(0, servedMicros.applyAsLong(sale) - paidMicros.applyAsLong(lock)) : 0;
            beyondTrust.computeIfAbsent(
                    sale.consumer,
                    consumer -> wasListed(provider, consumer)
                            ? -club.rules().seconds(ProtocolRule.MEMBER_TRUST) * Member.RATE / 3_600 * times
                            : 0);
            beyondTrust.merge(sale.consumer, risk - times * sale.earnedMicros, Long::sum);
        });
        return beyondTrust.values().stream()
                        .mapToLong(micros -> Math.max(0, micros))
                        .sum()
                - times * Member.ALLOWANCE;
    }

    private boolean wasListed(Member provider, PeerId consumer) {
        return salesOf(provider).values().stream().anyMatch(sale -> sale.wasListed && sale.consumer.equals(consumer));
    }

    private Map<Hash, Sale> salesOf(Member provider) {
        return sales.computeIfAbsent(provider, unused -> new LinkedHashMap<>());
    }
}
