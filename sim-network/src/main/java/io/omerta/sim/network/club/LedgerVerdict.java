package io.omerta.sim.network.club;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.session.check.Findings;
import io.omerta.sim.network.session.check.UnpaidTime;
import io.omerta.sim.network.session.history.Earnings;
import io.omerta.sim.network.session.history.PlainSums;
import io.omerta.sim.network.session.history.ProviderLosses;
import io.omerta.sim.network.session.history.SignedSums;
import io.omerta.sim.network.session.history.SignedSums.Transfer;
import io.omerta.sim.network.world.Dossier;
import io.omerta.sim.network.world.FirmPayment;
import io.omerta.sim.network.world.Ruling;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the ledgers of a club's remaining members show at one moment. Each is read as its node last had it. */
final class LedgerVerdict {
    /** A provider that runs for so long after the end of a service has closed its lock. */
    private static final long CLOSING_NANOS = 5 * VirtualTime.MINUTE;

    private record Loser(String name, Excuse excuse) {}

    final Findings agreement = new Findings();
    final Findings sums = new Findings();
    final Findings earnings = new Findings();
    final Findings firmness = new Findings();
    final Findings bounds = new Findings();
    final Map<Excuse, Long> excusedMicros = new EnumMap<>(Excuse.class);

    /** Null unless the ledgers agree. */
    @Nullable
    Ruling ruling;

    long attackerGainMicros;

    private final Club club;
    private final Copies copies;
    private final BitSet staying;
    private final List<Deal> rentals;
    private final int first;
    private final History history;

    /** Of the statements that have survived. */
    private final SignedSums signed = new SignedSums();

    private final Map<Loser, Long> lostMicros = new LinkedHashMap<>();

    /** Debtors by the plain sums, and their payees. */
    private final Set<PeerId> inDebt = new LinkedHashSet<>();

    private long paidMicros;
    private long firmMicros;

    /** @param staying each has started on its present disk */
    LedgerVerdict(Club club, Copies copies, BitSet staying, List<Deal> rentals) {
        this.club = club;
        this.copies = copies;
        this.staying = staying;
        this.rentals = rentals;
        this.first = staying.nextSetBit(0);
        this.history = node(first).history();
        List<Fact> all = copies.all();
        all.stream()
                .filter(fact -> copies.isHeld(fact, staying) && !isCancelled(fact))
                .forEach(signed::add);
        judgeLosses(all);
        judgeEarnings();
        if (judgeAgreement()) {
            judgeSums();
            judgeFirmness();
            staying.stream().forEach(this::judgeSalesToAttackers);
        }
    }

    boolean holds() {
        return Stream.of(agreement, sums, earnings, firmness, bounds).allMatch(findings -> findings.violations() == 0);
    }

    /** Who lost what, the greatest first. */
    List<String> losses() {
        return lostMicros.entrySet().stream()
                .sorted(Map.Entry.<Loser, Long>comparingByValue().reversed())
                .map(loss -> loss.getKey().name() + " lost " + UnpaidTime.credits(loss.getValue()) + " in "
                        + loss.getKey().excuse().label)
                .toList();
    }

    /** NaN if nothing was paid. */
    double firmShare() {
        return (double) firmMicros / (double) paidMicros;
    }

    /** Restores or attackers have caused them. */
    long contestedSlots() {
        return signed.contestedSlots();
    }

    /** What a member can be expected to spend. */
    long balanceMicros(int member) {
        return node(member).history().ledger().balanceMicros(club.peer(member));
    }

    /** Whether its balance is promised to entries that wait for money, which by the plain sums it or one of its payers lacks. */
    boolean owes(int member) {
        return inDebt.contains(club.peer(member))
                && node(member).history().ledger().account(club.peer(member)).waits();
    }

    private LedgerNode node(int member) {
        return club.ledger(member).orElseThrow();
    }

    // ---- What has survived

    /** An admission of a former steward that its successor has not pinned. The judge says whether it was decided. */
    private boolean isCancelled(Fact fact) {
        return fact instanceof Fact.Admission admission && !history.counts(admission);
    }

