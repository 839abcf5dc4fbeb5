package io.omerta.node.migration;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.crypto.SimulatedIdentities;
import io.omerta.protocol.money.MoneyChoices;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.journal.EntryCodec;
import io.omerta.protocol.money.journal.JournalEntry;
import io.omerta.protocol.money.journal.LedgerEntry;
import io.omerta.protocol.money.journal.OnlineEntry;
import io.omerta.protocol.money.journal.SignatureEntry;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.MoneySetup;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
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

    private static final long HOUR = MoneyTerms.HOUR;
    private static final long DAY = MoneyTerms.DAY;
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
    record Deal(MoneyLock lock, End end, long totalMicros, long claimedMicros) {}

    private record Note(int member, JournalEntry entry) {}

    private record Noted(int member, long seconds, Struct body) {}

    final Hasher hasher = new Sha256Hasher();
    final List<NodeIdentity> members = new ArrayList<>();
    final List<Deal> deals = new ArrayList<>();
    final List<Struct> published = new ArrayList<>();
    final MoneyTerms terms;
    final long baseSeconds;

    /** When each member's ledger of v2 hears and signs for the last time. */
    final long[] leftSeconds;

    private final Random random;
    private final StatementReader reader;
    private final List<Note> notes = new ArrayList<>();
    private final List<Noted> blocks = new ArrayList<>();
    private final Map<PeerId, MoneyLock> last = new TreeMap<>();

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
        terms = MoneyTerms.of(grants).withGrace(List.of(0, 3, 14, 14).get(random.nextInt(4)) * DAY, 0);
        baseSeconds = START + DAY + random.nextLong(50 * DAY);
        leftSeconds = IntStream.range(0, members.size())
                .mapToLong(i -> baseSeconds
                        + switch (i == 0 ? 0 : random.nextInt(4)) {
                            case 0 -> random.nextLong(3 * HOUR);
                            case 1 -> -random.nextLong(Math.min(30 * DAY, baseSeconds - START));
                            default -> random.nextLong(30 * DAY);
                        })
                .toArray();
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
        MoneyLock before = last.get(id(payer));
        List<PeerId> five = members.size() > 5 && random.nextInt(3) == 0
                ? IntStream.range(0, 6)
                        .filter(i -> i != Math.min(payer, 5))
                        .mapToObj(this::id)
                        .toList()
                : List.of();
        boolean areWitnesses = random.nextBoolean();
        Struct fields = writer(payer)
                .lock(
                        before == null ? null : before.id(),
                        id(payee),
                        amount,
                        CREDIT,
                        now,
                        now + length + terms.graceSeconds(),
                        areWitnesses ? five : List.of(),
                        now + DAY,
                        areWitnesses ? List.of() : five,
                        Hash.ofWords(now, 0, 0, 0));
        MoneyLock lock = reader.lock(fields);
        last.put(lock.account(), lock);
        List<Struct> witnessed = IntStream.range(0, members.size())
                .filter(i -> before != null && before.witnesses().contains(id(i)))
                .mapToObj(i -> writer(i).witnessed(lock.id()))
                .toList();
        Struct signed = writer(payer).signed(fields, witnessed);
        gossip(now, signed);
        blocks.add(new Noted(
                payer, now, Struct.of(StructShape.of("MONEY_LOCK", "lock", "signature"), fields, signed.get(1))));

        End end = End.values()[Math.max(0, random.nextInt(6) - 2)];
        long total = end == End.UNUSED ? 0 : 1 + random.nextLong(amount);
        Struct receipt = writer(payer).receipt(lock.id(), total);
        if (total > 0) {
            notes.add(new Note(payee, new SignatureEntry.Kept(now, bytes(receipt), total)));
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
            notes.add(new Note(i, new LedgerEntry.Received(seconds, bytes(statement), LedgerEntry.Backing.UNSETTLED)));
        }
    }

    /** A member's ledger at a time, after a compaction of its journal. */
    MoneyNode ledger(int member, long seconds) {
        List<JournalEntry> entries = new ArrayList<>(List.of(new OnlineEntry.Online(START)));
        notes.stream()
                .filter(note -> note.member() == member && note.entry().seconds() <= seconds)
                .map(Note::entry)
                .sorted(Comparator.comparingLong(JournalEntry::seconds))
                .forEach(entries::add);
        entries.add(new OnlineEntry.StillOnline(seconds));
        return started(
                member,
                started(member, entries.stream().map(EntryCodec::encode).toList(), seconds)
                        .checkpoint(),
                seconds);
    }

    private MoneyNode started(int member, List<byte[]> journal, long seconds) {
        MoneySetup setup = MoneySetup.ofNode(terms, new TreeMap<>(), CREDIT, MoneyChoices.DEFAULT);
        MoneyNode node = new MoneyNode(members.get(member), setup, MoneyObserver.none());
        node.start(journal, 1_000 * seconds);
        return node;
    }

    Chain chain(int member, long seconds) {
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

    private static ByteString bytes(Struct statement) {
        return ByteString.ofOwned(StatementReader.encode(statement));
    }
}
