package io.omerta.protocol.members;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Terms;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalEncoder;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Member lists on real nodes. Each later list here names a head that nobody holds. */
class MemberListTest {
    private final Club club = new Club(1, LedgerTerms.STANDARD);
    private final Member ann = club.found(4, 1);
    private final Member bob = club.get(1);
    private final Member cy = club.get(2);
    private final Member dee = club.get(3);
    private final MemberList first = listAt(ann);
    private final List<PeerId> all = Club.ids(club.members);

    private static MemberList listAt(Member member) {
        return requireNonNull(member.node().memberships().list());
    }

    private MemberList after(MemberList before, Member signer, Member... witnesses) {
        return StoredLists.after(before, signer.identity, Club.ids(List.of(witnesses)), all, club);
    }

    private static void give(Member member, MemberList... lists) {
        Stream.of(lists).forEach(list -> member.submit(member.identity.read(MemberList.CODEC.toStruct(list))));
    }

    private void spread() {
        club.linkAll(club.members);
        club.run(Club.HOUR);
    }

    @Test
    void theNewestListHoldsInAnyOrderAndOfTwoWithOneNumberTheHigherId() {
        MemberList second = after(first, ann, ann, bob);
        List<MemberList> thirds = List.of(after(second, ann, ann, cy), after(second, ann, ann, dee));
        give(bob, thirds.get(0), second);
        give(cy, second, thirds.get(1));
        spread();
        Hash payment = dee.pay(bob, 5);
        club.run(Club.MINUTE);

        for (Member member : club.members) {
            assertEquals(Collections.max(thirds, Comparator.comparing(list -> list.id(club.hasher))), listAt(member));
            assertTrue(member.firm().counts(payment));
        }
    }

    @Test
    void aFormerStewardsListsDoNotHoldHoweverManyItSigns() {
        MemberList handover = after(first, ann, bob);
        give(bob, handover);
        spread();

        MemberList fork = first;
        for (int number = 2; number < 6; number++) {
            fork = number < 4 ? after(fork, ann, ann) : number == 4 ? after(fork, ann, cy) : after(fork, cy, dee);
            give(dee, fork);
            dee.restart();
            spread();
            club.members.forEach(member -> assertEquals(handover, listAt(member)));
        }
        MemberList unsigned = after(handover, ann, ann);
        give(bob, unsigned);
        assertFalse(bob.holds(unsigned.id(club.hasher)));
    }

    @Test
    void aTermThatHasBegunOnAListEndsTheOthers() {
        Hash term = ann.propose(all, false);
        give(bob, StoredLists.after(first, ann.identity, List.of(ann.id), List.of(ann.id), club));
        assertFalse(bob.lists(bob.id));
        spread();

        for (Member member : club.members) {
            assertEquals(term, member.term().id());
            assertEquals(first, listAt(member));
            assertTrue(member.lists(bob.id));
        }
    }

    @Test
    void aWitnessSignsOffOnlyForATermOnItsNewestList() {
        MemberList second = after(first, ann, ann, bob);
        give(ann, second);
        give(bob, after(second, ann, ann, bob));
        Hash term = ann.propose(all, false);
        spread();

        assertEquals(
                List.of(ann.id),
                bob.history().offices().signOffsFor(term).stream()
                        .map(Terms.Signed::witness)
                        .toList());
        assertEquals(3, listAt(ann).number());
    }

    @Test
    void nobodyComesUnderAListWithoutFollowingItsSteward() {
        give(bob, cy.identity.firstList(all, List.of(cy.id)).list());
        Member stranger = club.join(club.identity(), cy.id);
        give(stranger, first);

        assertEquals(first, listAt(bob));
        assertEquals(List.of(cy.id), stranger.history().roll().listed());
    }

