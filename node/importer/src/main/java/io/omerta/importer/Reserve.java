package io.omerta.importer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a chain shows of its owner's reserve. A payout is an announcement followed by a matching gift lock. The chain may be another
 * node's, so malformed blocks are skipped.
 */
final class Reserve {
    enum Purpose {
        /** A part of a member's grant. */
        PORTION,
        /** Its receiver may hold a reserve from then on. */
        TRANSFER,
        /** Makes up for a double spend. */
        COVER
    }

    /** @param micros the lock's amount while it is open, then what the member took */
    record Payout(PeerId member, Purpose purpose, long micros, long seconds) {}

    /** The owner's word on what a member had received up to a time. */
    record Stated(long micros, long seconds) {}

    private final StatementReader reader;
    private final Set<Hash> locks = new TreeSet<>();
    private final Map<Hash, Payout> payouts = new LinkedHashMap<>();
    private final Set<Hash> open = new TreeSet<>();
    private final Set<PeerId> suspended = new TreeSet<>();
    private final Map<PeerId, Stated> stated = new TreeMap<>();
    private @Nullable Payout announced;
    private long micros;
    private long fundedMicros;

    /** What the owner has taken out since it pays grants, and not returned. */
    private long takenMicros;

    private boolean isHeld;
    private boolean paysGrants;

    /** Whether the amount is still that from before a gap in the chain. */
    private boolean isInDoubt;

    /** Whether blocks are lost, and the grants that they may hold are not suspended yet. */
    private boolean isBehindGap;

    Reserve(StatementReader reader, List<Block> blocks) {
        this.reader = reader;
        blocks.forEach(this::add);
    }

    private void add(Block block) {
        Struct body = block.body();
        long seconds = block.timeMillis() / 1_000;
        Optional<PeerId> member = body.get("member") instanceof PeerId peer ? Optional.of(peer) : Optional.empty();
        switch (block.type()) {
            case "SUPPLY_RESERVE" -> set(body);
            case "SUPPLY_RECOVERED" -> recover(body);
            case "SUPPLY_GRANT" -> adoptGrant(body);
            case "SUPPLY_PORTION" -> member.ifPresent(peer -> announce(peer, Purpose.PORTION, body));
            case "SUPPLY_TRANSFER" -> member.ifPresent(
                    peer -> announce(peer, body.get("covers_split") == null ? Purpose.TRANSFER : Purpose.COVER, body));
            case "SUPPLY_REMOVED" -> member.ifPresent(this::remove);
            case "SUPPLY_SUSPENDED" -> member.ifPresent(this::suspend);
            case "SUPPLY_RESUMED" -> member.ifPresent(peer -> resume(peer, amount(body, "amount"), seconds));
            case "SUPPLY_SETTLED" -> close(body);
            case Statements.PAID_BLOCK -> close(body.get("closing"));
            case Statements.LOCK_BLOCK -> lock(body.get("lock"), seconds);
            case ChainGap.TYPE -> crossGap();
            default -> {}
        }
    }

    private void set(Struct body) {
        long next = amount(body, "amount");
        if (next < 0 || amount(body, "target") <= 0 || amount(body, "portion") <= 0) {
            return;
        }
        if (next > micros) {
            long returned = Math.min(takenMicros, next - micros);
            takenMicros -= returned;
            fundedMicros = sum(fundedMicros, next - micros - returned);
        } else if (paysGrants && !isInDoubt) {
            takenMicros = sum(takenMicros, micros - next);
        }
        micros = next;
        isHeld = next > 0;
        isInDoubt = false;
        announced = null;
    }

    private void crossGap() {
        isBehindGap = true;
        isInDoubt = isHeld;
        announced = null;
    }

    private void recover(Struct body) {
        if (isInDoubt) {
            long left = amount(body, "left");
            micros -= Math.min(micros, Math.max(0, left < 0 ? amount(body, "spent") : micros - left));
            isInDoubt = false;
        }
    }

    private void adoptGrant(Struct body) {
        if (amount(body, "amount") > 0) {
            paysGrants = true;
            isBehindGap = false;
        }
    }

    private void announce(PeerId member, Purpose purpose, Struct body) {
        if (amount(body, "amount") > 0 && body.get("session") instanceof Hash) {
            announced = new Payout(member, purpose, amount(body, "amount"), 0);
        }
    }

    private void remove(PeerId member) {
        if (announced != null && announced.member().equals(member)) {
            announced = null;
        }
    }

    private void suspend(PeerId member) {
        suspended.add(member);
        stated.remove(member);
    }

    private void resume(PeerId member, long receivedMicros, long seconds) {
        suspended.remove(member);
        stated.put(member, new Stated(Math.max(0, receivedMicros), seconds));
    }

    private void lock(@Nullable Value value, long seconds) {
        if (!(value instanceof Struct lock)) {
            return;
        }
        Hash id = reader.id(lock);
        locks.add(id);
        Payout payout = announced;
        if (payout != null
                && Objects.equals(payout.member(), lock.get("provider"))
                && amount(lock, "rate") == Lock.GIFT_RATE
                && amount(lock, "amount") == payout.micros()) {
            if (payouts.putIfAbsent(id, new Payout(payout.member(), payout.purpose(), payout.micros(), seconds))
                    == null) {
                open.add(id);
            }
            micros = Math.max(0, micros - payout.micros());
            announced = null;
        }
    }

    /** What the member did not take returns to the reserve. */
    private void close(@Nullable Value value) {
        if (value instanceof Struct closing
                && closing.get("lock") instanceof Hash lock
                && amount(closing, "total") >= 0
                && open.remove(lock)) {
            Payout payout = Objects.requireNonNull(payouts.get(lock));
            long paid = Math.min(payout.micros(), amount(closing, "total"));
            payouts.put(lock, new Payout(payout.member(), payout.purpose(), paid, payout.seconds()));
            micros = isHeld ? sum(micros, payout.micros() - paid) : 0;
        }
    }

    /** Negative if the field is missing or out of range. */
    private static long amount(Struct struct, String field) {
        return struct.get(field) instanceof Value.Int number && number.value() <= OldTerms.LOCK_MICROS_MAX
                ? number.value()
                : -1;
    }

    /** Adds amounts that are not negative, up to all the money that there can be. */
    static long sum(long micros, long moreMicros) {
        return Math.min(Base.MICROS_MAX, micros + moreMicros);
    }

    /** What is left. */
    long micros() {
        return micros;
    }

    /** All that was put in, apart from returned withdrawals. */
    long fundedMicros() {
        return fundedMicros;
    }

    boolean hasLock(Hash id) {
        return locks.contains(id);
    }

    Stream<Payout> payouts(Purpose purpose) {
        return payouts.values().stream().filter(payout -> payout.purpose() == purpose);
    }

    Optional<Stated> stated(PeerId member) {
        return Optional.ofNullable(stated.get(member));
    }

    /** Whether lost blocks may hold portions of a member. */
    boolean mayHavePaid(PeerId member) {
        return (isBehindGap && paysGrants) || suspended.contains(member);
    }
}
