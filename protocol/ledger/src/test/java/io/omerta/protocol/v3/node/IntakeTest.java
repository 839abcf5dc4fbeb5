package io.omerta.protocol.v3.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.Ed25519Verifier;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.v3.exchange.Message;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.exchange.Range;
import io.omerta.protocol.v3.fuzz.Club;
import io.omerta.protocol.v3.fuzz.Identity;
import io.omerta.protocol.v3.fuzz.Member;
import io.omerta.protocol.v3.fuzz.PlainSums;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.Fact.Admission;
import io.omerta.protocol.v3.ledger.LedgerTerms;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Refusal;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IntakeTest {
    private final Club club = Clubs.of(3, 1);
    private final Member node = club.get(1);
    private final Identity member = Clubs.funded(club, true);

    private void assertRefused(Refusal reason, Runnable input) {
        Hash digest = node.node().archive().digest();
        Map<PeerId, Long> balances = PlainSums.balances(node.ledger());
        long before = Clubs.refused(node, reason);

        input.run();

        assertEquals(
                before + 1, Clubs.refused(node, reason), node.node().refusals().toString());
        assertEquals(digest, node.node().archive().digest());
        assertEquals(balances, PlainSums.balances(node.ledger()));
    }

    private void assertRefused(Refusal reason, Statement statement) {
        assertRefused(reason, () -> node.tell(member.id, List.of(statement)));
    }

    private Statement taken(Statement statement) {
        node.tell(member.id, List.of(statement));
        assertTrue(node.holds(statement.id()), statement.toString());
        club.run(Club.HOUR);
        return statement;
    }

    private static Struct with(Struct struct, String field, Value value) {
        List<Value> values = new ArrayList<>(struct.values());
        values.set(struct.shape().indexOf(field), value);
        return Struct.of(struct.shape(), values);
    }

    @Test
    void aReplayedStatementPaysOnce() {
        assertRefused(Refusal.REPLAYED, taken(member.author.payment(null, node.id, 5, club.now())));
    }

    @Test
    void aChangedFieldOrAnotherSignerBreaksTheSignature() {
        Struct payment = member.author.payment(null, node.id, 5, club.now()).struct();
        Statement lock = taken(member.lock(null, node.id, 50, club.now()));

        assertRefused(Refusal.INVALID, member.read(with(payment, "amount", new Value.Int(6))));
        assertRefused(Refusal.INVALID, member.read(with(payment, "signature", member.signer.sign(lock.id()))));
        assertRefused(Refusal.INVALID, member.closing(lock.id(), member, 5));
        assertRefused(Refusal.INVALID, node.identity.closing(lock.id(), node.identity, 5));
        Struct next = member.lock(lock.id(), node.id, 5, club.now()).struct();
        assertRefused(
                Refusal.INVALID,
                member.read(with(next, "signature", lock.struct().get(1))));
    }

    @Test
    void aStatementThatBreaksARuleOfItsKindIsInvalid() {
        Statement lock = taken(member.lock(null, node.id, 50, club.now()));
        Hash others = club.get(2).lock(node, 5).id();
        Statement topUp = taken(member.author.topUp(lock.id(), lock.id(), 5));
        Hash admission = PlainSums.facts(node.history()).stream()
                .filter(fact -> fact instanceof Admission first && !first.isWitnessed())
                .findFirst()
                .orElseThrow()
                .id();

        assertRefused(Refusal.INVALID, node.identity.closing(lock.id(), member, 51));
        assertRefused(Refusal.INVALID, member.author.payment(others, node.id, 5, club.now()));
        assertRefused(Refusal.INVALID, member.author.repeat(topUp.id(), others));
        assertRefused(Refusal.INVALID, member.author.repeat(topUp.id(), topUp.id()));
        assertRefused(Refusal.INVALID, member.author.topUp(topUp.id(), others, 1));
        assertRefused(Refusal.INVALID, member.author.release(others, 0));
        assertRefused(Refusal.INVALID, member.author.testimony(null, List.of()));
        assertRefused(Refusal.INVALID, member.author.testimony(null, List.of(others, others)));
        assertRefused(Refusal.INVALID, member.author.seal(null, List.of(admission)));
        assertRefused(Refusal.INVALID, member.author.firstAdmission(admission, member.id, 1));
        assertRefused(Refusal.INVALID, club.get(0).identity.author.admission(admission, member.id, 1L, List.of()));
        assertRefused(Refusal.INVALID, member.author.signOff(others, List.of(), true, Fact.Needs.NONE));
        assertRefused(
                Refusal.INVALID,
                member.author.term(others, List.of(member.id), true, null, List.of(), Fact.Needs.NONE));
        List<PeerId> tooMany = Stream.generate(() -> club.identity().id)
                .limit(Members.WITNESSES_MAX + 1)
                .toList();
        for (List<PeerId> witnesses : List.of(List.<PeerId>of(), List.of(member.id, member.id), tooMany)) {
            assertRefused(
                    Refusal.INVALID,
                    member.author.term(node.term().id(), witnesses, true, null, List.of(), Fact.Needs.NONE));
        }
        assertRefused(Refusal.INVALID, member.lock(topUp.id(), node.id, 5, club.now(), 40 * Millis.DAY));
    }

    @Test
    void anOversizedStatementOrMessageIsRefused() {
        List<Hash> ids = IntStream.rangeClosed(0, Reader.IDS_MAX)
                .mapToObj(i -> Hash.ofWords(i, 1, 1, 1))
                .toList();
        Statement longest = member.author.seal(null, ids.subList(0, Reader.IDS_MAX));
        assertEquals(Optional.of(longest), club.reader.read(longest.bytes(), refusal -> {}));

        assertRefused(
                Refusal.OVERSIZED,
                () -> node.node().submit(with(longest.struct(), "ids", ValueList.of(ids)), club.now()));
        assertRefused(
                Refusal.OVERSIZED,
                () -> node.node().links().receive(member.id, new byte[MessageCodec.MESSAGE_BYTES_MAX + 1], club.now()));
    }

    @Test
    void nothingOfAnotherNetworkCountsNotEvenByARepeat() {
        Reader elsewhere = new Reader(Club.network(2, LedgerTerms.STANDARD), club.hasher, club.identities.verifier());
        Identity there = new Identity(elsewhere, member.signer);
        Statement payment = there.author.payment(null, node.id, 5, club.now());
        Statement lock = member.read(there.lock(null, node.id, 5, club.now()).struct());

        assertRefused(Refusal.FOREIGN, payment);
        assertRefused(Refusal.FOREIGN, () -> node.node().submit(payment.struct(), club.now()));
        assertRefused(
                Refusal.INVALID,
                member.read(with(
                        with(payment.struct(), "network", club.reader.network().id()),
                        "before",
                        member.author.before(null))));
        node.tell(member.id, List.of(lock, member.author.repeat(null, lock.id())));
        node.node().links().linkDown(member.id, club.now());

        assertNull(node.ledger().head(member.id));
        assertEquals(2, Clubs.refused(node, Refusal.INCOMPLETE));
    }

    @Test
    void damagedMessagesAreCountedAndMoveNoMoney() {
        Statement lock = taken(member.lock(null, node.id, 50, club.now()));
        List<Statement> statements =
                List.of(lock, member.author.release(lock.id(), 3), member.author.testimony(null, List.of(lock.id())));
        Message.Description leaf = new Message.Description(new Range(0, 0, 0), true, List.of(lock.id()));
        List<Message.Body> bodies = List.of(
                new Message.News(statements, List.of(lock.id())),
                new Message.Want(List.of(lock.id())),
                new Message.Ask(1, lock.id(), List.of(lock.id()), List.of(new Range(0, 0, 0), new Range(-1, 16, 31))),
                new Message.Answer(1, 0, statements, List.of(leaf)));
        Map<PeerId, Long> balances = PlainSums.balances(node.ledger());
        for (Message.Body body : bodies) {
            Message message = new Message(new Place(Long.MAX_VALUE, member.id, Long.MAX_VALUE), true, body);
            byte[] bytes = MessageCodec.encode(message);
            assertEquals(Optional.of(message), new MessageCodec(club.reader).decode(bytes, refusal -> {}));
            for (int place = 0; place < bytes.length; place++) {
                byte[] damaged = bytes.clone();
                damaged[place] ^= (byte) (1 << club.draws.below(8));
                node.node().links().receive(member.id, damaged, club.now());
                node.node().links().receive(member.id, Arrays.copyOf(bytes, place), club.now());
            }
        }

        assertEquals(balances, PlainSums.balances(node.ledger()));
        assertTrue(
                Clubs.refused(node, Refusal.MALFORMED) > 2_000 && Clubs.refused(node, Refusal.INVALID) > 50,
                node.node().refusals().toString());
    }

    @Test
    void aStatementWaitsForWhatItNamesAndItsSenderIsAsked() {
        Statement lock = member.lock(null, node.id, 50, club.now());
        Statement closing = node.identity.closing(lock.id(), member, 20);
        Statement forged = member.closing(lock.id(), member, 20);
        node.tell(club.identity().id, List.of(forged));
        node.tell(member.id, List.of(closing));
        assertFalse(node.holds(closing.id()));
        assertTrue(node.toOutsiders().stream()
                .anyMatch(message -> message.body().equals(new Message.Want(List.of(lock.id())))));

        node.tell(member.id, List.of(lock));

        assertEquals(20, node.ledger().paidMicros(lock.id()));
        assertEquals(0, node.node().waitingStatements());
    }

    @Test
    void aReleaseIsTakenWhenItIsDueAndNoSooner() {
        Statement lock = taken(member.lock(null, node.id, 50, club.now()));
        Statement release = member.author.release(lock.id(), 0);
        node.tell(member.id, List.of(release));

        club.run(lock.lock().serveUntilSeconds() * 1000 - club.now() - 1);
        assertFalse(node.holds(release.id()));
        club.run(1);
        assertTrue(node.holds(release.id()));
    }

    @Test
    void aClosingAndAReleaseThatAgreeAreNoRivals() {
        Statement lock = taken(member.lock(null, node.id, 50, club.now()));
        taken(node.identity.closing(lock.id(), member, 20));

        assertRefused(Refusal.REPLAYED, member.author.release(lock.id(), 20));
    }

    @Test
    void aFloodFromFreeIdentitiesIsCutOffAndDelaysNoHonestPayment() {
        Identity stranger = Clubs.funded(club, false);
        Statement early = member.author.payment(null, node.id, 1, club.now());
        Statement waiting = member.author.payment(early.id(), node.id, 2, club.now());
        node.tell(member.id, List.of(waiting));
        for (int i = 0; i < 10; i++) {
            Identity free = club.identity();
            for (int j = 0; j < 300; j++) {
                node.tell(
                        free.id,
                        List.of(
                                free.author.payment(null, node.id, j, club.now()),
                                free.author.payment(Hash.ofWords(j, 0, 0, 0), node.id, 1, club.now())));
            }
        }
        assertEquals(Intake.UNLISTED_DAILY_MAX, Clubs.count(node, Kind.PAYMENT));
        assertEquals(
                Intake.UNLISTED_DAILY_MAX, Collections.max(node.node().signers().values()));
        assertEquals(3_000 - Intake.UNLISTED_DAILY_MAX, Clubs.refused(node, Refusal.UNLISTED));
        assertTrue(Clubs.refused(node, Refusal.INCOMPLETE) > 0);

        Statement lock = stranger.lock(null, club.get(2).id, 40, club.now());
        node.tell(stranger.id, List.of(lock, club.get(2).identity.closing(lock.id(), stranger, 30)));
        node.tell(member.id, List.of(early));

        assertEquals(30, node.ledger().paidMicros(lock.id()));
        assertEquals(2, node.ledger().paidMicros(waiting.id()));
    }

    @Test
    void theShareOfUnlistedNeighboursSurvivesARestartAndReturnsTheNextDay() {
        Identity free = club.identity();
        List<Statement> flood = IntStream.range(0, 200)
                .mapToObj(i -> free.author.payment(null, node.id, i, 0))
                .toList();
        node.tell(free.id, flood);
        node.restart();
        node.tell(free.id, flood);
        assertEquals(64, Clubs.count(node, Kind.PAYMENT));

        club.run(Millis.DAY);
        node.tell(free.id, flood);

        assertEquals(128, Clubs.count(node, Kind.PAYMENT));
    }

    @Test
    void realKeysAndHashesSignWhatTheyVerify() {
        Reader real = new Reader(club.reader.network(), new Sha256Hasher(), new Ed25519Verifier(16));
        Identity payer = new Identity(real, new Ed25519Signer(KeyPair.ofPrivateKey(new byte[32])));
        Statement payment = payer.author.payment(null, node.id, 5, 1_000);
        Statement received = real.read(payment.bytes(), refusal -> {}).orElseThrow();

        assertTrue(received.isGenuine(id -> payment));
        assertFalse(payer.read(with(payment.struct(), "payee", member.id)).isGenuine(id -> payment));
        assertEquals(
                "1fa0c7121ba3b24602d81b9b058886e5754d17ea97084b9313c72bc2bb4c8e3c",
                received.id().toHex(),
                "the encoding or the id has changed, which splits a network");
    }

    @Test
    void aMessageOrListOfAnotherVersionIsNamedAsSuch() {
        Statement payment = member.author.payment(null, node.id, 5, club.now());
        byte[] message = MessageCodec.encode(
                new Message(new Place(0, member.id, 0), false, new Message.News(List.of(payment), List.of())));
        byte[] extension = Clubs.list(node).list().extension().toByteArray();
        node.tell(member.id, List.of());
        assertEquals(List.of(2, 1), List.of((int) message[0], (int) extension[0]));
        message[0] = 1;
        extension[0] = 2;

        assertRefused(Refusal.OTHER_VERSION, () -> node.node().links().receive(member.id, message, club.now()));
        assertEquals(
                new Parsed.Unreadable<>("the ledger's part of the member list has format version 2, and this release"
                        + " reads version 1; upgrade this node"),
                LedgerList.read(club.get(0).id, Club.GRANT, ByteString.ofOwned(extension)));
    }

    @Test
    void aStrangersForgeriesCostFourSignatureChecksAlsoOverNewLinksAndDelayNoOtherStranger() {
        Identity honest = Clubs.funded(club, false);
        PeerId forger = club.identity().id;
        Struct payment = member.author.payment(null, node.id, 1, club.now()).struct();
        List<Statement> forged = IntStream.range(2, 102)
                .mapToObj(amount -> member.read(with(payment, "amount", new Value.Int(amount))))
                .toList();
        for (int link = 0; link < 5; link++) {
            node.tell(forger, forged);
            node.dropOutsiders();
        }
        Statement real = honest.author.payment(null, node.id, 5, club.now());
        node.tell(honest.id, List.of(real));

        assertEquals(4, Clubs.refused(node, Refusal.INVALID));
        assertTrue(node.ledger().counts(real.id()));
        club.run(Millis.SECOND);
        node.tell(forger, forged);
        assertEquals(5, Clubs.refused(node, Refusal.INVALID));
    }

    @Test
    void aStrangersBytesAreReadAtALimitedRateAndAMembersAreNot() {
        PeerId stranger = club.identity().id;
        byte[] noise = new byte[512 << 10];
        noise[0] = MessageCodec.VERSION;

        for (int i = 0; i < 20; i++) {
            node.node().links().receive(stranger, noise, club.now());
            node.node().links().receive(member.id, noise, club.now());
        }

        assertEquals(
                List.of(20L + 8, 12L),
                List.of(Clubs.refused(node, Refusal.MALFORMED), Clubs.refused(node, Refusal.TOO_FAST)));
    }

    @Test
    void admissionsOfOthersThanTheStewardStayOutOfTheHeapUntilTheirSignerIsAppointed() {
        Member heir = club.get(2);
        PeerId friend = club.identity().id;
        club.run(Club.HOUR);
        node.node().archive().digest();
        int rows = node.store().summaryRows();
        Hash head = null;
        for (int grant = 1; grant <= 100; grant++) {
            Statement admission = heir.identity.author.admission(head, friend, (long) grant, List.of());
            node.tell(member.id, List.of(admission));
            head = admission.id();
        }
        club.run(Club.HOUR);
        node.node().archive().digest();
        assertEquals(rows, node.store().summaryRows());
        assertEquals(List.of(head), node.node().history().heads(heir.id));

        heir.run(own -> own.abstain(Set.of(Role.WITNESS), club.now()));
        club.get(0).propose(List.of(heir.id), false);
        club.run(Millis.MINUTE);
        node.restart();

        assertEquals(100, node.ledger().balanceMicros(friend));
        assertEquals(List.of(head), node.node().history().heads(heir.id));
    }

    @Test
    void aListsExtensionIsReadBackOrRefusedWithAReason() {
        LedgerList list = new LedgerList(node.history().members(), List.of(), 1);

        assertEquals(new Parsed.Read<>(list), LedgerList.read(club.get(0).id, Club.GRANT, list.extension()));
        assertEquals(
                new Parsed.Unreadable<>("the first witness must be the steward, " + node.id),
                LedgerList.read(node.id, Club.GRANT, list.extension()));
        assertInstanceOf(Parsed.Unreadable.class, LedgerList.read(node.id, Club.GRANT, ByteString.EMPTY));
    }

    @Test
    void aListWithTheMostHeadsIsReadBack() {
        List<Hash> heads = IntStream.range(0, LedgerList.HEADS_MAX)
                .mapToObj(i -> Hash.ofWords(i, 1, 1, 1))
                .toList();
        List<PeerId> peers =
                heads.stream().map(head -> PeerId.of(head.toByteArray())).toList();
        Members members = new Members(peers.get(0), peers.subList(0, Members.WITNESSES_MAX), Club.GRANT, heads);
        LedgerList list = new LedgerList(members, peers, heads, Long.MAX_VALUE);

        assertEquals(new Parsed.Read<>(list), LedgerList.read(peers.get(0), Club.GRANT, list.extension()));
    }
}
