package io.omerta.protocol.money.gossip;

import io.omerta.protocol.gossip.GossipNode;
import io.omerta.protocol.money.StatementRefusal;
import io.omerta.protocol.money.risk.Presence;
import io.omerta.protocol.wire.ByteString;
import java.util.List;

/** A message from a neighbour, after {@link Gossip#receive}. */
public sealed interface Arrival {
    /** The message is dropped. */
    record Rejected(StatementRefusal reason) implements Arrival {}

    /** A message whose statements are to be offered to the ledger, before {@link Gossip#answer}. */
    final class Delivery implements Arrival {
        final Neighbour from;
        final StatementMessage message;
        final long nowMillis;

        Delivery(Neighbour from, StatementMessage message, long nowMillis) {
            this.from = from;
            this.message = message;
            this.nowMillis = nowMillis;
        }

        public Presence.Link link() {
            return from.link;
        }

        /** By the sender's clock. */
        public long sentSeconds() {
            return message.timeMillis() / 1000;
        }

        public boolean isClockSkewed() {
            return Math.abs(message.timeMillis() - nowMillis) > GossipNode.CLOCK_SKEW_MILLIS;
        }

        /** Whether it only says that the sender is there. */
        public boolean isEmpty() {
            return message.isEmpty();
        }

        public List<ByteString> statements() {
            return message.statements();
        }

        /** Whether the sender's rate limit allows one more statement. */
        public boolean takeToken() {
            return from.rate.take(nowMillis);
        }

        /** Charges the sender for a statement that the ledger has refused. */
        public void penalize() {
            from.penalize();
        }
    }
}
