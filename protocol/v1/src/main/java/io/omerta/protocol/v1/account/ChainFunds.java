package io.omerta.protocol.v1.account;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.crypto.Hasher;
import io.omerta.protocol.crypto.RecentlyUsed;
import io.omerta.protocol.crypto.Verifier;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a chain says its owner's sessions cost. A lock costs its owner, so that its word suffices; a release or a settlement
 * frees, so that it takes a quorum of the lock's witnesses; and what nobody can settle any more falls back by time.
 *
 * <p>Not for use by several threads.
 */
public final class ChainFunds {
    static final String EXPIRY = "ESCROW_EXPIRED";
    private static final long DAY_MILLIS = 86_400_000;

    /** Longer than a session, its attestation and the claims after it can last from the expiry of the lock on. */
    private static final long SESSION_MILLIS_MAX = 2 * DAY_MILLIS;

    /** The witnesses of a lock ask about one chain, each several times, and those of the next about the same with a few blocks more. */
    private static final int CHAINS_REMEMBERED = 1024;

    /** @param last signature of the last of so many blocks, which covers all before it */
    private record Reading(int blocks, Signature last, SortedMap<Hash, Cost> costs, Map<Hash, SessionCost> bySession) {}

    /** @param open the lock, or null if it was released or settled, so that only the cost is left */
    private record Cost(long micros, EscrowReader.@Nullable Lock open) {}

    private final EscrowReader escrows;
    private final SettlementReader settlements;
    private final long finalityMillis;

    /** Costs on which time has no influence, by the owner of the chain. */
    private final Map<PeerId, Reading> known = new RecentlyUsed<>(CHAINS_REMEMBERED);

    /**
     * @param escrow transaction 00
     * @param settlement transaction 02
     */
    public ChainFunds(TransactionSpec escrow, TransactionSpec settlement, Hasher hasher, Verifier verifier) {
        this.escrows = new EscrowReader(escrow, hasher, verifier);
        this.settlements = new SettlementReader(settlement, hasher, verifier);
        this.finalityMillis = ((Value.Int) settlement.parameter("FINALITY")).value();
    }

    /**
     * What a chain says of one session.
     *
     * @param micros what it costs, in micro-credits; 0 if it costs nothing in the end
     * @param open whether its lock was neither released nor settled, so that it may still be raised
     */
    public record SessionCost(long micros, boolean open) {}

    /**
     * The costs by session, unmodifiable; nothing at all if the chain records what cannot be.
     *
     * @param blocks verified, from the first one on
     */
    public Optional<Map<Hash, SessionCost>> costs(List<Block> blocks, long nowMillis) {
        if (blocks.isEmpty()) {
            return Optional.of(Collections.emptyMap());
        }
        Block last = blocks.get(blocks.size() - 1);
        Reading earlier = known.get(last.owner());
        if (earlier == null
                || earlier.blocks > blocks.size()
                || !blocks.get(earlier.blocks - 1).signature().equals(earlier.last)) {
            earlier = new Reading(0, last.signature(), new TreeMap<>(), Collections.emptyMap());
        }
        if (earlier.blocks == blocks.size()) {
            return Optional.of(earlier.bySession);
        }
        List<Block> more = blocks.subList(earlier.blocks, blocks.size());
        SortedMap<Hash, Cost> costs = new TreeMap<>(earlier.costs);
        if (replay(more, nowMillis, costs) < more.size()) {
            return Optional.empty();
        }
        Map<Hash, SessionCost> found = new TreeMap<>();
        costs.forEach((session, cost) -> found.put(session, new SessionCost(cost.micros(), cost.open() != null)));
        Map<Hash, SessionCost> bySession = Collections.unmodifiableMap(found);
        if (!hasExpiry(more)) {
            known.put(last.owner(), new Reading(blocks.size(), last.signature(), costs, bySession));
        }
        return Optional.of(bySession);
    }

    private static boolean hasExpiry(List<Block> blocks) {
        for (int i = 0; i < blocks.size(); i++) {
            if (blocks.get(i).type().equals(EXPIRY)) {
                return true;
            }
        }
        return false;
    }

