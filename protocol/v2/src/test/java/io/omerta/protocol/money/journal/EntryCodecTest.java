package io.omerta.protocol.money.journal;

import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.INT;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.protocol.chain.RecordCodec;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.books.Opening;
import io.omerta.protocol.money.books.Word;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.TypeDescriptor;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stored fields of every kind, as released programs write them. */
class EntryCodecTest {
    private static final Hash LOCK = Hash.ofWords(1, 2, 3, 4);
    private static final Hash OTHER = Hash.ofWords(5, 6, 7, 8);
    private static final PeerId ANN = PeerId.of(LOCK.toByteArray());
    private static final PeerId BOB = PeerId.of(OTHER.toByteArray());
    private static final ByteString TEXT = ByteString.of(new byte[] {10, 11});
    private static final String ID = HexFormat.of().formatHex(LOCK.toByteArray());
    private static final String BOTH = ID + HexFormat.of().formatHex(OTHER.toByteArray());
    private static final String ID_AND_3 = ID + "0000000000000003";
    private static final Opening OPENING = new Opening(ANN, LOCK, 1, 2, true, false, List.of(3L), List.of(4L));

    private record Row(JournalEntry entry, String kind, String hex, long number, List<PeerId> peers) {}

    private static final List<Row> ROWS = List.of(
            row(new LedgerEntry.Received(9, TEXT, LedgerEntry.Backing.UNSETTLED), "HEARD", "0a0b", 0),
            row(new LedgerEntry.Received(9, TEXT, LedgerEntry.Backing.FIRM), "HEARD", "0a0b", 1),
            row(new LedgerEntry.Received(9, TEXT, LedgerEntry.Backing.LOOSE), "HEARD", "0a0b", 2),
            row(new SignatureEntry.Kept(9, TEXT, 7), "KEPT", "0a0b", 7),
            row(new SignatureEntry.Begun(9, TEXT), "BEGUN", "0a0b", 0),
            row(new SignatureEntry.Witnessed(9, LOCK, OTHER), "WITNESSED", BOTH, 0),
            row(new SignatureEntry.Closed(9, TEXT), "CLOSED", "0a0b", 0),
            row(new OnlineEntry.Online(9), "AWAKE", "", 0),
            row(new OnlineEntry.StillOnline(9), "ALIVE", "", 0),
            row(new RiskEntry.Traded(9, LOCK, ANN, 7), "DEALT", ID, 7, ANN),
            row(new RiskEntry.Risked(9, LOCK, 7, ANN, List.of(BOB)), "RISKED", ID, 7, ANN, BOB),
            row(new RiskEntry.Reduced(9, LOCK, 7), "SETTLED", ID, 7),
            row(new RiskEntry.Excluded(9, ANN), "EXCLUDED", "", 0, ANN),
            row(new SignatureEntry.Recalled(9, TEXT), "RECALLED", "0a0b", 0),
            row(
                    new LedgerEntry.Opened(9, OPENING),
                    "OPENED",
                    HexFormat.of().formatHex(OpeningForm.CODEC.encode(OPENING)),
                    0),
            row(new RiskEntry.Trusted(9, ANN, 7), "BELIEVED", "", 7, ANN),
            row(new RiskEntry.Credited(9, LOCK, 7), "NOTED", ID, 7),
            row(atRisk(false, false), "AT_RISK", ID_AND_3, 7, ANN),
            row(atRisk(true, false), "AT_RISK", ID_AND_3 + "00", 7, ANN),
            row(atRisk(false, true), "AT_RISK", ID_AND_3 + "01", 7, ANN),
            row(new RiskEntry.Spent(9, 7), "SPENT", "", 7),
            row(new OnlineEntry.Offline(9), "ASLEEP", "", 0),
            row(new LedgerEntry.Adopted(9, LOCK, new Word(2, 3)), "ADOPTED", ID_AND_3, 2),
            row(new CatchUpEntry.Corrected(9, ANN, -7), "CORRECTED", "", -7, ANN),
            row(new LedgerEntry.Carried(9, ANN, 7), "CARRIED", "", 7, ANN),
            row(new LedgerEntry.WasCarried(9, ANN, 7), "WAS_CARRIED", "", 7, ANN),
            row(new SignatureEntry.Bound(9, LOCK, OTHER), "BOUND", BOTH, 0),
            row(new LedgerEntry.Uncovered(9, LOCK, 3), "UNCOVERED", ID, 3),
            row(new LedgerEntry.Resumed(9, true), "RESUMED", "", 1),
            row(new RiskEntry.Named(9, ANN, true), "NAMED", "", 1, ANN),
            row(new RiskEntry.AnchorSilent(9, List.of(ANN), 7), "SILENT", "", 7, ANN),
            row(new LedgerEntry.Ancestor(9, TEXT), "ANCESTOR", "0a0b", 0),
            row(new RiskEntry.Lost(9, ANN, 7), "LOST", "", 7, ANN),
            row(new CatchUpEntry.Disputed(9, LOCK, ANN, 7, List.of(BOB)), "DISPUTED", ID, 7, ANN, BOB),
            row(new CatchUpEntry.Spendable(9, LOCK), "SPENDABLE", ID, 0),
            row(new CatchUpEntry.Sided(9, ANN), "SIDED", "", 0, ANN),
            row(new CatchUpEntry.JuryAbsence(9, true), "UNANSWERED", "", 1),
            row(new CatchUpEntry.Stale(9, 7), "STALE", "", 7),
            row(new SignatureEntry.Restored(9, 7), "RESTORED", "", 7),
            row(new SignatureEntry.Gap(9, null), "GAP", "", 0),
            row(new SignatureEntry.Gap(9, LOCK), "GAP", ID, 0),
            row(new SignatureEntry.Asked(9, List.of(ANN, BOB), false), "ASKED", "", 0, ANN, BOB),
            row(new SignatureEntry.Released(9, true), "RELEASED", "", 1),
            row(new SignatureEntry.Missing(9, TEXT), "MISSING", "0a0b", 0),
            row(new CatchUpEntry.Agreed(9, ANN), "AGREED", "", 0, ANN),
            row(new CatchUpEntry.Lagging(9, ANN, BOB, CatchUpEntry.Lag.FAR_BEHIND), "LAGGING", "", 2, ANN, BOB),
            row(new LedgerEntry.Pruned(9, List.of(LOCK, OTHER)), "PRUNED", BOTH, 0),
            row(new CatchUpEntry.Deducted(9, 7), "DEDUCTED", "", 7),
            row(new CatchUpEntry.LateClaim(9, ANN, BOB, 7), "LATE", "", 7, ANN, BOB),
            row(new CatchUpEntry.Expected(9, ANN, 7), "EXPECTED", "", 7, ANN),
            row(new LedgerEntry.NewestAncestor(9, ANN, LOCK), "NEWEST", ID, 0, ANN),
            row(new CatchUpEntry.Raised(9, ANN), "RAISED", "", 0, ANN));

