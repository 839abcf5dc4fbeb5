package io.omerta.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What no stored folder has: Ann's journals in a network that she has founded with Bob. */
class ImporterTest {
    private static final long CREDIT = 1_000_000;
    private static final long START = 1_700_000_000;
    private static final long HOUR = OldTerms.HOUR;

    private final SimulatedIdentities identities = new SimulatedIdentities(1);
    private final NodeIdentity ann = identity(0);
    private final NodeIdentity bob = identity(1);
    private final NodeIdentity cat = identity(2);
    private final StatementReader reader = new StatementReader(ann.hasher(), ann.verifier());
    private final List<byte[]> journal = new ArrayList<>(List.of(Stored.entry(LedgerEntry.Kind.AWAKE, START, 0)));
    private Chain chain = Chain.begin(0, ann.signer(), ann.hasher());
    private Map<PeerId, Long> carriedMicros = Map.of();

    private NodeIdentity identity(int number) {
        return new NodeIdentity(
                identities.signer(number), new Sha256Hasher(), identities.verifier(), ByteString.of(new byte[] {1}));
    }

    private Importer read() {
        Map<PeerId, Long> founders = Map.of(ann.peerId(), 100 * CREDIT, bob.peerId(), 100 * CREDIT);
        return Importer.read(ann, chain, Stored.terms(founders, 14, carriedMicros), journal);
    }

    private BaseDocument.Row row(Importer importer, Membership list, NodeIdentity member) {
        return importer.base(list, Map.of()).document().accounts().stream()
                .filter(row -> row.account().equals(member.peerId()))
                .findFirst()
                .orElseThrow();
    }

    private Struct gift(NodeIdentity payer, Hash before, NodeIdentity payee, long micros) {
        return Stored.signed(
                Struct.of(
                        MoneyForms.LOCK.shape(),
                        payer.peerId(),
                        before == null ? reader.beginning(payer.peerId()) : before,
                        payee.peerId(),
                        new Value.Int(micros),
                        new Value.Int(Lock.GIFT_RATE),
                        Stored.time(START),
                        Stored.time(START + HOUR),
                        ValueList.EMPTY,
                        Stored.time(START),
                        ValueList.EMPTY,
                        Hash.ofWords(0, 0, 0, 0)),
                payer,
                List.of());
    }

    private Hash id(Struct signed) {
        return reader.id((Struct) signed.get(0));
    }

    private Struct closing(NodeIdentity payer, Struct signed, NodeIdentity payee, long micros) {
        Struct receipt = new StatementWriter(payer.signer(), payer.hasher()).receipt(id(signed), micros);
        return new StatementWriter(payee.signer(), payee.hasher()).closing(id(signed), micros, receipt);
    }

    private void append(Struct body) {
        chain = chain.append(body, 1_000 * START, ann.signer(), ann.hasher());
    }

    private void write(LedgerEntry.Kind kind, Struct statement) {
        journal.add(Stored.entry(kind, START, statement));
    }

    @Test
    void theBalancesOfProtocolV1CountOnceEvenBeforeTheirTime() {
        carriedMicros = Map.of(ann.peerId(), 5 * CREDIT, bob.peerId(), -7 * CREDIT);
        assertEquals(105 * CREDIT, read().result().balance().freeMicros());
        assertEquals(-5 * CREDIT, read().result().unsettledV1Micros(), "her chain has none of these settlements");

        journal.add(Stored.entry(LedgerEntry.Kind.CARRIED, START, 3 * CREDIT, ann.peerId()));
        journal.add(Stored.entry(LedgerEntry.Kind.CARRIED, START, -7 * CREDIT, bob.peerId()));
        assertEquals(105 * CREDIT, row(read(), Membership.NONE, ann).balanceMicros());
        assertEquals(93 * CREDIT, row(read(), Membership.NONE, bob).balanceMicros());
    }

    @Test
    void theBaseIsOfTheTimeAtWhichTheBooksWereLastOnline() {
        journal.add(Stored.entry(LedgerEntry.Kind.ALIVE, START + 60, 0));
        journal.add(Stored.entry(LedgerEntry.Kind.ASLEEP, START + 60, 0));
        journal.add(Stored.entry(LedgerEntry.Kind.BELIEVED, START + 900 * HOUR, CREDIT, bob.peerId()));

        assertEquals(
                START + 60, read().base(Membership.NONE, Map.of()).document().takenSeconds());
    }

    @Test
    void anOwnersRefusalAndAConvictionAreNotLost() {
        journal.add(Stored.entry(LedgerEntry.Kind.BELIEVED, START, 0, bob.peerId()));
        journal.add(Stored.entry(LedgerEntry.Kind.NAMED, START, 0, bob.peerId()));
        journal.add(Stored.entry(LedgerEntry.Kind.BELIEVED, START, 9 * CREDIT, cat.peerId()));
        journal.add(Stored.entry(LedgerEntry.Kind.EXCLUDED, START, 0, cat.peerId()));

        assertEquals(
                Set.of(
                        new Imported.Trust(bob.peerId(), 0, Imported.Trust.Origin.OWNER),
                        new Imported.Trust(cat.peerId(), 0, Imported.Trust.Origin.CONVICTED)),
                Set.copyOf(read().result().trust()));
    }

