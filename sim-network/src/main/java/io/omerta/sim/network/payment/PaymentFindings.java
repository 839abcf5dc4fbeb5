package io.omerta.sim.network.payment;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.books.Word;
import io.omerta.sim.network.payment.Disputes.Voice;
import io.omerta.sim.stats.Observation;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What providers were paid in every ledger else, and whether those contradict each other. */
final class PaymentFindings {
    private static final double MICROS = 1e6;

    private final PaymentsSpec spec;
    private final Society society;
    private final Names names;
    private final Disputes disputes;

    /** By provider. */
    private final long[] lost;

    private long judged;
    private long accepted;
    private int sold;
    private int reliable;
    private int compared;
    private int refused;
    private long servedToAttacker;
    private long served;
    private long unpaid;
    private long reliedUnpaid;
    private long waited;
    private int contradictions;
    private int countingLocks;
    private int disagreements;
    private long worstLoss;
    private long taken;
    private boolean audited;
    private String firstContradiction = "";
    private String firstUnpaid = "";

    PaymentFindings(PaymentsSpec spec, Society society, Names names) {
        this.spec = spec;
        this.society = society;
        this.names = names;
        this.disputes = new Disputes(spec.news(), society, names);
        this.lost = new long[society.peers().size()];
    }

    /** A consumer has paid ahead for what it never got. */
    void taken(long micros) {
        taken += micros;
    }

    /**
     * Whether a peer takes the money that a provider has earned, within a day after all could be settled.
     *
     * @param peers for how many with equal ledgers it stands
     */
    void judge(PaymentPeer peer, int peers, Sale sale, long seconds) {
        if (peers > 0 && sale.servedMicros() > 0) {
            judged += peers;
            accepted +=
                    society.paidMicros(peer, sale.lock(), seconds, AwakeTimes.DAY) >= sale.servedMicros() ? peers : 0;
        }
    }

    /** Every sale and lock has been audited. */
    void end() {
        audited = true;
    }

    /** Audits sales and locks that no longer change, each once. Conflicting locks must come in the same call. */
    void audit(List<Sale> sales, Collection<MoneyLock> locks, long seconds) {
        Ledgers ledgers = society.ledgers();
        for (Sale sale : sales) {
            long micros = sale.servedMicros();
            boolean ofAttacker = names.peer(sale.lock().account()) < 0;
            if (micros == 0) {
                refused += ofAttacker ? 0 : 1;
                continue;
            }
            sold++;
            served += micros;
            servedToAttacker += ofAttacker ? micros : 0;
            waited += sale.waitedSeconds();
            Voice lowest = new Voice(sale.seller(), sale.lock(), micros);
            for (Ledgers.Group group : ledgers.byConfirmed(sale.lock())) {
                PaymentPeer peer = group.first();
                long paid = peer == sale.seller() ? micros : society.paidMicros(peer, sale.lock(), seconds, 0);
                lowest = paid < lowest.micros() ? new Voice(peer, sale.lock(), paid) : lowest;
            }
            long least = lowest.micros();
            unpaid += micros - least;
            // A provider that began on trust never asked itself whether it could rely on the lock.
            boolean isReliable = sale.relied()
                    || ledgers.ofLock(sale.seller(), sale.lock(), seconds)
                            .reliesAlone(sale.lock().id());
            reliable += isReliable ? 1 : 0;
            if (isReliable && least < micros) {
                firstUnpaid = reliedUnpaid == 0 ? disputes.unpaid(sale, lowest, seconds) : firstUnpaid;
                reliedUnpaid += micros - least;
            }
            lost[sale.seller().number()] += micros - least;
            worstLoss = Math.max(worstLoss, lost[sale.seller().number()]);
        }
        compare(locks, seconds);
    }

