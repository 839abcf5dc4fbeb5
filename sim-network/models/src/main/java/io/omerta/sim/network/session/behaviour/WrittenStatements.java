package io.omerta.sim.network.session.behaviour;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Statements of money that an attacker signs, under its own name or under others that it has made. */
final class WrittenStatements {
    private final NodeParts parts;
    private final StatementReader reader;
    private final List<StatementWriter> writers = new ArrayList<>();
    private final List<PeerId> names = new ArrayList<>();

    WrittenStatements(NodeParts parts) {
        this.parts = parts;
        NodeIdentity self = parts.identity();
        this.reader = new StatementReader(self.hasher(), self.verifier());
        add(self);
    }

    private void add(NodeIdentity identity) {
        writers.add(new StatementWriter(identity.signer(), identity.hasher()));
        names.add(identity.peerId());
    }

    /** @param number 0 for the attacker's own name; others are made when they are first asked for, and cost nothing */
    StatementWriter writer(int number) {
        while (writers.size() <= number) {
            add(parts.renamed(writers.size()).identity());
        }
        return writers.get(number);
    }

    PeerId name(int number) {
        writer(number);
        return names.get(number);
    }

    MoneyLock read(Struct signedLock) {
        return reader.lock((Struct) signedLock.get(0));
    }

    Hash id(Struct signedLock) {
        return reader.id((Struct) signedLock.get(0));
    }

    /**
     * A lock of one of the names, which nobody but its account has signed.
     *
     * @param after the lock that it follows, or null for the first of the account
     */
    Struct lock(
            int by,
            @Nullable Hash after,
            PeerId provider,
            long amountMicros,
            long rateMicros,
            long start,
            long seconds) {
        Struct lock = writer(by)
                .lock(
                        after,
                        provider,
                        amountMicros,
                        rateMicros,
                        start,
                        start + seconds,
                        List.of(),
                        start,
                        List.of(),
                        reader.beginning(provider));
        return writer(by).signed(lock, List.of());
    }

    /** The same money for another provider. */
    Struct rival(MoneyLock lock, PeerId provider, long amountMicros) {
        return rival(lock, provider, amountMicros, lock.graceSeconds());
    }

    /** The same with another grace period. */
    Struct rival(MoneyLock lock, PeerId provider, long amountMicros, long graceSeconds) {
        return lock(
                0,
                lock.before(),
                provider,
                amountMicros,
                lock.rateMicros(),
                lock.startSeconds(),
                lock.endSeconds() + graceSeconds - lock.startSeconds());
    }

    /**
     * A second lock in somebody else's name, which he has never signed: it convicts him only before those who do not look at
     * signatures.
     *
     * @param signedLock of the victim
     * @param number of the name that it is in favour of
     */
    Struct slander(Struct signedLock, int number) {
        Struct lock = (Struct) signedLock.get(0);
        List<Value> fields = new ArrayList<>();
        for (int i = 0; i < MoneyForms.LOCK.shape().fields().size(); i++) {
            fields.add(i == PROVIDER ? name(number) : lock.get(i));
        }
        return writer(0).signed(Struct.of(MoneyForms.LOCK.shape(), fields.toArray(Value[]::new)), List.of());
    }

    private static final int PROVIDER = 2;

    /** What a provider under one of the names shows for a lock of this attacker's: a receipt, and a closing with it. */
    List<Struct> claims(Hash lock, int provider, long totalMicros) {
        Struct receipt = writer(0).receipt(lock, totalMicros);
        return List.of(receipt, writer(provider).closing(lock, totalMicros, totalMicros == 0 ? null : receipt));
    }
}
