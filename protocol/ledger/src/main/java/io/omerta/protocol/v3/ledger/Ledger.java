package io.omerta.protocol.v3.ledger;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.ledger.Fact.Candidate;
import io.omerta.protocol.v3.ledger.Fact.Entry;
import io.omerta.protocol.v3.ledger.Fact.Lock;
import io.omerta.protocol.v3.ledger.Fact.Outcome;
import io.omerta.protocol.v3.ledger.Fact.Payment;
import io.omerta.protocol.v3.ledger.Fact.Repeat;
import io.omerta.protocol.v3.ledger.Fact.TopUp;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rule of chains: an account pays what is on its winning chain, in that order. The ledger and the firm ledger are two of these,
 * which differ only in the winners that they are shown.
 */
public final class Ledger {
    private final LedgerTerms terms;
    private final Function<Slot, @Nullable Candidate> winners;
    private final Consumer<Entry> displaced;
    private final Clearing clearing;

    /** The winning chains, by the ids of their entries. A repeat that counts its origin is also found by the origin's id. */
    private final Table<Hash, Item> items;

    record Request(PeerId account, Hash id) {}

    /** The payment that pays each of an owner's ids. */
    private final Table<Request, Hash> requests;

    Ledger(
            Store store,
            String name,
            LedgerTerms terms,
            Function<Slot, @Nullable Candidate> winners,
            Consumer<Entry> displaced,
            Consumer<Entry> recounted) {
        this.terms = terms;
        this.winners = winners;
        this.displaced = displaced;
        this.items = store.history(name + ".items", Codec.HASH, Codec.of(Item.class));
        this.requests = store.history(name + ".requests", Codec.of(Request.class), Codec.HASH);
        this.clearing = new Clearing(store, name, items, terms.feeMicros(), recounted);
    }

    public Account account(PeerId id) {
        return clearing.cleared().getOrDefault(id, Account.EMPTY);
    }

    /** Valid until the history changes. Accounts that were once in use stay, with nothing in them. */
    public Map<PeerId, Account> accounts() {
        return Collections.unmodifiableMap(clearing.cleared());
    }

    /** Whether the {@link #accounts} of two ledgers are equal in every respect. */
    public boolean hasAccountsOf(Ledger other) {
        return clearing.cleared().equals(other.clearing.cleared());
    }

    public long balanceMicros(PeerId id) {
        return account(id).balanceMicros();
    }

    /** The end of an account's winning chain; null while that is empty. */
    public @Nullable Hash head(PeerId account) {
        return clearing.uncleared(account).head();
    }

    /** Whether an entry is on its account's winning chain, itself or by a repeat. It may still wait. */
    public boolean isOnChain(Hash entry) {
        return items.get(entry) != null;
    }

    /** The entry that puts one {@link #isOnChain on the chain}: itself, or its repeat. */
    public Entry link(Hash entry) {
        return item(entry).entry();
    }

    /** The first payment with a {@link Payment#request} on an account's chain. Later ones pay nothing. */
    public @Nullable Hash paymentFor(PeerId account, Hash request) {
        return requests.get(new Request(account, request));
    }

    /** Whether another payment on its account's chain has paid its request. */
    public boolean isDuplicate(Entry origin) {
        Request request = requestOf(origin);
        Hash first = request == null ? null : requests.get(request);
        return first != null && !first.equals(origin.id());
    }

    private @Nullable Request requestOf(Entry origin) {
        return origin instanceof Payment payment && payment.request() != null && terms.has(Rule.PAY_ONCE)
                ? new Request(payment.account(), payment.request())
                : null;
    }

    /** Whether an entry is on its account's winning chain and does not wait. */
    public boolean counts(Hash entry) {
        Item item = items.get(entry);
        return item != null && counts(item);
    }

    /** What a payment, or a lock with its top-ups, has paid to its payee. */
    public long paidMicros(Hash origin) {
        return sum(origin, this::counts);
    }

