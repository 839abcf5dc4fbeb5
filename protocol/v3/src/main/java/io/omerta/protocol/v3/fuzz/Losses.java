package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;

/** Checks {@link Claim#BOUNDED_LOSSES} with its own record of what each provider has served. */
final class Losses {
    private static final long RELEASE_MILLIS = 14 * Club.DAY;

    private static final class Sale {
        final PeerId consumer;
        final long startMillis;
        long servedMicros;
        long earnedMicros;

        /** The lock has been firm at its provider, or has counted there 14 days after the start. */
        boolean isReleased;

        /** The provider was restored since, and may not know of the sale. */
        boolean isForgotten;

        Sale(PeerId consumer, long startMillis) {
            this.consumer = consumer;
            this.startMillis = startMillis;
        }

        boolean isAtRisk() {
            return !isReleased && !isForgotten && servedMicros > 0;
        }
    }

    private final Club club;
    private final Log log;
    private final Map<Member, Map<Hash, Sale>> sales = new LinkedHashMap<>();

    Losses(Club club, Log log) {
        this.club = club;
        this.log = log;
    }

    /** Must come before the provider is asked, since its 14 days begin then. */
    void asked(Member provider, Hash lock, PeerId consumer) {
        salesOf(provider).putIfAbsent(lock, new Sale(consumer, club.now()));
    }

    void served(Member provider, Hash lock, long totalMicros) {
        Sale sale = requireNonNull(salesOf(provider).get(lock));
        log.count(Count.RENTALS_ON_TRUST, sale.servedMicros == 0 && !sale.isReleased ? 1 : 0);
        sale.servedMicros = totalMicros;
        require(provider, provider.ledger(), false);
    }

    /** After any input of a provider. */
    void step(Member provider) {
        salesOf(provider).forEach((lock, sale) -> {
            sale.isReleased = sale.isReleased
                    || provider.firm().counts(lock)
                    || (club.now() >= sale.startMillis + RELEASE_MILLIS
                            && provider.ledger().counts(lock));
            if (sale.isReleased) {
                sale.earnedMicros = Math.max(sale.earnedMicros, provider.firm().paidMicros(lock));
            }
        });
    }

    void restored(Member provider) {
        for (Sale sale : salesOf(provider).values()) {
            log.count(Count.RISKS_FORGOTTEN_IN_A_RESTORE, sale.isAtRisk() ? 1 : 0);
            sale.isForgotten = true;
        }
    }

    void end(Ledger ledger) {
        sales.forEach((provider, own) -> {
            own.forEach((lock, sale) -> log.count(Count.RENTALS_LOST, sale.isAtRisk() && !ledger.counts(lock) ? 1 : 0));
            require(provider, ledger, true);
        });
    }

    /** What exceeds the trust in each consumer must fit the one allowance. */
    private void require(Member provider, Ledger ledger, boolean isEnd) {
        Map<PeerId, Long> beyondTrust = new LinkedHashMap<>();
        salesOf(provider).forEach((lock, sale) -> {
            long risk = sale.isAtRisk() ? Math.max(0, sale.servedMicros - (isEnd ? ledger.paidMicros(lock) : 0)) : 0;
            beyondTrust.computeIfAbsent(
                    sale.consumer, consumer -> provider.roll().listed().contains(consumer) ? -72 * Member.RATE : 0);
            beyondTrust.merge(sale.consumer, risk - sale.earnedMicros, Long::sum);
        });
        long excess = beyondTrust.values().stream()
                        .mapToLong(micros -> Math.max(0, micros))
                        .sum()
                - Member.ALLOWANCE;
        if (excess > 0) {
            throw new Violation(
                    Claim.BOUNDED_LOSSES,
                    provider + (isEnd ? " has lost " : " risks ") + Log.credits(excess) + " more than its limits");
        }
    }

    private Map<Hash, Sale> salesOf(Member provider) {
        return sales.computeIfAbsent(provider, unused -> new LinkedHashMap<>());
    }
}
