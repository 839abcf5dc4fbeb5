package io.omerta.protocol.peer;

import io.omerta.protocol.chain.ChainReference;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.envelope.Envelope;
import io.omerta.protocol.envelope.SealedMessage;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.CanonicalDecoder;
import io.omerta.protocol.wire.Decoded;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import io.omerta.protocol.wire.ValueList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Messages that name chains which this peer does not have yet. They wait until the chains have been fetched, so that no
 * machine need know how long a chain is. Bounded in number, in all and by sender's address, and in time; nothing about them
 * has been verified.
 */
final class HeldMessages {
    private static final int MESSAGES_MAX = 32;
    private static final int PER_ADDRESS_MAX = 4;
    private static final long WAIT_MILLIS = 20_000;
    private static final byte[] MARK = ChainReference.NAME.getBytes(StandardCharsets.US_ASCII);

    private record Held(Input.MessageReceived message, List<Checkpoint> chains, long sinceMillis) {}

    private final List<Held> held = new ArrayList<>();

    /** The chains that a message to a session names instead of carrying them; none for nearly all. */
    static List<Checkpoint> chains(Parcel parcel) {
        if (!(parcel instanceof SealedMessage sealed)) {
            return chains(parcel.bytes());
        }
        List<Checkpoint> chains = new ArrayList<>();
        find(sealed.body(), chains);
        return chains;
    }

    static List<Checkpoint> chains(byte[] payload) {
        if (!hasMark(payload)) {
            return List.of();
        }
        Envelope envelope = Envelope.parse(payload);
        List<Checkpoint> chains = new ArrayList<>();
        if (envelope != null
                && new CanonicalDecoder().decode(envelope.body().toByteArray()) instanceof Decoded.Accepted body) {
            find(body.value(), chains);
        }
        return chains;
    }

    private static boolean hasMark(byte[] payload) {
        for (int i = 0; i + MARK.length <= payload.length; i++) {
            int matched = 0;
            while (matched < MARK.length && payload[i + matched] == MARK[matched]) {
                matched++;
            }
            if (matched == MARK.length) {
                return true;
            }
        }
        return false;
    }

    private static void find(Value value, List<Checkpoint> chains) {
        if (value instanceof ByteString bytes) {
            ChainReference reference = ChainReference.of(bytes);
            if (reference != null && !chains.contains(reference.head())) {
                chains.add(reference.head());
            }
        } else if (value instanceof Struct struct) {
            for (int i = 0; i < struct.size(); i++) {
                find(struct.get(i), chains);
            }
        } else if (value instanceof ValueList list) {
            list.elements().forEach(part -> find(part, chains));
        }
    }

    /** Keeps a message until its chains are known. False if there is no room for it. */
    boolean add(Input.MessageReceived message, List<Checkpoint> chains, long nowMillis) {
        long ofAddress = held.stream()
                .filter(other -> other.message().from() == message.from())
                .count();
        if (held.size() == MESSAGES_MAX || ofAddress >= PER_ADDRESS_MAX) {
            return false;
        }
        held.add(new Held(message, chains, nowMillis));
        return true;
    }

    /** Lets go of the messages all of whose chains are known. */
    List<Input.MessageReceived> release(Predicate<Checkpoint> isKnown) {
        List<Input.MessageReceived> released = new ArrayList<>();
        for (Iterator<Held> each = held.iterator(); each.hasNext(); ) {
            Held next = each.next();
            if (next.chains().stream().allMatch(isKnown)) {
                each.remove();
                released.add(next.message());
            }
        }
        return released;
    }

    /** Drops the messages whose chains did not come; how many. */
    int dropOld(long nowMillis) {
        int before = held.size();
        held.removeIf(one -> nowMillis - one.sinceMillis() >= WAIT_MILLIS);
        return before - held.size();
    }
}
