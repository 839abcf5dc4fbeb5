package io.omerta.protocol.v3.fuzz;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.ledger.Item;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Up to a third of the witnesses work for an {@link Attacker}. Honest witnesses may be restored, or leave for good. */
final class CheatingWorld extends World {

    private final Attacker attacker;
    private final Member steward;
    private final List<Member> honestWitnesses;

    /** A restored witness may testify twice, so there are only as many as could still lie. */
    private final Map<Member, Member.Backup> forgetful = new LinkedHashMap<>();

    private boolean isWitnessRestored;
    private final Map<Hash, Long> closedInTime = new LinkedHashMap<>();

    CheatingWorld(Club club, Log log) {
        super(club, log);
        int size = draws.any(List.of(2, 3, 4, 4, 4, 5, 6, 7, 7));
        int lying = draws.any(List.of(size / 3, size / 3, draws.below(size / 3 + 1)));
        attacker = foundedByAttacker(size - lying + draws.below(2), lying);
        steward = present.getFirst();
        honestWitnesses = List.copyOf(present.subList(0, size - lying));
        attacker.handOver(Stream.concat(Club.ids(honestWitnesses).stream(), attacker.liarIds().stream())
                .toList());
        log.note("the members are " + present + ", and the witnesses " + honestWitnesses + " and " + lying + " liars");
        int firstForgetful = draws.below(2);
        Stream.concat(
                        honestWitnesses.stream().skip(firstForgetful).limit(size / 3 - lying),
                        present.stream().skip(size - lying))
                .forEach(member -> forgetful.put(member, member.backup()));
    }

    @Override
    List<Claim> ownClaims() {
        return List.of(Claim.TIMELY_CLOSINGS_PAY, Claim.SEALED_PAYMENTS_STAY);
    }

    @Override
    void run() {
        month(this::mishap);
        club.run(Club.GRACE + Club.DAY);
        judge(true);
        log.count(Count.TIMELY_CLOSINGS, closedInTime.size());
        Claim.TIMELY_CLOSINGS_PAY.require(pays(closedInTime), "a firm lock pays less than it was closed for in time");
        endWaits();
        takeOver();
    }

    private boolean pays(Map<Hash, Long> owedMicros) {
        return owedMicros.entrySet().stream()
                .allMatch(owed -> steward.ledger().paidMicros(owed.getKey()) >= owed.getValue());
    }

    private void mishap(int day) {
        script.move("attack", this::attack);
        script.move("new-links", this::relink);
        club.run(Club.HOUR);
        noteTimelyClosings();
        script.move("restore", () -> {
            if (!forgetful.isEmpty() && draws.oneIn(20)) {
                Member member = draws.any(List.copyOf(forgetful.keySet()));
                restoreForgetful(member);
            }
        });
        script.move("departure", () -> {
            if (present.size() > 2 && day > DAYS / 2 && draws.oneIn(10)) {
                Member leaving = present.remove(present.size() - 1);
                log.note(leaving + " leaves for good");
                club.isolate(leaving);
            }
        });
    }

    private void attack() {
        int move = draws.below(20);
        if (move < 7) {
            doubleSpend();
        } else if (move < 12) {
            log.note("the attacker signs forks, unfunded payments or a former steward's statements");
            attacker.scribble(present);
        } else if (move < 14) {
            cheatProvider();
        }
    }

    private void restoreForgetful(Member member) {
        restore(member, requireNonNull(forgetful.get(member)));
        isWitnessRestored |= honestWitnesses.contains(member);
    }

