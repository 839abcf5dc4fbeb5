package io.omerta.protocol.v3.statement;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Signs statements as one peer, whether or not they are wise. A {@code previous} of null begins a chain. Sessions sign locks and closings. */
public final class Author {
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

    public Statement repeat(@Nullable Hash previous, Hash entry) {
        return sign(Kind.REPEAT, before(previous), entry);
    }

    public Statement topUp(@Nullable Hash previous, Hash lock, long totalMicros) {
        return sign(Kind.TOP_UP, before(previous), lock, new Value.Int(totalMicros));
    }

    public Statement release(Hash lock, long totalMicros) {
        return sign(Kind.RELEASE, lock, new Value.Int(totalMicros));
    }

    public Statement testimony(List<Hash> ids) {
        return sign(Kind.TESTIMONY, ValueList.of(ids));
    }

    public Statement admission(@Nullable Hash previous, PeerId member, long grantMicros) {
        return sign(Kind.ADMISSION, before(previous), member, new Value.Int(grantMicros));
    }

    public Statement addition(@Nullable Hash previous, PeerId member, long totalMicros) {
        return sign(Kind.ADDITION, before(previous), member, new Value.Int(totalMicros));
    }

    public Statement seal(@Nullable Hash previous, List<Hash> ids) {
        return sign(Kind.SEAL, before(previous), ValueList.of(ids));
    }

    private Statement sign(Kind kind, Value... content) {
        List<Value> fields = new ArrayList<>(List.of(reader.network().id(), id()));
        fields.addAll(List.of(content));
        fields.add(signer.sign(reader.signedHash(kind, fields)));
        return reader.read(Struct.of(kind.form().shape(), fields), refusal -> {})
                .orElseThrow(() -> new IllegalArgumentException("cannot sign this " + kind
                        + ": amounts must be at least 0, and ids at most " + Reader.IDS_MAX));
    }
}
