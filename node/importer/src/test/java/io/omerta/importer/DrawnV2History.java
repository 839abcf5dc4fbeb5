package io.omerta.importer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Months of honest trade under protocol v2, as each member's journal and blocks have it. Member 0 takes a base on the way. The others leave
 * v2 soon after, go on for weeks, or were away before.
 */
final class DrawnV2History {
    static final long CREDIT = 1_000_000;
    static final long GRANT = 1_000 * CREDIT;

    static final long RESERVE = 300 * CREDIT;
    private static final long HOUR = OldTerms.HOUR;
    private static final long DAY = OldTerms.DAY;
    private static final long START = 1_700_000_000;

    /** How a lock ends under v2. */
    enum End {
        CLOSED,
        /** A receipt for a part is published, and pays before the closing. */
        CLAIMED_THEN_CLOSED,
        /** The provider keeps a receipt, and nobody closes. */
        KEPT,
        UNUSED
    }

    /** @param claimedMicros of a published receipt */
    record Deal(Lock lock, End end, long totalMicros, long claimedMicros) {}

    private record Note(int member, long seconds, byte[] entry) {}

    private record Noted(int member, long seconds, Struct body) {}

    final Hasher hasher = new Sha256Hasher();
    final List<NodeIdentity> members = new ArrayList<>();
    final List<Deal> deals = new ArrayList<>();
    final List<Struct> published = new ArrayList<>();
    final byte[] terms;
    private final long graceSeconds;
    final long baseSeconds;

    /** When each member's ledger of v2 hears and signs for the last time. */
    final long[] leftSeconds;

    private final Random random;
    private final StatementReader reader;
    private final List<Note> notes = new ArrayList<>();
    private final List<Noted> blocks = new ArrayList<>();
    private final Map<PeerId, Lock> last = new TreeMap<>();

    DrawnV2History(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        SimulatedIdentities identities = new SimulatedIdentities(seed);
        Map<PeerId, Long> grants = new TreeMap<>();
        for (int i = 3 + random.nextInt(6); i > 0; i--) {
            members.add(new NodeIdentity(
                    identities.signer(i), hasher, identities.verifier(), ByteString.of(new byte[] {1})));
            grants.put(identities.signer(i).peerId(), GRANT);
        }
        reader = new StatementReader(hasher, identities.verifier());
        int graceDays = List.of(0, 3, 14, 14).get(random.nextInt(4));
        graceSeconds = graceDays * DAY;
        terms = Stored.terms(grants, graceDays, Map.of());
        baseSeconds = START + DAY + random.nextLong(50 * DAY);
        leftSeconds = IntStream.range(0, members.size())
                .mapToLong(i -> baseSeconds
                        + switch (i == 0 ? 0 : random.nextInt(4)) {
                            case 0 -> random.nextLong(3 * HOUR);
                            case 1 -> -random.nextLong(Math.min(30 * DAY, baseSeconds - START));
                            default -> random.nextLong(30 * DAY);
                        })
                .toArray();
        blocks.add(new Noted(0, START, Stored.reserve(RESERVE)));
        // A third of the trade is in the hours around the base.
        IntStream.range(0, 60)
                .mapToLong(i -> i % 3 == 0
                        ? baseSeconds - 5 * HOUR + random.nextLong(7 * HOUR)
                        : START + random.nextLong(baseSeconds + 30 * DAY - START))
                .sorted()
                .forEach(this::trade);
    }

