package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.ledger.TrueLedger;
import io.omerta.sim.record.MetricKind;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges a club after its ordinary days. Members are never all online, so each ledger is read as its node last had it. Then each member
 * pays its whole true balance to another, which must confirm it: equal ledgers do not show a frozen account.
 */
final class V2Audit {
    private static final double MICROS = 1e6;

    /** A payment is made when both have been online for a while, and stay for some minutes. */
    private static final int SETTLING_MINUTES = 15;

    private static final int STAYING_MINUTES = 10;

    private final Club club;
    private final ClubTrade trade;
    private final TrueLedger truth;
    private final MembershipAudit membership;
    private final BitSet staying;
    private final BitSet expelled = new BitSet();
    private final Findings agreement = new Findings();
    private final Findings earnings = new Findings();
    private final Map<V2Exemption, Long> exemptMicros = new EnumMap<>(V2Exemption.class);

    /** By member that has yet to spend it. */
    private final Map<Integer, Long> unspentMicros = new TreeMap<>();

    private final Map<Integer, Deal> payments = new TreeMap<>();
    private int spent;
    private boolean hasRead;

    V2Audit(Club club, ClubTrade trade, TrueLedger truth, MembershipAudit membership) {
        this.membership = membership;
        this.club = club;
        this.trade = trade;
        this.truth = truth;
        this.staying = club.plan.staying();
    }

    void readLedgers() {
        hasRead = true;
        expelled.or(membership.conclude());
        staying.andNot(expelled);
        Map<Integer, long[]> errors = new TreeMap<>();
        for (int node : staying.stream()
                .filter(member -> club.money(member).isPresent())
                .toArray()) {
            PeerLedger ledger = club.ledger(node);
            // Deposits and unclosed locks are freed by time, so the truth is that of the ledger's own moment.
            long readNanos = (ledger.nowSeconds() - club.clockSeconds(0)) * VirtualTime.SECOND;
            long[] late = truth.freeMicros(staying, club.nowNanos(), readNanos);
            long[] early = truth.freeMicros(staying, club.nowNanos(), readNanos - VirtualTime.DAY);
            errors.put(
                    node,
                    club.plan
                            .members()
                            .mapToLong(account -> {
                                long held = ledger.counted().freeMicros(club.peer(account));
                                return held > late[account] ? held - late[account] : Math.min(0, held - early[account]);
                            })
                            .toArray());
        }
        long[] free = truth.freeMicros(staying, club.nowNanos(), club.nowNanos() - VirtualTime.DAY);
        Map<Deal, V2Exemption> exempt = new LinkedHashMap<>();
        for (Deal deal : trade.rentals()) {
            MoneyLock lock = deal.lock;
            if (lock != null) {
                V2Exemption.of(deal, lock, club).ifPresent(exemption -> exempt.put(deal, exemption));
                // An expelled provider may be unable to claim, which excuses no error in any ledger.
                judgeClaim(deal, lock, expelled.get(deal.provider) ? V2Exemption.MID_SESSION : exempt.get(deal));
            }
        }
        club.plan.members().forEach(account -> judgeAccount(account, free[account], errors, exempt));
    }

    private void judgeClaim(Deal deal, MoneyLock lock, @Nullable V2Exemption exemption) {
        long unclaimed = Math.max(0, deal.earnedMicros - truth.claimedMicros(lock.id(), club.nowNanos(), staying));
        if (exemption != null) {
            exemptMicros.merge(exemption, unclaimed, Long::sum);
        } else {
            earnings.expect(
                    unclaimed == 0,
                    club.nowNanos(),
                    () -> "no member has a claim for " + credits(unclaimed) + " that " + club.name(deal.provider)
                            + " earned in minute " + deal.minute);
        }
    }

    private void judgeAccount(
            int account, long trueMicros, Map<Integer, long[]> errors, Map<Deal, V2Exemption> exempt) {
        List<Deal> covered =
                exempt.keySet().stream().filter(deal -> deal.involves(account)).toList();
        long slack = covered.stream()
                .mapToLong(deal -> deal.amountMicros + trade.chargeMicros())
                .sum();
        LongSummaryStatistics range =
                errors.values().stream().mapToLong(error -> error[account]).summaryStatistics();
        long worst = errors.isEmpty() ? 0 : Math.max(range.getMax(), -range.getMin());
        errors.forEach((node, error) -> {
            Supplier<String> what = () -> "the ledger of " + club.name(node) + " gives " + club.name(account) + " "
                    + credits(trueMicros + error[account]) + " instead of " + credits(trueMicros);
            agreement.expect(Math.abs(error[account]) <= slack, club.nowNanos(), what);
            if (trade.rentals().stream().anyMatch(deal -> deal.provider == account && deal.earnedMicros > 0)) {
                earnings.expect(error[account] >= -slack, club.nowNanos(), what);
            }
        });
        // A departure makes the true amount uncertain, but gives ledgers no reason to differ.
        if (slack > 0
                && !errors.isEmpty()
                && covered.stream().allMatch(deal -> exempt.get(deal) == V2Exemption.MID_SESSION)) {
            agreement.expect(
                    range.getMin() == range.getMax(),
                    club.nowNanos(),
                    () -> "ledgers differ by " + credits(range.getMax() - range.getMin()) + " on "
                            + club.name(account));
        }
        long excused = Math.min(worst, slack);
        covered.stream()
                .map(exempt::get)
                .sorted()
                .findFirst()
                .ifPresent(exemption -> exemptMicros.merge(exemption, excused, Long::sum));
        long spendable = trueMicros - excused - trade.chargeMicros();
        if (isConvictedByChoice(account)) {
            exemptMicros.merge(V2Exemption.RISKY_RESTORE, Math.max(0, spendable), Long::sum);
        } else if (staying.get(account) && spendable > 0) {
            unspentMicros.put(account, spendable);
        }
    }

