package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Fixed histories that the other worlds draw rarely or never. The seed decides only the ids. The first member is the steward. */
final class Ambush extends World {
    private final long number;
    private final Attacker attacker;
    private final Member ann;
    private final Member bob;
    private final Member cy;
    private final Member dee;
    private final PeerId liar;

    /** Two rivals. The second wins a tie. */
    private final Statement payment;

    private final Statement rival;

    Ambush(Club club, Log log, long number) {
        super(club, log);
        this.number = number;
        attacker = foundedByAttacker(4, 1);
        ann = present.get(0);
        bob = present.get(1);
        cy = present.get(2);
        dee = present.get(3);
        liar = attacker.liarIds().getFirst();
        List<Statement> rivals = LongStream.of(1, 2)
                .mapToObj(less -> attacker.cheat.author.payment(null, bob.id, Club.GRANT / 2 - less, club.now()))
                .sorted(Comparator.comparing(Statement::id))
                .toList();
        rival = rivals.getFirst();
        payment = rivals.getLast();
    }

    @Override
    List<Claim> ownClaims() {
        return List.of(Claim.ORDERS_HOLD);
    }

    @Override
    void run() {
        List<Runnable> ambushes = List.of(
                this::aRelayWithholdsAPayment,
                this::newWitnessesCannotSeeAQuorum,
                this::aQuorumIsCompletedInSecret,
                this::aSoleWitnessIsRestored,
                this::signOffsComeAfterAForcedTerm,
                this::aForgottenAdmissionReturns,
                this::aLiarChangesItsWord);
        ambushes.get(Math.floorMod(number, ambushes.size())).run();
        endWaits();
        Member steward = Owners.stewardAmong(present).orElseThrow();
        Claim.WAITS_END.require(
                steward.office().dutiesWait()
                        || steward.slots().unsealed().stream()
                                .allMatch(slot -> steward.slots().decided(slot) == null),
                steward + " has not sealed what has been decided for weeks");
        Claim.ORDERS_HOLD.require(
                steward.office().goesBack(steward.choice(null)),
                steward + " does not see that the founder's invite would undo all since the handover");
        aLiarSignsOffThreeTimes(steward);
    }

    /** Otherwise one liar could begin a term whose witnesses know nothing of the earlier decisions. */
    private void aLiarSignsOffThreeTimes(Member steward) {
        log.note("a lying witness of four signs off three times for one term");
        present.forEach(club::isolate);
        Hash term = steward.propose(
                Stream.concat(Stream.of(steward.id, attacker.cheat.id), Club.ids(present).stream())
                        .distinct()
                        .limit(4)
                        .toList(),
                true);
        Hash next = steward.propose(List.of(steward.id), false);
        attacker.signed(List.of(payment, rival));
        for (List<Hash> ids : List.of(List.<Hash>of(), List.of(payment.id()), List.of(rival.id()))) {
            show(attacker.cheat.author.signOff(next, ids, true, Fact.Needs.NONE), steward);
        }
        Claim.ORDERS_HOLD.require(
                steward.term().id().equals(term), "a term has begun with the sign-offs of two witnesses of four");
    }

    /** The steward seals something, so that its next seal is a day away. */
    private void open(String what, PeerId... witnesses) {
        log.note(what);
        attacker.handOver(List.of(witnesses));
        club.linkAll(present);
        dee.pay(ann, 1);
        club.run(Club.HOUR);
        present.forEach(club::isolate);
    }

    private void show(Statement statement, Member... members) {
        Stream.of(members).forEach(member -> attacker.show(member, attacker.signed(List.of(statement))));
    }

    private void requireFirmAt(Member member) {
        Claim.WAITS_END.require(member.firm().counts(payment.id()), "a payment with a quorum is not firm at " + member);
    }

