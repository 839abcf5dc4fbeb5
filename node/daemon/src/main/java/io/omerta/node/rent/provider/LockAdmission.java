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
 * never comes. The transactions have no question about the amount; who asks,
 * waits for half a minute at most.
 */
public class LockAdmission implements LinkListener {

    /** Says why a lock is refused, or gives an empty text. */
    public interface AmountRule {
        String refusal(Hash session, long amountMicros);
    }

    private static final String REQUEST = "LOCK_REQUEST";
    private static final byte[] REQUEST_BYTES = REQUEST.getBytes(StandardCharsets.US_ASCII);

    /** Within the header, which every message begins with. */
    private static final int SEARCHED_BYTES = 160;

    private final LinkListener next;
    private final AmountRule amountRule;
    private final Consumer<String> log;

    public LockAdmission(LinkListener next, AmountRule amountRule, Consumer<String> log) {
        this.next = next;
        this.amountRule = amountRule;
        this.log = log;
    }

    @Override
    public void received(PeerId from, byte[] message) {
        String refusal = mayBe(REQUEST_BYTES, message) ? refusal(message) : "";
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

    private String refusal(byte[] message) {
        Envelope envelope = Frame.envelope(message);
        if (envelope == null
                || !(new CanonicalDecoder().decode(envelope.body()) instanceof Decoded.Accepted accepted)
                || !(accepted.value() instanceof Struct lock)
                || !(lock.get("amount") instanceof Value.Int amount)) {
            return "";
        }
        return is(envelope, ShippedTransactions.MONEY_LOCK.id(), REQUEST)
                ? amountRule.refusal(envelope.header().session(), amount.value())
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