    private void judgeLosses(List<Fact> all) {
        for (Fact fact : all) {
            if (copies.wasWithheld(fact.id()) && !copies.isHeld(fact, staying)) {
                expect(sums, false, () -> "statement " + fact.id() + " is lost, although its holder had a neighbour");
            }
        }
        SignedSums ever = new SignedSums();
        all.forEach(ever::add);
        for (Transfer transfer : ever.transfers()) {
            lose(
                    transfer.payee(),
                    Excuse.LOST_STATEMENT,
                    transfer.paysMicros() - signed.paysMicros(transfer.origin().id()));
        }
        ever.grantsMicros()
                .forEach((account, micros) -> lose(
                        account,
                        Excuse.LOST_STATEMENT,
                        micros - signed.grantsMicros().getOrDefault(account, 0L)));
        for (Deal deal :
                rentals.stream().filter(each -> club.isHonest(each.provider)).toList()) {
            MoneyLock lock = deal.lock;
            long unclaimed = lock == null ? 0 : deal.earnedMicros - ever.paysMicros(lock.id());
            if (lock != null && unclaimed > 0 && couldNotClose(deal, lock) && !isReleasedInFull(deal, lock)) {
                lose(club.peer(deal.provider), Excuse.LOST_RECEIPT, unclaimed);
            } else if (deal.earnedMicros > 0) {
                expect(
                        earnings,
                        unclaimed <= 0,
                        () -> "nobody has signed for " + credits(unclaimed) + " that " + club.name(deal.provider)
                                + " earned in minute " + deal.minute);
            }
        }
    }

    /** Whether the consumer has released the lock with all its receipts at hand, so that the provider's did not matter. */
    private boolean isReleasedInFull(Deal deal, MoneyLock lock) {
        return deal.closedMinute == Integer.MAX_VALUE
                && club.isHonest(deal.consumer)
                && copies.isReleased(lock.id())
                && club.member(deal.consumer).lossMinutes.stream().allMatch(loss -> loss < deal.minute);
    }

    /** Whether the provider was expelled, left or lost its disk before it had run for a while after the end of the service. */
    private boolean couldNotClose(Deal deal, MoneyLock lock) {
        int end = Math.min(deal.endedMinute, deal.minute + (int) ((lock.endSeconds() - lock.startSeconds()) / 60));
        Member provider = club.member(deal.provider);
        IntStream losses = Stream.concat(
                        provider.lossMinutes.stream(),
                        club.plan.events().stream()
                                .filter(event ->
                                        event.member() == deal.provider && event.kind() == ClubPlan.Kind.LEAVES)
                                .map(ClubPlan.Event::minute))
                .mapToInt(minute -> minute);
        int last = losses.filter(loss -> loss >= deal.minute).reduce(provider.expelledMinute, Math::min);
        return last != Integer.MAX_VALUE
                && !club.presence.hasRun(
                        deal.provider, CLOSING_NANOS, end * VirtualTime.MINUTE, last * VirtualTime.MINUTE);
    }

    /** A lock that nobody closes must not hold its amount for ever. */
    private void judgeEarnings() {
        long overdueSeconds = club.clockSeconds(club.nowNanos()) - 3 * 60L * Habit.DAY;
        for (Transfer transfer : signed.transfers()) {
            if (transfer.origin() instanceof Fact.Lock lock && stays(lock.account())) {
                expect(
                        earnings,
                        transfer.outcomes() > 0 || lock.dueSeconds() > overdueSeconds,
                        () -> name(lock.account()) + " has not released a lock that is overdue");
            }
        }
    }

    // ---- Equal ledgers

    /** Returns whether one ledger can stand for all. */
    private boolean judgeAgreement() {

        for (int member : staying.stream().skip(1).toArray()) {
            History other = node(member).history();
            String pair = club.name(first) + " and " + club.name(member);

            expect(
                    agreement,
                    other.members().equals(history.members())
                            && club.list(member)
                                    .appointment()
                                    .equals(club.list(first).appointment())
                            && club.list(member).number() == club.list(first).number(),
                    () -> pair + " follow different member lists");
            expect(
                    agreement,
                    node(member).archive().digest().equals(node(first).archive().digest()),
                    () -> pair + " hold different statements");
            long counted = difference(history.ledger(), other.ledger());
            expect(agreement, counted == 0, () -> "the ledgers of " + pair + " differ by " + credits(counted));
            long firm = difference(history.firm(), other.firm());
            expect(agreement, firm == 0, () -> "the firm ledgers of " + pair + " differ by " + credits(firm));
        }

        return agreement.violations() == 0;
    }

