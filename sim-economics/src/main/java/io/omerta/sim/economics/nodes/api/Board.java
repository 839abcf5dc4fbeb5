package io.omerta.sim.economics.nodes.api;

import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Statements that traders of all groups publish about members, for trying out rules that nodes do not have. Everybody can read a
 * statement at once; a reader that models a delay or an expiry goes by its day.
 */
@API(status = API.Status.STABLE)
public interface Board {
    /** The most statements of one author at a time. */
    int STATEMENTS_MAX = 1_000;

    /** @param value means what the topic's traders agree on */
    record Statement(PeerId author, String topic, PeerId subject, long value, int day) {}

    /**
     * Publishes a statement of this member. It replaces the member's earlier one on that topic and subject.
     *
     * @param topic up to 32 lower-case letters, digits and '-'
     */
    void publish(String topic, PeerId subject, long value);

    /** Takes this member's statement back, if there is one. */
    void withdraw(String topic, PeerId subject);

    /** What has been said about a member, the oldest first. */
    List<Statement> about(String topic, PeerId subject);

    /** What a member has said, the oldest first. */
    List<Statement> by(String topic, PeerId author);
}
