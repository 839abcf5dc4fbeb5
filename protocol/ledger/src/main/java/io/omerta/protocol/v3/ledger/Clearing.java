package io.omerta.protocol.v3.ledger;

import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rule of clearing: count everything; while an account is overdrawn, take back its last counted entry. The result is the longest
 * prefixes of all chains that overdraw nobody, so it does not depend on the order of the steps.
 *
 * <p>Two entries that wait for each other count only together, so a change must count waiting entries again before it clears. It is
 * enough to count those of the changed accounts, of their payees, and so on: if any others could count now, they could have before.
 * Clearing is put off until somebody reads, so that a node that takes a long history clears once.
 */
final class Clearing {
    private final long feeMicros;
    private final Table<Hash, Item> items;
    private final Consumer<Fact.Entry> recounted;
    private final Map<PeerId, Account> accounts;

    /** Changed accounts that are overdrawn or have waiting entries. An ordinary statement adds none. */
    private final Map<PeerId, Boolean> unsettled;

    Clearing(Store store, String name, Table<Hash, Item> items, long feeMicros, Consumer<Fact.Entry> recounted) {
        this.recounted = recounted;
        this.feeMicros = feeMicros;
        this.items = items;
        this.accounts = store.commonSummary(name + ".accounts", Codec.PEER, Codec.of(Account.class));
        this.unsettled = store.summary(name + ".unsettled", Codec.PEER, Codec.FLAG);
    }

    /** The account, whose balance and count may be out of date. */
    Account uncleared(PeerId id) {
        return accounts.getOrDefault(id, Account.EMPTY);
    }

    boolean isEmpty() {
        return accounts.isEmpty();
    }

    Map<PeerId, Account> cleared() {
        if (!unsettled.isEmpty()) {
            clear();
        }
        return accounts;
    }

    void create(PeerId member, long grantMicros, long carriedMicros) {
        Account account = uncleared(member);
        if (grantMicros != account.grantMicros() || carriedMicros != account.carriedMicros()) {
            update(member, account.withCreated(grantMicros, carriedMicros));
        }
    }

    /** Books an open lock of the base, which burns no fee and is never taken back. */
    void hold(Item item) {
        Account account = uncleared(item.entry().account());
        update(item.entry().account(), account.withBalance(account.balance().plus(-item.costMicros())));
    }

    void append(Item item) {
        book(item, 1, countAll(item.entry().account()).endingAt(item.entry().id(), item.position()));
    }

    void removeLast(Item item) {
        book(item, -1, countAll(item.entry().account()).endingAt(item.entry().previous(), item.position() - 1));
    }

    /** Must be called while the table still has the old item. */
    void replace(Item old, Item item) {
        PeerId payer = item.entry().account();
        book(old, -1, countAll(payer));
        book(item, 1, uncleared(payer));
    }

    private void clear() {
        Set<PeerId> touched = new LinkedHashSet<>();
        drain(
                id -> {
                    countAll(id);
                    touched.add(id);
                },
                touched);
        touched.forEach(id -> unsettled.put(id, true));
        drain(this::takeBackUntilCovered, Collections.emptySet());
    }

    private void drain(Consumer<PeerId> step, Set<PeerId> done) {
        while (!unsettled.isEmpty()) {
            PeerId id = unsettled.keySet().iterator().next();
            if (!done.contains(id)) {
                step.accept(id);
            }
            unsettled.remove(id);
        }
    }

    private Account countAll(PeerId id) {
        Account account = uncleared(id);
        if (!account.waits()) {
            return account;
        }
        accounts.put(id, account.countingTo(account.head(), account.length()));
        Hash entry = account.head();
        for (long position = account.length(); position > account.counted(); position--) {
            Item item = item(entry);
            book(item, 1, uncleared(id));
            entry = item.entry().previous();
        }
        return uncleared(id);
    }

    private void takeBackUntilCovered(PeerId id) {
        for (Account account = uncleared(id); account.balance().isNegative(); account = uncleared(id)) {
            Item item = item(account.lastCounted());
            book(item, -1, account.countingTo(item.entry().previous(), item.position() - 1));
        }
    }

    /** The subtraction and the addition that an entry costs; with the sign -1, their reverse. */
    private void book(Item item, int sign, Account payer) {
        recounted.accept(item.entry());
        Sum balance = payer.balance().plus(-sign * item.costMicros()).plus(-sign * feeMicros);
        update(item.entry().account(), payer.withBalance(balance));
        if (item.paysMicros() > 0) {
            Account payee = uncleared(item.payee());
            update(item.payee(), payee.withBalance(payee.balance().plus(sign * item.paysMicros())));
        }
    }

    private void update(PeerId id, Account account) {
        accounts.put(id, account);
        if (account.waits() || account.balance().isNegative()) {
            unsettled.put(id, true);
        }
    }

    private Item item(@Nullable Hash id) {
        Item item = id == null ? null : items.get(id);
        if (item == null) {
            throw new IllegalStateException("the store's accounts do not match its chains, at entry " + id);
        }
        return item;
    }
}
