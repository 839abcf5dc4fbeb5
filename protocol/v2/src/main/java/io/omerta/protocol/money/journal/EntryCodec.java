package io.omerta.protocol.money.journal;

import static io.omerta.protocol.money.journal.StoredFields.at;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.BYTES;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.INT;
import static io.omerta.protocol.wire.TypeDescriptor.Primitive.PEER_ID;

import io.omerta.protocol.chain.Parsed;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The stored form of each {@link JournalEntry}. Journals of all releases must stay readable, so forms are only ever appended. */
public final class EntryCodec {
    private record Form<E extends JournalEntry>(
            String kind, Class<E> type, Function<E, StoredFields> writer, Function<StoredFields, E> reader) {
        StoredFields write(JournalEntry entry) {
            return writer.apply(type.cast(entry));
        }
    }

    private static final int ENTRY_BYTES_MAX = 1 << 20;

    // A stored risk may end with one byte for its role.
    private static final int ROLE_OFFSET = Hash.BYTES + Long.BYTES;
    private static final byte PAID_AHEAD = 0;
    private static final byte OWED = 1;

    private static final List<Form<?>> FORMS = List.of(
            new Form<>(
                    "HEARD",
                    LedgerEntry.Received.class,
                    e -> at(e.seconds())
                            .withBytes(e.statement())
                            .withNumber(e.backing().ordinal()),
                    f -> new LedgerEntry.Received(f.seconds(), f.bytes(), backing(f))),
            new Form<>(
                    "KEPT",
                    SignatureEntry.Kept.class,
                    e -> at(e.seconds()).withBytes(e.claim()).withNumber(e.totalMicros()),
                    f -> new SignatureEntry.Kept(f.seconds(), f.bytes(), f.number())),
            new Form<>(
                    "BEGUN",
                    SignatureEntry.Begun.class,
                    e -> at(e.seconds()).withBytes(e.lock()),
                    f -> new SignatureEntry.Begun(f.seconds(), f.bytes())),
            new Form<>(
                    "WITNESSED",
                    SignatureEntry.Witnessed.class,
                    e -> at(e.seconds()).append(e.previous()).append(e.lock()),
                    f -> new SignatureEntry.Witnessed(f.seconds(), f.hash(), f.secondHash())),
            new Form<>(
                    "CLOSED",
                    SignatureEntry.Closed.class,
                    e -> at(e.seconds()).withBytes(e.closing()),
                    f -> new SignatureEntry.Closed(f.seconds(), f.bytes())),
            new Form<>(
                    "AWAKE", OnlineEntry.Online.class, e -> at(e.seconds()), f -> new OnlineEntry.Online(f.seconds())),
            new Form<>(
                    "ALIVE",
                    OnlineEntry.StillOnline.class,
                    e -> at(e.seconds()),
                    f -> new OnlineEntry.StillOnline(f.seconds())),
            new Form<>(
                    "DEALT",
                    RiskEntry.Traded.class,
                    e -> at(e.seconds()).append(e.lock()).withPeer(e.peer()).withNumber(e.micros()),
                    f -> new RiskEntry.Traded(f.seconds(), f.hash(), f.peer(), f.number())),
            new Form<>(
                    "RISKED",
                    RiskEntry.Risked.class,
                    e -> at(e.seconds())
                            .append(e.lock())
                            .withNumber(e.micros())
                            .withPeer(e.consumer())
                            .withPeers(e.witnesses()),
                    f -> new RiskEntry.Risked(f.seconds(), f.hash(), f.number(), f.peer(), f.otherPeers())),
            new Form<>(
                    "SETTLED",
                    RiskEntry.Reduced.class,
                    e -> at(e.seconds()).append(e.lock()).withNumber(e.micros()),
                    f -> new RiskEntry.Reduced(f.seconds(), f.hash(), f.number())),
            new Form<>(
                    "EXCLUDED",
                    RiskEntry.Excluded.class,
                    e -> at(e.seconds()).withPeer(e.peer()),
                    f -> new RiskEntry.Excluded(f.seconds(), f.peer())),
            new Form<>(
                    "RECALLED",
                    SignatureEntry.Recalled.class,
                    e -> at(e.seconds()).withBytes(e.statement()),
                    f -> new SignatureEntry.Recalled(f.seconds(), f.bytes())),
            new Form<>(
                    "OPENED",
                    LedgerEntry.Opened.class,
                    e -> at(e.seconds()).append(OpeningForm.CODEC.encode(e.opening())),
                    f -> new LedgerEntry.Opened(f.seconds(), opening(f))),
            new Form<>(
                    "BELIEVED",
                    RiskEntry.Trusted.class,
                    e -> at(e.seconds()).withPeer(e.peer()).withNumber(e.micros()),
                    f -> new RiskEntry.Trusted(f.seconds(), f.peer(), f.number())),
            new Form<>(
                    "NOTED",
                    RiskEntry.Credited.class,
                    e -> at(e.seconds()).append(e.lock()).withNumber(e.micros()),
                    f -> new RiskEntry.Credited(f.seconds(), f.hash(), f.number())),
            new Form<>("AT_RISK", RiskEntry.AtRisk.class, EntryCodec::writeRisk, EntryCodec::readRisk),
            new Form<>(
                    "SPENT",
                    RiskEntry.Spent.class,
                    e -> at(e.seconds()).withNumber(e.micros()),
                    f -> new RiskEntry.Spent(f.seconds(), f.number())),
            new Form<>(
                    "ASLEEP",
                    OnlineEntry.Offline.class,
                    e -> at(e.seconds()),
                    f -> new OnlineEntry.Offline(f.seconds())),
            new Form<>(
                    "ADOPTED",
                    LedgerEntry.Adopted.class,
                    e -> at(e.seconds())
                            .append(e.lock())
                            .append(e.word().capMicros())
                            .withNumber(e.word().paidMicros()),
                    f -> new LedgerEntry.Adopted(f.seconds(), f.hash(), new Word(f.number(), f.longAfterHash()))),
            new Form<>(
                    "CORRECTED",
                    CatchUpEntry.Corrected.class,
                    e -> at(e.seconds()).withPeer(e.account()).withNumber(e.micros()),
                    f -> new CatchUpEntry.Corrected(f.seconds(), f.peer(), f.number())),
            new Form<>(
                    "CARRIED",
                    LedgerEntry.Carried.class,
                    e -> at(e.seconds()).withPeer(e.account()).withNumber(e.micros()),
                    f -> new LedgerEntry.Carried(f.seconds(), f.peer(), f.number())),
            new Form<>(
                    "WAS_CARRIED",
                    LedgerEntry.WasCarried.class,
                    e -> at(e.seconds()).withPeer(e.account()).withNumber(e.micros()),
                    f -> new LedgerEntry.WasCarried(f.seconds(), f.peer(), f.number())),
            new Form<>(
                    "BOUND",
                    SignatureEntry.Bound.class,
                    e -> at(e.seconds()).append(e.lock()).append(e.session()),
                    f -> new SignatureEntry.Bound(f.seconds(), f.hash(), f.secondHash())),
            new Form<>(
                    "UNCOVERED",
                    LedgerEntry.Uncovered.class,
                    e -> at(e.seconds()).append(e.lock()).withNumber(e.layers()),
                    f -> new LedgerEntry.Uncovered(f.seconds(), f.hash(), f.number())),
            new Form<>(
                    "RESUMED",
                    LedgerEntry.Resumed.class,
                    e -> at(e.seconds()).withFlag(e.wasPruned()),
                    f -> new LedgerEntry.Resumed(f.seconds(), f.flag())),
            new Form<>(
                    "NAMED",
                    RiskEntry.Named.class,
                    e -> at(e.seconds()).withPeer(e.peer()).withFlag(e.isAnchor()),
                    f -> new RiskEntry.Named(f.seconds(), f.peer(), f.flag())),
            new Form<>(
                    "SILENT",
                    RiskEntry.AnchorSilent.class,
                    e -> at(e.seconds()).withPeers(e.anchors()).withNumber(e.silentSeconds()),
                    f -> new RiskEntry.AnchorSilent(f.seconds(), f.peers(), f.number())),
            new Form<>(
                    "ANCESTOR",
                    LedgerEntry.Ancestor.class,
                    e -> at(e.seconds()).withBytes(e.statement()),
                    f -> new LedgerEntry.Ancestor(f.seconds(), f.bytes())),
            new Form<>(
                    "LOST",
                    RiskEntry.Lost.class,
                    e -> at(e.seconds()).withPeer(e.consumer()).withNumber(e.micros()),
                    f -> new RiskEntry.Lost(f.seconds(), f.peer(), f.number())),
            new Form<>(
                    "DISPUTED",
                    CatchUpEntry.Disputed.class,
                    e -> at(e.seconds())
                            .append(e.lock())
                            .withPeer(e.payer())
                            .withNumber(e.micros())
                            .withPeers(e.jurors()),
                    f -> new CatchUpEntry.Disputed(f.seconds(), f.hash(), f.peer(), f.number(), f.otherPeers())),
            new Form<>(
                    "SPENDABLE",
                    CatchUpEntry.Spendable.class,
                    e -> at(e.seconds()).append(e.lock()),
                    f -> new CatchUpEntry.Spendable(f.seconds(), f.hash())),
            new Form<>(
                    "SIDED",
                    CatchUpEntry.Sided.class,
                    e -> at(e.seconds()).withPeer(e.account()),
                    f -> new CatchUpEntry.Sided(f.seconds(), f.peer())),
            new Form<>(
                    "UNANSWERED",
                    CatchUpEntry.JuryAbsence.class,
                    e -> at(e.seconds()).withFlag(e.isAbsent()),
                    f -> new CatchUpEntry.JuryAbsence(f.seconds(), f.flag())),
            new Form<>(
                    "STALE",
                    CatchUpEntry.Stale.class,
                    e -> at(e.seconds()).withNumber(e.untilSeconds()),
                    f -> new CatchUpEntry.Stale(f.seconds(), f.number())),
            new Form<>(
                    "RESTORED",
                    SignatureEntry.Restored.class,
                    e -> at(e.seconds()).withNumber(e.formerMillis()),
                    f -> new SignatureEntry.Restored(f.seconds(), f.number())),
            new Form<>("GAP", SignatureEntry.Gap.class, EntryCodec::writeGap, EntryCodec::readGap),
            new Form<>(
                    "ASKED",
                    SignatureEntry.Asked.class,
                    e -> at(e.seconds()).withPeers(e.peers()).withFlag(e.haveAnswered()),
                    f -> new SignatureEntry.Asked(f.seconds(), f.peers(), f.flag())),
            new Form<>(
                    "RELEASED",
                    SignatureEntry.Released.class,
                    e -> at(e.seconds()).withFlag(e.isByOwner()),
                    f -> new SignatureEntry.Released(f.seconds(), f.flag())),
            new Form<>(
                    "MISSING",
                    SignatureEntry.Missing.class,
                    e -> at(e.seconds()).withBytes(e.lock()),
                    f -> new SignatureEntry.Missing(f.seconds(), f.bytes())),
            new Form<>(
                    "AGREED",
                    CatchUpEntry.Agreed.class,
                    e -> at(e.seconds()).withPeer(e.account()),
                    f -> new CatchUpEntry.Agreed(f.seconds(), f.peer())),
            new Form<>(
                    "LAGGING",
                    CatchUpEntry.Lagging.class,
                    e -> at(e.seconds())
                            .withPeer(e.juror())
                            .withPeer(e.account())
                            .withNumber(e.lag().ordinal()),
                    EntryCodec::readLag),
            new Form<>(
                    "PRUNED",
                    LedgerEntry.Pruned.class,
                    e -> at(e.seconds()).append(e.locks()),
                    f -> new LedgerEntry.Pruned(f.seconds(), f.hashes())),
            new Form<>(
                    "DEDUCTED",
                    CatchUpEntry.Deducted.class,
                    e -> at(e.seconds()).withNumber(e.micros()),
                    f -> new CatchUpEntry.Deducted(f.seconds(), f.number())),
            new Form<>(
                    "LATE",
                    CatchUpEntry.LateClaim.class,
                    e -> at(e.seconds())
                            .withPeer(e.payer())
                            .withPeer(e.provider())
                            .withNumber(e.micros()),
                    f -> new CatchUpEntry.LateClaim(f.seconds(), f.peer(), f.secondPeer(), f.number())),
            new Form<>(
                    "EXPECTED",
                    CatchUpEntry.Expected.class,
                    e -> at(e.seconds()).withPeer(e.account()).withNumber(e.micros()),
                    f -> new CatchUpEntry.Expected(f.seconds(), f.peer(), f.number())),
            new Form<>(
                    "NEWEST",
                    LedgerEntry.NewestAncestor.class,
                    e -> at(e.seconds()).withPeer(e.account()).append(e.lock()),
                    f -> new LedgerEntry.NewestAncestor(f.seconds(), f.peer(), f.hash())),
            new Form<>(
                    "RAISED",
                    CatchUpEntry.Raised.class,
                    e -> at(e.seconds()).withPeer(e.account()),
                    f -> new CatchUpEntry.Raised(f.seconds(), f.peer())));

