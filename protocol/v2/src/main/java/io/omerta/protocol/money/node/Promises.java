package io.omerta.protocol.money.node;

import io.omerta.protocol.money.Claim;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyRule;
import io.omerta.protocol.money.node.MoneyEntry.Kind;
import io.omerta.protocol.money.statement.MoneyForms;
import io.omerta.protocol.money.statement.SignedClaim;
import io.omerta.protocol.money.statement.SignedLock;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Signature;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What this peer has signed and must never contradict: its next lock, locks as a witness, closings. Each is written down before
 * it leaves, and the same answer is given whenever it is asked again. Also the claims that it keeps for when they are needed.
 */
final class Promises {
    /** By how much a lock may begin ahead of a witness's clock. */
    private static final long AHEAD_SECONDS = 60;

    /** Promises of one kind that are remembered; the lock of the oldest has ended long ago. */
    private static final int PROMISES_MAX = 65_536;

    /** A claim that is kept, with what it is worth. */
    private record Kept(Struct statement, long totalMicros) {}

    private final MoneyNode node;
    private final StatementWriter writer;
    private final RestoredAccount restored;
    private final Map<Hash, Hash> witnessed = new LinkedHashMap<>();
    private final Map<Hash, Struct> closings = new LinkedHashMap<>();
    private final Map<Hash, Kept> kept = new LinkedHashMap<>();
    private @Nullable SignedLock begun;

    Promises(MoneyNode node) {
        this.node = node;
        this.restored = new RestoredAccount(node);
        this.writer =
                new StatementWriter(node.identity().signer(), node.identity().hasher());
    }

    RestoredAccount restored() {
        return restored;
    }

    void restore(MoneyEntry entry) {
        restored.restore(entry);
        if (entry.kind() == Kind.WITNESSED) {
            byte[] both = entry.statement().toByteArray();
            if (both.length == 2 * Hash.BYTES) {
                remember(hash(both, 0), hash(both, Hash.BYTES));
            }
            return;
        }
        node.reader().parse(entry.statement().toByteArray()).ifPresent(statement -> {
            switch (entry.kind()) {
                case BEGUN -> begun = node.reader().verifiedLock(statement);
                case KEPT -> put(kept, StatementReader.lockOf(statement), new Kept(statement, entry.micros()));
                case CLOSED -> put(closings, StatementReader.lockOf(statement), statement);
                default -> {}
            }
        });
    }

    /** Entries from which all this is restored, but for what is about locks that are forgotten. */
    List<MoneyEntry> checkpoint() {
        List<MoneyEntry> entries = new ArrayList<>(restored.checkpoint());
        long now = node.nowSeconds();
        SignedLock open = openLock();
        if (open != null) {
            entries.add(MoneyEntry.of(Kind.BEGUN, now, ByteString.of(StatementReader.encode(open.struct()))));
        }
        // A lock that others will never show to this peer again may still be asked about.
        witnessed.forEach((before, lock) -> entries.add(witnessedEntry(before, lock, now)));
        kept.forEach((lock, claim) -> {
            if (node.held(lock) != null) {
                entries.add(new MoneyEntry(
                        Kind.KEPT,
                        now,
                        ByteString.of(StatementReader.encode(claim.statement())),
                        claim.totalMicros(),
                        List.of()));
            }
        });
        closings.forEach((lock, closing) -> {
            if (node.held(lock) != null) {
                entries.add(MoneyEntry.of(Kind.CLOSED, now, ByteString.of(StatementReader.encode(closing))));
            }
        });
        return entries;
    }

    /** Drops claims on locks that are no longer held, as a restart does. */
    void forget() {
        restored.review();
        kept.keySet().removeIf(lock -> node.held(lock) == null);
        closings.keySet().removeIf(lock -> node.held(lock) == null);
    }

    private static MoneyEntry witnessedEntry(Hash before, Hash lock, long now) {
        byte[] both = new byte[2 * Hash.BYTES];
        before.copyTo(both, 0);
        lock.copyTo(both, Hash.BYTES);
        return MoneyEntry.of(Kind.WITNESSED, now, ByteString.of(both));
    }

