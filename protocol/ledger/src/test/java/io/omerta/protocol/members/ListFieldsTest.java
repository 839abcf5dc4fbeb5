package io.omerta.protocol.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Signature;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListFieldsTest {
    private final ListNetwork network = new ListNetwork(2, 1);
    private final ListNetwork.Node steward = network.nodes.get(0);
    private final ListNetwork.Node member = network.nodes.get(1);
    private final Appointment own = network.appointment;

    private ListHeader header(long number) {
        return ListHeader.sign(own, number, own, Hash.ofWords(1, 0, 0, 0), steward.identity);
    }

    @Test
    void theSignatureCoversEveryField() {
        steward.admit(1);
        MemberList list = steward.state.list;
        Hash content = list.header().content();
        Signature signature = list.header().signature();
        Appointment otherKey = new Appointment(steward.id(), "second");
        assertTrue(list.isSignedUnder(own, member.identity));
        Stream.of(
                        new ListHeader(otherKey, 1, own, content, signature),
                        new ListHeader(own, 2, own, content, signature),
                        new ListHeader(own, 1, otherKey, content, signature),
                        new ListHeader(own, 1, new Appointment(member.id(), own.keyId()), content, signature),
                        new ListHeader(own, 1, own, header(1).content(), signature),
                        new ListHeader(own, 1, own, content, header(1).signature()))
                .forEach(altered -> assertFalse(altered.isSignedBy(steward.id(), member.identity), altered::toString));
        assertFalse(new MemberList(list.header(), List.of(member.id()), list.extensions())
                .isSignedUnder(own, member.identity));
        assertFalse(new MemberList(list.header(), list.members(), ByteString.of(new byte[1]))
                .isSignedUnder(own, member.identity));
    }

    @Test
    void numbersAndKeyIdsAreBounded() {
        assertEquals(ListHeader.NUMBER_MAX, header(ListHeader.NUMBER_MAX).number());
        assertThrows(IllegalArgumentException.class, () -> header(ListHeader.NUMBER_MAX + 1));
        assertThrows(IllegalArgumentException.class, () -> header(0));
        assertEquals(64, new Appointment(steward.id(), "k".repeat(64)).keyId().length());
        assertThrows(IllegalArgumentException.class, () -> new Appointment(steward.id(), "k".repeat(65)));
    }

    @Test
    void aListIsNewerThanAChainThatDoesNotRecordIt() {
        Chain backup = steward.chain;
        steward.admit(1);
        Membership state = steward.members.membership();
        assertTrue(state.isNewerThan(backup));
        assertFalse(state.isNewerThan(steward.chain));
        assertEquals(0, ListBlocks.lastNumber(steward.chain, new Appointment(steward.id(), "second")));
        assertTrue(state.isListed(steward.id()) && state.isListed(member.id()));
        assertFalse(state.isListed(network.peer(2)));
    }

    @Test
    void anUnreadableMessageAndAForgedHeaderAreReported() {
        network.connect(steward, member);
        member.receive(steward.id(), new byte[] {1});
        ListHeader forged = ListHeader.sign(own, 1, own, header(1).content(), member.identity);
        member.receive(
                steward.id(),
                ListMessage.CODEC.encode(new ListMessage(ListMessage.OFFER, 0, own, 1, List.of(forged), null)));
        assertEquals(2, member.refusals.size());
        assertEquals("a header that the steward has not signed", member.refusals.get(1));
    }
}