    private static final RecordCodec<JournalEntry> CODEC = new RecordCodec<>(
            new TypeDescriptor.StructOf(
                    StructShape.of("MoneyEntry", "kind", "seconds", "statement", "micros", "names"),
                    List.of(
                            new TypeDescriptor.EnumOf(
                                    "MoneyEntryKind",
                                    FORMS.stream().map(Form::kind).toList()),
                            INT,
                            BYTES,
                            INT,
                            new TypeDescriptor.ListOf(PEER_ID))),
            ENTRY_BYTES_MAX,
            EntryCodec::toStruct,
            EntryCodec::fromValues);

    private EntryCodec() {}

    public static byte[] encode(JournalEntry entry) {
        return CODEC.encode(entry);
    }

    /** Empty if the bytes are no entry, or lack a field of their kind. */
    public static Optional<JournalEntry> decode(byte[] bytes) {
        return CODEC.parse(bytes) instanceof Parsed.Read<JournalEntry> read
                ? Optional.of(read.record())
                : Optional.empty();
    }

    private static Struct toStruct(JournalEntry entry) {
        Form<?> form = find(each -> each.type().isInstance(entry));
        StoredFields fields = form.write(entry);
        return Struct.of(
                CODEC.type().shape(),
                new Value.EnumMember(form.kind()),
                new Value.Int(fields.seconds()),
                fields.bytes(),
                new Value.Int(fields.number()),
                ValueList.of(fields.peers()));
    }