    private static Hash hash(byte[] bytes, int from) {
        return Hash.of(Arrays.copyOfRange(bytes, from, from + Hash.BYTES));
    }

    private static <T> void put(Map<Hash, T> promises, Hash key, T value) {
        if (promises.size() == PROMISES_MAX && !promises.containsKey(key)) {
            promises.remove(promises.keySet().iterator().next());
        }
        promises.put(key, value);
    }

    // ---- The next lock

    /** Takes a lock of this peer's own that its witnesses have not signed yet; false if it contradicts one that it signed before. */
    boolean begin(SignedLock signed) {
        SignedLock known = openLock();
        if (known != null) {
            return known.lock().id().equals(signed.lock().id());
        }
        if (node.books().isFollowed(signed.lock())) {
            return false;
        }
        begun = signed;
        node.write(
                MoneyEntry.of(Kind.BEGUN, node.nowSeconds(), ByteString.of(StatementReader.encode(signed.struct()))));
        return true;
    }

    /** The own lock that waits for its witnesses, or null. */
    @Nullable
    SignedLock openLock() {
        if (begun != null && !isOpen(begun.lock())) {
            begun = null;
        }
        return begun;
    }

    private boolean isOpen(MoneyLock own) {
        return !node.books().isKnown(own.id()) && node.held(own.id()) == null && !isLost(own);
    }

    /** The same for somebody who looks: it changes nothing. */
    Optional<UnsignedLock> unsigned() {
        return Optional.ofNullable(begun)
                .map(SignedLock::lock)
                .filter(this::isOpen)
                .flatMap(open -> Optional.ofNullable(open.before())
                        .flatMap(node.books()::lock)
                        .map(last -> new UnsignedLock(
                                open.amountMicros(), last.witnesses(), last.aloneFromSeconds() + AHEAD_SECONDS)));
    }

    /**
     * Whether another has taken its place, or it is too old to reach anybody. One that follows locks which are not known here stays
     * open: this peer has signed more than it remembers.
     */
    private boolean isLost(MoneyLock open) {
        boolean isNext = open.before() == null || node.books().isKnown(open.before());
        return node.books().isFollowed(open)
                || isPast(open)
                || isNext && !OldLocks.mayStillCount(open, node.nowSeconds());
    }

    /** Whether a lock of this peer's own that its books lack is older than their last: they have forgotten it. */
    private boolean isPast(MoneyLock own) {
        return node.books()
                .lastLock(own.account())
                .filter(last -> own.startSeconds() <= last.startSeconds()
                        && !Objects.equals(last.id(), own.before())
                        && own.keptUntilSeconds() < node.nowSeconds())
                .isPresent();
    }

    /**
     * Signs the open lock in place of its witnesses once their office is over. It cannot be given up: they have it, and could make it
     * the rival of the next one.
     */
    void completeAlone() {
        SignedLock open = openLock();
        if (open != null
                && unsigned()
                        .filter(lock -> lock.aloneFromSeconds() <= node.nowSeconds())
                        .isPresent()) {
            node.hearAsked(writer.signed(
                    (Struct) open.struct().get(0),
                    List.of(writer.witnessed(open.lock().id()))));
        }
    }

    /** Whether a lock of this peer's own is one that its witnesses have not signed. */
    boolean isCompletedAlone(MoneyLock own) {
        Held on = node.held(own.id());
        return on != null
                && node.reader()
                        .parse(on.statement())
                        .filter(signed -> StatementReader.signers(signed).equals(List.of(own.account())))
                        .isPresent();
    }

    // ---- As a witness

