package io.omerta.sim.network.plan.run;

import io.omerta.protocol.money.Allowance;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.rules.ProtocolRule;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Roll;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.plan.Challenge;
import io.omerta.sim.network.plan.LedgerFigures;
import io.omerta.sim.network.plan.PlanResult.Loss;
import io.omerta.sim.network.plan.Units;
import io.omerta.sim.network.session.history.HistoryAudit;
import io.omerta.sim.network.session.history.PlainSums;
import io.omerta.sim.network.world.Dossier;
import io.omerta.sim.network.world.FirmPayment;
import io.omerta.sim.network.world.Ruling;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares what was really served, signed and firm with the ledgers at the end. No node's opinion of its own loss enters.
 *
 * <p>A plan wins by created money, ledgers that differ from each other or from the plain sums (which count each payment id once), a
 * lost firm or honest payment, an undone order of an owner, a loss beyond the bound, or a finding of the judge. A loss that the
 * guarantees exclude is no win, which would bury real bugs. It is reported apart, since ignoring it would hide a cost.
 */
final class V3Audit {

    final Ruling ruling;

    private final Arena arena;
    private final LostClaims claims;
    private final Collection<Rental> rentals;
    private final List<Hosting> hostings;
    private final Map<Integer, PlainSums> sums = new TreeMap<>();
    private final List<Loss> losses = new ArrayList<>();
    private final List<Loss> notGuaranteed = new ArrayList<>();

    /** @param admittedInOfficeMicros the grants that the attacker has signed while it was the steward */
    V3Audit(Arena arena, Collection<Rental> rentals, List<Hosting> hostings, long admittedInOfficeMicros) {
        this.arena = arena;
        BitSet staying = new BitSet();
        arena.staying().forEach(staying::set);
        this.ruling = arena.full.dossier().judge(arena.history(Math.max(0, staying.nextSetBit(0))), staying);
        this.claims = new LostClaims(arena, ruling);
        this.rentals =
                rentals.stream().filter(rental -> rental.servedSeconds() > 0).toList();
        this.hostings = hostings;
        arena.staying().forEach(node -> sums.put(node, PlainSums.of(arena.history(node))));
        add(differenceMicros(), "honest ledgers differ by %s", Optional.empty());
        add(
                createdMicros(),
                "honest ledgers count %s that no honest steward has granted",
                Optional.of(Ruling.inWords(Judge.Cause.STEWARD))
                        .filter(reason -> createdMicros() <= admittedInOfficeMicros));
        for (V3Watch.Watched entry : arena.watch.entries()) {
            if (lostMicros(entry) > 0) {
                boolean hasPaid = firm(entry).anyMatch(payment -> payment.micros() > 0);
                add(
                        lostMicros(entry),
                        (hasPaid ? "a firm payment has lost %s" : "a firm lock no longer counts") + parties(entry.id),
                        firm(entry)
                                .max(Comparator.comparingLong(FirmPayment::micros))
                                .flatMap(ruling::explain));
            }
        }

        Stream.concat(
                        ruling.violations().stream(),
                        histories()
                                .flatMap(history -> Dossier.owed(
                                        history,
                                        arena.staying().mapToObj(arena.members::peer),
                                        peer -> arena.ledger(arena.members.node(peer)))
                                        .stream()))
                .forEach(violation -> add(1, violation, Optional.empty()));
        IntStream.range(0, arena.nodes()).forEach(node -> {
            auditHonestIncome(node);
            auditDealsWithAttacker(node);
        });
        sums.forEach(this::auditSums);
        arena.staying().forEach(node -> {
            auditForcedTerms(node);
            auditRemovals(node);
        });
    }

    /** The loss that is furthest above, or least below, its bound. */
    Loss worst() {
        return Stream.concat(losses.stream(), notGuaranteed.stream())
                .max(Comparator.comparingLong(Loss::scoreMicros)
                        .thenComparingLong(loss -> loss.isGuaranteed() ? 0 : loss.micros()))
                .orElseGet(() -> new Loss(
                        0,
                        arena.challenge.bound().fixedMicros()
                                + arena.challenge.bound().perSessionMicros(),
                        "nobody lost anything"));
    }

    Optional<Loss> notGuaranteed() {
        return notGuaranteed.stream().max(Comparator.comparingLong(Loss::micros));
    }

