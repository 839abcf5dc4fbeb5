package io.omerta.protocol.peer;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.envelope.SealedMessage;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rule that payer and payee exchange their statements before an entry is signed. That makes forks rare, and shows a provider the
 * money behind a lock.
 */
final class ExchangeFirst {
    /** After so long a payment or rental goes on without the exchange. A fork that follows convicts nobody. */
    private static final long WAIT_MILLIS = 3_000;

    /** Of the owner's commands. Further ones do not wait. */
    private static final int COMMANDS_MAX = 256;

    /** The same for the requests and offers of each other peer, so that a flood takes nobody else's place. */
    private static final int REQUESTS_MAX = 16;

    static final long TIMER = -7;
    private static final String LOCK = ShippedTransactions.MONEY_LOCK.id();

    private record Waiting(PeerId peer, boolean isCommand, long sinceMillis, Consumer<PeerTurn> action) {}

    private final PeerLedger ledger;

    /** The oldest first. */
    private final List<Waiting> waiting = new ArrayList<>(0);

    ExchangeFirst(PeerLedger ledger) {
        this.ledger = ledger;
    }

    /** Goes by the timer, not by the clock, which may have been set back. */
    void expire(PeerTurn turn) {
        release(each -> each.sinceMillis() == waiting.get(0).sinceMillis(), turn);
    }

    /** Whether a command is the ledger's, or is handed to the sessions after an exchange. */
    boolean takesCommand(Input.Command input, PeerTurn turn) {
        LedgerCommand command = LedgerCommand.of(input);
        if (command instanceof LedgerCommand.Pay pay) {
            ledger.reconcile(pay.payee());
            if (pay.isPayeeAway()) {
                ledger.obey(pay);
            } else {
                await(pay.payee(), true, later -> ledger.obey(pay), turn);
            }
        } else if (command != null) {
            ledger.obey(command);
        } else if (SessionCommand.of(input) instanceof SessionCommand.Trigger trigger
                && trigger.session().transaction().equals(LOCK)
                && trigger.arguments().size() > 1
                && trigger.arguments().get(1) instanceof PeerId provider) {
            ledger.reconcile(provider);
            if (isFundedRental(trigger)) {
                return false;
            }
            await(provider, true, later -> later.command(trigger), turn);
        } else {
            return false;
        }
        return true;
    }

    /** Its request can travel with the exchange, which saves a round trip: the lock is signed only for the offer, and that waits. */
    private boolean isFundedRental(SessionCommand.Trigger trigger) {
        return trigger.trigger().equals("lock")
                && trigger.arguments().size() > 2
                && trigger.arguments().get(2) instanceof Value.Int amount
                && amount.value() <= ledger.node().spendableMicros();
    }

    /** A request or an offer waits while this node is fetching its sender's statements. */
    boolean takesMessage(PeerId from, Input.MessageReceived message, PeerTurn turn) {
        Mail mail = Mail.in(message.parcel());
        if (mail == null || !mail.transaction().equals(LOCK)) {
            return false;
        }
        boolean isRequest = mail.message().equals("LOCK_REQUEST");
        if (!isRequest && !mail.message().equals("OFFER")) {
            return false;
        }
        if (isRequest && mail.sender().equals(from) && asksForUnseenMoney(mail, from)) {
            // The request may have overtaken the exchange.
            ledger.reconcile(from);
        }
        if (!ledger.node().links().isReconcilingWith(from)) {
            return false;
        }
        await(from, false, later -> later.toSessions(message), turn);
        return true;
    }

    private boolean asksForUnseenMoney(Mail request, PeerId consumer) {
        History history = ledger.node().history();
        return body(request) instanceof Struct fields
                && fields.get("amount") instanceof Value.Int amount
                && amount.value()
                        > history.ledger().balanceMicros(consumer)
                                - history.terms().feeMicros();
    }

    private static @Nullable Value body(Mail mail) {
        if (mail instanceof Envelope envelope) {
            return new CanonicalDecoder().decode(envelope.body()) instanceof Decoded.Accepted read
                    ? read.value()
                    : null;
        }
        return ((SealedMessage) mail).body();
    }

    private void await(PeerId peer, boolean isCommand, Consumer<PeerTurn> action, PeerTurn turn) {
        long ofSameSender = waiting.stream()
                .filter(each -> each.isCommand() == isCommand
                        && (isCommand || each.peer().equals(peer)))
                .count();
        if (ofSameSender >= (isCommand ? COMMANDS_MAX : REQUESTS_MAX)
                || !ledger.node().links().isReconcilingWith(peer)) {
            action.accept(turn);
            return;
        }
        waiting.add(new Waiting(peer, isCommand, turn.nowMillis(), action));
        if (waiting.size() == 1) {
            turn.startTimer(TIMER, WAIT_MILLIS);
        }
    }

    void afterInput(PeerTurn turn) {
        if (!waiting.isEmpty()) {
            release(each -> !ledger.node().links().isReconcilingWith(each.peer()), turn);
        }
    }

    private void release(Predicate<Waiting> isOver, PeerTurn turn) {
        List<Waiting> over = waiting.stream().filter(isOver).toList();
        if (over.isEmpty()) {
            return;
        }
        waiting.removeAll(over);
        if (waiting.isEmpty()) {
            turn.cancelTimer(TIMER);
        } else {
            long waitedMillis = Math.max(0, turn.nowMillis() - waiting.get(0).sinceMillis());
            turn.startTimer(TIMER, Math.max(0, WAIT_MILLIS - waitedMillis));
        }
        over.forEach(each -> each.action().accept(turn));
    }
}
