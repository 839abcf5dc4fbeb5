package io.omerta.node.migration;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.money.Belief;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.MoneyTerms;
import io.omerta.protocol.money.Settled;
import io.omerta.protocol.money.books.Books;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.money.node.RestoredAccount;
import io.omerta.protocol.money.statement.SignedClaim;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.ledger.Base;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out what a node {@link Carried carries} from its ledger of protocol v2. The same ledger, blocks and base give the same bytes. */
public final class V2Departure {
    /** A payment that a node has recorded so long before the base is either in the base, or was void. */
    private static final long RECENT_SECONDS = 2L * MoneyTerms.GRACE_DAYS_MAX * MoneyTerms.DAY;

    private final MoneyNode ledger;
    private final Books books;
    private final PeerId self;
    private final StatementWriter writer;
    private final Base base;
    private final V2Statements held;
    private final boolean wasRestored;

    /** The locks of which this node is a party, as far as they may be after the cut. */
    private final Set<Hash> own = new LinkedHashSet<>();

    private V2Departure(MoneyNode ledger, Stream<Block> blocks, NodeIdentity identity, BaseDocument document) {
        this.ledger = ledger;
        this.books = ledger.books();
        this.self = identity.peerId();
        this.writer = new StatementWriter(identity.signer(), identity.hasher());
        this.base = Objects.requireNonNull(
                document.network(identity.hasher()).ledger().base());
        this.held = new V2Statements(ledger, new StatementReader(identity.hasher(), identity.verifier()));
        this.wasRestored = mayHaveForgotten(ledger, document);
        held.locks().stream()
                .map(V2Statements.Lock::fields)
                .filter(this::isParty)
                .forEach(lock -> own.add(lock.id()));
        long recentMillis = 1_000 * (document.takenSeconds() - RECENT_SECONDS);
        blocks.forEach(block -> held.add(block)
                .filter(lock -> block.timeMillis() >= recentMillis)
                .ifPresent(own::add));
        document.locks().forEach(open -> held.add(open.signed()));
    }

    /**
     * @param blocks of the node's own chain
     * @param reserveMicros what the node holds as a reserve
     */
    public static Carried of(
            MoneyNode ledger, Stream<Block> blocks, long reserveMicros, NodeIdentity identity, BaseDocument base) {
        V2Departure departure = new V2Departure(ledger, blocks, identity, base);
        return new Carried(departure.deals(), departure.trust(), departure.oldBalance(reserveMicros));
    }

    /** Whether a node was restored since the base, or has not finished an earlier restore. It may have run protocol v3 before. */
    public static boolean mayHaveForgotten(MoneyNode ledger, BaseDocument base) {
        RestoredAccount account = RestoredAccount.of(ledger);
        return account.isAsking() || account.formerMillis() >= 1_000 * base.takenSeconds();
    }

    private boolean isParty(MoneyLock lock) {
        return lock.account().equals(self) || lock.provider().equals(self);
    }

    // ---- Statements

    /** The base's open locks, all that follows the cuts, and own deals that may follow a lock which this node lacks. */
    private List<Carried.Deal> deals() {
        Map<Hash, Carried.Deal> deals = new LinkedHashMap<>();
        base.locks()
                .forEach(open -> deals.put(open.lock().id(), deal(open.lock().id(), null)));
        Map<Hash, List<MoneyLock>> successors = new LinkedHashMap<>();
        held.locks().forEach(lock -> successors
                .computeIfAbsent(before(lock), none -> new ArrayList<>())
                .add(lock.fields()));
        Set<Hash> settled = new LinkedHashSet<>();
        for (Base.Opening opening : base.accounts()) {
            Deque<Hash> chain = new ArrayDeque<>(List.of(opening.last()));
            for (Hash before = chain.poll(); before != null; before = chain.poll()) {
                for (MoneyLock lock : successors.getOrDefault(before, List.of())) {
                    if (lock.account().equals(opening.account())) {
                        deals.put(lock.id(), deal(lock.id(), before.equals(opening.last()) ? null : before));
                        chain.add(lock.id());
                    }
                }
            }
            Hash id = opening.last();
            for (V2Statements.Lock lock = held.lock(id); settled.add(id) && lock != null; lock = held.lock(id)) {
                id = before(lock);
            }
        }
        for (Hash id : own) {
            V2Statements.Lock lock = held.lock(id);
            if (!deals.containsKey(id) && !settled.contains(id)) {
                deals.put(id, deal(id, lock == null ? id : before(lock)));
            }
        }
        return List.copyOf(deals.values());
    }

