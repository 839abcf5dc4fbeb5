package io.omerta.protocol.v3.statement;

import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.SharedKey;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.StructShape;
import io.omerta.protocol.wire.Text;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Signs statements as one peer, whether or not they are wise. A {@code previous} of null begins a chain. Sessions sign locks and closings. */
public final class Author {
    private static final HashDomain SEED = HashDomain.of("omerta.v3.key_seed");

    private final Reader reader;
    private final Signer signer;

    public Author(Reader reader, Signer signer) {
        this.reader = reader;
        this.signer = signer;
    }

    public PeerId id() {
        return signer.peerId();
    }

    /** The field {@code before} of a statement that follows another, or none. */
    public Hash before(@Nullable Hash previous) {
        return previous == null ? reader.beginning(id()) : previous;
    }

    public Statement payment(@Nullable Hash previous, PeerId payee, long amountMicros, long nowMillis) {
        return sign(Kind.PAYMENT, before(previous), payee, new Value.Int(amountMicros), new Value.Timestamp(nowMillis));
    }

    /** @param request see {@link Fact.Payment#request} */
    public Statement payment(
            @Nullable Hash previous, PeerId payee, long amountMicros, long nowMillis, @Nullable Hash request) {
        return request == null
                ? payment(previous, payee, amountMicros, nowMillis)
                : sign(
                        Kind.PAYMENT,
                        before(previous),
                        payee,
                        new Value.Int(amountMicros),
                        new Value.Timestamp(nowMillis),
                        request);
    }

    public Statement repeat(@Nullable Hash previous, Hash entry) {
        return sign(Kind.REPEAT, before(previous), entry);
    }

    public Statement topUp(@Nullable Hash previous, Hash lock, long totalMicros) {
        return sign(Kind.TOP_UP, before(previous), lock, new Value.Int(totalMicros));
    }

    public Statement release(Hash lock, long totalMicros) {
        return sign(Kind.RELEASE, lock, new Value.Int(totalMicros));
    }

    /** @param term null for the first */
    public Statement testimony(@Nullable Hash term, List<Hash> ids) {
        return term == null ? sign(Kind.TESTIMONY, ValueList.of(ids)) : sign(Kind.TESTIMONY, term, ValueList.of(ids));
    }

    /** One that belongs to a member list, which caps it. It needs no testimony, and lists nobody. */
    public Statement firstAdmission(@Nullable Hash previous, PeerId member, long grantMicros) {
        return sign(Kind.ADMISSION, before(previous), member, new Value.Int(grantMicros));
    }

    /**
     * @param grantMicros null for a member that is never to get a grant
     * @param offices the member's removals, and what has made the signer the steward
     */
    public Statement admission(@Nullable Hash previous, PeerId member, @Nullable Long grantMicros, List<Hash> offices) {
        return sign(
                Kind.ADMISSION,
                before(previous),
                member,
                grantMicros == null ? Value.Absent.INSTANCE : new Value.Int(grantMicros),
                ValueList.of(offices));
    }

    /** One that the monetary policy has decided. */
    public Statement admission(
            @Nullable Hash previous, PeerId member, long grantMicros, List<Hash> offices, PolicyNote note) {
        return sign(
                Kind.ADMISSION,
                before(previous),
                member,
                new Value.Int(grantMicros),
                ValueList.of(offices),
                new Value.Int(note.day()),
                new Value.Bool(note.isRaise()),
                new Value.Int(note.cause().ordinal()),
                new Value.Int(note.medianMicros()));
    }

    public Statement removal(
            @Nullable Hash previous, PeerId member, boolean isExpulsion, long nowMillis, List<Hash> offices) {
        return sign(
                Kind.REMOVAL,
                before(previous),
                member,
                new Value.Bool(isExpulsion),
                new Value.Timestamp(nowMillis),
                ValueList.of(offices));
    }

    public Statement addition(@Nullable Hash previous, PeerId member, long totalMicros, List<Hash> offices) {
        return sign(Kind.ADDITION, before(previous), member, new Value.Int(totalMicros), ValueList.of(offices));
    }

    /** @param replaced the ids of the newest keys */
    public Statement keyChange(@Nullable Hash previous, List<String> replaced, long nowMillis, List<Hash> offices) {
        ValueList ids = ValueList.of(replaced, Text::new);
        Hash seed = reader.hasher()
                .hash(SEED, ValueList.of(reader.network().id(), before(previous), ids, new Value.Timestamp(nowMillis)));
        String key = SharedKey.derive(signer, reader.hasher(), seed).id();
        return sign(Kind.KEY_CHANGE, before(previous), new Text(key), ids, seed, ValueList.of(offices));
    }

    /**
     * @param witnesses the next steward first
     * @param key null unless it is an appointment
     */
    public Statement term(
            Hash previous,
            List<PeerId> witnesses,
            boolean isForced,
            Fact.@Nullable NewKey key,
            List<PeerId> expelled,
            Fact.Needs needs) {
        return sign(
                Kind.TERM,
                previous,
                ValueList.of(witnesses),
                new Value.Bool(isForced),
                key == null ? Value.Absent.INSTANCE : new Text(key.id()),
                key == null ? ValueList.EMPTY : ValueList.of(key.replaced(), Text::new),
                ValueList.of(expelled),
                ValueList.of(needs.offices()),
                ValueList.of(needs.money()));
    }

    /** The same term, with a time that makes it another statement. */
    public Statement dated(Statement term, long nowMillis) {
        List<Value> content =
                new ArrayList<>(term.struct().values().subList(2, term.struct().size() - 1));
        content.add(new Value.Timestamp(nowMillis));
        return sign(Kind.TERM, content.toArray(Value[]::new));
    }

    public Statement signOff(Hash successor, List<Hash> ids, boolean isWhole, Fact.Needs needs) {
        return sign(
                Kind.SIGN_OFF,
                successor,
                ValueList.of(ids),
                new Value.Bool(isWhole),
                ValueList.of(needs.offices()),
                ValueList.of(needs.money()));
    }

    public Statement opening(Hash term, List<Hash> pinned, Fact.Needs needs) {
        return sign(
                Kind.OPENING, term, ValueList.of(pinned), ValueList.of(needs.offices()), ValueList.of(needs.money()));
    }

    public Statement batch(List<Hash> pinned, Fact.Needs needs) {
        return sign(Kind.BATCH, ValueList.of(pinned), ValueList.of(needs.offices()), ValueList.of(needs.money()));
    }

    public Statement follow(Hash term, long chosenMillis) {
        return sign(Kind.FOLLOW, term, new Value.Timestamp(chosenMillis));
    }

    public Statement seal(@Nullable Hash previous, List<Hash> ids) {
        return sign(Kind.SEAL, before(previous), ValueList.of(ids));
    }

    private Statement sign(Kind kind, Value... content) {
        List<Value> fields = new ArrayList<>(List.of(reader.network().id(), id()));
        fields.addAll(List.of(content));
        // The forms of a kind differ in their lengths.
        StructShape form = kind.forms().stream()
                .filter(each -> each.types().size() == fields.size() + 1)
                .findFirst()
                .orElseThrow()
                .shape();
        fields.add(signer.sign(reader.signedHash(form, fields)));
        return reader.read(Struct.of(form, fields), refusal -> {})
                .orElseThrow(() -> new IllegalArgumentException("cannot sign this " + kind
                        + ": amounts must be at least 0, and ids at most " + Reader.IDS_MAX));
    }
}