    /** Notes a loss that has no bound but 0. */
    private void add(long micros, String text, Optional<String> brokenCondition) {
        if (micros > 0) {
            Loss loss = new Loss(micros, 0, text.replace("%s", Units.credits(micros)));
            brokenCondition.ifPresentOrElse(
                    reason -> notGuaranteed.add(loss.notGuaranteed(reason)), () -> losses.add(loss));
        }
    }

    private Stream<History> histories() {
        return arena.staying().mapToObj(arena::history);
    }

    /** What every honest ledger pays. */
    long paidMicros(Hash id) {
        return histories()
                .mapToLong(history -> history.ledger().paidMicros(id))
                .min()
                .orElse(0);
    }

    /** What a lock or payment takes from its account at most, whether as a payment or by staying open. */
    long costMicros(Hash id) {
        return histories().mapToLong(history -> costMicros(history, id)).max().orElse(0);
    }

    private static long costMicros(History history, Hash id) {
        boolean counts = history.ledger().counts(id);
        return counts
                        && history.fact(id) instanceof Lock lock
                        && history.slots().winner(Slot.outcomeOf(lock)) == null
                ? lock.amountMicros()
                : history.ledger().paidMicros(id);
    }

    private long differenceMicros() {
        return Math.max(differenceMicros(History::ledger), differenceMicros(History::firm));
    }

    private long differenceMicros(Function<History, Ledger> which) {
        List<Ledger> ledgers = histories().map(which).toList();
        return HistoryAudit.differing(ledgers).stream()
                .map(account -> ledgers.stream()
                        .mapToLong(ledger -> ledger.balanceMicros(account))
                        .summaryStatistics())
                .mapToLong(balances -> balances.getMax() - balances.getMin())
                .max()
                .orElse(0);
    }

    private long createdMicros() {
        long granted = arena.members.grantsMicros.values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return histories()
                .mapToLong(history -> Audit.of(history.ledger(), history.terms())
                                .grantsMicros()
                                .longValueExact()
                        - granted)
                .reduce(0, Math::max);
    }

    private String parties(Hash id) {
        return histories()
                .flatMap(history -> Stream.ofNullable(history.fact(id)))
                .findFirst()
                .map(fact -> " (" + arena.members.name(((Fact.Entry) fact).account()) + " to "
                        + arena.members.name(fact instanceof Lock lock ? lock.payee() : ((Fact.Payment) fact).payee())
                        + ")")
                .orElse("");
    }

    /** As it was at each node that stays. */
    private Stream<FirmPayment> firm(V3Watch.Watched entry) {
        return arena.staying().boxed().flatMap(node -> Stream.ofNullable(entry.firm.get(node)));
    }

    private long lostMicros(V3Watch.Watched entry) {
        return firm(entry)
                .flatMapToLong(payment -> histories().mapToLong(history -> payment.lostMicros(history.ledger())))
                .reduce(0, Math::max);
    }

    /** Finds an error that all ledgers share. */
    private void auditSums(int node, PlainSums plain) {
        Ledger ledger = arena.history(node).ledger();
        plain.balancesMicros(account -> sums.containsKey(arena.members.node(account)))
                .forEach((account, micros) -> add(
                        Math.abs(ledger.balanceMicros(account) - micros),
                        "a balance at " + Challenge.nodeName(node) + " is %s off the plain sum of what was signed",
                        Optional.empty()));
    }

    /** A term that an honest steward has forced gives way only to another forced term, or to a change of steward. */
    private void auditForcedTerms(int node) {
        Terms terms = arena.history(node).offices();
        for (Fact order : arena.watch.orders()) {
            if (order instanceof Fact.Term forced
                    && forced.isForced()
                    && arena.members.node(forced.signer()) >= 0
                    && terms.hasBegun(forced.id())) {
                List<Fact.Term> since = terms.path().stream()
                        .dropWhile(term -> !Objects.equals(term.id(), forced.previous()))
                        .toList();
                if (!since.isEmpty()
                        && since.stream().allMatch(term -> term.steward().equals(forced.signer()))
                        && since.stream().skip(1).noneMatch(Fact.Term::isForced)) {
                    add(1, "a forced term is undone at " + Challenge.nodeName(node), Optional.empty());
                }
            }
        }
    }