    /** The signature of this peer under a lock, if it may give it. */
    Optional<Signature> witness(MoneyLock lock) {
        Hash before = lock.before();
        if (before == null) {
            return Optional.empty();
        }
        PeerId self = node.identity().peerId();
        boolean isAppointed = node.books()
                .lock(before)
                .filter(last -> last.account().equals(lock.account())
                        && last.witnesses().contains(self))
                .isPresent();
        if (!isAppointed || !lock.isWellFormed(node.terms())) {
            return Optional.empty();
        }
        Hash promised = witnessed.get(before);
        if (promised == null) {
            boolean mayFollow = restored.mayWitness()
                    && !node.books().isFollowed(lock)
                    && node.books().isUncontested(before)
                    && lock.startSeconds() <= node.nowSeconds() + AHEAD_SECONDS
                    && node.books().freeWithMicros(lock, node.mine(lock.amountMicros())) >= 0;
            if (!mayFollow || !makeRoom()) {
                return Optional.empty();
            }
            promise(before, lock.id());
        } else if (!promised.equals(lock.id()) && node.terms().has(MoneyRule.SIGN_ONCE)) {
            return Optional.empty();
        }
        return Optional.of((Signature) writer.witnessed(lock.id()).get(1));
    }

    private void promise(Hash before, Hash lock) {
        remember(before, lock);
        node.write(witnessedEntry(before, lock, node.nowSeconds()));
    }

    private void remember(Hash before, Hash lock) {
        makeRoom();
        witnessed.put(before, lock);
    }

    /** Forgets the oldest promise that the books keep by themselves, or that nobody can ask about; false if there is no room. */
    private boolean makeRoom() {
        for (Iterator<Map.Entry<Hash, Hash>> all = witnessed.entrySet().iterator();
                witnessed.size() >= PROMISES_MAX && all.hasNext(); ) {
            Map.Entry<Hash, Hash> promise = all.next();
            if (!node.books().isKnown(promise.getKey()) || node.books().isKnown(promise.getValue())) {
                all.remove();
            }
        }
        return witnessed.size() < PROMISES_MAX;
    }

    // ---- Claims

    /** Keeps a claim in place of a lower one; false if it is not true. */
    boolean keep(Struct statement) {
        Held on = node.held(StatementReader.lockOf(statement));
        if (on == null) {
            return false;
        }
        Kept known = kept.get(on.lock.id());
        if (known != null && known.statement().equals(statement)) {
            return true;
        }
        Optional<SignedClaim> signed = node.reader().signedClaim(statement, on.lock);
        if (signed.isEmpty()) {
            return false;
        }
        long total = signed.get().claim().totalMicros();
        if (known == null || known.totalMicros() < total) {
            put(kept, on.lock.id(), new Kept(statement, total));
            node.write(new MoneyEntry(
                    Kind.KEPT, node.nowSeconds(), ByteString.of(StatementReader.encode(statement)), total, List.of()));
        }
        return true;
    }

    /** The newest claim on a lock that this peer keeps or has heard, without a closing. */
    Optional<Struct> newest(Hash lock) {
        Kept known = kept.get(lock);
        Struct newest = known == null ? null : known.statement();
        long most = known == null ? -1 : known.totalMicros();
        Held on = node.held(lock);
        if (on != null) {
            for (Held.Shown shown : on.claims()) {
                Optional<Struct> statement = node.reader().parse(shown.statement());
                Optional<Claim> claim = statement.map(read -> node.reader().verifiedClaim(read, on.lock));
                if (!shown.isLast() && claim.isPresent() && claim.get().totalMicros() > most) {
                    newest = statement.get();
                    most = claim.get().totalMicros();
                }
            }
        }
        return Optional.ofNullable(newest);
    }