    @Test
    void thePayerOfAPrunedLockIsFoundByItsSignature() {
        Struct lock = gift(bob, null, ann, 3 * CREDIT);
        append(Struct.of(StructShape.of("MONEY_CLOSED", "closing"), closing(bob, lock, ann, 3 * CREDIT)));

        assertEquals(
                List.of(new Payment(
                        id(lock), true, bob.peerId(), 1_000 * START, 3 * CREDIT, 0, Payment.Kind.UNKNOWN, true)),
                read().result().payments());
    }

    @Test
    void recalledLocksEnterInTheOrderOfTheirChainAndAForgedOneDoesNot() {
        Struct first = gift(ann, null, bob, 2 * CREDIT);
        Struct second = gift(ann, id(first), bob, 3 * CREDIT);
        Struct third = gift(ann, id(second), bob, 50 * CREDIT);
        journal.add(Stored.entry(LedgerEntry.Kind.RESTORED, START, 1_000 * START));
        write(LedgerEntry.Kind.RECALLED, second);
        write(LedgerEntry.Kind.RECALLED, first);
        write(LedgerEntry.Kind.RECALLED, Stored.signed((Struct) third.get(0), bob, List.of()));
        Imported imported = read().result();

        assertEquals(new Imported.Balance(95 * CREDIT - 20_000, 5 * CREDIT, 20_000, 0, 0), imported.balance());
        assertTrue(imported.isRestoring());
    }

    @Test
    void aProviderClosesAnUnusedLockUnlessItsJournalIsACopy() {
        Struct lock = gift(bob, null, ann, CREDIT);
        write(LedgerEntry.Kind.HEARD, lock);
        Importer importer = read();
        BaseDocument base = importer.base(Membership.NONE, Map.of()).document();
        Struct forNothing = new StatementWriter(ann.signer(), ann.hasher()).closing(id(lock), 0, null);

        assertEquals(
                List.of(lock, forNothing),
                importer.carried(base, false).deals().get(0).statements());
        assertEquals(List.of(lock), importer.carried(base, true).deals().get(0).statements());
        assertTrue(importer.carried(base, true).old().wasRestored());
    }

    @Test
    void neitherOfTwoRivalsIsInTheBase() {
        Struct one = gift(bob, null, ann, 90 * CREDIT);
        write(LedgerEntry.Kind.HEARD, one);
        write(LedgerEntry.Kind.HEARD, closing(bob, one, ann, 90 * CREDIT));
        journal.add(Stored.entry(LedgerEntry.Kind.ALIVE, START + 2 * HOUR, 0));
        assertEquals(190 * CREDIT, row(read(), Membership.NONE, ann).balanceMicros());

        journal.add(3, Stored.entry(LedgerEntry.Kind.HEARD, START + 60, gift(bob, null, cat, 90 * CREDIT)));
        assertEquals(100 * CREDIT, row(read(), Membership.NONE, ann).balanceMicros());
        assertEquals(100 * CREDIT, row(read(), Membership.NONE, bob).balanceMicros());
    }

    @Test
    void whatAMemberLeavesOfAPortionReturnsToTheReserve() {
        Struct portion = gift(ann, null, cat, 20 * CREDIT);
        append(Stored.reserve(60 * CREDIT));
        append(Struct.of(
                StructShape.of("SUPPLY_PORTION", "member", "amount", "session"),
                cat.peerId(),
                new Value.Int(20 * CREDIT),
                id(portion)));
        append(Struct.of(StructShape.of("MONEY_LOCK", "lock", "signature"), portion.get(0), portion.get(1)));
        write(LedgerEntry.Kind.HEARD, portion);
        assertEquals(40 * CREDIT, row(read(), Membership.NONE, ann).reserveMicros());
        assertEquals(20 * CREDIT, row(read(), Membership.NONE, cat).grantHadMicros());

        append(Struct.of(StructShape.of("MONEY_PAID", "closing"), closing(ann, portion, cat, 5 * CREDIT)));
        assertEquals(55 * CREDIT, row(read(), Membership.NONE, ann).reserveMicros());
        assertEquals(5 * CREDIT, row(read(), Membership.NONE, cat).grantHadMicros());
    }

    @Test
    void aDamagedEntryIsNamed() {
        journal.add(Stored.entry(LedgerEntry.Kind.CORRECTED, START, 5));
        journal.add(Stored.entry(LedgerEntry.Kind.ALIVE, START, 0));
        assertEquals(
                "entry 2 of 3 (of the ledger) cannot be read: it names no peer",
                assertThrows(ImportException.class, this::read).getMessage());

        journal.set(1, new byte[] {6, 5});
        assertEquals(
                "entry 2 of 3 cannot be read: no release up to 0.5 wrote such an entry",
                assertThrows(ImportException.class, this::read).getMessage());
    }
}