    private boolean isConvictedByChoice(int member) {
        return club.member(member).isConvicted && club.member(member).hasConfirmedRisk;
    }

    /** To be called each minute after {@link #readLedgers}. */
    void spend() {
        for (int payer : List.copyOf(unspentMicros.keySet())) {
            Deal payment = payments.get(payer);
            long micros = unspentMicros.getOrDefault(payer, 0L);
            if (payment == null) {
                payee(payer).stream()
                        .filter(payee -> trade.decidesToPay(payer))
                        .forEach(payee -> payments.put(payer, trade.pay(payer, payee, micros)));
            } else if (isConfirmed(payment)) {
                unspentMicros.remove(payer);
                spent++;
            } else if (isConvictedByChoice(payer)) {
                unspentMicros.remove(payer);
                exemptMicros.merge(V2Exemption.RISKY_RESTORE, micros, Long::sum);
            }
        }
    }

    private OptionalInt payee(int payer) {
        return club.member(payer).neighbours.stream()
                .filter(other -> club.plan.areOnline(
                        payer, other, club.minute() - SETTLING_MINUTES, club.minute() + STAYING_MINUTES))
                .findFirst();
    }

    private boolean isConfirmed(Deal payment) {
        MoneyLock lock = payment.lock;
        return lock != null
                && club.money(payment.provider)
                        .map(PeerLedger::counted)
                        .filter(own -> own.counts(lock.id()) && own.paidMicros(lock.id()) == payment.amountMicros)
                        .isPresent();
    }

    /** Whether every payment is confirmed or has failed. */
    boolean isOver() {
        return hasRead
                && (club.minute() >= club.plan.endMinute()
                        || unspentMicros.keySet().stream()
                                .map(payments::get)
                                .allMatch(payment ->
                                        payment != null && payment.lock == null && !payment.obstacle.isEmpty()));
    }

    List<Check> checks() {
        Findings spending = new Findings();
        if (isOver()) {
            spending.held(spent);
            unspentMicros.forEach((payer, micros) -> spending.expect(
                    false,
                    club.nowNanos(),
                    () -> club.name(payer) + " cannot spend its " + credits(micros) + ": " + whyUnspent(payer)));
        }
        Findings convictions = new Findings();
        club.plan
                .members()
                .forEach(member -> convictions.expect(
                        !club.member(member).isConvicted || isConvictedByChoice(member),
                        club.nowNanos(),
                        () -> club.name(member) + " has signed conflicting statements"));
        List<Check> checks = new ArrayList<>(List.of(
                check(
                        "ledgers-agree",
                        "after three ordinary days, every member's ledger holds the true balances",
                        agreement),
                check(
                        "earnings-confirmed",
                        "every member's ledger includes all earnings older than three days",
                        earnings),
                check("balances-spendable", "every member can pay its whole balance to another", spending),
                check(
                        "nobody-convicted",
                        "no member is convicted, unless its owner confirmed a risky restore",
                        convictions)));
        membership.properties().forEach(property -> checks.add(property.check(isOver())));
        return checks;
    }

    private String whyUnspent(int payer) {
        Deal payment = payments.get(payer);
        if (payment == null) {
            return "it met no other member";
        }
        return payment.obstacle.isEmpty()
                ? club.name(payment.provider) + " never confirms the payment"
                : payment.obstacle;
    }

    private Check check(String id, String statement, Findings findings) {
        return new ClubProperty(id, statement, findings).check(isOver());
    }

    List<Observation> observations() {
        List<Observation> seen = new ArrayList<>();
        double good = checks().stream().allMatch(Check::held) ? 1 : 0;
        seen.add(new Observation("club.good", "clubs in which all properties hold", "", isOver() ? good : Double.NaN)
                .as(MetricKind.YES_NO));
        for (V2Exemption exemption : V2Exemption.values()) {
            seen.add(new Observation(
                    "not_guaranteed." + exemption.name().toLowerCase(Locale.ROOT),
                    "not guaranteed: " + exemption.label,
                    "cr",
                    isOver() ? exemptMicros.getOrDefault(exemption, 0L) / MICROS : Double.NaN));
        }
        return seen;
    }

    private static String credits(long micros) {
        return String.format(Locale.ROOT, "%.6f cr", micros / MICROS);
    }
}