    /**
     * What is left of the owner's income beside the costs of sessions; nothing if the chain records what cannot be. A
     * consumer that hides a settlement, and lets its lock expire, has paid nevertheless.
     *
     * @param blocks verified, from the first one on, at least one
     * @param counts the sessions whose costs are taken off
     */
    public OptionalLong freeMicros(List<Block> blocks, long nowMillis, Incomes incomes, Predicate<Hash> counts) {
        Optional<Map<Hash, SessionCost>> costs = costs(blocks, nowMillis);
        if (costs.isEmpty()) {
            return OptionalLong.empty();
        }
        PeerId owner = blocks.get(blocks.size() - 1).owner();
        long micros = incomes.micros(owner);
        for (Map.Entry<Hash, SessionCost> cost : costs.get().entrySet()) {
            if (counts.test(cost.getKey())) {
                long charged = incomes.chargedMicros(owner, cost.getKey());
                micros -= Math.min(Math.max(cost.getValue().micros(), charged), micros);
            }
        }
        return OptionalLong.of(micros);
    }

    /**
     * The index of the first block that records what cannot be after those before it, or how many blocks there are. Time
     * makes nothing possible or impossible.
     *
     * @param blocks verified, from the first one on
     */
    public int firstImpossible(List<Block> blocks) {
        return replay(blocks, 0, new TreeMap<>());
    }

    private int replay(List<Block> blocks, long nowMillis, Map<Hash, Cost> costs) {
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            boolean possible =
                    switch (block.type()) {
                        case EscrowReader.LOCK -> lock(block, costs);
                        case EscrowReader.TOPUP -> topUp(block, costs);
                        case EscrowReader.RELEASE -> release(block, costs);
                        case SettlementReader.UNLOCK -> settle(block, costs);
                        case EXPIRY -> expire(block, costs, nowMillis);
                        default -> true;
                    };
            if (!possible) {
                return i;
            }
        }
        return blocks.size();
    }

    private boolean lock(Block block, Map<Hash, Cost> costs) {
        return escrows.lock(block)
                .filter(lock -> costs.putIfAbsent(lock.session(), new Cost(lock.micros(), lock)) == null)
                .isPresent();
    }

    private boolean topUp(Block block, Map<Hash, Cost> costs) {
        return escrows.topUp(block)
                .filter(topUp -> {
                    Cost cost = costs.get(topUp.session());
                    if (cost == null || cost.open() == null || topUp.totalMicros() < cost.micros()) {
                        return false;
                    }
                    costs.put(topUp.session(), new Cost(topUp.totalMicros(), cost.open()));
                    return true;
                })
                .isPresent();
    }

    private boolean release(Block block, Map<Hash, Cost> costs) {
        if (!(block.body().get("session_id") instanceof Hash session)) {
            return false;
        }
        Cost cost = costs.get(session);
        if (cost == null || cost.open() == null || !escrows.isReleased(block, cost.open())) {
            return false;
        }
        costs.put(session, new Cost(0, null));
        return true;
    }

    /** A settlement of what was released before, or is not on this chain, changes nothing. */
    private boolean settle(Block block, Map<Hash, Cost> costs) {
        Optional<SettlementRecord> settlement = settlements.read(block);
        if (settlement.isEmpty()) {
            return false;
        }
        SettlementRecord settled = settlement.get();
        Cost cost = costs.get(settled.session());
        if (cost == null || cost.open() == null) {
            return true;
        }
        if (!isOf(settled, cost.open())) {
            return false;
        }
        costs.put(
                settled.session(),
                new Cost(settled.parts().paymentMicros() + settled.parts().burnMicros(), null));
        return true;
    }

    /** Whether a settlement is of that lock: by its cabal, and of its decision. */
    static boolean isOf(SettlementRecord settled, EscrowReader.Lock lock) {
        return settled.lock().equals(lock.decision())
                && settled.provider().equals(lock.provider())
                && settled.cabal().members().equals(lock.cabal().members());
    }

    /** Whether nobody can settle a lock any more. */
    static boolean isBeyondClaims(EscrowReader.Lock lock, long finalityMillis, long nowMillis) {
        return nowMillis - SESSION_MILLIS_MAX - finalityMillis >= lock.expiresAtMillis();
    }

    /** Until the time has come for the reader, the block says nothing. */
    private boolean expire(Block block, Map<Hash, Cost> costs, long nowMillis) {
        if (!(block.body().get("session_id") instanceof Hash session)) {
            return false;
        }
        Cost cost = costs.get(session);
        if (cost != null && cost.open() != null && isBeyondClaims(cost.open(), finalityMillis, nowMillis)) {
            costs.put(session, new Cost(0, null));
        }
        return true;
    }
}