    /** The closing of this peer for a lock that it provides for: for the newest claim, and the same ever after. */
    Optional<Struct> close(Hash lock) {
        Struct known = closings.get(lock);
        if (known != null) {
            return Optional.of(known);
        }
        Held on = node.held(lock);
        if (on == null || !on.lock.provider().equals(node.identity().peerId())) {
            return Optional.empty();
        }
        Optional<Struct> heard = closing(on);
        if (heard.isEmpty() && !restored.mayClose(on.lock)) {
            newest(lock).ifPresent(node::hear); // a published receipt pays too, and contradicts no closing
            return Optional.empty();
        }
        Struct closing = heard.orElseGet(() -> {
            Optional<Struct> newest = newest(lock);
            long total = newest.flatMap(claim -> node.reader().signedClaim(claim, on.lock))
                    .map(signed -> signed.claim().totalMicros())
                    .orElse(0L);
            return writer.closing(lock, total, total == 0 ? null : newest.orElse(null));
        });
        put(closings, lock, closing);
        node.write(MoneyEntry.of(Kind.CLOSED, node.nowSeconds(), ByteString.of(StatementReader.encode(closing))));
        return Optional.of(closing);
    }

    /** Whether this peer has signed the closing of a lock. */
    boolean isClosed(Hash lock) {
        return closings.containsKey(lock);
    }

    /** A closing that was heard. */
    Optional<Struct> closing(Held on) {
        return on.claims().stream().filter(Held.Shown::isLast).findFirst().flatMap(shown -> node.reader()
                .parse(shown.statement()));
    }

    // ---- For who has lost what it wrote

    List<byte[]> signedBy(PeerId peer) {
        return SignedByPeer.statements(node, peer);
    }

    /** Whether a statement is a true lock of this peer's account that began after a time, and that it does not know. */
    boolean isUnknownOwnLock(Struct statement, long sinceSeconds) {
        if (!StatementReader.isLock(statement)) {
            return false;
        }
        MoneyLock lock = node.reader().lock((Struct) statement.get(0));
        return lock.account().equals(node.identity().peerId())
                && lock.startSeconds() >= sinceSeconds
                && node.held(lock.id()) == null
                && !node.isWaiting(lock.id())
                && (begun == null || !begun.lock().id().equals(lock.id()))
                && node.reader().signedLock(statement).isPresent();
    }

    /** Takes a lock that others hold and this peer has signed, perhaps in an earlier life; false if it has not. */
    boolean recallLock(Struct statement) {
        PeerId self = node.identity().peerId();
        Held known = node.held(node.reader().id((Struct) statement.get(0)));
        if (known != null) {
            return known.lock.account().equals(self);
        }
        Optional<SignedLock> signed = node.reader().signedLock(statement);
        if (signed.isEmpty()) {
            return false;
        }
        MoneyLock lock = signed.get().lock();
        if (signed.get().signers().contains(self)
                && lock.before() != null
                && !Objects.equals(witnessed.get(lock.before()), lock.id())) {
            promise(lock.before(), lock.id());
        }
        if (lock.account().equals(self) && !isPast(lock)) {
            recallOwn(signed.get());
        }
        return lock.account().equals(self);
    }

    private void recallOwn(SignedLock own) {
        node.parse(ByteString.of(StatementReader.encode(own.struct()))).ifPresent(restored::note);
        if (!restored.wasRestored()) {
            if (node.hearAsked(own.struct()) != Hearing.Result.NEW) {
                begin(own);
            }
        } else if (node.nowSeconds() <= own.lock().keptUntilSeconds()) {
            // An expired lock would come without its claims, and seem to have paid nothing.
            node.hear(own.struct());
        }
    }

    /** Takes a statement that others hold and this peer has signed in an earlier life. */
    void recall(Struct statement) {
        PeerId self = node.identity().peerId();
        if (StatementReader.isLock(statement)) {
            recallLock(statement);
        } else if (statement.shape().equals(MoneyForms.CLOSING.shape())) {
            Hash lock = StatementReader.lockOf(statement);
            Held on = node.held(lock);
            if (on == null) {
                restored.noteClosing(lock);
            } else if (on.lock.provider().equals(self)
                    && !closings.containsKey(lock)
                    && node.reader().signedClaim(statement, on.lock).isPresent()) {
                put(closings, lock, statement);
                node.write(MoneyEntry.of(
                        Kind.CLOSED, node.nowSeconds(), ByteString.of(StatementReader.encode(statement))));
            }
        }
    }
}
