package io.omerta.protocol.peer.v3;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Kind;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The statements and ledgers in a copy of a node's store, read without a node. */
public final class StoredHistory {
    private final History history;
    private final Archive archive;
    private final Deals deals;
    private final Optional<PeerId> owner;

    /** @param founder see {@link LedgerSetup} */
    public StoredHistory(Store store, Reader reader, PeerId founder) {
        this.archive = new Archive(store, reader);
        this.history = new History(
                store, reader.network().ledger(), LedgerList.founding(founder).members(), History.Observer.NONE);
        this.deals = new Deals(store);
        this.owner = Readings.owner(store);
    }

    /** Empty if no node has acted on the store. */
    public Optional<PeerId> owner() {
        return owner;
    }

    public History history() {
        return history;
    }

    /** Gives every statement, in no meaningful order. The kind tells a closing from a release. */
    public void forEach(BiConsumer<Kind, Fact> action) {
        archive.forEach(statement -> action.accept(statement.kind(), requireNonNull(history.fact(statement.id()))));
    }

    /** Gives every statement but testimony, each after all that it names, and otherwise in the order of their minutes. */
    public void forEachInOrder(Consumer<Fact> action) {
        archive.forEachInOrder(id -> action.accept(requireNonNull(history.fact(id))));
    }

    /** @param origin a payment or lock of this history */
    public Transfer transfer(Fact.Entry origin) {
        return Transfer.of(origin, history, archive, deals);
    }
}
