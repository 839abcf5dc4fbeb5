package io.omerta.protocol.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.node.Memberships;
import io.omerta.protocol.v3.node.WitnessChoice;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys and notices on real nodes, which meet only when a test says so. Ann is the steward, and Ann, Bob, Cy and Dee are the witnesses. */
class ExpulsionTest {
    private static final SharedKey FIRST = Club.KEY;

    private final Club club = new Club(1, LedgerTerms.STANDARD);
    private final Member ann = club.found(6, 4);
    private final Member bob = club.get(1);
    private final Member cy = club.get(2);
    private final Member dee = club.get(3);
    private final Member laptop = club.get(4);
    private final Member eve = club.get(5);
    private final PeerId stranger = club.identity().id;

    @BeforeEach
    void spreadTheGrants() {
        gather(club.members);
    }

    private void gather(List<Member> some) {
        club.linkAll(some);
        club.run(Club.MINUTE);
        some.forEach(club::isolate);
    }

    private void gatherWitnesses() {
        gather(List.of(ann, bob, cy, dee));
    }

    private static Membership membership(Member member) {
        return member.node().memberships().present();
    }

    private KeyAccess access(Member member, List<SharedKey> received) {
        return access(member, FIRST, received);
    }

    private KeyAccess access(Member member, SharedKey configured, List<SharedKey> received) {
        NodeIdentity identity = new NodeIdentity(
                member.identity.signer,
                club.hasher,
                club.identities.verifier(),
                ByteString.of(member.id.toByteArray()));
        return new KeyAccess(identity, membership(member), List.of(configured), received);
    }

    private void notify(Member from, ByteString notice, Member to) {
        to.run(node -> node.links().receive(from.id, Memberships.statementsOf(notice), club.now()));
    }

    private void notify(Member from, Member to) {
        notify(from, from.node().memberships().notice(), to);
    }

    @Test
    void onlyListedMembersGetTheNewKeyOrConnectUnderTheFormerOne() {
        ann.remove(eve.id, true);
        club.meet(ann, bob);
        notify(ann, eve);
        KeyAccess steward = access(ann, List.of());

        assertNotEquals(FIRST, steward.key());
        assertTrue(access(bob, List.of(new SharedKey(ByteString.of(new byte[] {1}))))
                .lacksPresentKey());
        assertEquals(steward.key(), access(bob, steward.keysFor(bob.id)).key());
        assertTrue(steward.admits(laptop.id, FIRST.id()));
        for (PeerId unlisted : List.of(eve.id, stranger)) {
            assertEquals(List.of(), steward.keysFor(unlisted));
            assertFalse(steward.admits(unlisted, FIRST.id()));
            assertFalse(steward.admits(unlisted, "a key from before the appointment"));
            assertFalse(access(bob, List.of()).admits(unlisted, FIRST.id()));
            assertTrue(steward.admits(unlisted, steward.key().id()));
        }
        assertTrue(access(eve, List.of()).isOut());
        assertFalse(access(eve, List.of()).admits(laptop.id, FIRST.id()));
    }

    @Test
    void aKeyThatIsNewerThanTheStatementsIsGivenToNobody() {
        ann.remove(eve.id, true);
        SharedKey invited = access(ann, List.of()).key();
        KeyAccess stale = access(laptop, invited, List.of(FIRST));

        assertEquals(invited, stale.key());
        assertEquals(List.of(FIRST), stale.keysFor(eve.id));
        assertFalse(stale.admits(stranger, FIRST.id()));
    }

    @Test
    void twoExpulsionsThatCrossBothHoldAndTheStewardChangesTheKeyAgain() {
        Member.Backup backup = ann.backup();
        ann.remove(eve.id, true);
        SharedKey withoutEve = access(ann, List.of()).key();
        club.meet(ann, bob);
        ann.restore(backup);
        club.meet(ann, cy);
        ann.remove(laptop.id, true);
        SharedKey withoutLaptop = access(ann, List.of()).key();
        club.meet(ann, cy);

        club.meet(bob, cy);
        KeyAccess unsettled = access(cy, List.of(withoutEve, withoutLaptop));
        assertTrue(unsettled.lacksPresentKey());
        for (SharedKey key : List.of(FIRST, withoutEve, withoutLaptop)) {
            assertEquals(
                    List.of(dee),
                    Stream.of(dee, laptop, eve)
                            .filter(peer -> unsettled.admits(peer.id, key.id()))
                            .toList());
        }

        gatherWitnesses();
        KeyAccess settled = access(bob, access(ann, List.of()).keysFor(bob.id));
        assertEquals(4, settled.named().size());
        assertTrue(settled.admits(stranger, settled.key().id()));
        assertFalse(settled.admits(laptop.id, withoutEve.id()) || settled.admits(eve.id, withoutLaptop.id()));
        assertEquals(Set.of(eve.id, laptop.id), Set.copyOf(membership(dee).expelled()));
    }

    @Test
    void aLaptopLearnsAllHandoversAndKeyChangesFromOneNoticeWithoutAnyPayment() {
        Member steward = ann;
        for (int change = 0; change < 10; change++) {
            dee.pay(cy, 1);
            gatherWitnesses();
            steward.remove(club.identity().id, true);
            Member next = steward.equals(ann) ? bob : ann;
            steward.propose(WitnessChoice.handedOver(steward.term().witnesses(), next.id), false);
            gatherWitnesses();
            steward = next;
        }
        PeerId newcomer = club.identity().id;
        ann.admit(newcomer);
        ann.remove(eve.id, true);
        club.meet(ann, bob);

        notify(bob, laptop);
        laptop.restart();

        assertEquals(membership(ann).listed(), membership(laptop).listed());
        assertEquals(membership(ann).keyIds(), membership(laptop).keyIds());
        assertEquals(12, membership(laptop).keyIds().size());
        assertNull(laptop.ledger().head(dee.id));
        assertTrue(laptop.office().lags());

        club.meet(bob, laptop);
        assertEquals(ann.term(), laptop.term());
    }

