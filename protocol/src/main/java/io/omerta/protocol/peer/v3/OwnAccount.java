package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Watcher;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.v3.store.Table;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of the payments and locks that the owner makes or gets, with their sums. A reading costs time for what is recent, open
 * or waiting, not for the length of the history or for what is not firm yet. No decision of the node depends on it.
 */
final class OwnAccount implements Watcher {
    /** Changes are booked in batches, since reading the ledger makes it clear. */
    private static final int BATCH = 64;

    /** One testimony can make any number of transfers firm. */
    private static final int READ_MAX = 1_024;

    private static final String ONLY = "only";

    /** @param earlier the transfer of which the node heard before this one */
    record Row(@Nullable Hash earlier, long bookedMicros) {}

    record Sums(@Nullable Hash newest, Turnover income, Turnover spending) {
        static final Sums NONE = new Sums(null, Turnover.NONE, Turnover.NONE);
    }

    private final PeerId self;
    private final LedgerNode node;
    private final Deals deals;
    private final Table<Hash, Row> rows;
    private final Map<String, Sums> sums;

    /** Transfers that may stand otherwise than they are booked. */
    private final Map<Hash, Boolean> changed;

    /** Those that were open or waited when they were booked. Release 0.5 also put those here that were not firm. */
    private final Map<Hash, Boolean> unsettled;

    /** Of each income, the part that counted and was not firm when it was booked. */
    private final Table<Hash, Long> unfirm;

    private final Map<String, Long> unfirmSum;

    OwnAccount(PeerId self, LedgerNode node, Deals deals, Store store) {
        this.self = self;
        this.node = node;
        this.deals = deals;
        this.rows = store.history("account.rows", Codec.HASH, Codec.of(Row.class));
        this.sums = store.summary("account.totals", Codec.TEXT, Codec.of(Sums.class));
        this.changed = store.summary("account.changed", Codec.HASH, Codec.FLAG);
        this.unsettled = store.summary("account.open", Codec.HASH, Codec.FLAG);
        this.unfirm = store.history("account.unfirm", Codec.HASH, Codec.LONG);
        this.unfirmSum = store.summary("account.unfirm_total", Codec.TEXT, Codec.LONG);
    }

    @Override
    public void taken(Fact fact, boolean isSignedHere, long nowMillis) {
        if (fact instanceof Fact.Entry entry) {
            recounted(entry);
        } else if (fact instanceof Fact.Outcome outcome) {
            recounted(outcome.lock());
        }
    }

    @Override
    public void recounted(Fact.Entry entry) {
        Fact origin = entry instanceof Fact.TopUp topUp ? node.history().fact(topUp.lock()) : entry.origin();
        if (origin instanceof Fact.Entry own
                && (own.account().equals(self) || Transfer.payeeOf(own).equals(self))
                && changed.put(own.id(), true) == null
                && rows.get(own.id()) == null) {
            Sums before = booked();
            rows.put(own.id(), new Row(before.newest(), 0));
            sums.put(ONLY, new Sums(own.id(), before.income(), before.spending()));
        }
    }

    /** Call it between the inputs of the node. */
    void bookIfDue() {
        if (changed.size() < BATCH) {
            return;
        }
        changedIds().stream()
                .gather(Gatherers.windowFixed(READ_MAX))
                .map(this::read)
                .forEach(this::book);
        changed.clear();
    }

    private void book(List<Transfer> transfers) {
        sums.put(ONLY, with(transfers));
        unfirmSum.put(ONLY, unfirmWith(transfers));
        for (Transfer transfer : transfers) {
            rows.put(transfer.id(), new Row(row(transfer.id()).earlier(), transfer.paidMicros()));
            unsettled.compute(transfer.id(), (id, old) -> isUnsettled(transfer) ? true : null);
            if (unfirmMicros(transfer) > 0) {
                unfirm.put(transfer.id(), unfirmMicros(transfer));
            } else if (unfirm.get(transfer.id()) != null) {
                unfirm.remove(transfer.id());
            }
        }
    }

    Sums sums() {
        return with(read(changedIds()));
    }

    /** The transfers that are open or wait. */
    List<Transfer> unsettled() {
        return inFlux().stream().filter(OwnAccount::isUnsettled).toList();
    }

    /** The income that counts and is not firm yet. */
    long unfirmMicros() {
        long micros = unfirmWith(inFlux());
        return micros < 0 ? Long.MAX_VALUE : micros;
    }

    private List<Transfer> inFlux() {
        return read(Stream.concat(changedIds().stream(), unsettled.keySet().stream())
                .distinct()
                .toList());
    }

    /** The sum wraps if the same money goes round often enough, and is right again once that is firm. */
    private long unfirmWith(List<Transfer> transfers) {
        long micros = unfirmSum.getOrDefault(ONLY, 0L);
        for (Transfer transfer : transfers) {
            micros += unfirmMicros(transfer) - requireNonNullElse(unfirm.get(transfer.id()), 0L);
        }
        return micros;
    }

    private long unfirmMicros(Transfer transfer) {
        return transfer.payee().equals(self) ? transfer.paidMicros() - transfer.firmMicros() : 0;
    }

    /** Those of which the node has heard last. */
    List<Transfer> recent(int most) {
        return from(booked().newest(), most);
    }

    /** A transfer and those of which the node has heard before it; none if it is not the owner's. */
    List<Transfer> from(@Nullable Hash first, int most) {
        if (first == null || rows.get(first) == null) {
            return List.of();
        }
        List<Hash> ids = new ArrayList<>();
        for (Hash id = first; id != null && ids.size() < most; id = row(id).earlier()) {
            ids.add(id);
        }
        return read(ids);
    }

    private static boolean isUnsettled(Transfer transfer) {
        return transfer.state() == Transfer.State.OPEN || transfer.state() == Transfer.State.WAITS;
    }

    /** Clearing is put off until a ledger is read, and brings more changes. */
    private List<Hash> changedIds() {
        var unusedAccount = node.history().ledger().account(self);
        var unusedFirmAccount = node.history().firm().account(self);
        return List.copyOf(changed.keySet());
    }

    private Sums with(List<Transfer> transfers) {
        Sums before = booked();
        Turnover income = before.income();
        Turnover spending = before.spending();
        for (Transfer transfer : transfers) {
            long bookedMicros = row(transfer.id()).bookedMicros();
            if (transfer.payee().equals(self)) {
                income = income.changed(transfer, bookedMicros, transfer.paidMicros());
            }
            if (transfer.payer().equals(self)) {
                spending = spending.changed(transfer, bookedMicros, transfer.paidMicros());
            }
        }
        return new Sums(before.newest(), income, spending);
    }

    private List<Transfer> read(List<Hash> ids) {
        return ids.stream()
                .map(id -> Transfer.of(
                        (Fact.Entry) requireNonNull(node.history().fact(id)), node.history(), node.archive(), deals))
                .toList();
    }

    private Sums booked() {
        return sums.getOrDefault(ONLY, Sums.NONE);
    }

    private Row row(Hash id) {
        return requireNonNull(rows.get(id), "the index of the own account lacks a row");
    }
}
