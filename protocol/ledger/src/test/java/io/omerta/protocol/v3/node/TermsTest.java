package io.omerta.protocol.v3.node;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.omerta.protocol.members.Appointment;
import io.omerta.protocol.members.Choice;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.SignOff;
import io.omerta.protocol.v3.ledger.Judge;
import io.omerta.protocol.v3.ledger.Obstacle;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first four of seven members are the witnesses. */
class TermsTest {
    private final Club club = Clubs.of(7, 4);
    private final Member steward = club.get(0);
    private final Member payee = club.get(6);

    private List<PeerId> ids(int... members) {
        return IntStream.of(members).mapToObj(index -> club.get(index).id).toList();
    }

    private void gather(int... members) {
        club.members.forEach(club::isolate);
        club.linkAll(IntStream.of(members).mapToObj(club::get).toList());
        club.run(Club.HOUR);
    }

    private Hash appoint(Member heir, List<PeerId> witnesses, boolean isForced) {
        Hash term = heir.appoint(witnesses, isForced);
        heir.neighbours().forEach(member -> member.follow(term));
        club.run(Millis.MINUTE);
        return term;
    }

    @Test
    void newWitnessesTakeOverOnlyWhenTheOldOnesHaveSignedOff() {
        Identity cheat = Clubs.funded(club, true);
        Statement payment = cheat.author.payment(null, payee.id, 90, club.now());
        gather(1, 2, 3);
        club.get(1).tell(cheat.id, List.of(payment));
        club.run(Millis.MINUTE);
        assertTrue(club.get(1).firm().counts(payment.id()));

        Hash term = steward.propose(ids(0, 4, 5, 6), false);
        steward.tell(cheat.id, List.of(cheat.author.payment(null, cheat.id, 90, club.now())));
        gather(0, 4, 5, 6);
        assertNull(payee.firm().head(cheat.id));
        assertEquals(new Obstacle(Obstacle.Kind.SIGN_OFFS, ids(1, 2, 3)), Obstacle.ofSignOffs(payee.history()));
        assertThrows(IllegalStateException.class, () -> steward.propose(ids(0), false));

        gather(0, 1, 2, 4, 5, 6);
        assertEquals(term, payee.term().id());
        assertEquals(90, payee.firm().paidMicros(payment.id()));
    }

    @Test
    void aLongSignOffCountsOnlyWithAllItsBatchesAndAllThatTheyName() {
        gather(1, 2);
        for (int i = 0; i < Reader.IDS_MAX + 1; i++) {
            club.get(1).pay(payee, 1);
        }
        club.run(Club.HOUR);
        Hash term = steward.propose(ids(0, 4, 5, 6), false);
        Member.Backup before = payee.backup();
        gather(0, 1, 2);
        club.members.forEach(club::isolate);

        List<Statement> all = PlainSums.statements(steward);
        List<Statement> batches = all.stream()
                .filter(statement -> steward.history().fact(statement.id()) instanceof SignOff off
                        && off.witness().equals(club.get(1).id))
                .toList();
        assertEquals(3, batches.size());
        Statement lastPayment = steward.node()
                .archive()
                .statement(requireNonNull(steward.ledger().head(club.get(1).id)));
        for (Statement withheld : List.of(batches.get(0), batches.get(1), batches.get(2), lastPayment)) {
            payee.restore(before);
            payee.tell(
                    steward.id,
                    all.stream()
                            .filter(statement -> !statement.equals(withheld))
                            .toList());
            assertNotEquals(term, payee.term().id());
            payee.tell(steward.id, List.of(withheld));
            assertEquals(term, payee.term().id());
        }
        gather(0, 4, 5, 6);
        assertEquals(Club.GRANT + Reader.IDS_MAX + 1, payee.firm().balanceMicros(payee.id));
    }

    @Test
    void anAppointeeThatHasMissedAnAdmissionPinsItAllTheSame() {
        gather(0, 1, 2, 3, 6);
        Identity late = Clubs.funded(club, true);
        Statement payment = payee.submit(late.author.payment(null, payee.id, 60, club.now()));
        club.run(2 * Millis.DAY);

        Hash term = club.get(4).appoint(ids(4, 1, 2, 3), false);
        IntStream.of(1, 2, 3, 6).forEach(index -> club.get(index).follow(term));
        gather(1, 2, 3, 4, 6);

        assertEquals(club.get(4).id, payee.history().members().steward());
        assertEquals(60, payee.firm().paidMicros(payment.id()));
    }