    @Test
    void aBarredMemberLearnsFromTheNoticeOfAPeerThatItDoesNotListYet() {
        Member newcomer = club.join(club.identity(), ann.id);
        for (int i = 0; i < 100; i++) {
            ann.admit(club.identity().id);
        }
        ann.admit(newcomer.id);
        ann.remove(eve.id, true);
        club.meet(ann, newcomer);

        notify(newcomer, eve);
        notify(newcomer, laptop);

        assertTrue(access(eve, List.of()).isOut());
        assertTrue(access(laptop, List.of()).admits(newcomer.id, FIRST.id()));
    }

    @Test
    void aFormerStewardCanNeitherExpelNorTakeItsOfficeBack() {
        Member.Backup backup = ann.backup();
        ann.propose(Club.ids(List.of(bob, ann, cy, dee)), false);
        gatherWitnesses();
        bob.remove(ann.id, true);
        Membership genuine = membership(bob);

        ann.restore(backup);
        club.meet(ann, laptop);
        ann.remove(bob.id, true);
        ann.propose(List.of(ann.id), true);
        ann.propose(List.of(eve.id), true);
        notify(ann, bob);
        club.meet(ann, bob);

        assertEquals(genuine.listed(), membership(bob).listed());
        assertEquals(genuine.keyIds(), membership(bob).keyIds());
        assertEquals(Optional.of(bob.id), membership(bob).steward());
        assertEquals(2, bob.history().roll().cancelled().size());
    }

    @Test
    void aRestoredStewardNeitherUndoesAForgottenExpulsionNorLosesItsKey() {
        Member.Backup backup = ann.backup();
        ann.remove(eve.id, true);
        SharedKey key = access(ann, List.of()).key();
        club.meet(ann, bob);

        ann.restore(backup);
        club.meet(ann, cy);
        ann.admit(stranger);
        ann.admit(eve.id);
        gatherWitnesses();

        for (Member member : List.of(ann, bob, cy)) {
            assertTrue(member.lists(stranger) && !member.lists(eve.id));
        }
        assertEquals(key, access(ann, List.of()).key());
    }

    @Test
    void anAppointmentKeepsItsKeyFromTheFormerStewardUntilThatIsAdmittedAgain() {
        SharedKey key = new SharedKey(ByteString.of(new byte[] {2}));
        Hash term = bob.call(
                node -> node.office().appoint(Club.ids(List.of(bob, cy, dee, laptop)), key.id(), false, club.now()));
        List.of(cy, dee).forEach(member -> member.follow(term));
        gather(List.of(bob, cy, dee));

        assertEquals(key, access(cy, key, List.of()).key());
        assertEquals(List.of(), access(cy, key, List.of(FIRST)).keysFor(ann.id));
        assertEquals(List.of(ann.id), membership(cy).expelled());

        bob.admit(ann.id);
        assertEquals(List.of(FIRST, key), access(bob, key, List.of(FIRST)).keysFor(ann.id));
    }

    @Test
    void aDamagedNoticeBringsOnlyWhatWasSignedAndAReplayedOneChangesNothing() {
        ann.remove(eve.id, true);
        ByteString notice = ann.node().memberships().notice();
        Member.Backup before = eve.backup();
        SplittableRandom random = new SplittableRandom(7);
        for (int i = 0; i < 1_000; i++) {
            byte[] damaged = Arrays.copyOf(
                    notice.toByteArray(), i % 10 == 0 ? 1 + random.nextInt(notice.length()) : notice.length());
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            eve.restore(before);
            notify(ann, ByteString.ofOwned(damaged), eve);
            PlainSums.statements(eve)
                    .forEach(held -> assertEquals(ann.node().archive().statement(held.id()), held));
        }

        ann.admit(eve.id);
        club.meet(ann, eve);
        notify(ann, notice, eve);
        assertTrue(eve.lists(eve.id));
    }

    @Test
    void theStewardStaysListed() {
        assertThrows(IllegalArgumentException.class, () -> ann.remove(ann.id, true));
        assertThrows(IllegalArgumentException.class, () -> ann.remove(ann.id, false));
    }

    @Test
    void anotherStewardKnowsWhoIsToGetNoGrant() {
        PeerId neverListed = club.identity().id;
        ann.run(node -> node.office().admit(List.of(stranger), null, club.now()));
        ann.run(node -> node.office().remove(List.of(eve.id, neverListed), true, club.now()));
        ann.propose(Club.ids(List.of(bob, ann, cy, dee)), false);
        gatherWitnesses();
        List.of(eve.id, neverListed).forEach(bob::admit);

        assertEquals(List.of(), membership(bob).expelled());
        assertEquals(
                Set.of(bob.id, cy.id, dee.id, laptop.id, neverListed),
                membership(bob).listed().stream()
                        .filter(membership(bob)::hasGrant)
                        .collect(Collectors.toSet()));
    }

    @Test
    void thousandsOfIdentitiesCannotPreventAnExpulsion() {
        List<PeerId> many = IntStream.range(0, 5_000)
                .mapToObj(i ->
                        PeerId.of(ByteBuffer.allocate(PeerId.BYTES).putInt(i).array()))
                .toList();
        ann.run(node -> node.office().admit(many, 0L, club.now()));
        ann.run(node -> node.office().remove(many, true, club.now()));
        ann.remove(eve.id, true);
        club.meet(ann, bob);

        assertEquals(5, membership(bob).listed().size());
        assertTrue(membership(bob).expelled().contains(eve.id));
    }
}