    private static JournalEntry fromValues(List<Value> values) {
        String kind = ((Value.EnumMember) values.get(0)).name();
        StoredFields fields = new StoredFields(
                ((Value.Int) values.get(1)).value(),
                (ByteString) values.get(2),
                ((Value.Int) values.get(3)).value(),
                ((ValueList) values.get(4)).elements(PeerId.class));
        return find(each -> each.kind().equals(kind)).reader().apply(fields);
    }

    private static Form<?> find(Predicate<Form<?>> matches) {
        for (Form<?> form : FORMS) {
            if (matches.test(form)) {
                return form;
            }
        }
        throw new IllegalStateException("a journal entry has no stored form");
    }

    private static LedgerEntry.Backing backing(StoredFields fields) {
        if (fields.number() <= 0) {
            return LedgerEntry.Backing.UNSETTLED;
        }
        return fields.number() == 1 ? LedgerEntry.Backing.FIRM : LedgerEntry.Backing.LOOSE;
    }

    private static Opening opening(StoredFields fields) {
        if (OpeningForm.CODEC.parse(fields.bytes()) instanceof Parsed.Read<Opening> read) {
            return read.record();
        }
        throw new IllegalArgumentException("the entry holds no opening");
    }

    private static StoredFields writeRisk(RiskEntry.AtRisk entry) {
        Belief.Risk risk = entry.risk();
        StoredFields fields = at(risk.untilSeconds())
                .append(entry.lock())
                .append(risk.strangersMicros())
                .withNumber(risk.knownMicros())
                .withPeers(risk.names());
        return risk.isPaid() || risk.isOwed() ? fields.append(new byte[] {risk.isPaid() ? PAID_AHEAD : OWED}) : fields;
    }