    private static Hash before(V2Statements.Lock lock) {
        return (Hash) Objects.requireNonNull(((Struct) lock.signed().get(0)).get("before"));
    }

    private Carried.Deal deal(Hash id, @Nullable Hash needs) {
        V2Statements.Lock lock = held.lock(id);
        List<Struct> statements = new ArrayList<>(held.closings(id));
        if (lock != null) {
            if (statements.isEmpty()) {
                lastWord(lock.fields()).ifPresent(statements::add);
            }
            statements.add(0, lock.signed());
        }
        return new Carried.Deal(
                id, needs, statements, books.lock(id).map(this::owedMicros).orElse(null));
    }

    /**
     * No session survives the switch. So a provider closes its open locks, and a consumer remembers any published receipt for its
     * release. A restored provider does not close for nothing, since that would compete with a closing that it has forgotten.
     */
    private Optional<Struct> lastWord(MoneyLock lock) {
        Optional<SignedClaim> receipt =
                held.highestReceipt(lock).filter(found -> found.claim().totalMicros() > 0);
        if (!lock.provider().equals(self)) {
            return receipt.filter(found -> lock.account().equals(self)).map(SignedClaim::struct);
        }
        return receipt.map(found -> writer.closing(lock.id(), found.claim().totalMicros(), found.struct()))
                .or(() -> Optional.of(lock.id())
                        .filter(id ->
                                books.isKnown(id) && !RestoredAccount.of(ledger).wasRestored())
                        .map(id -> writer.closing(id, 0, null)));
    }

    // ---- The old balance

    /** What a lock has paid in the old ledger, or would have once its claims were confirmed. */
    private long owedMicros(MoneyLock lock) {
        Hash id = lock.id();
        Base.OpenLock open = base.openLock(id);
        long micros = open == null ? 0 : open.paidMicros();
        Settled confirmed = books.own();
        if (confirmed.counts(id) || books.isUncontested(id)) {
            long signed = Math.max(
                    held.closedMicros(id),
                    held.closings(id).isEmpty()
                            ? held.highestReceipt(lock)
                                    .map(found -> found.claim().totalMicros())
                                    .orElse(0L)
                            : 0);
            micros = Math.max(micros, Math.max(confirmed.paidMicros(id), Math.min(signed, confirmed.capMicros(id))));
        }
        return micros;
    }

    private Carried.@Nullable OldBalance oldBalance(long reserveMicros) {
        List<long[]> online = books.awakeSpans();
        if (online.isEmpty()) {
            return null;
        }
        Settled confirmed = books.own();
        long micros = confirmed.freeMicros(self) + held.depositsMicros().getOrDefault(self, 0L) - reserveMicros;
        for (Hash id : own) {
            MoneyLock lock = books.lock(id).orElse(null);
            if (lock != null && lock.account().equals(self)) {
                micros += (confirmed.counts(id) ? confirmed.capMicros(id) : 0) - owedMicros(lock);
            }
            if (lock != null && lock.provider().equals(self)) {
                micros += owedMicros(lock) - (confirmed.counts(id) ? confirmed.paidMicros(id) : 0);
            }
        }
        return new Carried.OldBalance(
                micros, Math.min(books.nowSeconds(), online.get(online.size() - 1)[1]), wasRestored);
    }

    // ---- Trust

    private List<Carried.Limit> trust() {
        Belief belief = ledger.belief();
        return belief.known().stream()
                .sorted()
                .map(peer -> new Carried.Limit(peer, belief.believedMicros(peer, books.nowSeconds())))
                .filter(limit -> limit.micros() > 0)
                .toList();
    }
}