    private long difference(Ledger one, Ledger other) {
        return accounts().stream()
                .mapToLong(account -> Math.abs(one.balanceMicros(account) - other.balanceMicros(account)))
                .sum();
    }

    // ---- Plain sums

    private void judgeSums() {
        Ledger ledger = history.ledger();
        Map<PeerId, Long> plain = new TreeMap<>(signed.grantsMicros());
        for (Transfer each : signed.transfers()) {
            Transfer transfer = stays(each.payer()) ? each : ofAbsentPayer(each);
            plain.merge(transfer.payer(), -transfer.costsMicros(), Long::sum);
            plain.merge(transfer.payee(), transfer.paysMicros(), Long::sum);
        }
        for (PeerId account : accounts()) {
            long entries = signed.entriesWithFee(account, ledger);
            expect(
                    sums,
                    entries <= signed.entries().getOrDefault(account, 0L),
                    () -> name(account) + " pays too many fees");
            plain.merge(account, -entries * history.terms().feeMicros(), Long::sum);
        }
        long debt = plain.values().stream()
                .mapToLong(micros -> Math.max(0, -micros))
                .sum();
        if (debt == 0) {
            plain.forEach(this::expectBalance);
            return;
        }
        excuse(Excuse.NEGATIVE_SUM, debt);
        expect(
                sums,
                staying.cardinality() < club.count() || club.plan.members().anyMatch(this::hasLostDisk),
                () -> "accounts are overdrawn by " + credits(debt) + ", although nobody has lost anything");
        // A debt excuses only the debtors and their payees.
        Map<PeerId, Long> sure = PlainSums.of(history).balancesMicros(this::stays);
        sure.forEach(this::expectBalance);
        accounts().stream().filter(account -> !sure.containsKey(account)).forEach(inDebt::add);
    }

    private void expectBalance(PeerId account, long sum) {
        long held = history.ledger().balanceMicros(account);
        expect(sums, held == sum, () -> name(account) + " has " + credits(held) + " instead of " + credits(sum));
    }

    /** Takes the ledger's word for a contested transfer, which may pay less than was signed but never more. */
    private Transfer ofAbsentPayer(Transfer transfer) {
        Hash id = transfer.origin().id();
        boolean isOffChain =
                signed.hasForked(transfer.payer()) && !history.ledger().isOnChain(id);
        long micros = isOffChain ? 0 : history.ledger().promisedMicros(id);
        if (!isOffChain && (transfer.outcomes() <= 1 || micros >= transfer.paysMicros())) {
            return transfer;
        }
        if (club.isHonest(club.node(transfer.payer()))) {
            lose(transfer.payee(), Excuse.ABSENT_PAYER, transfer.paysMicros() - micros);
        }
        return new Transfer(transfer.origin(), transfer.payee(), micros, micros, transfer.outcomes());
    }

    private boolean hasLostDisk(int member) {
        return !club.member(member).lossMinutes.isEmpty();
    }

    // ---- Firmness

    private void judgeFirmness() {
        for (Transfer transfer : signed.transfers()) {
            paidMicros += history.ledger().paidMicros(transfer.origin().id());
            firmMicros += history.firm().paidMicros(transfer.origin().id());
        }
        Ruling found = club.nodes.dossier().judge(history, staying);
        ruling = found;
        for (Deal deal : rentals) {
            if (deal.lock != null && deal.firmNanos >= 0 && history.fact(deal.lock.id()) != null) {
                judgeFirmLock(deal, deal.lock, found);
            }
        }
        Stream.concat(
                        found.violations().stream(),
                        Dossier.owed(history, staying.stream().mapToObj(club::peer), peer -> node(club.node(peer)))
                                .stream())
                .forEach(violation -> expect(firmness, false, () -> violation));
        if (found.waits().isEmpty()) {
            long apart = difference(history.ledger(), history.firm());
            expect(firmness, apart == 0, () -> "the firm ledger lags by " + credits(apart));
        } else {
            signed.transfers().stream()
                    .filter(transfer -> history.firm()
                                    .paidMicros(transfer.origin().id())
                            < history.ledger().paidMicros(transfer.origin().id()))
                    .map(Transfer::payer)
                    .distinct()
                    .forEach(payer -> expect(
                            firmness,
                            found.waitsFor(payer, history),
                            () -> "a payment of " + name(payer) + " is not firm, although nothing behind it waits"));
            excuse(
                    found.waits().stream().anyMatch(this::isSplit) ? Excuse.SPLIT_WITNESSES : Excuse.NO_QUORUM,
                    paidMicros - firmMicros);
        }
    }

