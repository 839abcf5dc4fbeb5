package io.omerta.protocol.peer.v3;

import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.Audit;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Ledger;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.v3.statement.Statement;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Fills a new store from the statements of an old one. It signs and sends nothing, and leaves the store of a restored node. */
public final class Rebuild {
    /** The table with the requests that release 0.5 has paid, whose payments do not name them. Its rows never change. */
    public static final String REQUESTS = "account.requests";

    /**
     * The tables that do not follow from the statements, and hold true even if some of those are lost. A host copies them to the new
     * store first.
     */
    public static final List<String> NOTES = List.of(
            REQUESTS,
            "follows.origin",
            "host.deals",
            "host.last_seen",
            "host.removed_witnesses",
            "host.seen",
            "members",
            "payer.receipts",
            "provider.loans",
            "trust.anchors",
            "trust.convicted",
            "trust.dealt",
            "trust.lost",
            "trust.online",
            "trust.set_by_owner");

    private final PeerLedger ledger;
    private final Runnable resetLimits;
    private final long nowMillis;

    public Rebuild(LedgerSetup setup, NodeIdentity identity, long nowMillis) {
        this.nowMillis = nowMillis;
        this.resetLimits = StoredTrust.keepOnlyGivenLimits(setup.store());
        LedgerSetup.markRestored(setup.store());
        this.ledger = setup.open(identity, MoneyObserver.none());
        ledger.node().fallSilent();
        ledger.advance(nowMillis);
    }

    /** @param statements by their rank, with testimony last, so that little is unsealed at any time */
    public void take(List<ByteString> statements) {
        ledger.node().links().takeAgain(statements, nowMillis);
        ledger.advance(nowMillis);
    }

    /** Call it once, before the last commit. */
    public void finish() {
        resetLimits.run();
    }

    /** What the old store's node believes that its statements do not give. Reads the whole history. */
    public Optional<String> differenceFrom(LedgerNode old) {
        History stored = old.history();
        History fresh = ledger.node().history();
        try {
            require(
                    stored.offices().path().equals(fresh.offices().path())
                            && stored.members().equals(fresh.members()),
                    "the stored terms differ");
            require(stored.roll().listed().equals(fresh.roll().listed()), "the stored members differ");
            compare(stored.ledger(), fresh.ledger(), stored);
            compare(stored.firm(), fresh.firm(), stored);
            require(stored.slots().unsealed().equals(fresh.slots().unsealed()), "the stored unsealed slots differ");
            old.archive().forEach(statement -> compare(statement, old));
            require(old.archive().digest().equals(ledger.node().archive().digest()), "the stored index differs");
            return Optional.empty();
        } catch (IllegalStateException difference) {
            return Optional.of(String.valueOf(difference.getMessage()));
        }
    }

    private static void compare(Ledger stored, Ledger fresh, History history) {
        for (PeerId id : Stream.concat(stored.accounts().keySet().stream(), fresh.accounts().keySet().stream())
                .toList()) {
            require(stored.account(id).equals(fresh.account(id)), "the stored account " + id + " differs");
        }
        Audit unused = Audit.of(stored, history.terms());
    }

    private void compare(Statement statement, LedgerNode old) {
        Archive fresh = ledger.node().archive();
        History history = ledger.node().history();
        if (!fresh.holds(statement.id())) {
            throw new IllegalStateException(statement + " is invalid, or names one that is missing");
        } else if (!Objects.equals(old.history().fact(statement.id()), history.fact(statement.id()))) {
            throw new IllegalStateException("what is stored about " + statement + " differs");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