    private void trade(long now) {
        int payer = random.nextInt(members.size());
        int payee = (payer + 1 + random.nextInt(members.size() - 1)) % members.size();
        long until = Math.min(leftSeconds[payer], leftSeconds[payee]);
        if (now > until) {
            return;
        }
        long length = HOUR + random.nextLong(3 * HOUR);
        long amount = CREDIT + random.nextLong(9 * CREDIT);
        Lock before = last.get(id(payer));
        List<PeerId> five = members.size() > 5 && random.nextInt(3) == 0
                ? IntStream.range(0, 6)
                        .filter(i -> i != Math.min(payer, 5))
                        .mapToObj(this::id)
                        .toList()
                : List.of();
        boolean areWitnesses = random.nextBoolean();
        Struct fields = Struct.of(
                MoneyForms.LOCK.shape(),
                id(payer),
                before == null ? reader.beginning(id(payer)) : before.id(),
                id(payee),
                new Value.Int(amount),
                new Value.Int(CREDIT),
                Stored.time(now),
                Stored.time(now + length + graceSeconds),
                ValueList.of(areWitnesses ? five : List.of()),
                Stored.time(now + DAY),
                ValueList.of(areWitnesses ? List.of() : five),
                Hash.ofWords(now, 0, 0, 0));
        Struct signed = Stored.signed(
                fields,
                members.get(payer),
                members.stream()
                        .filter(member -> before != null && before.witnesses().contains(member.peerId()))
                        .toList());
        Lock lock = Lock.of(signed, reader);
        last.put(lock.account(), lock);
        gossip(now, signed);
        blocks.add(new Noted(
                payer, now, Struct.of(StructShape.of("MONEY_LOCK", "lock", "signature"), fields, signed.get(1))));

        End end = End.values()[Math.max(0, random.nextInt(6) - 2)];
        long total = end == End.UNUSED ? 0 : 1 + random.nextLong(amount);
        Struct receipt = writer(payer).receipt(lock.id(), total);
        if (total > 0) {
            notes.add(new Note(payee, now, Stored.entry(LedgerEntry.Kind.KEPT, now, receipt)));
        }
        long claimed = end == End.CLAIMED_THEN_CLOSED ? total / 2 : 0;
        if (end == End.CLAIMED_THEN_CLOSED) {
            gossip(now, writer(payer).receipt(lock.id(), total / 2));
        }
        if (end == End.CLOSED || end == End.CLAIMED_THEN_CLOSED) {
            if (now + length <= until) {
                Struct closing = writer(payee).closing(lock.id(), total, receipt);
                gossip(now + length, closing);
                blocks.add(new Noted(payer, now + length, Struct.of(StructShape.of("MONEY_PAID", "closing"), closing)));
                blocks.add(
                        new Noted(payee, now + length, Struct.of(StructShape.of("MONEY_CLOSED", "closing"), closing)));
            } else {
                end = End.KEPT;
            }
        }
        deals.add(new Deal(lock, end, total, claimed));
    }

    private void gossip(long seconds, Struct statement) {
        published.add(
                StatementReader.isLock(statement)
                        ? Struct.of(statement.shape(), statement.get(0), statement.get(1), ValueList.EMPTY)
                        : statement);
        for (int i = 0; i < members.size(); i++) {
            notes.add(new Note(i, seconds, Stored.entry(LedgerEntry.Kind.HEARD, seconds, statement)));
        }
    }

    /** A member's journal at a time, at which it has pruned its books. */
    List<byte[]> journal(int member, long seconds) {
        List<byte[]> entries = new ArrayList<>(List.of(Stored.entry(LedgerEntry.Kind.AWAKE, START, 0)));
        notes.stream()
                .filter(note -> note.member() == member && note.seconds() <= seconds)
                .sorted(Comparator.comparingLong(Note::seconds))
                .forEach(note -> entries.add(note.entry()));
        entries.add(Stored.entry(LedgerEntry.Kind.ALIVE, seconds, 0));
        entries.add(Stored.entry(LedgerEntry.Kind.RESUMED, seconds, 1));
        return entries;
    }

    Importer read(int member, long seconds) {
        return Importer.read(members.get(member), chain(member, seconds), terms, journal(member, seconds));
    }

    Books books(int member, long seconds) {
        OldLedger ledger = new OldLedger(members.get(member), OldTerms.read(terms));
        JournalParts.of(journal(member, seconds)).ledger().forEach(entry -> ledger.replay(LedgerEntry.read(entry)));
        return ledger.books();
    }

    private Chain chain(int member, long seconds) {
        Chain chain = Chain.begin(0, members.get(member).signer(), hasher);
        for (Noted block :
                blocks.stream().sorted(Comparator.comparingLong(Noted::seconds)).toList()) {
            if (block.member() == member && block.seconds() <= seconds) {
                chain = chain.append(
                        block.body(),
                        1_000 * block.seconds(),
                        members.get(member).signer(),
                        hasher);
            }
        }
        return chain;
    }

    PeerId id(int member) {
        return members.get(member).peerId();
    }

    private StatementWriter writer(int member) {
        return new StatementWriter(members.get(member).signer(), hasher);
    }
}
