package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreTest {
    private static List<Long> signed(Member member) {
        return Stream.of(Kind.TESTIMONY, Kind.SEAL, Kind.SIGN_OFF, Kind.OPENING)
                .map(kind -> PlainSums.statements(member).stream()
                        .filter(statement -> statement.kind() == kind
                                && member.id.equals(statement.struct().get("signer")))
                        .count())
                .toList();
    }

    @Test
    void aStewardWithOtherWitnessesActsAgainAfterOneReconciliation() {
        Club club = Clubs.of(6, 4);
        Member steward = club.get(0);
        steward.restore(steward.backup());
        Hash payment = steward.pay(club.get(5), 1);
        club.run(2 * Millis.DAY);
        steward.restart();

        assertEquals(List.of(0L, 0L, 0L, 0L), signed(steward));
        assertThrows(IllegalStateException.class, () -> steward.admit(club.identity().id));
        assertThrows(IllegalStateException.class, () -> steward.propose(List.of(steward.id), false));

        club.link(steward, club.get(4));
        club.run(Millis.MINUTE);
        assertFalse(steward.office().isRestoring());
        assertEquals(List.of(1L, 1L, 0L, 0L), signed(steward));
        assertTrue(steward.firm().counts(payment));
        steward.remove(club.get(5).id, false);
    }

    @Test
    void aWitnessTestifiesOnlyOnceAPeerHasShownItWhatItHadForgotten() {
        Club club = Clubs.of(6, 4);
        Member witness = club.get(1);
        Member.Backup backup = witness.backup();
        witness.pay(club.get(5), 7);
        club.run(Club.HOUR);

        witness.restore(backup);
        Hash second = witness.pay(club.get(5), 8);
        club.run(Club.HOUR);
        assertEquals(0, Clubs.count(witness, Kind.TESTIMONY));

        // The repeat needs its testimony, although most peers have still not answered.
        club.isolate(club.get(2));
        club.link(witness, club.get(0));
        club.run(Club.HOUR);
        assertEquals(8, club.get(0).firm().paidMicros(second));
        assertEquals(Map.of(), club.get(0).slots().doubleTestimonies());
    }

    @Test
    void aSoleWitnessDecidesNothingUntilEveryMemberHasAnsweredAlsoOneThatItHasRemoved() {
        Club club = Clubs.of(4, 1);
        Member steward = club.get(0);
        Member away = club.get(3);
        steward.restore(steward.backup());
        club.isolate(away);
        club.linkAll(club.members.subList(0, 3));
        Hash payment = club.get(1).pay(club.get(2), 1);
        club.run(Millis.MINUTE);

        PeerId newcomer = club.identity().id;
        steward.admit(newcomer);
        steward.remove(away.id, false);
        Hash term = steward.propose(Club.ids(club.members.subList(0, 3)), false);
        steward.restart();
        club.linkAll(club.members.subList(0, 3));
        club.run(30 * Millis.DAY);
        assertTrue(club.get(1).lists(newcomer) && !club.get(1).lists(away.id));
        assertEquals(List.of(away.id), steward.office().unheardPeers());
        assertEquals(List.of(0L, 0L, 0L, 0L), signed(steward));

        club.meet(steward, away);
        assertEquals(term, club.get(2).term().id());
        assertTrue(club.get(2).firm().counts(payment));
        assertEquals(Club.GRANT, club.get(2).firm().balanceMicros(newcomer));
    }

    @Test
    void aSoleWitnessWaitsForAMemberWhoseAdmissionItHasForgotten() {
        Club club = Clubs.of(2, 1);
        Member steward = club.get(0);
        Member.Backup backup = steward.backup();
        Identity forgotten = Clubs.funded(club, true);

        steward.restore(backup);
        club.meet(steward, club.get(1));

        assertEquals(List.of(forgotten.id), steward.office().unheardPeers());
    }

    @Test
    void aSoleWitnessWaitsAlsoIfItsFirstPeerHasMissedTheHandoverToIt() {
        Club club = Clubs.of(4, 1);
        Member heir = club.get(1);
        Member.Backup backup = heir.backup();
        club.isolate(club.get(2));
        club.linkAll(List.of(club.get(0), heir, club.get(3)));
        club.get(0).propose(List.of(heir.id), false);
        club.run(Millis.MINUTE);

        heir.restore(backup);
        club.meet(heir, club.get(2));
        club.meet(heir, club.get(0));

        assertEquals(List.of(club.get(3).id), heir.office().unheardPeers());
    }

    @Test
    void aSoleWitnessWaitsAlsoIfTheFormerStewardHasNotSeenItsHandoverBegin() {
        Club club = Clubs.of(6, 4);
        Member former = club.get(0);
        Member heir = club.get(4);
        Member.Backup backup = heir.backup();
        club.members.forEach(club::isolate);
        Hash term = former.propose(List.of(heir.id), false);
        club.meet(former, club.get(1));
        club.linkAll(club.members.subList(1, 6));
        club.run(Millis.MINUTE);
        assertEquals(term, heir.term().id());

        heir.restore(backup);
        club.meet(heir, former);
        club.meet(heir, club.get(5));

        assertEquals(term, heir.term().id());
        assertTrue(heir.office().dutiesWait());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewcomerThatKnowsNothingEndsNoWaitOfASoleWitness(boolean isAdmitted) {
        Club club = Clubs.of(1, 1);
        Member steward = club.get(0);
        Member.Backup backup = steward.backup();
        Member forgotten = club.join(club.identity(), steward.id);
        Member newcomer = club.join(club.identity(), steward.id);
        steward.admit(forgotten.id);
        club.meet(steward, forgotten);

        steward.restore(backup);
        club.meet(steward, newcomer);
        if (isAdmitted) {
            steward.admit(newcomer.id);
            club.meet(steward, newcomer);
        }
        assertTrue(steward.office().dutiesWait());

        club.meet(steward, forgotten);
        assertFalse(steward.office().dutiesWait());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aForcedTermEndsTheWaitWhetherOrNotAnybodyIsListed(int members) {
        Club club = Clubs.of(members, 1);
        Member steward = club.get(0);
        steward.restore(steward.backup());
        Hash payment = steward.pay(steward, 1);
        club.run(30 * Millis.DAY);
        assertTrue(steward.office().dutiesWait());
        assertFalse(steward.firm().counts(payment));

        steward.propose(List.of(steward.id), true);

        assertTrue(steward.firm().counts(payment));
    }

    @Test
    void aStewardFromAnOldBackupActsInNoneOfTheTermsThatItReplays() {
        Club club = Clubs.of(5, 1);
        Member founder = club.get(0);
        Member.Backup backup = founder.backup();
        for (int steward : List.of(1, 0, 0, 2)) {
            club.get(4).pay(founder, 1);
            club.run(Club.HOUR);
            Member before = club.members.stream()
                    .filter(member -> member.office().isSteward())
                    .findFirst()
                    .orElseThrow();
            before.propose(
                    Stream.of(steward, 0, 1, 2, 3)
                            .distinct()
                            .map(index -> club.get(index).id)
                            .toList(),
                    false);
            club.run(Club.HOUR);
        }
        club.run(2 * Millis.DAY);
        Hash digest = club.get(4).node().archive().digest();

        founder.restore(backup);
        club.link(founder, club.get(4));
        club.run(Club.HOUR);

        assertEquals(5, founder.history().offices().path().size());
        assertEquals(digest, founder.node().archive().digest());
        assertEquals(0, Clubs.count(founder, Kind.TESTIMONY));
        assertFalse(founder.office().isRestoring());
    }
}