    /** The steward has not seen the quorum, so it seals nothing before it signs off. */
    private void aRelayWithholdsAPayment() {
        open("a new witness gets a sign-off, but not the payment that it names", ann.id, bob.id, cy.id, liar);
        show(payment, ann);
        attacker.relay(ann, bob, statement -> true);
        attacker.show(bob, attacker.backed(List.of(payment)));
        requireFirmAt(bob);
        Hash term = ann.propose(List.of(dee.id), false);
        attacker.relay(ann, cy, statement -> !statement.equals(payment));
        attacker.relay(cy, dee, statement -> true);
        show(attacker.liars.getFirst().author.signOff(term, List.of(), true, Fact.Needs.NONE), dee);
        show(rival, dee);
        club.run(Club.HOUR);
        judge(true);
    }

    private void newWitnessesCannotSeeAQuorum() {
        open("a term begins without the witness that has seen a quorum", ann.id, bob.id, cy.id, liar);
        show(payment, ann);
        attacker.relay(ann, bob, statement -> true);
        attacker.show(bob, attacker.backed(List.of(payment)));
        requireFirmAt(bob);
        show(rival, cy);
        Hash term = ann.propose(List.of(cy.id), false);
        attacker.relay(ann, cy, statement -> true);
        show(attacker.liars.getFirst().author.signOff(term, List.of(rival.id()), true, Fact.Needs.NONE), cy);
        club.run(Club.HOUR);
        judge(true);
    }

    private void aQuorumIsCompletedInSecret() {
        open("the steward sees two witnesses against two, and one of them has lied", ann.id, bob.id, cy.id, liar);
        attacker.show(ann, attacker.backed(List.of(rival)));
        show(payment, bob, cy);
        club.linkAll(List.of(ann, bob, cy));
        club.run(Club.MINUTE);
        club.meet(dee, bob);
        attacker.show(dee, attacker.backed(List.of(payment)));
        requireFirmAt(dee);
        club.run(5 * Club.DAY);
        judge(true);
    }

    private void aSoleWitnessIsRestored() {
        open("the only witness is restored, and meets all but the payee", ann.id);
        Member.Backup backup = ann.backup();
        show(payment, ann);
        club.meet(ann, bob);
        requireFirmAt(bob);
        restore(ann, backup);
        club.linkAll(List.of(ann, cy, dee));
        show(rival, ann);
        club.run(2 * Club.DAY);
        judge(true);
    }

    private void signOffsComeAfterAForcedTerm() {
        open("the steward forces a term while sign-offs for another are on their way", ann.id, bob.id, cy.id, dee.id);
        ann.propose(List.of(ann.id, bob.id, cy.id), false);
        Stream.of(bob, cy).forEach(member -> attacker.relay(ann, member, statement -> true));
        Hash forced = ann.propose(List.of(ann.id), true);
        log.count(Count.FORCED_TERMS, 1);
        judge(false);
        Claim.ORDERS_HOLD.require(ann.term().id().equals(forced), "late sign-offs have undone a forced term");
    }

    private void aForgottenAdmissionReturns() {
        open(
                "the steward removes a member that it has forgotten to have removed and admitted again",
                ann.id,
                bob.id,
                cy.id,
                dee.id);
        Member.Backup backup = ann.backup();
        ann.remove(liar, false);
        ann.admit(liar);
        restore(ann, backup);
        club.meet(ann, bob);
        ann.remove(liar, false);
        judge(true);
        Claim.ORDERS_HOLD.require(!ann.lists(liar), "a forgotten admission has undone a removal");
    }

    private void aLiarChangesItsWord() {
        open("a liar completes a quorum, and then testifies for the rival", ann.id, bob.id, cy.id, liar);
        show(rival, ann);
        List<Statement> backed = attacker.backed(List.of(payment));
        Stream.of(bob, cy, dee).forEach(member -> attacker.show(member, backed));
        club.linkAll(present);
        club.run(Club.MINUTE);
        requireFirmAt(bob);
        present.forEach(member -> attacker.show(member, attacker.backed(List.of(rival))));
        judge(true);
    }
}