    @Test
    void aForcedAppointmentCancelsWhatItsSignerLackedAndAnotherAdmissionBringsThePaymentBack() {
        gather(0, 1, 2, 3, 6);
        Identity late = Clubs.funded(club, true);
        Statement payment = payee.submit(late.author.payment(null, payee.id, 60, club.now()));
        club.run(Millis.MINUTE);
        List<Judge.Decision> decisions = Judge.decisions(payee.history());

        payee.follow(club.get(4).appoint(ids(4), true));
        gather(4, 6);
        assertEquals(0, payee.ledger().paidMicros(payment.id()));
        Hash cancelled = payee.history().roll().cancelled().getFirst().id();
        payee.tell(club.get(1).id, PlainSums.statements(club.get(1)));
        assertEquals(Map.of(cancelled, Judge.Cause.FORCED), new Judge(payee.history()).overturned(decisions));

        club.get(4).admit(late.id);
        club.run(Millis.MINUTE);
        assertEquals(60, payee.firm().paidMicros(payment.id()));
    }

    @Test
    void anOwnerCanTellThatAnInviteIsFromBeforeTheAppointmentThatItFollows() {
        Hash handover = steward.propose(ids(1, 0, 2, 3), false);
        club.run(Millis.MINUTE);
        gather(0, 2, 3);
        Hash appointment = appoint(club.get(2), ids(2, 0, 3, 4), false);
        Office office = steward.office();

        assertTrue(office.goesBack(steward.choice(null)) && office.goesBack(steward.choice(handover)));
        assertFalse(office.goesBack(steward.choice(appointment)));
        assertFalse(payee.office().goesBack(payee.choice(appointment)));
        assertFalse(office.goesBack(Choice.of(new Appointment(payee.id, "another network"))));
    }

    @Test
    void anOpeningThatOmitsWhatTheSignOffsNameIsAProofAgainstItsSteward() {
        Identity successor = Clubs.funded(club, true);
        Hash admission = steward.history().roll().acts().iterator().next().id();
        Hash term = steward.propose(List.of(successor.id), false);
        club.run(Millis.MINUTE);

        steward.submit(successor.author.opening(term, List.of(), Fact.Needs.NONE));

        assertEquals(
                Map.of(admission, Judge.Cause.STEWARD),
                new Judge(steward.history())
                        .overturned(List.of(new Judge.Decision(
                                admission, Clubs.list(steward).id()))));
    }

    @Test
    void laterWitnessesThatDecideAgainstAnEarlierQuorumAreTheCause() {
        Identity cheat = Clubs.funded(club, true);
        List<Identity> liars = Stream.generate(club::identity).limit(3).toList();
        steward.run(node -> node.abstain(Set.of(Role.STEWARD), club.now()));
        Hash payment = payee.submit(cheat.author.payment(null, payee.id, 90, club.now()))
                .id();
        club.run(Club.HOUR);
        List<Judge.Decision> decisions = Judge.decisions(payee.history());
        gather(1, 2, 3, 6);
        List<PeerId> next = Stream.concat(Stream.of(steward.id), liars.stream().map(liar -> liar.id))
                .toList();
        Hash term = payee.submit(steward.identity.author.term(
                        steward.term().id(), next, false, null, List.of(), Fact.Needs.NONE))
                .id();
        club.run(Millis.MINUTE);

        Hash rival = payee.submit(cheat.author.payment(null, cheat.id, 90, club.now()))
                .id();
        liars.forEach(liar -> payee.submit(liar.author.testimony(term, List.of(rival))));

        assertEquals(Map.of(payment, Judge.Cause.WITNESSES), new Judge(payee.history()).overturned(decisions));
    }

