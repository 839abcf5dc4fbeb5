package io.omerta.importer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.v3.statement.BaseDocument;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;

/** Reads what a node of protocol v1 or v2 has stored. The same input always gives the same results. Not thread-safe. */
public final class Importer {
    /**
     * What a node has stored of the chain of a reserve's holder.
     *
     * @param blocks encoded, oldest first
     * @param wasReadToEnd whether the holder has ever served all of its chain
     */
    public record Audit(List<byte[]> blocks, boolean wasReadToEnd) {}

    /** @param unreadHolders may have a reserve that has stayed in their balances. If there are any, no grant is completed. */
    public record TakenBase(BaseDocument document, List<PeerId> unreadHolders) {}

    private final OldLedger ledger;
    private final Reserve reserve;
    private final Statements statements;
    private final Imported result;

    private Importer(NodeIdentity self, Chain first, OldTerms terms, JournalParts journal) {
        this.ledger = new OldLedger(self, terms);
        journal.ledger().forEach(entry -> ledger.replay(LedgerEntry.read(entry)));
        ledger.finish();
        OldSessions sessions = new OldSessions(self, first, terms, journal.sessions());
        Chain chain = sessions.chain();
        Membership members = journal.membership();
        this.reserve = new Reserve(ledger.reader(), chain.heldFrom(0));
        this.statements = new Statements(ledger, chain);
        PastPayments payments = new PastPayments(ledger, statements, chain);
        this.result = new Imported(
                chain,
                journal.with(sessions.withoutInputs()),
                members,
                ledger.trust(members),
                OldWallet.balance(ledger, statements, reserve.micros()),
                payments.all(),
                sessions.rentalMicros(),
                payments.v1Micros() - terms.carriedMicros().getOrDefault(self.peerId(), 0L),
                ledger.lastOnlineSeconds().orElse(Math.max(0, chain.head().timeMillis() / 1_000)),
                Math.max(chain.head().timeMillis(), 1_000 * ledger.books().nowSeconds()),
                ledger.isRestoring());
    }

    /**
     * Replays a journal.
     *
     * @param first the chain that the journal continues, with the node's archive
     * @param terms of the network, as they are stored
     * @throws ImportException if the terms, an entry or a block are damaged
     */
    public static Importer read(NodeIdentity self, Chain first, byte[] terms, List<byte[]> journal) {
        return new Importer(self, first, OldTerms.read(terms), JournalParts.of(journal));
    }

    public Imported result() {
        return result;
    }

    /**
     * The base with which this node, as the steward, moves its network.
     *
     * @param list its member list now, which may be later than the journal's
     * @throws ImportException if the accounts and open locks exceed a limit of a base
     */
    public TakenBase base(Membership list, Map<PeerId, Audit> audits) {
        Grants grants = new Grants(ledger, result.members(), reserve, audits);
        return new TakenBase(Cut.base(ledger, grants, list, result.onlineSeconds()), grants.unreadHolders());
    }

    /**
     * What this node publishes and remembers besides a base.
     *
     * @param isCopy whether the journal may lack its end, as that of a backup does
     */
    public Carried carried(BaseDocument base, boolean isCopy) {
        Departure departure = new Departure(ledger, statements, base, isCopy || ledger.wasRestored());
        return new Carried(
                departure.deals(),
                result.trust().stream()
                        .filter(trust -> trust.micros() > 0)
                        .map(trust -> new Carried.Limit(trust.peer(), trust.micros()))
                        .toList(),
                ledger.lastOnlineSeconds().isEmpty()
                        ? null
                        : new Carried.OldBalance(
                                departure.ownMicros() - reserve.micros(),
                                result.onlineSeconds(),
                                isCopy || mayHaveForgotten(base)));
    }

    /** Whether the node was restored since the base, or has not finished an earlier restore. It may have run protocol v3 before. */
    public boolean mayHaveForgotten(BaseDocument base) {
        return ledger.isRestoring() || ledger.formerMillis() >= 1_000 * base.takenSeconds();
    }
}
