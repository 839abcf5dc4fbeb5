package io.omerta.node.rent.payment;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.wallet.Amount;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.ledger.Fact;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the ledger can tell a consumer that cannot rent. */
final class Advice {
    /** A witness testifies within ten minutes, and a provider looks once a minute. */
    static final long FIRM_MILLIS = 12 * 60_000;

    private Advice() {}

    /** Why an amount cannot be locked now; empty if it can. */
    static Optional<String> shortfall(Peer peer, long amountMicros) {
        long spendableMicros = node(peer).spendableMicros();
        return amountMicros <= spendableMicros
                ? Optional.empty()
                : Optional.of(
                        "the rental locks " + Amount.text(amountMicros) + " credits, and "
                                + Amount.text(spendableMicros)
                                + " are spendable. Ask for less time or for a free lease; \"omerta node wallet\" shows all payments");
    }

    /** Why less money is free than the owner may expect, or an empty text. */
    static String missingFunds(Peer peer) {
        PeerId self = peer.chain().owner();
        if (!peer.members().isListed(self)) {
            return "This node is not admitted yet; ask the steward's owner to run \"omerta node admit " + id(self)
                    + "\"";
        }
        return node(peer).links().isReconciling()
                ? "This node is still fetching the history; \"omerta node status\" shows how far it is"
                : "";
    }

    /** A witness that is there often testifies at once, so only absent ones are a reason not to wait. */
    static String notFirmSoon(Optional<Payment.HoldUp> holdUp) {
        return holdUp.filter(why -> !why.isBrief()).map(Payment.HoldUp::text).orElse("");
    }

    /** Why a provider holds back the VM of a lock that is not firm. */
    static Optional<Payment.HoldUp> holdUp(Peer peer, Hash lock, Predicate<PeerId> isConnected) {
        History history = node(peer).history();
        if (!history.ledger().counts(lock) || history.firm().counts(lock)) {
            return Optional.empty();
        }
        PeerId self = peer.chain().owner();
        List<PeerId> witnesses = history.members().witnesses();
        List<PeerId> missing = missingWitnesses(history, lock);
        List<PeerId> absent = missing.stream()
                .filter(witness -> !witness.equals(self) && !isConnected.test(witness))
                .toList();
        boolean isBrief = witnesses.size() - absent.size() >= history.terms().quorum(witnesses.size());
        String remedy = "the provider's owner can raise the limit with \"omerta node trust " + id(self) + "=CREDITS\"";
        String limit = "the provider's trust limit for this node is used up, so it serves only a firm lock. ";
        if (!isBrief) {
            return Optional.of(new Payment.HoldUp(
                    limit + "That needs witnesses that are not connected: " + ids(absent)
                            + ". Ask their owners to start them, or rent elsewhere; " + remedy,
                    false));
        }
        return Optional.of(new Payment.HoldUp(
                limit
                        + (missing.isEmpty()
                                ? "The money behind this one is not firm yet"
                                : "That takes up to ten minutes, until these witnesses have testified: " + ids(missing))
                        + "; " + remedy,
                true));
    }

    private static List<PeerId> missingWitnesses(History history, Hash lock) {
        Fact.Candidate link = history.ledger().link(lock);
        return history.members().witnesses().stream()
                .filter(witness -> history.slots().decided(link.slot()) == null
                        && !history.slots().hasTestified(witness, link))
                .toList();
    }

    private static LedgerNode node(Peer peer) {
        return peer.ledger().node();
    }

    private static String ids(List<PeerId> peers) {
        return peers.stream().map(Advice::id).collect(Collectors.joining(", "));
    }

    private static String id(PeerId peer) {
        return ShortPeerId.of(peer).hex();
    }
}