    @Test
    void aSignOffNamesTheLastOpeningAlsoWhileThePresentStewardHasNone() {
        club.get(1).run(node -> node.abstain(Set.of(Role.STEWARD), club.now()));
        steward.propose(ids(1, 0, 2, 3), false);
        club.run(Millis.MINUTE);
        club.isolate(club.get(4));
        club.get(1).run(node -> node.abstain(Set.of(), club.now()));
        club.run(Millis.MINUTE);
        Hash opening =
                steward.history().offices().openings(steward.term()).getFirst().id();
        club.get(4).run(node -> node.abstain(Set.of(Role.STEWARD), club.now()));
        steward.follow(club.get(4).appoint(ids(4, 0), true));
        club.meet(steward, club.get(4));

        assertEquals(club.get(4).id, steward.term().steward());
        Known known = new Known(steward.identity.author, steward.history());
        assertTrue(known.needs(batch -> fail()).offices().contains(opening));
    }

    @Test
    void aNewcomerAfterAnAppointmentAndAHandoverCatchesUpFromNeighboursThatItDoesNotListYet() {
        Member neighbour = club.join(club.identity(), steward.id);
        gather(1, 2, 3, 4);
        Member heir = club.get(4);
        appoint(heir, ids(4, 1, 2, 3), false);
        for (int i = 0; i < 2 * Intake.UNLISTED_DAILY_MAX; i++) {
            heir.admit(club.identity().id);
            heir.submit(heir.identity.author.payment(null, payee.id, i, club.now()));
        }
        club.run(Club.HOUR);
        heir.propose(ids(1, 4, 2, 3), false);
        club.run(Club.HOUR);
        club.get(1).admit(neighbour.id);
        Choice invite = requireNonNull(
                        club.get(2).node().memberships().present().choice())
                .at(0);
        neighbour.run(node -> node.office().follow(invite, club.now()));
        club.meet(neighbour, club.get(1));

        Member newcomer = club.join(club.identity(), steward.id);
        newcomer.run(node -> node.office().follow(invite, club.now()));
        club.link(newcomer, neighbour);
        club.run(Millis.MINUTE);

        assertEquals(heir.term(), newcomer.term());
        assertEquals(heir.history().roll().listed(), newcomer.history().roll().listed());
        assertEquals(PlainSums.balances(heir.firm()), PlainSums.balances(newcomer.firm()));
    }