    private static RiskEntry.AtRisk readRisk(StoredFields fields) {
        int role = fields.bytes().length() > ROLE_OFFSET ? fields.slice(ROLE_OFFSET, 1)[0] : -1;
        return new RiskEntry.AtRisk(
                fields.hash(),
                new Belief.Risk(
                        fields.seconds(),
                        fields.peers(),
                        fields.number(),
                        fields.longAfterHash(),
                        role == PAID_AHEAD,
                        role == OWED));
    }

    private static StoredFields writeGap(SignatureEntry.Gap gap) {
        Hash lock = gap.closedLock();
        return lock == null ? at(gap.seconds()) : at(gap.seconds()).append(lock);
    }

    private static SignatureEntry.Gap readGap(StoredFields fields) {
        return new SignatureEntry.Gap(fields.seconds(), fields.bytes().length() == Hash.BYTES ? fields.hash() : null);
    }

    private static CatchUpEntry.Lagging readLag(StoredFields fields) {
        CatchUpEntry.Lag[] lags = CatchUpEntry.Lag.values();
        if (fields.peers().size() != 2 || fields.number() < 0 || fields.number() >= lags.length) {
            throw new IllegalArgumentException("the entry holds no lag");
        }
        return new CatchUpEntry.Lagging(
                fields.seconds(), fields.peer(), fields.peers().get(1), lags[(int) fields.number()]);
    }
}