    /** Whether only force ends a wait, or only a witness that has left could, although those that stay are a quorum. */
    private boolean isSplit(Obstacle wait) {
        return wait.needsForce()
                || (wait.missing().stream().noneMatch(this::stays)
                        && history.terms()
                                .isQuorum(
                                        history.offices().present(),
                                        staying.stream().mapToObj(club::peer).toList()));
    }

    private void judgeFirmLock(Deal deal, MoneyLock lock, Ruling found) {
        FirmPayment firm = new FirmPayment(lock.id(), 0);
        boolean isLost = firm.isLostIn(history.ledger());
        if (isLost && found.explain(firm).isPresent()) {
            Excuse excuse = found.causeOf(firm)
                    .map(cause -> switch (cause) {
                        case FORCED -> Excuse.FORCED_TERM;
                        case STEWARD -> Excuse.FAULTY_STEWARD;
                        case WITNESSES, NONE -> Excuse.RESTORED_WITNESSES;
                    })
                    .orElse(Excuse.LOST_STATEMENT);
            lose(club.peer(deal.provider), excuse, lock.amountMicros());
        } else {
            expect(firmness, !isLost, () -> "the lock of minute " + deal.minute + " was firm, and no longer counts");
        }
    }

    // ---- Attackers

    private void judgeSalesToAttackers(int provider) {
        Member member = club.member(provider);
        Map<Long, List<Earnings.Sale>> byDisk = new TreeMap<>();
        Set<Hash> firm = new LinkedHashSet<>();
        for (Deal deal : member.sales) {
            MoneyLock lock = deal.lock;
            if (lock != null && !club.isHonest(deal.consumer)) {
                long disk = member.lossMinutes.stream()
                        .filter(loss -> loss < deal.minute)
                        .count();
                byDisk.computeIfAbsent(disk, first -> new ArrayList<>())
                        .add(new Earnings.Sale(
                                provider,
                                lock.id(),
                                lock.account(),
                                deal.earnedMicros,
                                deal.earnedMicros,
                                deal.minute * VirtualTime.MINUTE));
                if (deal.firmNanos >= 0) {
                    firm.add(lock.id());
                }
            }
        }
        long allowance = ProviderLosses.allowanceMicros(
                club.rules, Club.RATE_MICROS, club.plan.calmMinute() * VirtualTime.MINUTE);
        List<Earnings.Sale> earlier = new ArrayList<>();
        bounds.held(byDisk.isEmpty() ? 1 : 0);
        for (List<Earnings.Sale> sales : byDisk.values()) {
            ProviderLosses lost = ProviderLosses.of(
                    club.rules,
                    sales,
                    earlier,
                    history,
                    firm::contains,
                    lock -> false,
                    consumer -> club.memberTrustMicros());
            earlier.addAll(sales);
            attackerGainMicros += lost.unpaid();
            expect(
                    bounds,
                    lost.beyondTrust() <= allowance,
                    () -> club.name(provider) + " has lost " + credits(lost.atItsRisk()) + ", which is "
                            + credits(lost.beyondTrust() - allowance) + " more than its trust limits and allowance");
        }
    }

    private List<PeerId> accounts() {
        return club.plan.members().mapToObj(club::peer).toList();
    }

    private boolean stays(PeerId member) {
        return club.node(member) >= 0 && staying.get(club.node(member));
    }

    private String name(PeerId member) {
        return club.name(club.node(member));
    }

    /** An excuse for money that a member does not get. The other excuses are for money that is held up. */
    private void lose(PeerId member, Excuse excuse, long micros) {
        if (micros > 0 && club.isHonest(club.node(member))) {
            excuse(excuse, micros);
            lostMicros.merge(new Loser(name(member), excuse), micros, Long::sum);
        }
    }

    private void excuse(Excuse excuse, long micros) {
        if (micros > 0) {
            excusedMicros.merge(excuse, micros, Long::sum);
        }
    }

    private void expect(Findings findings, boolean holds, Supplier<String> what) {
        findings.expect(holds, club.nowNanos(), what);
    }

    static String credits(long micros) {
        return String.format(Locale.ROOT, "%.6f cr", micros / 1e6);
    }
}