    @Test
    void aNewcomerThatHearsTheFoundersForkFirstStillComesUnderTheStewardOfItsInvite() {
        Statement list = Clubs.list(steward);
        Hash handover = steward.propose(ids(1, 0, 2, 3), false);
        club.run(Millis.MINUTE);
        Choice invite =
                requireNonNull(payee.node().memberships().present().choice()).at(0);
        Member newcomer = club.join(club.identity(), steward.id);
        newcomer.run(node -> node.office().follow(invite, club.now()));

        Author founder = steward.identity.author;
        Statement longer = founder.term(list.id(), ids(0), true, null, List.of(), Fact.Needs.NONE);
        newcomer.tell(
                steward.id,
                List.of(list, longer, founder.term(longer.id(), ids(5), true, null, List.of(), Fact.Needs.NONE)));
        club.meet(newcomer, payee);

        assertEquals(handover, newcomer.term().id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void floodsOfTermsFollowsAndSignOffsDelayNoPaymentAndTakeNoHeap(boolean isListed) {
        Identity flooder = Clubs.funded(club, isListed);
        Member target = club.get(1);
        Hash first = target.term().id();
        flood(flooder, target, 1);
        club.run(Club.HOUR);
        List<Integer> rows = rows();

        flood(flooder, target, 100);
        club.run(10 * Millis.SECOND);
        assertEquals(rows, rows());
        assertEquals(isListed ? 101 : 0, Clubs.count(payee, Kind.MEMBER_LIST) - 1);
        Hash payment = club.get(5).pay(payee, 1);
        club.run(2 * Millis.SECOND);

        assertTrue(payee.firm().counts(payment));
        for (Member member : club.members) {
            assertEquals(first, member.term().id());
            assertEquals(List.of(), member.history().offices().signOffsIn(member.term()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStewardThatForksItsChainsOpeningsAndKeysIsStillReplaced(boolean isForced) {
        Member thief = club.get(1);
        Hash term = steward.propose(ids(1, 0, 2, 3), false);
        club.run(Millis.MINUTE);
        PeerId admitted = club.identity().id;
        thief.admit(club.identity().id);
        thief.admit(admitted);
        club.run(Millis.MINUTE);
        gather(0, 2, 3, 4);

        Author author = thief.identity.author;
        List<Statement> forks = new ArrayList<>();
        Hash trunk = null;
        for (int i = 0; i < 50; i++) {
            forks.add(author.removal(trunk, club.identity().id, false, i, List.of()));
            trunk = forks.getLast().id();
        }
        for (int i = 0; i < 1_200; i++) {
            forks.add(author.keyChange(trunk, List.of(), i, List.of()));
        }
        for (int i = 0; i < 40; i++) {
            int row = i;
            List<Hash> invented = IntStream.range(0, 40)
                    .mapToObj(column -> Hash.ofWords(row, column, 9, 9))
                    .toList();
            forks.add(author.opening(term, invented, Fact.Needs.NONE));
        }
        Stream.of(0, 2, 3, 4).forEach(index -> club.get(index).tell(thief.id, forks));
        Member heir = club.get(4);
        appoint(heir, ids(4, 0, 2, 3), isForced);
        Hash payment = heir.pay(steward, 1);
        club.run(Club.HOUR);

        assertEquals(heir.id, steward.history().members().steward());
        assertEquals(1, steward.history().roll().newestKeyIds().size());
        assertEquals(Club.GRANT, steward.firm().balanceMicros(admitted));
        assertEquals(Club.GRANT, steward.firm().balanceMicros(payee.id));
        assertTrue(steward.firm().counts(payment));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anHeirThatGetsAThiefsForksFirstCancelsNothingThatWasFirm(boolean areSeals) {
        Member heir = club.get(4);
        gather(0, 1, 2, 3, 6);
        List<Hash> payments = Stream.generate(() -> Clubs.funded(club, true))
                .limit(40)
                .map(late -> payee.submit(late.author.payment(null, payee.id, 60, club.now()))
                        .id())
                .toList();
        club.run(2 * Millis.DAY);
        List<Judge.Decision> decisions = Judge.decisions(payee.history());
        gather();

        Author thief = steward.identity.author;
        List<Statement> forks = IntStream.range(0, Reader.IDS_MAX + 100)
                .mapToObj(i -> areSeals
                        ? thief.firstAdmission(null, payee.id, i)
                        : thief.removal(null, club.get(5).id, false, i, List.of()))
                .toList();
        Stream.of(1, 2, 3, 4).forEach(index -> club.get(index).tell(steward.id, forks));
        Hash term = heir.appoint(ids(4, 1, 2, 3), false);
        Stream.of(1, 2, 3, 6).forEach(index -> club.get(index).follow(term));
        gather(1, 2, 3, 4, 6);

        assertEquals(heir.id, payee.history().members().steward());
        assertEquals(List.of(), payee.history().roll().cancelled());
        payments.forEach(payment -> assertEquals(60, payee.firm().paidMicros(payment)));
        assertEquals(Map.of(), new Judge(payee.history()).overturned(decisions));
        assertTrue(forks.stream()
                .allMatch(fork -> payee.history()
                        .counts((Fact.StewardAct) requireNonNull(payee.history().fact(fork.id())))));
    }

    @Test
    void theJudgeReadsTheBatchesOfSignOffsAndOpenings() {
        Identity successor = Clubs.funded(club, true);
        List<Statement> forks = IntStream.range(0, 500)
                .mapToObj(i -> steward.identity.author.removal(null, payee.id, false, i, List.of()))
                .toList();
        club.get(1).tell(steward.id, forks);
        club.run(Millis.MINUTE);
        List<Judge.Decision> decisions = Judge.decisions(steward.history());
        Hash term = steward.propose(List.of(successor.id), false);
        club.run(Millis.MINUTE);

        Hash omitted = forks.getLast().id();
        List<Hash> kept = new ArrayList<>(steward.history().countedHeads());
        kept.remove(omitted);
        Hash batch =
                steward.submit(successor.author.batch(kept, Fact.Needs.NONE)).id();
        steward.submit(successor.author.opening(term, List.of(), new Fact.Needs(List.of(batch), List.of())));

        assertEquals(Map.of(omitted, Judge.Cause.STEWARD), new Judge(steward.history()).overturned(decisions));
    }

    @Test
    void aSuccessorIsExpelledOnlyAfterAForcedTerm() {
        PeerId successor = club.get(1).id;
        gather(0, 1);
        steward.propose(ids(1, 0, 2, 3), false);
        club.run(Club.HOUR);

        IllegalStateException refusal =
                assertThrows(IllegalStateException.class, () -> steward.remove(successor, true));
        steward.propose(ids(0, 2, 3, 4), true);
        steward.remove(successor, true);
        // Witnesses that the successor reaches first would still sign off for it.
        gather(0, 2, 3);
        gather(0, 1, 2, 3, 4, 5, 6);
        club.run(Club.HOUR);

        assertTrue(refusal.getMessage().contains("would still make it the steward"), refusal::getMessage);
        assertTrue(refusal.getMessage().contains("undone if the missing sign-offs"), refusal::getMessage);
        assertEquals(steward.id, payee.history().roll().steward());
        assertFalse(payee.lists(successor));
    }

    /** As the refusal says. No statement shows whether a steward has forced its term before its handover began, or to undo that. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAnAppointmentKeepsOutASuccessorWhoseSignOffsArriveLate(boolean appoints) {
        PeerId successor = club.get(1).id;
        Member heir = appoints ? club.get(4) : steward;
        gather(0, 1);
        steward.propose(ids(1, 0, 2, 3), false);
        gather(0, 1);
        gather(0, 4, 5, 6);
        if (appoints) {
            appoint(heir, ids(4, 5, 6), true);
        } else {
            steward.propose(ids(0, 4, 5, 6), true);
        }
        heir.remove(successor, true);
        club.run(Club.HOUR);
        assertFalse(payee.lists(successor));
        assertEquals(
                appoints ? List.of() : List.of(successor),
                heir.history().offices().passedOver());

        gather(1, 2, 3);
        gather(0, 1, 2, 3, 4, 5, 6);

        assertEquals(appoints ? heir.id : successor, payee.history().roll().steward());
        assertEquals(!appoints, payee.lists(successor));
    }

    @Test
    void aNoticeCarriesTheBatchesOfAnAppointment() {
        List<Statement> forks = IntStream.range(0, 1_300)
                .mapToObj(i -> steward.identity.author.removal(null, club.get(5).id, false, i, List.of()))
                .toList();
        gather();
        Stream.of(1, 2, 3, 4, 6).forEach(index -> club.get(index).tell(steward.id, forks));
        gather(1, 2, 3, 4);
        Member heir = club.get(4);
        payee.follow(appoint(heir, ids(4, 1, 2, 3), false));
        PeerId late = club.identity().id;
        heir.admit(late);

        List<ByteString> notice =
                Memberships.statementsOf(heir.node().memberships().notice());
        payee.run(node -> node.links().receive(heir.id, notice, club.now()));

        assertTrue(payee.lists(late));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredWitnessIsBoundByItsSignOffAlsoWithoutWhatThatNames(boolean isTermWhole) {
        Member witness = club.get(1);
        gather();
        List<Hash> lost = List.of(Hash.ofWords(9, 9, 9, 9));
        Statement term = steward.identity.author.term(
                steward.term().id(),
                ids(0, 4, 5, 6),
                false,
                null,
                List.of(),
                new Fact.Needs(List.of(), isTermWhole ? List.of() : lost));
        Statement forgotten = witness.identity.author.signOff(term.id(), lost, true, Fact.Needs.NONE);
        witness.tell(steward.id, List.of(forgotten, term));

        Hash payment = witness.pay(payee, 1);
        witness.appoint(ids(1, 2, 3, 4), false);
        club.run(Club.HOUR);

        assertFalse(witness.slots()
                .hasTestified(witness.id, requireNonNull(witness.history().fact(payment))));
        assertEquals(1, Clubs.count(witness, Kind.SIGN_OFF));
    }

    @Test
    void theAdmissionOfAMemberWithTooManyRemovalsIsRefusedWithItsWayOut() {
        gather();
        for (int i = 0; i <= 1_000; i++) {
            steward.submit(steward.identity.author.removal(null, payee.id, false, i, List.of()));
        }

        String refusal = assertThrows(IllegalStateException.class, () -> steward.admit(payee.id))
                .getMessage();

        assertTrue(refusal.contains("was removed over 1000 times") && refusal.contains("new identity"), refusal);
    }

    @Test
    void aStewardThatHandsOverWhileItWaitsAfterARestoreSealsBeforeItSignsOff() {
        steward.propose(ids(0), false);
        club.run(2 * Millis.DAY);
        club.get(1).pay(payee, 1);
        club.run(Club.HOUR);
        Hash payment = club.get(2).pay(payee, 1);
        club.run(Club.HOUR);
        Fact paid = requireNonNull(payee.history().fact(payment));
        steward.restore(steward.backup());
        gather(0, 1);
        Hash term = steward.propose(ids(1), false);
        club.get(1).run(node -> node.abstain(Set.of(Role.STEWARD), club.now()));
        assertFalse(steward.slots().isSealed(paid));

        gather(0, 1, 2, 3, 4, 5, 6);

        assertEquals(term, payee.term().id());
        assertTrue(payee.slots().isSealed(paid));
    }

    @Test
    void aRestoredStewardStillWaitsIfItsSignOffMakesItTheSoleWitnessAgain() {
        Identity cheat = Clubs.funded(club, false);
        club.run(2 * Millis.DAY);
        Member.Backup backup = steward.backup();
        Member relay = club.get(5);
        gather();
        steward.propose(ids(0), false);
        // The term spreads without the steward's sign-off.
        List<Statement> offices = ofKind(steward, Kind.TERM);
        Stream.of(1, 2, 3, 5).forEach(index -> club.get(index).tell(club.identity().id, offices));
        gather(1, 2, 5);
        club.members.forEach(Member::dropOutsiders);
        payee.tell(club.identity().id, ofKind(relay, Kind.SIGN_OFF));
        gather(0, 6);
        Statement paid = payee.submit(cheat.author.payment(null, payee.id, 90, club.now()));
        club.run(Club.HOUR);
        assertEquals(90, payee.firm().paidMicros(paid.id()));

        gather();
        steward.restore(backup);
        gather(0, 5);
        assertEquals(ids(0), steward.term().witnesses());
        relay.submit(Stream.iterate(1, micros -> micros + 1)
                .map(micros -> cheat.author.payment(null, relay.id, micros, club.now()))
                .filter(rival -> rival.id().compareTo(paid.id()) < 0)
                .findFirst()
                .orElseThrow());
        club.run(2 * Millis.DAY);
        gather(0, 1, 2, 3, 4, 5, 6);

        assertEquals(90, payee.firm().paidMicros(paid.id()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredStewardWaitsForAnAbsentMemberOnlyInATermFromBeforeTheRestore(boolean isFromBefore) {
        gather(0, 1, 2);
        Member.Backup backup = steward.backup();
        if (isFromBefore) {
            steward.propose(ids(0), false);
            club.run(Millis.MINUTE);
        }
        steward.restore(backup);
        gather(0, 1, 2);
        if (!isFromBefore) {
            steward.propose(ids(0), false);
        }
        steward.restart();
        gather(0, 1, 2);

        Hash payment = club.get(1).pay(steward, 1);
        club.run(Club.HOUR);

        assertEquals(ids(0), steward.term().witnesses());
        assertEquals(!isFromBefore, steward.firm().counts(payment));
    }

    @Test
    void aRestoredStewardCannotSignAForgottenTermAgain() {
        gather();
        Member.Backup backup = steward.backup();
        Hash forgotten = steward.propose(ids(0), false);
        steward.restore(backup);
        gather(0, 5);

        assertNotEquals(forgotten, steward.propose(ids(0), false));
    }

    private static List<Statement> ofKind(Member member, Kind kind) {
        return PlainSums.statements(member).stream()
                .filter(statement -> statement.kind() == kind)
                .toList();
    }

    @Test
    void theStewardCannotAskForItsOwnAppointment() {
        assertThrows(IllegalStateException.class, () -> steward.appoint(ids(0, 1, 2, 3), false));
    }

    @Test
    void aStewardCannotPinAnAdmissionThatItShowsOnlyAfterItsTerm() {
        Author thief = club.get(1).identity.author;
        Hash term = steward.propose(ids(1, 0, 2, 3), false);
        club.run(Millis.MINUTE);
        PeerId accomplice = club.identity().id;
        Statement secret = thief.admission(null, accomplice, Club.GRANT, List.of());
        steward.submit(thief.opening(term, List.of(secret.id()), Fact.Needs.NONE));
        gather(0, 2, 3, 4);
        appoint(club.get(4), ids(4, 0, 2, 3), false);

        steward.submit(secret);
        club.run(Club.HOUR);

        assertFalse(steward.history().roll().isListed(accomplice));
        assertEquals(0, steward.ledger().balanceMicros(accomplice));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4})
    void aHandoverWhoseSignOffsNameWhatIsLostEndsWithAnybodysForcedAppointment(int applicant) {
        Statement handover = steward.identity.author.term(
                steward.term().id(), ids(1, 0, 2, 3), false, null, List.of(), Fact.Needs.NONE);
        List<Statement> all = new ArrayList<>(List.of(handover));
        for (int witness = 0; witness < 4; witness++) {
            all.add(club.get(witness)
                    .identity
                    .author
                    .signOff(handover.id(), List.of(Hash.ofWords(9, 9, 9, 9)), true, Fact.Needs.NONE));
        }
        gather();
        club.members.forEach(member -> member.tell(steward.id, all));
        gather(0, 1, 2, 3, 4, 5, 6);
        assertTrue(payee.office().lags());

        appoint(club.get(applicant), ids(applicant), true);
        Hash payment = club.get(5).pay(payee, 1);
        club.run(Club.HOUR);

        assertTrue(club.members.stream().noneMatch(member -> member.office().lags()));
        assertEquals(club.get(applicant).id, payee.history().roll().steward());
        assertTrue(payee.firm().counts(payment));
    }

    @Test
    void aKeyWhoseIdTheNextChangeCouldNotRepeatIsRefused() {
        Fact.NewKey key = new Fact.NewKey("k".repeat(65), List.of());
        Statement term =
                steward.identity.author.term(steward.term().id(), ids(0), true, key, List.of(), Fact.Needs.NONE);

        payee.tell(steward.id, List.of(term));

        assertEquals(1, Clubs.refused(payee, Refusal.INVALID));
    }

    @Test
    void aNewcomerWhoseTermNeverArrivesTakesABoundedFlood() {
        Identity free = club.identity();
        Choice invite = requireNonNull(payee.node().memberships().present().choice());
        Member newcomer = club.join(club.identity(), steward.id);
        newcomer.run(node ->
                node.office().follow(new Choice(invite.appointment(), free.author.before(null), 1), club.now()));

        for (int i = 0; i <= Intake.NEWCOMER_DAILY_MAX; i++) {
            newcomer.tell(free.id, List.of(free.author.removal(null, payee.id, false, i, List.of())));
            club.run(100);
        }
        newcomer.tell(free.id, List.of(free.firstList(List.of(), List.of(free.id))));

        assertEquals(Intake.NEWCOMER_DAILY_MAX, Clubs.count(newcomer, Kind.REMOVAL));
        assertEquals(2, Clubs.refused(newcomer, Refusal.UNLISTED));
    }

    private void flood(Identity flooder, Member target, int rounds) {
        for (int round = 0; round < rounds; round++) {
            Identity free = club.identity();
            Statement list = free.firstList(List.of(), List.of(free.id));
            List<Statement> flood = new ArrayList<>(List.of(list));
            for (Hash previous : List.of(target.term().id(), list.id())) {
                Statement term = free.author.term(
                        previous, List.of(free.id), round % 2 == 0, null, List.of(steward.id), Fact.Needs.NONE);
                List<Hash> unknown = List.of(free.author.before(null));
                flood.addAll(List.of(
                        term,
                        free.author.follow(term.id(), club.now()),
                        free.author.signOff(term.id(), List.of(), true, Fact.Needs.NONE),
                        flooder.author.signOff(term.id(), unknown, true, Fact.Needs.NONE),
                        free.author.opening(term.id(), unknown, new Fact.Needs(List.of(), unknown))));
            }
            target.tell(flooder.id, flood);
        }
    }

    private List<Integer> rows() {
        // A digest writes the index's pending keys out.
        club.members.forEach(member -> member.node().archive().digest());
        return club.members.stream().map(member -> member.store().summaryRows()).toList();
    }
}
