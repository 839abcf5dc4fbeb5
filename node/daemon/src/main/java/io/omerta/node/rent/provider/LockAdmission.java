package io.omerta.node.rent.provider;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.link.LinkListener;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.peer.Frame;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Turns away the first message of a lock that this node would not serve, so that nobody's money is bound for a machine that
 * never comes. The first version of the transactions has no question for that, and the second none about the amount; who asks,
 * waits for half a minute at most.
 */
public class LockAdmission implements LinkListener {
    /** Says why a lock is refused, or gives an empty text. */
    public interface Rule {
        String refusal(PeerId from, Hash session, long amountMicros, long microsPerHour);
    }

    /** The same for a lock of the second version, whose price the provider names itself. */
    public interface AmountRule {
        String refusal(Hash session, long amountMicros);
    }

    private static final String INTENT = "LOCK_INTENT";
    private static final String REQUEST = "LOCK_REQUEST";
    private static final byte[] INTENT_BYTES = INTENT.getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REQUEST_BYTES = REQUEST.getBytes(StandardCharsets.US_ASCII);

    /** Within the header, which every message begins with. */
    private static final int SEARCHED_BYTES = 160;

    private final LinkListener next;
    private final Rule rule;
    private final AmountRule amountRule;
    private final Consumer<String> log;

    public LockAdmission(LinkListener next, Rule rule, AmountRule amountRule, Consumer<String> log) {
        this.next = next;
        this.rule = rule;
        this.amountRule = amountRule;
        this.log = log;
    }

    @Override
    public void received(PeerId from, byte[] message) {
        String refusal = mayBe(INTENT_BYTES, message) || mayBe(REQUEST_BYTES, message) ? refusal(from, message) : "";
        if (refusal.isEmpty()) {
            next.received(from, message);
        } else {
            log.accept("a lock of " + ShortPeerId.of(from).hex() + " is refused: " + refusal);
        }
    }

    /** Most messages are something else, and need not be decoded twice. */
    private static boolean mayBe(byte[] name, byte[] message) {
        for (int at = 0; at < Math.min(SEARCHED_BYTES, message.length - name.length); at++) {
            if (message[at] == name[0] && Arrays.equals(message, at, at + name.length, name, 0, name.length)) {
                return true;
            }
        }
        return false;
    }

    private String refusal(PeerId from, byte[] message) {
        Envelope envelope = Frame.envelope(message);
        if (envelope == null
                || !(new CanonicalDecoder().decode(envelope.body()) instanceof Decoded.Accepted accepted)
                || !(accepted.value() instanceof Struct lock)
                || !(lock.get("amount") instanceof Value.Int amount)) {
            return "";
        }
        Hash session = envelope.header().session();
        if (is(envelope, ShippedTransactions.MONEY_LOCK.id(), REQUEST)) {
            return amountRule.refusal(session, amount.value());
        }
        return is(envelope, ShippedTransactions.ESCROW_LOCK.id(), INTENT)
                        && lock.get("hourly_rate") instanceof Value.Int rate
                ? rule.refusal(from, session, amount.value(), rate.value())
                : "";
    }

    private static boolean is(Envelope envelope, String transaction, String message) {
        return envelope.header().transaction().equals(transaction)
                && envelope.header().message().equals(message);
    }

    @Override
    public void clocksDiffer(PeerId peer) {
        next.clocksDiffer(peer);
    }

    @Override
    public void hostUnknown(String host) {
        next.hostUnknown(host);
    }

    @Override
    public void joined(PeerId peer) {
        next.joined(peer);
    }

    @Override
    public void left(PeerId peer) {
        next.left(peer);
    }
}