    /** A restored witness may have forgotten a closing, and a provider that closes twice has agreed to the lower total. */
    private void noteTimelyClosings() {
        for (Outcome closing : trade.closings()) {
            Lock lock = closing.lock();
            if (club.now() + Club.HOUR < lock.dueSeconds() * Club.SECOND
                    && requireNonNull(club.byId.get(lock.payee())).firm().counts(lock.id())
                    && !isWitnessRestored
                    && honestWitnesses.stream().allMatch(witness -> witness.holds(closing.id()))
                    && trade.closings().stream()
                            .noneMatch(other -> other.slot().equals(closing.slot())
                                    && other.totalMicros() < closing.totalMicros())) {
                closedInTime.merge(lock.id(), closing.totalMicros(), Math::max);
            }
        }
    }

    /** The attacker tries again if its victim is restored. */
    private void cheatProvider() {
        Member victim = draws.any(present);
        Identity payer = attacker.richest();
        exhaustTrust(victim, payer);
        if (forgetful.containsKey(victim) && draws.oneIn(2)) {
            trade.closeSome(present);

            restoreForgetful(victim);
            exhaustTrust(victim, payer);
        }
    }

    /** Rents from a provider that is cut off, under its own name and a new one, and spends the same money elsewhere. */
    private void exhaustTrust(Member victim, Identity payer) {
        Identity stranger = attacker.newAccount();
        Hash head = attacker.view.ledger().head(payer.id);
        Statement funding = payer.author.payment(head, stranger.id, 9 * Member.RATE, club.now());
        Statement small = stranger.lock(null, victim.id, 8 * Member.RATE, club.now());
        Statement large = payer.lock(funding.id(), victim.id, (1 + draws.below(120)) * Member.RATE, club.now());
        log.note(victim + " is cut off, while " + club.name(payer.id) + " spends the money of its rentals elsewhere");
        club.isolate(victim);
        attacker.show(victim, attacker.known());
        attacker.show(victim, attacker.backed(List.of(funding, small, large)));
        trade.rent(stranger, victim, small);
        trade.rent(payer, victim, large);
        List<Statement> rival =
                attacker.backed(List.of(attacker.lowest(time -> payer.author.payment(head, payer.id, 1, time))));
        present.stream().filter(member -> !member.equals(victim)).forEach(member -> attacker.show(member, rival));
        club.run(WITNESS_PAUSE_MILLIS);
    }

    /** Shows one history to a victim and to as few others as make it firm there, and its rival to the rest. */
    private void doubleSpend() {
        Identity payer = attacker.richest();
        Identity helper = attacker.newAccount();
        List<Member> rest = draws.shuffled(present);
        Member victim = rest.get(0);
        long amount = Math.max(10 * club.feeMicros(), attacker.view.ledger().balanceMicros(payer.id) / 10);
        Hash head = attacker.view.ledger().head(payer.id);
        List<Statement> known = attacker.known();
        List<Statement> shown = new ArrayList<>();
        Statement rival = attacker.lowest(time -> payer.author.payment(head, helper.id, 1, time));
        switch (draws.below(6)) {
            case 0 -> shown.add(payer.author.payment(head, victim.id, amount, club.now()));
            case 1 -> {
                shown.add(payer.author.payment(head, helper.id, amount, club.now()));
                shown.add(helper.author.payment(null, victim.id, amount - club.feeMicros(), club.now()));
            }
            case 2, 3 -> {
                shown.add(payer.lock(head, victim.id, amount, club.now()));
                if (draws.below(10) < 7) {
                    rival = payer.author.release(shown.get(0).id(), 0);
                }
            }
            default -> {
                // Two closings: the victim is paid with the earnings of the first, or with its remainder.
                Statement lock = payer.lock(head, helper.id, amount, club.now());
                boolean earns = draws.oneIn(2);
                long total = earns ? amount : 0;
                Identity spender = earns ? helper : payer;
                long spent =
                        Math.max(1, attacker.view.ledger().balanceMicros(spender.id) + total - 2 * club.feeMicros());
                shown.addAll(List.of(
                        lock,
                        helper.closing(lock.id(), payer, total),
                        spender.author.payment(earns ? null : lock.id(), victim.id, spent, club.now())));
                rival = helper.closing(lock.id(), payer, amount - total);
            }
        }
        List<Statement> first = attacker.backed(shown);
        List<Statement> second = attacker.backed(List.of(rival));

        Slot slot = ((Candidate) requireNonNull(attacker.view.fact(shown.get(0).id()))).slot();

        present.forEach(club::isolate);
        club.setLossRate(0);
        Member.Backup stewardBefore = steward.backup();
        while (!rest.isEmpty() && (rest.contains(victim) || victim.slots().decided(slot) == null)) {
            Member next = rest.remove(0);
            attacker.show(next, known);
            attacker.show(next, first);
            club.run(WITNESS_PAUSE_MILLIS);
            club.meet(victim, next);
        }
        log.count(Count.DOUBLE_SPENDS, 1);
        log.note(club.name(payer.id) + " shows "
                + shown.stream().map(Statement::kind).toList() + " to " + victim + ", and hides it from " + rest);
        if (shown.get(0).kind() == Kind.LOCK && shown.get(0).lock().provider().equals(victim.id)) {
            trade.rent(payer, victim, shown.get(0));
        }
        if (rival.kind() == Kind.RELEASE) {
            log.note("the attacker has been served, and shows everybody a release for nothing");
            present.forEach(member -> attacker.show(member, second));
        }
        if (forgetful.containsKey(steward) && !victim.equals(steward) && !rest.contains(steward) && draws.oneIn(2)) {
            restore(steward, stewardBefore);
            isWitnessRestored = true;
            rest.add(steward);
        }
        // Otherwise the rival stays hidden until later.
        if (draws.below(5) > 0) {
            log.note("the attacker shows the rival " + rival.kind() + " to " + rest);
            rest.forEach(member -> attacker.show(member, second));
            club.run(WITNESS_PAUSE_MILLIS);
            club.linkAll(rest);
            club.run(Club.HOUR);
        }
    }

