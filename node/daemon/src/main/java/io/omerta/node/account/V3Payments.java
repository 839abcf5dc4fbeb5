package io.omerta.node.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.LedgerRequests;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.membership.PeerLookup;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.wallet.Amount;
import io.omerta.node.wallet.TransferText;
import io.omerta.protocol.crypto.HashDomain;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.peer.v3.AccountSummary;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.Transfer;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Pays. All requests with one {@code id} pay once, so a caller that has lost the answer can ask again. */
public final class V3Payments {
    private static final HashDomain REQUEST = HashDomain.of("omerta.pay.request");
    private static final String SESSION = "[0-9a-f]{64}";
    private static final String NOT_PAID = "nothing was paid: ";

    private final AccountHolder node;
    private final LiveLedger ledger;

    public V3Payments(AccountHolder node) {
        this.node = node;
        this.ledger = node.ledger();
    }

    public ObjectNode pay(LedgerRequests.Pay request) {
        node.requireLedger("nothing was paid");
        PeerId payee = new PeerLookup(node).find(request.peer());
        long micros = micros(request.amount());
        if (micros == 0) {
            throw new NodeRefusedException("nothing can be paid with 0 credits");
        }
        String id = Objects.requireNonNullElse(request.id(), UUID.randomUUID().toString());
        Hash session = new Sha256Hasher().hash(REQUEST, ByteString.of(id.getBytes(StandardCharsets.UTF_8)));
        boolean isRepeated = ledger.read(own -> own.readings().isSigned(session));
        if (!isRepeated) {
            requireSafe(payee);
            requireFunds(micros);
        }
        Optional<Transfer> signed;
        try {
            var unused = ledger.pay(new LedgerCommand.Pay(
                    payee, micros, session, node.neighbours().isAway(payee)));
            node.neighbours().missed(payee);
            signed = find(session);
        } catch (LiveLedger.Refused e) {
            requireFunds(micros);
            throw new NodeRefusedException(NOT_PAID + e.getMessage(), e);
        } catch (IllegalStateException stoppedOrBusy) {
            // The node may have signed, or sign yet, and its owner must not be told otherwise.
            return answer(session, "signing");
        }
        Transfer payment =
                signed.orElseThrow(() -> new NodeRefusedException("nothing was paid now: a payment with the id \"" + id
                        + "\" was signed before this node's history was damaged, and no neighbour has sent it back yet."
                        + " Ask the payee; if it never arrives there, pay with another id"));
        if (!payment.payee().equals(payee) || payment.amountMicros() != micros) {
            throw new NodeRefusedException(NOT_PAID + "the id \"" + id + "\" belongs to the payment of "
                    + Amount.text(payment.amountMicros()) + " credits to "
                    + node.names().text(payment.payee()) + " at " + TransferText.since(payment)
                    + "; give each payment an id of its own");
        }
        return describe(session, payment).put("paid_before", isRepeated);
    }

    private void requireSafe(PeerId payee) {
        node.peer().book().conflict(payee).or(() -> V3Clock.doubt(node)).ifPresent(why -> {
            throw new NodeRefusedException(NOT_PAID + why);
        });
    }

    private void requireFunds(long micros) {
        Optional<String> incomplete = new V3Restore(node).awaitMoney(micros);
        AccountSummary account = ledger.read(own -> micros <= own.node().spendableMicros()
                        ? Optional.<AccountSummary>empty()
                        : Optional.of(own.readings().account(0, Map.of())))
                .orElse(null);
        if (account == null) {
            return;
        }
        String next;
        // Any node reconciles now and then, which explains nothing once it has its money.
        boolean isNew = account.grantMicros() + account.carriedMicros() == 0;
        if (incomplete.isPresent()
                && (isNew || ledger.read(own -> own.node().links().download().isPresent()))) {
            next = "; " + incomplete.get();
        } else if (account.debtMicros() > 0) {
            next = ", since it is in debt by " + Amount.text(account.debtMicros())
                    + "; \"omerta node status\" says more";
        } else if (account.freeMicros() == 0
                && !new NodeMembers(node).membership().isListed(node.peerId())) {
            next = "; it gets its grant when the steward runs \"omerta node admit\"";
        } else if (micros <= account.freeMicros()) {
            next = ", since it keeps " + Amount.text(account.freeMicros() - account.spendableMicros()) + " for fees";
        } else {
            next = "; \"omerta node wallet\" shows what is locked or on its way";
        }
        throw new NodeRefusedException("this node can spend " + Amount.text(account.spendableMicros())
                + " credits now, not " + Amount.text(micros) + next);
    }

    /** How a payment stands, by the {@code session} of its answer. */
    public ObjectNode payment(String text) {
        if (!text.matches(SESSION)) {
            throw new NodeRefusedException("a session has 64 hexadecimal digits, but was \"" + text + "\"");
        }
        Hash session = Hash.ofHex(text);
        return find(session)
                .map(payment -> describe(session, payment))
                .orElseGet(() -> answer(session, "failed").put("why", "this node has signed no such payment"));
    }

    /** A payment has no state machine, but {@code tx} finds it by the whole {@code session} of its answer. */
    public void addSession(String text, ArrayNode sessions) {
        if (text.matches(SESSION)) {
            find(Hash.ofHex(text))
                    .ifPresent(payment -> sessions.addObject()
                            .put("session", text)
                            .put("transaction", "payment")
                            .put("role", "Payer")
                            .put("state", obstacle(payment).isEmpty() ? "PAID" : "WAITING")
                            .put("ended", obstacle(payment).isEmpty()));
        }
    }

    private Optional<Transfer> find(Hash session) {
        return ledger.readSynced(own -> own.readings().payment(session));
    }

    /** Why a signed payment does not count now. It will without another command. */
    private static Optional<String> obstacle(Transfer payment) {
        return switch (payment.state()) {
            case WAITS -> Optional.of("this node lacks the money for it, and it counts as soon as enough has come in");
            case DISPLACED -> Optional.of("a rival of it has won, and this node repeats it");
            case OPEN, COUNTS, FIRM, DUPLICATE -> Optional.empty();
        };
    }

    private ObjectNode describe(Hash session, Transfer payment) {
        return obstacle(payment)
                .map(why -> answer(session, "waiting").put("why", why))
                .orElseGet(() -> answer(session, "paid"))
                .put("statement", payment.id().toHex())
                .put("firm", payment.state() == Transfer.State.FIRM)
                .put("payee_connected", node.isConnected(payment.payee()))
                .put("peers_connected", node.connected().size());
    }

    private static ObjectNode answer(Hash session, String state) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("session", session.toHex())
                .put("state", state);
    }

    /** @throws NodeRefusedException if the text is no amount of credits */
    static long micros(String credits) {
        try {
            return Amount.micros(credits);
        } catch (IllegalArgumentException e) {
            throw new NodeRefusedException(String.valueOf(e.getMessage()), e);
        }
    }
}
