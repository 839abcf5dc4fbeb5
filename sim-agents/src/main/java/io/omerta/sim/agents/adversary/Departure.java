package io.omerta.sim.agents.adversary;

import io.omerta.protocol.envelope.Envelope;
import java.util.List;
import java.util.function.IntPredicate;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** What a node does with messages that an honest one would simply send. */
@API(status = API.Status.STABLE)
public sealed interface Departure {
    /** Stands among names of messages for all that whole peers tell each other beside their sessions. */
    String GOSSIP = "GOSSIP";

    /**
     * Which messages are meant.
     *
     * @param messages names, such as "RECEIPT", or {@link #GOSSIP}; empty for all of sessions
     * @param sparesFellows whether those to members of the node's own coalition are left alone
     * @param toHalf whether only those to peers of odd number are meant
     */
    record Selection(List<String> messages, boolean sparesFellows, boolean toHalf) {
        public Selection {
            messages = List.copyOf(messages);
        }

        /**
         * Whether a message is meant.
         *
         * @param envelope null if it is not one of a session
         * @param fellows tells whether a peer belongs to the node's coalition
         */
        boolean means(@Nullable Envelope envelope, int to, IntPredicate fellows) {
            boolean named = envelope == null
                    ? messages.contains(GOSSIP)
                    : messages.isEmpty() || messages.contains(envelope.header().message());
            return named && !(sparesFellows && fellows.test(to)) && !(toHalf && to % 2 == 0);
        }
    }

    /** Of departures that are not about single messages. */
    Selection NOTHING = new Selection(List.of(), false, false);

    Selection selection();

    /** Whether something else sees to it than what becomes of single messages. */
    default boolean isOfNode() {
        return this instanceof Alter || this instanceof Fork || this instanceof Multiply || this instanceof Whitewash;
    }

    /**
     * Whether it decides what becomes of a message.
     *
     * @param envelope null if it is not one of a session
     * @param fellows tells whether a peer belongs to the node's coalition
     */
    default boolean handles(@Nullable Envelope envelope, int to, IntPredicate fellows) {
        return !isOfNode() && selection().means(envelope, to, fellows);
    }

    /** Keeps them to itself: silence, or selective gossip if fellows are spared. */
    record Withhold(Selection selection) implements Departure {}

    /**
     * Sends them late.
     *
     * @param delayNanos by the node's own clock
     */
    record Delay(Selection selection, long delayNanos) implements Departure {}

    /** Sends with each of them the oldest of the last few that went to anybody. */
    record Replay(Selection selection) implements Departure {}

    /**
     * Sends them many times.
     *
     * @param copies of each, the message itself included
     */
    record Flood(Selection selection, int copies) implements Departure {}

    /** Signs them with something that is no signature of its own. */
    record Forge(Selection selection) implements Departure {}

    /**
     * Has many identities at once. Every lock that its owner begins is begun by the next of them.
     *
     * @param identities how many beside the node's own, from 1
     */
    record Multiply(int identities) implements Departure {
        @Override
        public Selection selection() {
            return NOTHING;
        }
    }

    /**
     * Leaves its identity, with all that is held against it, and goes on under a new one.
     *
     * @param everyNanos how long it keeps each
     */
    record Whitewash(long everyNanos) implements Departure {
        @Override
        public Selection selection() {
            return NOTHING;
        }
    }

    /**
     * Says something else in them, and signs that.
     *
     * @param field by its path, such as "receipt.total"; within a list its first element is meant
     */
    record Alter(Selection selection, String field, Twist twist) implements Departure {
        /** Whether it selects a message. */
        @API(status = API.Status.INTERNAL)
        public boolean concerns(Envelope envelope, int to, IntPredicate fellows) {
            return selection.means(envelope, to, fellows);
        }
    }

    /** Keeps two chains, and tells each half of the peers of one; what it selects has no part in it. */
    record Fork() implements Departure {
        @Override
        public Selection selection() {
            return NOTHING;
        }
    }
}
