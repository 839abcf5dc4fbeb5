package io.omerta.protocol.v1;

import io.omerta.protocol.account.HeldFunds;
import io.omerta.protocol.account.PeerKnowledge;
import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.session.NativeCall;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionLimits;
import io.omerta.protocol.v1.account.ChainFunds;
import io.omerta.protocol.v1.account.ChainFunds.SessionCost;
import io.omerta.protocol.v1.account.Incomes;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The native functions about chains and money: what the own chain, and those of others, say of heads and funds. */
public final class EscrowNatives {
    private static final String CHAIN = "omerta.chain";
    private static final String LEDGER = "omerta.ledger";

    private final ChainFunds funds;
    private final PeerKnowledge knowledge;
    private final Incomes incomes;
    private final int segmentBytesMax;

    private EscrowNatives(ChainFunds funds, PeerKnowledge knowledge, Incomes incomes, int segmentBytesMax) {
        this.funds = funds;
        this.knowledge = knowledge;
        this.incomes = incomes;
        this.segmentBytesMax = segmentBytesMax;
    }

    /**
     * @param escrow transaction 00
     * @param settlement transaction 02
     */
    public static NativeLibrary library(
            TransactionSpec escrow,
            TransactionSpec settlement,
            NodeIdentity identity,
            PeerKnowledge knowledge,
            Incomes incomes,
            SessionLimits limits) {
        EscrowNatives natives = new EscrowNatives(
                new ChainFunds(escrow, settlement, identity.hasher(), identity.verifier()),
                knowledge,
                incomes,
                limits.segmentBytesMax());
        return NativeLibrary.empty()
                .with(CHAIN, "recorded_checkpoint", EscrowNatives::recordedCheckpoint)
                .with(CHAIN, "known_chain", natives::knownChain)
                .with(LEDGER, "balance_at", natives::balanceAt)
                .with(LEDGER, "own_funds", natives::ownFunds)
                .with(LEDGER, "reserved_elsewhere", natives::reservedElsewhere)
                .with(LEDGER, "escrow_held", EscrowNatives::escrowHeld);
    }

    private static Value recordedCheckpoint(NativeCall at, List<Value> arguments) {
        PeerId peer = (PeerId) arguments.get(0);
        long ageMillis = ((Value.Int) arguments.get(1)).value();
        return at.chain()
                .recordedHead(peer, at.nowMillis() - ageMillis)
                .<Value>map(head -> head.head().hash())
                .orElse(Value.Absent.INSTANCE);
    }

    /** The blocks, or if they are too many for a message, a reference to them. */
    private Value knownChain(NativeCall at, List<Value> arguments) {
        PeerId owner = (PeerId) arguments.get(0);
        Hash head = (Hash) arguments.get(1);
        return knowledge
                .chainUpTo(owner, head)
                .map(segment -> at.segments().write(segment, head))
                .filter(bytes -> bytes.length() <= segmentBytesMax)
                .or(() -> knowledge
                        .reference(owner, head)
                        .map(known -> ByteString.of(ChainReference.CODEC.encode(known))))
                .<Value>map(bytes -> bytes)
                .orElse(Value.Absent.INSTANCE);
    }

    private Value balanceAt(NativeCall at, List<Value> arguments) {
        List<Block> blocks = blocks(at, arguments);
        Hash session = (Hash) arguments.get(2);
        if (blocks.isEmpty()) {
            return new Value.Int(0);
        }
        return new Value.Int(funds.freeMicros(blocks, at.nowMillis(), incomes, other -> !other.equals(session))
                .orElse(0));
    }

    private static Value escrowHeld(NativeCall at, List<Value> arguments) {
        return new Value.Int(at.chain().held().committedMicros((PeerId) arguments.get(0), (Hash) arguments.get(1)));
    }

    /** Never less than 0: who holds more than it has holds nothing free. */
    private Value ownFunds(NativeCall at, List<Value> arguments) {
        Hash session = (Hash) arguments.get(0);
        Chain chain = at.chain().chain();
        if (chain.firstHeight() > 0) {
            return new Value.Int(0);
        }
        List<Block> blocks = chain.blocks(chain.height());
        long free = funds.freeMicros(blocks, at.nowMillis(), incomes, other -> !other.equals(session))
                .orElse(0);
        return new Value.Int(Math.max(0, free - reserved(at, blocks, session)));
    }

    private Value reservedElsewhere(NativeCall at, List<Value> arguments) {
        List<Block> blocks = blocks(at, arguments);
        Hash session = (Hash) arguments.get(2);
        return new Value.Int(blocks.isEmpty() ? 0 : reserved(at, blocks, session));
    }

    /**
     * What the owner's sessions but one take that its chain does not record: those for which this node holds funds, and those
     * of whose final locks it has heard. An owner records a lock before it signs it, so that only who hides one has any of
     * these but those that are decided just now. Of a lock that is recorded and is being raised, it is what is added.
     */
    private long reserved(NativeCall at, List<Block> blocks, Hash session) {
        PeerId owner = blocks.get(blocks.size() - 1).owner();
        Map<Hash, SessionCost> recorded = funds.costs(blocks, at.nowMillis()).orElseGet(TreeMap::new);
        Predicate<Hash> counts = other -> !other.equals(session) && !recorded.containsKey(other);
        Map<Hash, Long> heard = knowledge.lockedMicros(owner);
        HeldFunds held = at.chain().held();
        long micros = held.micros(owner, other -> counts.test(other) && !heard.containsKey(other), at.nowMillis());
        for (Map.Entry<Hash, Long> lock : heard.entrySet()) {
            if (counts.test(lock.getKey())) {
                long taken = Math.max(lock.getValue(), held.micros(owner, lock.getKey()::equals, at.nowMillis()));
                micros += Math.min(taken, Long.MAX_VALUE - micros);
            }
        }
        for (Map.Entry<Hash, SessionCost> lock : recorded.entrySet()) {
            if (lock.getValue().open() && !lock.getKey().equals(session)) {
                long taken = held.micros(owner, lock.getKey()::equals, at.nowMillis());
                micros += Math.min(Math.max(0, taken - lock.getValue().micros()), Long.MAX_VALUE - micros);
            }
        }
        return micros;
    }

    private List<Block> blocks(NativeCall at, List<Value> arguments) {
        ByteString segment = (ByteString) arguments.get(0);
        Hash head = (Hash) arguments.get(1);
        ChainReference reference = ChainReference.of(segment);
        return (reference == null ? at.segments().upTo(segment, head) : knowledge.referred(reference, head))
                .orElse(List.of());
    }
}
