package io.omerta.protocol.v3.fuzz;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.members.MemberList;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A key, and all that it can sign. */
public final class Identity {
    public final PeerId id;
    public final Signer signer;
    public final Author author;
    private final StatementWriter sessions;
    private final Reader reader;

    public Identity(Reader reader, Signer signer) {
        this.id = signer.peerId();
        this.signer = signer;
        this.reader = reader;
        this.author = new Author(reader, signer);
        this.sessions = new StatementWriter(signer, reader.hasher());
    }

    /** @param witnesses this identity first */
    public Statement firstList(List<PeerId> listed, List<PeerId> witnesses) {
        LedgerList part = new LedgerList(new Members(id, witnesses, Club.GRANT, List.of()), List.of(), 1);
        return read(MemberList.CODEC.toStruct(MemberList.first(
                signer,
                reader.hasher(),
                Club.KEY.id(),
                listed,
                List.of(),
                Club.GRANT,
                part.extension(reader.network()))));
    }

    /** The grants of the {@link #firstList}, as one chain. */
    public List<Statement> firstAdmissions(List<PeerId> members) {
        List<Statement> chain = new ArrayList<>();
        for (PeerId member : members) {
            chain.add(author.firstAdmission(
                    chain.isEmpty() ? null : chain.getLast().id(), member, Club.GRANT));
        }
        return chain;
    }

    /** For ten hours of service. */
    public Statement lock(@Nullable Hash previous, PeerId provider, long amountMicros, long startMillis) {
        return lock(previous, provider, amountMicros, startMillis, 10 * Club.HOUR + Club.GRACE);
    }

    public Statement lock(
            @Nullable Hash previous, PeerId provider, long amountMicros, long startMillis, long lengthMillis) {
        long start = startMillis / 1000;
        Struct lock = sessions.lock(
                author.before(previous),
                provider,
                amountMicros,
                Member.RATE,
                start,
                start + lengthMillis / 1000,
                List.of(),
                start,
                List.of(),
                Hash.ofWords(startMillis, 0, 0, 0));
        return read(sessions.signed(lock, List.of()));
    }

    public Statement closing(Hash lock, Identity consumer, long totalMicros) {
        return read(sessions.closing(lock, totalMicros, consumer.sessions.receipt(lock, totalMicros)));
    }

    public Statement read(Struct struct) {
        return reader.read(struct, refusal -> {}).orElseThrow();
    }
}
