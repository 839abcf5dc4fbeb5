package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.money.LedgerNatives;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.steward.Stewardship;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Hides a steward's reserve from every session but its payouts, in the same step in which a session checks its funds. */
public final class V2Reserve {
    /** The type of the block that records a lock. */
    static final String LOCK_BLOCK = Stewardship.LOCK_BLOCK;

    private final Stewardship stewardship;
    private final Supplier<Chain> ownChain;

    V2Reserve(NodeIdentity identity, Supplier<Chain> ownChain) {
        this.stewardship =
                new Stewardship(lock -> new StatementReader(identity.hasher(), identity.verifier()).id(lock));
        this.ownChain = ownChain;
    }

    /** A peer's reserve, admissions and payouts. To be read between two inputs only. */
    public static Stewardship of(Peer peer) {
        return peer.reserve().stewardship();
    }

    /** How much of a peer's money is its reserve. */
    public static long micros(Peer peer) {
        return of(peer).reserveMicros();
    }

    /** All that a peer has ever put into a reserve. */
    public static long fundedMicros(Peer peer) {
        return of(peer).fundedMicros();
    }

    Stewardship stewardship() {
        return stewardship.follow(ownChain.get());
    }

    boolean isPayout(Hash lock) {
        return stewardship().payout(lock).isPresent();
    }

    boolean locksPayout(Block block) {
        return stewardship().locksIn(Stream.of(block)).stream().anyMatch(this::isPayout);
    }

    /** @param natives with those of the peer's money among them */
    NativeLibrary guarded(NativeLibrary natives) {
        return natives.changed(
                LedgerNatives.MONEY,
                "next_lock",
                usual -> (at, arguments) -> limited(usual.call(at, arguments), at.session()));
    }

    private Value limited(Value answer, Hash session) {
        if (!(answer instanceof Struct next) || !(next.get("free") instanceof Value.Int free)) {
            return answer;
        }
        long spendable = stewardship().spendableMicros(session, free.value());
        if (spendable == free.value()) {
            return answer;
        }
        List<Value> values = new ArrayList<>(next.values());
        values.set(next.shape().fields().indexOf("free"), new Value.Int(spendable));
        return Struct.of(next.shape(), values);
    }
}