    private static Row row(JournalEntry entry, String kind, String hex, long number, PeerId... peers) {
        return new Row(entry, kind, hex, number, List.of(peers));
    }

    private static JournalEntry atRisk(boolean isPaid, boolean isOwed) {
        return new RiskEntry.AtRisk(LOCK, new Belief.Risk(9, List.of(ANN), 7, 3, isPaid, isOwed));
    }

    private static byte[] stored(String kind, String hex, long number, List<PeerId> peers) {
        StructShape shape = StructShape.of("MoneyEntry", "kind", "seconds", "statement", "micros", "names");
        TypeDescriptor kinds = new TypeDescriptor.EnumOf(
                "MoneyEntryKind", ROWS.stream().map(Row::kind).distinct().toList());
        RecordCodec<List<Value>> codec = new RecordCodec<>(
                new TypeDescriptor.StructOf(shape, List.of(kinds, INT, BYTES, INT, new TypeDescriptor.ListOf(PEER_ID))),
                1 << 20,
                values -> Struct.of(shape, values.toArray(Value[]::new)),
                values -> values);
        return codec.encode(List.of(
                new Value.EnumMember(kind),
                new Value.Int(9),
                ByteString.of(HexFormat.of().parseHex(hex)),
                new Value.Int(number),
                ValueList.of(peers)));
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(EntryCodecTest::records)
                : Stream.of(type);
    }

    @Test
    void everyEntryIsWrittenAndReadInItsReleasedForm() {
        for (Row row : ROWS) {
            byte[] bytes = stored(row.kind, row.hex, row.number, row.peers);
            assertArrayEquals(bytes, EntryCodec.encode(row.entry), row.kind);
            assertEquals(Optional.of(row.entry), EntryCodec.decode(bytes));
        }
        records(JournalEntry.class)
                .forEach(type ->
                        assertTrue(ROWS.stream().map(Row::entry).anyMatch(type::isInstance), type + " has no row"));
    }

    @Test
    void aReplaySkipsEntriesThatLackAFieldAndRecordsNothing() {
        RecordingJournal disk = new RecordingJournal();
        List<Object> seen = new ArrayList<>();
        List<byte[]> entries = List.of(
                stored("DEALT", ID, 1, List.of()),
                stored("BOUND", ID, 0, List.of()),
                stored("OPENED", "00", 0, List.of()),
                stored("AWAKE", "", 0, List.of()));
        disk.journal.replay(
                entries,
                entry -> {
                    seen.add(entry);
                    disk.journal.append(entry);
                },
                () -> seen.add("skipped"));
        disk.journal.append(new OnlineEntry.Offline(10));

        assertEquals(List.of("skipped", "skipped", "skipped", new OnlineEntry.Online(9)), seen);
        assertEquals(List.of(new OnlineEntry.Offline(10)), disk.entries);
    }

    @Test
    void aCheckpointSortsOnlyItsHistory() {
        Checkpoint out = new Checkpoint();
        out.endWith(new LedgerEntry.Resumed(1, false));
        out.add(new RiskEntry.Spent(3, 1));
        out.add(new RiskEntry.Spent(2, 1));
        out.addHistory(new OnlineEntry.Offline(8));
        out.addHistory(new OnlineEntry.Online(7));
        out.addOpening(OPENING);

        assertEquals(
                List.of(0L, 7L, 8L, 3L, 2L, 1L),
                RecordingJournal.decoded(out).stream()
                        .map(JournalEntry::seconds)
                        .toList());
    }
}