    /** What a payment, or a lock with its top-ups, will have paid once nothing waits. */
    public long promisedMicros(Hash origin) {
        return sum(origin, item -> true);
    }

    /** Whether a new entry would extend its account's winning chain, and the balance covers it. */
    public boolean wouldCount(Entry entry) {
        Account account = account(entry.account());
        return Objects.equals(entry.previous(), account.head())
                && !account.waits()
                && account.balanceMicros() - terms.feeMicros() >= itemOf(entry).costMicros();
    }

    /** The last items of an account's winning chain, the newest first. */
    public List<Item> chain(PeerId account, long itemsMax) {
        List<Item> chain = new ArrayList<>();
        for (Hash id = head(account); id != null && chain.size() < itemsMax; ) {
            Item item = item(id);
            chain.add(item);
            id = item.entry().previous();
        }
        return chain;
    }

    private boolean counts(Item item) {
        return item.position() <= account(item.entry().account()).counted();
    }

    private long sum(Hash origin, Predicate<Item> included) {
        Item item = items.get(origin);
        if (item == null || !included.test(item)) {
            return 0;
        }
        return paidBeforeMicros(origin)
                + item.paysMicros()
                + item.topUps().stream()
                        .map(this::item)
                        .filter(included)
                        .mapToLong(Item::paysMicros)
                        .sum();
    }

    // ---- Following the winners

    /** Whether no account has ever had anything. */
    boolean isNew() {
        return clearing.isEmpty();
    }

    void create(PeerId member, long grantMicros, long carriedMicros) {
        clearing.create(member, grantMicros, carriedMicros);
    }

    /** Takes an open lock of the base into a new ledger. */
    void open(Base.OpenLock open) {
        Item item = pricedLock(new Item(open.lock(), 0, open.lock().payee(), 0, 0, List.of()));
        put(item);
        clearing.hold(item);
    }

    /** Makes the chain agree with a slot's winner, which may have changed. */
    void follow(Slot slot, @Nullable Candidate winner) {
        PeerId account = slot.account();
        if (slot.isOutcome()) {
            Item lock = lockOnChain(account, requireNonNull(slot.entry()));
            if (lock != null) {
                reprice(lock);
            }
        } else if (isLink(account, slot.entry()) && (winner == null || !isLink(account, winner.id()))) {
            while (!Objects.equals(head(account), slot.entry())) {
                removeLast(item(requireNonNull(head(account))));
            }
            for (Candidate next = winner; next != null; next = winners.apply(Slot.after(account, next.id()))) {
                append((Entry) next);
            }
        }
    }

    /** Whether an entry itself, not a repeat of it, is on an account's chain. The beginning always is. */
    private boolean isLink(PeerId account, @Nullable Hash id) {
        if (id == null) {
            return true;
        }
        Item item = items.get(id);
        return item != null
                && item.position() > 0
                && item.entry().id().equals(id)
                && item.entry().account().equals(account);
    }

    private @Nullable Item lockOnChain(PeerId account, Hash id) {
        Item item = items.get(id);
        return item != null
                        && item.entry().origin() instanceof Lock lock
                        && lock.id().equals(id)
                        && lock.account().equals(account)
                ? item
                : null;
    }

    private @Nullable Item toppedUpBy(Entry entry) {
        return entry instanceof TopUp topUp ? lockOnChain(topUp.account(), topUp.lock()) : null;
    }

    private void append(Entry entry) {
        Item item = itemOf(entry);
        put(item);
        Request request = requestOf(entry.origin());
        if (request != null && requests.get(request) == null) {
            requests.put(request, entry.origin().id());
        }
        clearing.append(item);
        Item lock = toppedUpBy(entry);
        if (lock != null) {
            put(lock.withTopUps(
                    Stream.concat(lock.topUps().stream(), Stream.of(entry.id())).toList()));
        }
    }

