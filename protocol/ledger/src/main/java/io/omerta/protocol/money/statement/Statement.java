package io.omerta.protocol.money.statement;

import io.omerta.protocol.gossip.Mark;
import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import org.jspecify.annotations.Nullable;

/**
 * A lock or a claim with all that follows from its bytes alone. Each fact is computed once, on first use, so nodes that share a {@link
 * StatementTable} share that work too. Its value never changes; not thread-safe.
 */
public final class Statement {
    private final ByteString bytes;
    private final Struct struct;
    private final StatementReader reader;
    private @Nullable SignedLock lock;
    private @Nullable Claim claim;
    private @Nullable Mark mark;
    private @Nullable Boolean isGenuine;

    Statement(ByteString bytes, Struct struct, StatementReader reader) {
        this.bytes = bytes;
        this.struct = struct;
        this.reader = reader;
    }

    public ByteString bytes() {
        return bytes;
    }

    public Struct struct() {
        return struct;
    }

    public boolean isLock() {
        return StatementReader.isLock(struct);
    }

    /** The id of this lock, or of the lock that this claim is on. */
    public Hash lockId() {
        return isLock() ? lock().id() : StatementReader.lockOf(struct);
    }

    /** The fields of this lock, unverified. */
    public MoneyLock lock() {
        return signedLock().lock();
    }

    /** This lock with the signers that it names, unverified. */
    public SignedLock signedLock() {
        if (lock == null) {
            lock = reader.verifiedLock(struct);
        }
        return lock;
    }

    /** The fields of this claim, unverified. */
    public Claim claim(MoneyLock about) {
        requireAbout(about);
        if (claim == null) {
            claim = reader.verifiedClaim(struct, about);
        }
        return claim;
    }

    /** Whether all signatures are valid. A claim is checked against its lock, a lock against itself. */
    public boolean isGenuine(MoneyLock about) {
        requireAbout(about);
        if (isGenuine == null) {
            isGenuine = isLock()
                    ? reader.signedLock(struct).isPresent()
                    : reader.signedClaim(struct, about).isPresent();
        }
        return isGenuine;
    }

    /** The name under which gossip announces it. */
    public Mark mark(MoneyLock about) {
        requireAbout(about);
        if (mark == null) {
            mark = Mark.of(isLock() ? about.id() : reader.slot(claim(about), about));
        }
        return mark;
    }

    private void requireAbout(MoneyLock about) {
        if (!about.id().equals(lockId())) {
            throw new IllegalArgumentException("the statement is about lock " + lockId() + ", not " + about.id());
        }
    }
}
