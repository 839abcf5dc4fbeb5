package io.omerta.protocol.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.members.ListNetwork.Node;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberNodeTest {
    private static final ByteString NOTHING = ByteString.of(new byte[0]);

    private final ListNetwork network = new ListNetwork(3, 1);
    private final Node steward = network.nodes.get(0);
    private final Node ann = network.nodes.get(1);
    private final Node bob = network.nodes.get(2);
    private final PeerId stranger = network.peer(99);

    private static MemberList list(
            Node signer,
            Appointment origin,
            long number,
            Appointment next,
            List<PeerId> members,
            ByteString extensions) {
        Hash content = MemberList.contentHash(members, extensions, signer.identity.hasher());
        return new MemberList(ListHeader.sign(origin, number, next, content, signer.identity), members, extensions);
    }

    private MemberList list(Node signer, long number, PeerId member) {
        return list(signer, network.appointment, number, network.appointment, List.of(member), NOTHING);
    }

    private byte[] message(long step, ListHeader shown, MemberList list) {
        return ListMessage.CODEC.encode(
                new ListMessage(step, 0, network.appointment, shown.number(), List.of(shown), list));
    }

    /** The stranger offers Ann a header, and then sends a list. */
    private void give(ListHeader shown, MemberList list) {
        ann.members.join(stranger, ann);
        ann.receive(stranger, message(ListMessage.OFFER, shown, null));
        ann.receive(stranger, message(ListMessage.LIST, shown, list));
    }

    private void give(MemberList list) {
        give(list.header(), list);
    }

    private void meet(Node one, Node other) {
        network.connect(one, other);
        network.deliver();
        network.disconnect(one, other);
    }

    @Test
    void aListReachesAMemberThatNeverMeetsTheSteward() {
        assertEquals(List.of(steward.id()), bob.state.listed());
        steward.admit(1);
        meet(steward, ann);
        ann.restart(ann.journal.size());
        meet(ann, bob);
        assertEquals(Set.of(steward.id(), ann.id()), Set.copyOf(bob.state.listed()));
    }

    @Test
    void allAgreeDespiteLossReorderingAndRestartsAndThenSendNothing() {
        for (int seed = 0; seed < 30; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ListNetwork ring = new ListNetwork(6, seed);
            ring.loss = 0.3;
            TreeSet<PeerId> expected = new TreeSet<>(List.of(ring.peer(0)));
            for (int step = 0; step < 24; step++) {
                int at = step < 6 ? step : random.nextInt(6);
                Node node = ring.nodes.get(at);
                node.restart(at == 0 ? node.journal.size() : 1 + random.nextInt(node.journal.size()));
                ring.connect(node, ring.nodes.get((at + 1) % 6));
                ring.connect(node, ring.nodes.get((at + 5) % 6));
                PeerId peer = ring.peer(1 + random.nextInt(9));
                boolean admits = !expected.remove(peer) && expected.add(peer);
                ring.nodes
                        .get(0)
                        .obey(
                                admits
                                        ? new MemberCommand.Admit(List.of(peer))
                                        : new MemberCommand.Remove(List.of(peer)));
                ring.tick(random.nextInt(2));
            }
            ring.tick(40);
            int sent = ring.sent;
            ring.tick(3);
            assertEquals(sent, ring.sent, "seed " + seed);
            for (Node node : ring.nodes) {
                assertEquals(List.copyOf(expected), node.state.listed(), "seed " + seed);
                assertFalse(node.state.hasConflict());
            }
        }
    }

    @Test
    void onlyTheStewardSignsAndOnlyForAChange() {
        ann.admit(2);
        steward.admit(2);
        steward.admit(2);
        steward.obey(new MemberCommand.Follow(network.appointment));
        assertEquals(List.of("only the steward signs lists"), ann.refusals);
        assertEquals(1, steward.state.number());
        assertEquals(1, steward.chain.height());
    }

    @Test
    void aForgedListIsNeitherTakenNorAConflict() {
        give(list(steward, 1, bob.id()));
        ListHeader genuine = list(steward, 2, bob.id()).header();
        give(list(bob, 1, stranger));
        give(list(bob, 2, stranger));
        give(genuine, list(bob, 2, stranger));
        give(genuine, new MemberList(genuine, List.of(stranger), NOTHING));
        assertEquals(List.of(bob.id()), ann.state.listed());
        assertFalse(ann.state.hasConflict());
        assertEquals(2, Collections.frequency(ann.refusals, "a list that the steward has not signed"));
    }

    @Test
    void neitherAnOlderListNorOneOfAnotherAppointmentIsReplayed() {
        Appointment earlier = new Appointment(steward.id(), "earlier");
        ListHeader bait = list(steward, 3, bob.id()).header();
        give(list(steward, 2, bob.id()));
        give(bait, list(steward, 1, stranger));
        give(bait, list(steward, earlier, 9, earlier, List.of(stranger), NOTHING));
        assertEquals(List.of(bob.id()), ann.state.listed());
    }

    @Test
    void nobodyComesUnderAListWithoutFollowingItsSteward() {
        ann.obey(new MemberCommand.Follow(null));
        steward.admit(1);
        network.connect(steward, ann);
        network.tick(2);
        assertEquals(List.of(), ann.state.listed());
        assertEquals(Optional.of(network.appointment), ann.members.appointmentOf(steward.id()));

        ann.obey(new MemberCommand.Follow(network.appointment));
        network.deliver();
        assertTrue(ann.state.isListed(ann.id()));
    }

    @Test
    void twoListsWithOneNumberStopChangesUntilTheNextAppointment() {
        steward.admit(1);
        meet(steward, ann);
        give(list(steward, 1, stranger));
        ann.restart(ann.journal.size());
        give(list(steward, 2, stranger));
        meet(ann, bob);
        meet(bob, steward);
        steward.admit(2);
        for (Node node : network.nodes) {
            assertTrue(node.state.hasConflict());
            assertEquals(Set.of(steward.id(), ann.id()), Set.copyOf(node.state.listed()));
            node.obey(new MemberCommand.Follow(new Appointment(ann.id(), "second")));
        }
        ann.admit(2);
        meet(ann, bob);
        assertFalse(bob.state.hasConflict());
        assertEquals(Set.of(ann.id(), bob.id()), Set.copyOf(bob.state.listed()));
    }

    @Test
    void aRestoredStewardContinuesTheListOfItsNeighbours() {
        Chain backup = steward.chain;
        steward.admit(1);
        meet(steward, ann);
        steward.restart(1);
        steward.chain = backup;
        meet(steward, ann);
        steward.admit(2);
        meet(steward, ann);
        assertEquals(3, ann.state.listed().size());
    }

    @Test
    void aRestoredStewardSkipsANumberThatOnlyItsChainKnows() {
        steward.admit(1);
        meet(steward, ann);
        steward.restart(1);
        steward.admit(2);
        meet(steward, ann);
        assertFalse(ann.state.hasConflict());
        assertEquals(2, ann.state.number());
    }

    @Test
    void neighboursThatWithholdAListOnlyDelayItEvenIfTheyKeepReconnecting() {
        steward.admit(1);
        byte[] offer = message(ListMessage.OFFER, steward.state.list.header(), null);
        for (int tick = 0; tick < 3; tick++) {
            for (int sybil = 100; sybil < 150; sybil++) {
                ann.members.leave(network.peer(sybil));
                ann.members.join(network.peer(sybil), ann);
                ann.receive(network.peer(sybil), offer);
            }
            if (tick == 0) {
                network.connect(steward, ann);
                network.deliver();
                assertEquals(0, ann.state.number());
            }
            network.tick(1);
        }
        assertEquals(1, ann.state.number());
    }

    @Test
    void floodsOfListsAndRequestsAreBounded() {
        network.connect(steward, ann);
        for (int member = 1; member <= 50; member++) {
            steward.admit(member);
            network.deliver();
        }
        assertEquals(1 + MemberNode.LISTS_PER_TICK, ann.journal.size());
        network.tick(1);
        assertEquals(50, ann.state.number());

        ann.members.join(stranger, ann);
        int sent = network.sent;
        for (int i = 0; i < 50; i++) {
            ann.receive(stranger, message(ListMessage.REQUEST, ann.state.list.header(), null));
        }
        assertEquals(MemberNode.LISTS_PER_TICK, network.sent - sent);
    }

    @Test
    void theLongestListIsStoredAndForwardedAndALongerOneIsNeitherSignedNorRead() {
        List<PeerId> many = IntStream.rangeClosed(0, Membership.MEMBERS_MAX)
                .mapToObj(i ->
                        PeerId.of(ByteBuffer.allocate(PeerId.BYTES).putInt(i).array()))
                .sorted()
                .toList();
        MemberList longest = list(
                steward,
                network.appointment,
                1,
                network.appointment,
                many.subList(1, many.size()),
                ByteString.of(new byte[MemberList.EXTENSION_BYTES_MAX]));
        give(longest);
        ann.restart(ann.journal.size());
        meet(ann, steward);
        steward.admit(1);
        assertEquals(longest, steward.state.list);
        assertEquals(List.of("a list has at most 8192 members"), steward.refusals);

        for (List<PeerId> bad : List.of(many, List.of(stranger, stranger), List.of(many.get(1), many.get(0)))) {
            Struct list = Struct.of(
                    MemberList.CODEC.type().shape(),
                    ListHeader.CODEC.toStruct(longest.header()),
                    ValueList.of(bad),
                    NOTHING);
            assertInstanceOf(Parsed.Unreadable.class, MemberList.CODEC.parse(CanonicalEncoder.encode(list)));
        }
    }

    @Test
    void aStewardThatHasNamedASuccessorIsNotFollowedFurther() {
        give(list(steward, network.appointment, 1, new Appointment(bob.id(), "first"), List.of(bob.id()), NOTHING));
        give(list(steward, 2, stranger));
        assertEquals(Optional.of(bob.id()), ann.state.steward());
        assertEquals(List.of(bob.id()), ann.state.listed());
    }

    @Test
    void aDamagedMessageGivesTheSignedListOrNone() {
        MemberList genuine = list(steward, 1, bob.id());
        byte[] whole = message(ListMessage.LIST, genuine.header(), genuine);
        SplittableRandom random = new SplittableRandom(5);
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = Arrays.copyOf(whole, i % 10 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            ann.restart(1);
            give(genuine.header(), null);
            ann.receive(stranger, damaged);
            assertTrue(ann.state.list == null || ann.state.list.equals(genuine));
            assertFalse(ann.state.hasConflict());
        }
    }
}