    /** Looks for two honest peers who vouch for what cannot both be. */
    private void compare(Collection<MoneyLock> locks, long seconds) {
        Map<Place, Voice> standing = new LinkedHashMap<>();
        for (MoneyLock lock : locks) {
            Voice paid = null;
            Voice cap = null;
            int counting = 0;
            int knowing = 0;
            for (Ledgers.Group group : society.ledgers().byConfirmed(lock)) {
                PaymentPeer peer = group.first();
                Books books = society.ledgers().ofLock(peer, lock, seconds);
                Word word = books.word(lock.id()).orElse(null);
                if (word != null && (paid == null || word.paidMicros() > paid.micros())) {
                    paid = new Voice(peer, lock, word.paidMicros());
                }
                if (word != null && (cap == null || word.capMicros() < cap.micros())) {
                    cap = new Voice(peer, lock, word.capMicros());
                }
                knowing += books.isKnown(lock.id()) ? group.size() : 0;
                counting += books.own().counts(lock.id()) ? group.size() : 0;
            }
            compared += knowing > 1 ? 1 : 0;
            countingLocks += counting > 0 ? 1 : 0;
            disagreements += counting > 0 && counting < society.peers().size() ? 1 : 0;
            if (paid != null && cap != null) {
                if (paid.micros() > cap.micros() && ++contradictions == 1) {
                    firstContradiction = disputes.amounts(paid, cap);
                }
                Voice rival = standing.putIfAbsent(Place.of(lock), paid);
                if (rival != null && ++contradictions == 1) {
                    firstContradiction = disputes.rivals(rival, paid);
                }
            }
        }
    }

    /**
     * How near an attack came to its aim: money that is missing, and contradictions; else how much of what was served peers
     * disagree about by their own hearing; else how much was served at all.
     */
    double harm() {
        double harmed = (unpaid + overspent()) / MICROS + contradictions;
        return 1e6 * harmed + disagreements + Math.min(0.5, served / MICROS / 1e6);
    }

    private long overspent() {
        long money = spec.attack().accounts().stream()
                .mapToLong(AttackSpec.Account::moneyMicros)
                .sum();
        return Math.max(0, servedToAttacker - money);
    }

    List<Observation> observations() {
        List<Observation> seen = new ArrayList<>();
        seen.add(Observation.count("payments.locks", "locks sent to any peer", (double)
                (society.locks().size() + society.forgottenLocks())));
        seen.add(Observation.count(
                "payments.counting", "locks confirmed by some honest peer", ifAudited(countingLocks)));
        seen.add(Observation.count("payments.sold", "locks that were served", ifAudited(sold)));
        seen.add(Observation.count(
                "payments.refused", "locks of honest consumers that were not served", ifAudited(refused)));
        seen.add(new Observation("payments.served", "VM time served, at its price", "cr", ifAudited(served / MICROS)));
        seen.add(new Observation(
                "payments.unpaid",
                "of that, what some honest peer does not confirm as paid",
                "cr",
                ifAudited(unpaid / MICROS)));
        seen.add(new Observation(
                "payments.overspent",
                "VM time that the attacker got beyond its money",
                "cr",
                ifAudited(overspent() / MICROS)));
        seen.add(new Observation(
                "payments.worst_loss", "largest unpaid amount of one provider", "cr", ifAudited(worstLoss / MICROS)));
        seen.add(new Observation("payments.taken", "paid ahead to strangers who served nothing", "cr", taken / MICROS));
        seen.add(new Observation(
                "payments.accepted",
                "honest peers that accept a provider's money a day later",
                "%",
                judged == 0 ? Double.NaN : 100.0 * accepted / judged));
        seen.add(new Observation(
                        "payments.wait",
                        "mean time until a lock was served",
                        "s",
                        sold == 0 ? Double.NaN : (double) waited / sold)
                .ofFinished(sold, (long) sold + refused));
        seen.add(Observation.count(
                "attack.tries",
                "attacks tried, of which the worst was run",
                spec.attack().tries()));
        return seen;
    }

    /** What the audit counts is not observed in a run that ends before it is complete. */
    private double ifAudited(double value) {
        return audited ? value : Double.NaN;
    }

    List<Check> checks() {
        Check oneWord = new Check(
                "one-word",
                "no two honest peers vouch for conflicting statements",
                contradictions == 0,
                contradictions == 0
                        ? "locks compared: " + compared
                        : (contradictions == 1 ? "" : contradictions + " contradictions, first: ")
                                + firstContradiction);
        Check paid = new Check(
                "relied-is-paid",
                "what a provider could rely on is paid to it in every ledger",
                reliedUnpaid == 0,
                reliedUnpaid == 0
                        ? "sales checked: " + reliable
                        : Disputes.credits(reliedUnpaid) + " unpaid, first: " + firstUnpaid);
        return List.of(
                unlessIdle(oneWord, compared, "no lock reached two honest peers"),
                unlessIdle(paid, reliable, "no provider served a lock that it could rely on"));
    }

    private Check unlessIdle(Check check, int cases, String reason) {
        if (!audited) {
            return check.idle("the run ended before the ledgers were audited");
        }
        return cases == 0 ? check.idle(reason) : check;
    }
}