    @Test
    void theSignatureCoversEveryField() {
        Appointment own = first.appointment();
        Appointment other = new Appointment(ann.id, "second");
        Hash content = MemberList.contentHash(List.of(ann.id), ByteString.EMPTY, club.hasher);
        ListHeader header = ListHeader.sign(own, 1, own, content, ann.identity.signer, club.hasher);
        Signature signature = header.signature();
        Predicate<MemberList> isGenuine = list -> list.isGenuine(club.hasher, club.identities.verifier());

        assertTrue(isGenuine.test(StoredLists.of(header, List.of(ann.id), ByteString.EMPTY)));
        assertFalse(isGenuine.test(StoredLists.of(header, List.of(bob.id), ByteString.EMPTY)));
        assertFalse(isGenuine.test(StoredLists.of(header, List.of(ann.id), ByteString.of(new byte[1]))));
        Stream.of(
                        new ListHeader(other, 1, own, content, signature),
                        new ListHeader(own, 2, own, content, signature),
                        new ListHeader(own, 1, other, content, signature),
                        new ListHeader(own, 1, new Appointment(bob.id, own.keyId()), content, signature),
                        new ListHeader(own, 1, own, first.id(club.hasher), signature),
                        ListHeader.sign(own, 1, own, content, bob.identity.signer, club.hasher))
                .forEach(altered -> assertFalse(
                        altered.isSignedBy(ann.id, club.hasher, club.identities.verifier()), altered::toString));
    }

    @Test
    void aHandoverThatTheStewardHasNotSignedIsRefused() {
        for (Member signer : List.of(dee, ann)) {
            MemberList list = after(after(first, signer, dee), dee, dee);
            give(bob, list);
            assertEquals(signer.equals(ann), bob.holds(list.id(club.hasher)));
        }
    }

    @Test
    void theLongestListIsForwardedAndALongerOneIsNotRead() {
        List<PeerId> many = IntStream.rangeClosed(0, MemberList.MEMBERS_MAX)
                .mapToObj(i ->
                        PeerId.of(ByteBuffer.allocate(PeerId.BYTES).putInt(i).array()))
                .sorted()
                .toList();
        MemberList longest =
                StoredLists.after(first, ann.identity, List.of(ann.id), many.subList(1, many.size()), club);
        give(ann, longest);
        club.setEncodes(true);
        club.meet(ann, bob);
        assertEquals(longest, listAt(bob));

        ListHeader header =
                ListHeader.CODEC.fromStruct(MemberList.CODEC.toStruct(first).get(0));
        for (List<PeerId> bad : List.of(many, List.of(bob.id, bob.id), List.of(many.get(1), many.get(0)))) {
            ByteString bytes =
                    ByteString.ofOwned(CanonicalEncoder.encode(StoredLists.struct(header, bad, ByteString.EMPTY)));
            assertEquals(Optional.empty(), club.reader.read(bytes, refusal -> {}));
        }
    }

    @Test
    void numbersAndKeyIdsAreBounded() {
        Appointment own = first.appointment();
        LongFunction<ListHeader> header =
                number -> ListHeader.sign(own, number, own, first.id(club.hasher), ann.identity.signer, club.hasher);

        assertEquals(ListHeader.NUMBER_MAX, header.apply(ListHeader.NUMBER_MAX).number());
        assertThrows(IllegalArgumentException.class, () -> header.apply(ListHeader.NUMBER_MAX + 1));
        assertThrows(IllegalArgumentException.class, () -> header.apply(0));
        assertEquals(64, new Appointment(ann.id, "k".repeat(64)).keyId().length());
        assertThrows(IllegalArgumentException.class, () -> new Appointment(ann.id, "k".repeat(65)));
    }

    @Test
    void aChoiceIsReadBackAndDamagedBytesAreNeverTakenForIt() {
        SplittableRandom random = new SplittableRandom(3);
        for (int i = 0; i < 500; i++) {
            Choice choice = new Choice(
                    new Appointment(club.draws.any(all), "k".repeat(random.nextInt(65))),
                    random.nextBoolean() ? null : Hash.ofWords(random.nextLong(), 0, 0, random.nextLong()),
                    random.nextLong(Long.MAX_VALUE) >> random.nextInt(64));
            MemberCommand follow = new MemberCommand.Follow(choice);
            assertEquals(follow, MemberCommand.of(follow.toInput()));

            byte[] damaged = Choice.CODEC.encode(choice);
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            assertNotEquals(new Parsed.Read<>(choice), Choice.CODEC.parse(damaged));
        }
    }
}
