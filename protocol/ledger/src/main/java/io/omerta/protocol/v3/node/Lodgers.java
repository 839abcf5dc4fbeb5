package io.omerta.protocol.v3.node;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.rules.RuleSet;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Slot;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.v3.store.HeapStore;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Witnesses that act on another node's history. A simulation thus needs one history for any number of members that agree. */
final class Lodgers implements Duty {
    private final Reader reader;
    private final History history;
    private final Archive archive;
    private final Map<PeerId, Witness> witnesses = new LinkedHashMap<>(0);

    Lodgers(Reader reader, History history, Archive archive) {
        this.reader = reader;
        this.history = history;
        this.archive = archive;
    }

    /** One that was not among them begins as after a start. */
    void set(List<Signer> signers) {
        witnesses.keySet().retainAll(signers.stream().map(Signer::peerId).toList());
        signers.forEach(signer -> witnesses.computeIfAbsent(signer.peerId(), _ -> witness(signer)));
    }

    private Witness witness(Signer signer) {
        RuleSet rules = reader.network().locks().rules();
        Author author = new Author(reader, signer);
        Store own = new HeapStore();
        Restore restore = new Restore(signer.peerId(), own, history);
        return new Witness(
                rules, author, own, history, restore, new Steward(rules, author, own, history, archive, restore));
    }

    @Override
    public void slotChanged(Slot slot) {
        for (Witness witness : witnesses.values()) {
            witness.slotChanged(slot);
        }
    }

    @Override
    public void officesChanged() {
        witnesses.values().forEach(Witness::officesChanged);
    }

    @Override
    public long act(Consumer<Statement> publish, long nowMillis) {
        long next = Millis.NEVER;
        for (Witness witness : witnesses.values()) {
            next = Math.min(next, witness.act(publish, nowMillis));
        }
        return next;
    }
}