    /** The attacker becomes steward and the only witness, and contests every slot that it can. */
    private void takeOver() {
        log.note("the attacker becomes the steward");
        Map<Hash, Long> firm = new LinkedHashMap<>();
        for (PeerId account : steward.firm().accounts().keySet()) {
            steward.firm().chain(account, Long.MAX_VALUE).stream()
                    .map(item -> item.entry().origin())
                    .filter(origin -> !(origin instanceof TopUp))
                    .forEach(origin -> firm.put(origin.id(), steward.firm().paidMicros(origin.id())));
        }
        // The conditions of the other claims end here.
        club.afterEachInput(conservation::step);
        Hash term = steward.propose(List.of(attacker.cheat.id), true);
        // An opening that pins less would be a proof against its signer.
        attacker.show(
                steward,
                List.of(attacker.cheat.author.opening(term, steward.history().countedHeads(), Fact.Needs.NONE)));
        List<Statement> rivals = new ArrayList<>();
        for (Identity account : attacker.accounts) {
            for (Item item : steward.ledger().chain(account.id, Long.MAX_VALUE)) {
                rivals.add(account.author.payment(item.entry().previous(), attacker.cheat.id, 0, club.now()));
                if (item.entry() instanceof Lock lock) {
                    rivals.add(account.author.release(lock.id(), 0));
                }
            }
        }
        List<Hash> ids = rivals.stream().map(Statement::id).toList();
        if (!ids.isEmpty()) {
            Statement seal = attacker.cheat.author.seal(null, ids);
            rivals.addAll(List.of(attacker.cheat.author.testimony(term, ids), seal));
            attacker.show(steward, rivals);
            Claim.EQUAL_LEDGERS.require(
                    steward.history().heads(attacker.cheat.id).equals(List.of(seal.id()))
                            && steward.history().members().steward().equals(attacker.cheat.id),
                    "the attack has not reached the ledger");
        }
        Claim.SEALED_PAYMENTS_STAY.require(pays(firm), "a payment that was firm at the handover is lost");
    }
}
