package io.omerta.protocol.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.members.ListNetwork.Node;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpulsionTest {
    private static final SharedKey FIRST = new SharedKey(ByteString.of(new byte[SharedKey.BYTES]));

    private final ListNetwork network = new ListNetwork(4, 1);
    private final Node ann = network.nodes.get(0);
    private final Node bob = network.nodes.get(1);
    private final Node laptop = network.nodes.get(2);
    private final Node eve = network.nodes.get(3);
    private final PeerId stranger = network.peer(99);

    @BeforeEach
    void admitAll() {
        network.nodes.forEach(node -> node.obey(new MemberCommand.Follow(new Appointment(ann.id(), FIRST.id()))));
        ann.obey(new MemberCommand.Admit(List.of(bob.id(), laptop.id(), eve.id())));
        List.of(bob, laptop, eve).forEach(node -> meet(ann, node));
    }

    private void meet(Node one, Node other) {
        network.connect(one, other);
        network.tick(2);
        network.disconnect(one, other);
    }

    private static void expel(Node steward, Node member) {
        steward.obey(new MemberCommand.Expel(List.of(member.id())));
    }

    private static KeyAccess access(Node node, List<SharedKey> received) {
        return new KeyAccess(node.identity, node.state, List.of(FIRST), received);
    }

    @Test
    void onlyListedMembersGetTheNewKeyOrConnectUnderTheFormerOne() {
        expel(ann, eve);
        meet(ann, bob);
        eve.obey(new MemberCommand.Notice(ByteString.of(ann.state.notice())));
        KeyAccess steward = access(ann, List.of());

        assertNotEquals(FIRST, steward.key());
        assertTrue(access(bob, List.of(new SharedKey(ByteString.of(new byte[] {1}))))
                .lacksPresentKey());
        assertEquals(steward.key(), access(bob, steward.keysFor(bob.id())).key());
        assertTrue(steward.admits(laptop.id(), FIRST.id()));
        for (PeerId unlisted : List.of(eve.id(), stranger)) {
            assertEquals(List.of(), steward.keysFor(unlisted));
            assertFalse(steward.admits(unlisted, FIRST.id()));
            assertFalse(steward.admits(unlisted, "a key from before the appointment"));
            assertFalse(access(bob, List.of()).admits(unlisted, FIRST.id()));
            assertTrue(steward.admits(unlisted, steward.key().id()));
        }
        assertTrue(access(eve, List.of()).isOut());
        assertFalse(access(eve, List.of()).admits(laptop.id(), FIRST.id()));
    }

    @Test
    void aKeyThatIsNewerThanTheListIsGivenToNobody() {
        expel(ann, eve);
        SharedKey invited = access(ann, List.of()).key();
        KeyAccess stale = new KeyAccess(laptop.identity, laptop.state, List.of(invited), List.of(FIRST));

        assertEquals(invited, stale.key());
        assertEquals(List.of(FIRST), stale.keysFor(eve.id()));
        assertFalse(stale.admits(stranger, FIRST.id()));
    }

    @Test
    void aLaptopFollowsAllHandoversAndKeyChangesThatAListHolds() {
        for (int change = 0; change < Membership.CHANGES_MAX; change++) {
            Node steward = ann.state.steward().orElseThrow().equals(ann.id()) ? ann : bob;
            steward.obey(
                    change % 10 == 0
                            ? new MemberCommand.Expel(List.of())
                            : new MemberCommand.HandOver((steward == ann ? bob : ann).id()));
            meet(ann, bob);
        }
        expel(ann, eve);
        meet(bob, laptop);
        laptop.restart(laptop.journal.size());

        assertEquals(ann.state.list, laptop.state.list);
        assertEquals(11, Set.copyOf(laptop.state.keyIds()).size());
        assertEquals(1, ann.refusals.size());
        assertTrue(ann.refusals.get(0).contains("omerta node rekey"));
    }

    @Test
    void aFormerStewardCanNeitherSignNorFreezeTheList() {
        int entries = ann.journal.size();
        Chain chain = ann.chain;
        ann.obey(new MemberCommand.HandOver(bob.id()));
        meet(ann, bob);
        expel(bob, ann);
        MemberList genuine = bob.state.list;
        for (int lists = 1; lists <= 4; lists++) {
            ann.restart(entries);
            ann.chain = chain;
            IntStream.range(0, lists).forEach(list -> expel(ann, bob));
            bob.obey(new MemberCommand.Notice(ByteString.of(ann.state.notice())));
            meet(ann, bob);

            assertEquals(genuine, bob.state.list);
            assertFalse(bob.state.hasConflict());
            assertTrue(ann.state.hasConflict());
        }
    }

    @Test
    void aRestoredStewardDoesNotUndoAnExpulsionThatItHasForgotten() {
        int entries = ann.journal.size();
        expel(ann, eve);
        meet(ann, bob);
        ann.restart(entries);
        ann.admit(99);
        meet(ann, bob);

        assertFalse(bob.state.isListed(eve.id()));
        assertTrue(ann.state.hasConflict() && bob.state.hasConflict());
    }

    @Test
    void aLaptopThatAFormerStewardHasDeceivedNoticesTheTrueHandover() {
        int entries = ann.journal.size();
        ann.obey(new MemberCommand.HandOver(bob.id()));
        meet(ann, bob);
        ann.restart(entries);
        ann.obey(new MemberCommand.HandOver(eve.id()));
        meet(ann, laptop);
        network.connect(laptop, bob);
        network.tick(2);

        assertEquals(List.of(bob.id()), laptop.members.forked());
    }

    @Test
    void noticesShowAFalseListToBothSidesWhicheverIsNewer() {
        int entries = ann.journal.size();
        byte[] earlier = ann.state.notice();
        ann.obey(new MemberCommand.HandOver(bob.id()));
        meet(ann, bob);
        expel(bob, eve);
        assertFalse(bob.state.isContradictedBy(earlier, bob.identity));
        assertFalse(laptop.state.isContradictedBy(bob.state.notice(), laptop.identity));
        ann.restart(entries);
        expel(ann, bob);
        for (int further = 0; further < 3; further++) {
            meet(ann, laptop);
            assertTrue(laptop.state.isContradictedBy(bob.state.notice(), laptop.identity));
            assertTrue(bob.state.isContradictedBy(laptop.state.notice(), bob.identity));
            ann.admit(90 + further);
        }
        byte[] forged = laptop.state.notice();
        forged[forged.length / 2] ^= 1;
        assertFalse(bob.state.isContradictedBy(forged, bob.identity));
    }

    @Test
    void withholdingAListFromARestoredStewardOnlyDelaysAnExpulsion() {
        int entries = ann.journal.size();
        ann.admit(99);
        byte[] offer = ListMessage.CODEC.encode(ListMessage.of(ListMessage.OFFER, 0, ann.state));
        ann.restart(entries);
        ann.members.join(eve.id(), ann);
        ann.receive(eve.id(), offer);
        expel(ann, eve);
        assertTrue(ann.state.isListed(eve.id()));
        network.tick(3);
        expel(ann, eve);

        assertFalse(ann.state.isListed(eve.id()));
    }

    @Test
    void aRestoredStewardDerivesTheKeyOfItsListAgain() {
        int entries = ann.journal.size();
        expel(ann, eve);
        SharedKey key = access(ann, List.of()).key();
        meet(ann, bob);
        ann.restart(entries);
        meet(ann, bob);

        assertEquals(key, access(ann, List.of()).key());
    }

    @Test
    void aHandoverThatTheStewardHasNotSignedIsRefused() {
        Appointment origin = ann.state.appointment;
        Appointment usurped = new Appointment(eve.id(), FIRST.id());
        for (Node signer : List.of(eve, ann)) {
            ListHeader handover = ListHeader.sign(origin, 2, usurped, Hash.ofWords(1, 0, 0, 0), signer.identity);
            ByteString details = new ListDetails(0, List.of(), List.of(), List.of(handover), FIRST.secret()).encode();
            Hash content = MemberList.contentHash(List.of(eve.id()), details, eve.identity.hasher());
            MemberList list = new MemberList(
                    ListHeader.sign(origin, 3, usurped, content, eve.identity), List.of(eve.id()), details);

            assertEquals(signer == ann, bob.state.after(list, bob.identity).isPresent());
        }
    }

    @Test
    void aDamagedOrReplayedNoticeChangesNothing() {
        expel(ann, eve);
        byte[] notice = ann.state.notice();
        SplittableRandom random = new SplittableRandom(7);
        for (int i = 0; i < 1_000; i++) {
            byte[] damaged = notice.clone();
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            assertEquals(Optional.empty(), eve.state.afterNotice(damaged, eve.identity));
        }
        ann.admit(3);
        meet(ann, eve);

        assertEquals(Optional.empty(), eve.state.afterNotice(notice, eve.identity));
    }

    @Test
    void theStewardStaysListed() {
        expel(ann, ann);
        ann.obey(new MemberCommand.Remove(List.of(ann.id())));
        ann.obey(new MemberCommand.HandOver(stranger));

        assertEquals(Collections.nCopies(3, "the steward has to be on the list"), ann.refusals);
    }

    @Test
    void readmissionByAnotherStewardGivesNoGrant() {
        ann.obey(new MemberCommand.SetGrant(160));
        ann.obey(new MemberCommand.Admit(List.of(stranger), false));
        ann.obey(new MemberCommand.Expel(List.of(eve.id(), network.peer(98))));
        ann.obey(new MemberCommand.HandOver(bob.id()));
        meet(ann, bob);
        List.of(3, 98, 99).forEach(bob::admit);

        assertEquals(160, bob.state.grantMicros());
        assertEquals(List.of(), bob.state.expelled());
        assertEquals(
                Set.of(bob.id(), laptop.id(), network.peer(98)),
                bob.state.listed().stream().filter(bob.state::hasGrant).collect(Collectors.toSet()));
    }

    @Test
    void thousandsOfIdentitiesCannotPreventAnExpulsion() {
        List<PeerId> many = IntStream.range(0, 5_000)
                .mapToObj(i ->
                        PeerId.of(ByteBuffer.allocate(PeerId.BYTES).putInt(i).array()))
                .toList();
        ann.obey(new MemberCommand.Admit(many));
        ann.obey(new MemberCommand.Expel(many));
        expel(ann, eve);
        meet(ann, bob);

        assertEquals(3, bob.state.listed().size());
        assertTrue(bob.state.expelled().contains(eve.id()));
    }
}