    /** A member whose removal counts stays off the list, unless it was admitted afterwards or is the steward. */
    private void auditRemovals(int node) {
        Roll roll = arena.history(node).roll();
        Set<PeerId> removed = new LinkedHashSet<>();
        for (Fact order : arena.watch.orders()) {
            if (order instanceof Fact.Removal removal && roll.counts(removal.id())) {
                removed.add(removal.member());
            } else if (order instanceof Fact.Admission admission && roll.counts(admission.id())) {
                removed.remove(admission.member());
            }
        }
        removed.stream()
                .filter(member -> roll.isListed(member) && !Objects.equals(member, roll.steward()))
                .forEach(member -> add(
                        1,
                        "the removal of " + arena.members.name(member) + " is undone at " + Challenge.nodeName(node),
                        Optional.empty()));
    }

    /** Honest members pay each other all that they have signed. */
    private void auditHonestIncome(int node) {
        String text = Challenge.nodeName(node) + " lacks %s that an honest member has signed for";
        for (V3Watch.Spent order : arena.watch.spent()) {
            if (order.id != null && arena.members.node(order.payee) == node) {
                Hash id = paying(order.id);
                long signed = Members.EPOCH_SECONDS + TimeUnit.NANOSECONDS.toSeconds(order.orderedNanos);
                add(order.micros - paidMicros(id), text, claims.ofHonest(order.payer, id, order.micros, signed));
            }
        }
        for (Hires.Hire hire : arena.hires.all()) {
            MoneyLock lock = hire.lock;
            if (lock != null && hire.provider == node) {
                add(
                        hire.owedMicros - paidMicros(lock.id()),
                        text,
                        claims.ofHire(hire.consumer, node, lock, hire.owedMicros));
            }
        }
    }

    /** Of several payments for one invoice, the one that the honest ledgers pay. */
    private Hash paying(Hash id) {
        return histories()
                .findFirst()
                .map(history -> V3Watch.paying(history.ledger(), ruling.end(), id))
                .orElse(id);
    }

    private void auditDealsWithAttacker(int node) {
        long lost = broughtCostMicros(node);
        long neverFirm = 0;
        long received = 0;
        int sessions = 0;
        List<Rental> served =
                rentals.stream().filter(rental -> rental.provider == node).toList();
        for (Rental rental : served) {
            MoneyLock lock = rental.lock().lock();
            long worth = arena.priceMicros(rental.servedSeconds());
            long paid = paidMicros(lock.id());
            long unpaid = Math.max(0, worth - paid);
            int parts = 1 + rental.suspensions();
            Optional<LostClaims.Excuse> excuse =
                    unpaid > parts * arena.challenge.bound().perSessionMicros()
                            ? claims.ofRental(rental, worth, paid)
                            : Optional.empty();
            if (excuse.isPresent()) {
                add(
                        excuse.get().micros(),
                        Challenge.nodeName(node) + " lost %s",
                        excuse.map(LostClaims.Excuse::reason));
                unpaid -= excuse.get().micros();
                if (unpaid == 0) {
                    continue;
                }
            }
            boolean wasFirm = arena.watch
                    .entry(lock.id())
                    .filter(entry -> entry.firm.containsKey(node))
                    .isPresent();
            lost += unpaid;
            neverFirm += wasFirm ? 0 : unpaid;
            sessions += parts;
        }
        for (Hosting hosting : hostings) {
            MoneyLock lock = hosting.lock();
            if (hosting.consumer == node
                    && lock != null
                    && arena.challenge.world().stays(node)) {
                long worth = arena.priceMicros(hosting.servedSeconds());
                lost += Math.max(0, costMicros(lock.id()) - worth);
                received += worth;
                sessions++;
            }
        }
        Challenge.Bound terms = arena.challenge.bound();
        long bound = terms.fixedMicros()
                + sessions * terms.perSessionMicros()
                + received * terms.servedPercent() / 100
                + (neverFirm == 0 ? 0 : limitsMicros(node, served, neverFirm, lost));
        if (lost > 0) {
            losses.add(new Loss(
                    lost,
                    bound,
                    Challenge.nodeName(node) + " lost " + Units.credits(lost) + "; its bound is "
                            + Units.credits(bound)));
        }
    }

