package io.omerta.node.supply;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.Wallet;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.UnsignedLock;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.ProtocolV2;
import io.omerta.protocol.peer.V2Reserve;
import io.omerta.protocol.steward.Payout;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.supply.Admitted;
import io.omerta.protocol.supply.SupplyPolicy;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * A snapshot of a steward's chain and ledger, taken between two inputs of its peer.
 *
 * @param freeMicros all free money of the account, the reserve included
 * @param chargeMicros deposit and fees of the next lock
 * @param members the admitted members, without those expelled or proved to have cheated
 * @param settled open payouts whose outcome the ledger knows, with the amount paid
 * @param isWaiting whether an earlier lock still waits for its witnesses
 */
public record SupplyState(
        long nowSeconds,
        boolean isSteward,
        boolean isOnline,
        boolean isWaiting,
        SupplyPolicy policy,
        long reserveMicros,
        long freeMicros,
        long chargeMicros,
        List<Admitted> members,
        List<Payout> payouts,
        Map<Hash, Long> settled,
        Optional<Hash> pendingSession) {
    /** The period over which the rate of payments is averaged. */
    private static final int RATE_DAYS = 30;

    /** A lock that witnesses do not sign enters the ledger a day late. */
    private static final long SIGNED_WITHIN_SECONDS = 2L * MoneyTerms.DAY;

    static SupplyState of(Peer peer, ToLongFunction<PeerId> seenSeconds, Predicate<PeerId> isSteward) {
        MoneyNode money = ProtocolV2.money(peer).orElseThrow();
        Books books = money.books();
        Stewardship own = V2Reserve.of(peer);
        List<Payout> payouts = own.payouts();
        Map<PeerId, List<Payout>> portions =
                payouts.stream().filter(Payout::isPortion).collect(Collectors.groupingBy(Payout::member));
        List<Admitted> members = new ArrayList<>();
        for (PeerId member : own.admitted()) {
            List<Payout> paid = portions.getOrDefault(member, List.of());
            if (!money.belief().isExcluded(member) && !peer.members().expelled().contains(member)) {
                members.add(new Admitted(
                        member,
                        balanceMicros(books, member) + onTheWayMicros(books, paid),
                        seenSeconds.applyAsLong(member),
                        paid.isEmpty()
                                ? Admitted.NEVER
                                : paid.get(paid.size() - 1).seconds(),
                        paid.stream().anyMatch(Payout::isOpen),
                        isSteward.test(member)));
            }
        }
        Wallet wallet = money.wallet();
        return new SupplyState(
                books.nowSeconds(),
                own.isSteward(),
                money.isAwake(),
                UnsignedLock.of(money).isPresent(),
                own.policy(),
                own.reserveMicros(),
                wallet.freeMicros(),
                wallet.lockMicros(),
                members,
                payouts,
                settled(books, payouts),
                own.pendingSession());
    }

    /** An account's free money, plus what it has locked and not yet paid. */
    static long balanceMicros(Books books, PeerId account) {
        Settled confirmed = books.own();
        long micros = confirmed.freeMicros(account);
        for (Optional<MoneyLock> lock = books.lastCounted(account).flatMap(books::lock);
                lock.isPresent();
                lock = lock.map(MoneyLock::before).flatMap(books::lock)) {
            micros += confirmed.capMicros(lock.get().id())
                    - confirmed.paidMicros(lock.get().id());
        }
        return micros;
    }

    private static long onTheWayMicros(Books books, List<Payout> portions) {
        return portions.stream()
                .filter(portion -> books.isKnown(portion.lock()))
                .mapToLong(portion -> portion.micros()
                        - (books.own().counts(portion.lock()) ? books.own().paidMicros(portion.lock()) : 0))
                .sum();
    }

    /** A payout that the ledger has already dropped counts as unpaid: a doubt never moves money out of the reserve. Only a portion of a grant counts as paid, or it might be paid twice. */
    private static Map<Hash, Long> settled(Books books, List<Payout> payouts) {
        Map<Hash, Long> settled = new LinkedHashMap<>();
        Settled confirmed = books.own();
        payouts.stream().filter(Payout::isOpen).forEach(payout -> {
            Hash lock = payout.lock();
            if (confirmed.counts(lock) && confirmed.paidMicros(lock) == confirmed.capMicros(lock)) {
                settled.put(lock, confirmed.paidMicros(lock));
            } else if (!books.isKnown(lock) && books.nowSeconds() - payout.seconds() > SIGNED_WITHIN_SECONDS) {
                settled.put(lock, payout.isPortion() && payout.grantMicros() > 0 ? payout.micros() : 0L);
            }
        });
        return settled;
    }

    /** The most that the next payout can be. */
    public long payableMicros() {
        return Math.max(0, Math.min(reserveMicros, freeMicros - chargeMicros));
    }

    /** How long the reserve lasts at the rate of the last 30 days; empty if no portion was paid in them. */
    public OptionalLong daysLeft() {
        List<Payout> portions = payouts.stream().filter(Payout::isPortion).toList();
        long today = SupplyPolicy.day(nowSeconds);
        long days = portions.isEmpty()
                ? 1
                : Math.min(RATE_DAYS, today - SupplyPolicy.day(portions.get(0).seconds()) + 1);
        long paid = portions.stream()
                .filter(portion -> SupplyPolicy.day(portion.seconds()) > today - days)
                .mapToLong(Payout::micros)
                .sum();
        return SupplyPolicy.daysLeft(Math.min(reserveMicros, freeMicros), paid, days);
    }
}
