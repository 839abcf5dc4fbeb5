package io.omerta.sim.network.shared;

import io.omerta.protocol.crypto.Signer;
import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.money.statement.StatementWriter;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.node.Role;
import io.omerta.protocol.v3.node.Watcher;
import io.omerta.protocol.v3.statement.Author;
import io.omerta.protocol.v3.statement.Reader;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.network.world.FullNodes;
import io.omerta.sim.network.world.World;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the steward and the members on the shared ledger sign. It is in the {@link #history} when a call returns. */
public final class SharedLedger {
    private final EventKernel kernel;
    private final Residents residents;
    private final FullNodes nodes;
    private final Reader reader;
    private Runnable afterInput = () -> {};

    SharedLedger(EventKernel kernel, Residents residents, FullNodes nodes) {
        this.kernel = kernel;
        this.residents = residents;
        this.nodes = nodes;
        this.reader = residents.founding.reader();
    }

    public io.omerta.protocol.v3.statement.Network network() {
        return reader.network();
    }

    public PeerId steward() {
        return residents.steward.peerId();
    }

    /** For reading only. */
    public History history() {
        return node().history();
    }

    /** @param afterInput runs when the ledger has taken statements, and may be read again */
    public void watch(Watcher watcher, Runnable afterInput) {
        node().watch(watcher);
        this.afterInput = afterInput;
    }

    void changed() {
        afterInput.run();
    }

    LedgerNode node() {
        return nodes.ledger(residents.shared);
    }

    // ---- The steward

    /** Lists members, whose grants are then this total each. */
    public void admit(List<PeerId> members, long totalMicros, @Nullable PolicyNote note) {
        call(node -> {
            if (note == null) {
                node.office().admit(members, totalMicros, nowMillis());
            } else {
                node.office().admit(members, totalMicros, note, nowMillis());
            }
        });
    }

    public void remove(List<PeerId> members) {
        call(node -> node.office().remove(members, false, nowMillis()));
    }

    /**
     * Forces the term if it replaces a witness that is gone, and the node finds force necessary. Else it does nothing while the last term
     * still waits.
     */
    public void propose(List<PeerId> witnesses, Predicate<PeerId> isGone) {
        boolean isForced = history().members().witnesses().stream().anyMatch(isGone)
                && nodes.peer(residents.shared).orElseThrow().ledger().needsForce(isGone.negate());
        if (node().office().termRefusal(isForced).isEmpty()) {
            if (isForced) {
                nodes.dossier().forcedInOffice();
            }
            call(node -> node.office().propose(witnesses, isForced, nowMillis()));
        }
    }

    /**
     * Says who does its duties from now on.
     *
     * @param witnesses members on the shared ledger
     */
    public void setOnDuty(boolean isStewardOnDuty, List<Integer> witnesses) {
        call(node -> {
            node.abstain(
                    isStewardOnDuty ? EnumSet.noneOf(Role.class) : EnumSet.of(Role.STEWARD, Role.WITNESS), nowMillis());
            node.lodge(witnesses.stream().map(this::signer).toList(), nowMillis());
        });
    }

    // ---- Members

    void pay(Resident payer, PeerId payee, long micros) {
        publish(new Author(reader, payer.identity.signer())
                .payment(history().ledger().head(payer.id()), payee, micros, nowMillis()));
    }

    /** Signs a lock with the terms of a draft. */
    public MoneyLock lock(int consumer, MoneyLock draft) {
        StatementWriter writer = writer(consumer);
        Struct lock = writer.lock(
                new Author(reader, signer(consumer)).before(draft.before()),
                draft.provider(),
                draft.amountMicros(),
                draft.rateMicros(),
                draft.startSeconds(),
                draft.serveUntilSeconds(),
                draft.witnesses(),
                draft.aloneFromSeconds(),
                draft.meters(),
                draft.id());
        return publish(read(writer.signed(lock, List.of()))).lock();
    }

    /** The provider closes a lock, for a receipt of its consumer. */
    public void close(int consumer, int provider, Hash lock, long micros) {
        Struct receipt = micros == 0 ? null : writer(consumer).receipt(lock, micros);
        publish(read(writer(provider).closing(lock, micros, receipt)));
    }

    private Statement read(Struct signed) {
        return reader.read(signed, refusal -> {}).orElseThrow();
    }

    private Statement publish(Statement statement) {
        call(node -> node.share(List.of(statement), nowMillis()));
        if (!node().archive().holds(statement.id())) {
            throw new IllegalStateException("the shared ledger refuses " + statement + ": " + node().refusals());
        }
        return statement;
    }

    private Signer signer(int member) {
        return residents.get(member).identity.signer();
    }

    private StatementWriter writer(int member) {
        return new StatementWriter(signer(member), reader.hasher());
    }

    private void call(Consumer<LedgerNode> call) {
        nodes.callLedger(residents.shared, call);
    }

    private long nowMillis() {
        return World.clockMillis(kernel.now());
    }
}