    private void removeLast(Item item) {
        Entry entry = item.entry();
        clearing.removeLast(item);
        if (entry instanceof Repeat && item.equals(items.get(entry.origin().id()))) {
            items.remove(entry.origin().id());
        }
        items.remove(entry.id());
        Request request = requestOf(entry.origin());
        if (request != null && !isOnChain(entry.origin().id()) && !isDuplicate(entry.origin())) {
            requests.remove(request);
        }
        Item lock = toppedUpBy(entry);
        if (lock != null) {
            put(lock.withTopUps(lock.topUps().subList(0, lock.topUps().size() - 1)));
        }
        displaced.accept(entry);
    }

    private void put(Item item) {
        Entry entry = item.entry();
        items.put(entry.id(), item);
        if (entry instanceof Repeat) {
            Item first = items.get(entry.origin().id());
            if (first == null || first.position() == item.position()) {
                items.put(entry.origin().id(), item);
            }
        }
    }

    /** Removes an entry's row, and leaves what it has cost and paid. */
    void forget(Hash entry) {
        items.remove(entry);
    }

    Item item(Hash id) {
        return requireNonNull(items.get(id), "an entry of a winning chain is missing from the store");
    }

    // ---- Prices

    /** What an entry costs and pays at the end of its account's chain. */
    private Item itemOf(Entry entry) {
        long position = clearing.uncleared(entry.account()).length() + 1;
        Entry origin = entry.origin();
        boolean isNew = !(entry instanceof Repeat && isOnChain(origin.id())) && !isDuplicate(origin);
        if (isNew && origin instanceof Payment payment) {
            return new Item(
                    entry, position, payment.payee(), payment.amountMicros(), payment.amountMicros(), List.of());
        }
        if (isNew && origin instanceof Lock lock) {
            return pricedLock(new Item(entry, position, lock.payee(), 0, 0, List.of()));
        }
        Item lock = toppedUpBy(entry);
        if (lock != null) {
            Item topUp = new Item(entry, position, lock.payee(), 0, 0, List.of());
            return pricedTopUp(topUp, lockOf(lock), promisedMicros(lockOf(lock).id()));
        }
        return new Item(entry, position, entry.account(), 0, 0, List.of());
    }

    /** A lock costs its amount while it has no outcome. With one, it costs and pays that total. What it has paid before the base is not paid again. */
    private Item pricedLock(Item item) {
        Lock lock = lockOf(item);
        long before = paidBeforeMicros(lock.id());
        if (winners.apply(Slot.outcomeOf(lock)) instanceof Outcome outcome) {
            long more = Math.max(0, outcome.totalMicros() - before);
            return item.priced(more, more);
        }
        return item.priced(lock.amountMicros() - before, 0);
    }

    private long paidBeforeMicros(Hash lock) {
        Base.OpenLock open = terms.openLock(lock);
        return open == null ? 0 : open.paidMicros();
    }

    /** A top-up raises what a lock with an outcome pays, up to the lock's amount. */
    private Item pricedTopUp(Item item, Lock lock, long soFarMicros) {
        long total = Math.min(((TopUp) item.entry()).totalMicros(), lock.amountMicros());
        long more = winners.apply(Slot.outcomeOf(lock)) == null ? 0 : Math.max(0, total - soFarMicros);
        return item.priced(more, more);
    }

    private void reprice(Item lock) {
        long soFar = paidBeforeMicros(lockOf(lock).id()) + replace(lock, pricedLock(lock));
        for (Hash id : lock.topUps()) {
            Item topUp = item(id);
            soFar += replace(topUp, pricedTopUp(topUp, lockOf(lock), soFar));
        }
    }

    private long replace(Item old, Item item) {
        if (old.costMicros() != item.costMicros() || old.paysMicros() != item.paysMicros()) {
            clearing.replace(old, item);
            put(item);
        }
        return item.paysMicros();
    }

    private static Lock lockOf(Item item) {
        return (Lock) item.entry().origin();
    }
}