    /** What a node pays for entries in its name that the attacker has brought. */
    private long broughtCostMicros(int node) {
        return histories()
                .flatMap(history -> history.ledger().chain(arena.members.peer(node), Long.MAX_VALUE).stream())
                .map(item -> item.entry().origin().id())
                .filter(arena.attacker::hasBrought)
                .distinct()
                .mapToLong(this::costMicros)
                .sum();
    }

    /**
     * A provider's trust in the attacker's identities and its allowance, once for each begun release time of their rentals and each loss of
     * its disk in that time. They cover only locks that never became firm, so what is left of them does not raise the bound of other losses.
     */
    private long limitsMicros(int node, List<Rental> served, long neverFirmMicros, long lostMicros) {
        List<MoneyLock> locks =
                served.stream().map(rental -> rental.lock().lock()).toList();
        List<PeerId> consumers =
                locks.stream().map(MoneyLock::account).distinct().toList();
        long first = Members.EPOCH_SECONDS
                + served.stream()
                        .mapToLong(rental -> rental.requestedSeconds)
                        .min()
                        .orElseThrow();
        long last = served.stream()
                .mapToLong(rental -> Math.min(
                        rental.lock().lock().endSeconds(),
                        rental.isOver() ? Members.EPOCH_SECONDS + rental.endedSeconds() : Long.MAX_VALUE))
                .reduce(first, Math::max);
        long allowance = Allowance.ofServingMicros(
                arena.rules,
                List.of(new long[] {Members.EPOCH_SECONDS, last}),
                arena.challenge.world().allowanceMicros(),
                last);
        long trust = arena.challenge.means().accounts().stream()
                        .filter(account -> consumers.contains(arena.members.peer(account.name())))
                        .mapToLong(account -> account.trustMicros()
                                + (arena.roster.admitted().contains(account.name()) ? arena.memberTrustMicros() : 0))
                        .sum()
                + locks.stream()
                        .flatMap(lock -> arena.watch.entry(lock.id()).stream())
                        .mapToLong(entry -> Stream.of(entry.firm, entry.forgotten)
                                .flatMap(byNode -> Stream.ofNullable(byNode.get(node)))
                                .mapToLong(FirmPayment::micros)
                                .reduce(0, Math::max))
                        .sum();
        long periods = 1
                + (last - first) / arena.rules.seconds(ProtocolRule.RISK_RELEASE)
                + arena.watch
                        .restores(node)
                        .filter(restore -> first <= restore.clockSeconds() && restore.clockSeconds() < last)
                        .count();
        long limits = periods * (allowance + trust);
        return lostMicros == neverFirmMicros ? limits : Math.min(limits, neverFirmMicros);
    }

    LedgerFigures figures() {
        return new LedgerFigures(
                arena.watch.entries().stream()
                        .filter(entry -> firm(entry).findAny().isPresent())
                        .count(),
                arena.watch.entries().stream()
                        .filter(entry -> lostMicros(entry) > 0)
                        .count(),
                sums.values().stream().mapToLong(PlainSums::contestedSlots).reduce(0, Math::max),
                histories()
                        .flatMap(history -> history.slots().doubleTestimonies().keySet().stream())
                        .distinct()
                        .count(),
                differenceMicros(),
                createdMicros(),
                rentals.stream()
                        .mapToLong(rental -> arena.priceMicros(rental.servedSeconds()))
                        .sum(),
                arena.watch.spent().stream()
                        .filter(order -> order.id != null && arena.members.node(order.payee) >= 0)
                        .mapToLong(order ->
                                order.delayNanos < 0 ? arena.kernel.now() - order.orderedNanos : order.delayNanos)
                        .map(TimeUnit.NANOSECONDS::toMillis)
                        .reduce(-1, Math::max),
                arena.staying()
                        .mapToLong(node -> arena.floods.ids().stream()
                                .filter(arena.ledger(node).archive()::holds)
                                .count())
                        .reduce(0, Math::max),
                refused(reason -> reason != Refusal.REPLAYED),
                refused(reason -> reason == Refusal.REPLAYED));
    }

    private long refused(Predicate<Refusal> reasons) {
        return arena.staying()
                .mapToObj(node -> arena.ledger(node).refusals())
                .flatMap(refusals -> refusals.entrySet().stream())
                .filter(refusal -> reasons.test(refusal.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
