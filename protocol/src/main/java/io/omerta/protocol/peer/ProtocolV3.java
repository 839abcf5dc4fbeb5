package io.omerta.protocol.peer;

import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.Mail;
import io.omerta.protocol.envelope.SealedMessage;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.peer.v3.LedgerCommand;
import io.omerta.protocol.peer.v3.V3Ledger;
import io.omerta.protocol.session.NativeLibrary;
import io.omerta.protocol.session.Programs;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.v3.exchange.MessageCodec;
import io.omerta.protocol.v3.exchange.Place;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the ledger of protocol v3 needs of a peer beyond {@link LedgerHost}: the owner's commands, and the rule that payer and payee
 * exchange their statements before an entry is signed. That makes forks rare, and shows a provider the money behind a lock.
 */
public final class ProtocolV3 implements ProtocolVersion {
    /** After so long a payment or rental goes on without the exchange. A fork that follows convicts nobody. */
    static final long WAIT_MILLIS = 3_000;

    /** Of the owner's commands. Further ones do not wait. */
    private static final int COMMANDS_MAX = 256;

    /** The same for the requests and offers of each other peer, so that a flood takes nobody else's place. */
    private static final int REQUESTS_MAX = 16;

    private static final long TIMER = -7;
    private static final String LOCK = ShippedTransactions.MONEY_LOCK.id();

    private record Waiting(PeerId peer, boolean isCommand, long sinceMillis, Consumer<PeerTurn> action) {}

    private final V3Ledger ledger;
    private final PeerParts parts;

    /** The oldest first. */
    private final List<Waiting> waiting = new ArrayList<>(0);

    private ProtocolV3(V3Ledger ledger, PeerParts parts) {
        this.ledger = ledger;
        this.parts = parts;
    }

    /** Empty for the ledger of another version. */
    static Optional<ProtocolV3> of(PeerLedger ledger, PeerParts parts) {
        return ledger instanceof V3Ledger v3 ? Optional.of(new ProtocolV3(v3, parts)) : Optional.empty();
    }

    /** The ledger of a peer with all that only v3 has; empty if the peer runs another. */
    public static Optional<V3Ledger> ledger(Peer peer) {
        return peer.money().filter(V3Ledger.class::isInstance).map(V3Ledger.class::cast);
    }

    /** The frame that pushes any bytes as statements, for an attacker in a simulation that runs no peer. */
    public static Parcel telling(PeerId sender, List<ByteString> statements) {
        return Frame.Kind.MONEY.frame(
                new Parcel.Bytes(MessageCodec.encodeNews(new Place(0, sender, 0), false, statements)));
    }

    @Override
    public NativeLibrary natives(NativeLibrary ofEarlierVersions) {
        return ofEarlierVersions;
    }

    /** Transactions 00 and 01 are those of version 2, and lead to its 02. */
    @Override
    public Programs transactions(Programs programs) {
        return programs.withSuccessor(ShippedTransactions.CLOSING.id(), ShippedTransactions.CLOSING_V3.id());
    }

    @Override
    public boolean takes(Input input, PeerTurn turn) {
        if (input instanceof Input.Command command) {
            return takesCommand(command, turn);
        }
        if (input instanceof Input.MessageReceived message) {
            return takesMessage(message, turn);
        }
        if (input instanceof Input.TimerFired fired && fired.timer() == TIMER) {
            // By the timer, not by the clock, which may have been set back.
            release(each -> each.sinceMillis() == waiting.get(0).sinceMillis(), turn);
            return true;
        }
        return false;
    }

    private boolean takesCommand(Input.Command input, PeerTurn turn) {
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
    private boolean takesMessage(Input.MessageReceived message, PeerTurn turn) {
        Frame frame = Frame.of(parts.sessionSetup.programs().received(message.parcel()));
        Mail mail = frame == null || frame.kind() != Frame.Kind.SESSION ? null : Mail.in(frame.content());
        if (frame == null || mail == null || !mail.transaction().equals(LOCK)) {
            return false;
        }
        boolean isRequest = mail.message().equals("LOCK_REQUEST");
        PeerId from = parts.setup.addresses().peer(message.from()).orElse(null);
        if (from == null || !(isRequest || mail.message().equals("OFFER"))) {
            return false;
        }
        if (isRequest && mail.sender().equals(from) && asksForUnseenMoney(mail, from)) {
            // The request may have overtaken the exchange.
            ledger.reconcile(from);
        }
        if (!ledger.node().links().isReconcilingWith(from)) {
            return false;
        }
        Input input = new Input.MessageReceived(message.from(), frame.content());
        await(from, false, later -> parts.sessions.on(later.nowNanos, input, later.ofSessions()), turn);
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

    @Override
    public void afterInput(PeerTurn turn) {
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
        turn.settle();
    }
}
