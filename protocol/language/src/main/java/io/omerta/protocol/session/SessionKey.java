package io.omerta.protocol.session;

import io.omerta.protocol.wire.Hash;
import org.jspecify.annotations.Nullable;

/**
 * Names one machine of a node.
 *
 * @param transaction id of the transaction
 * @param session in which the node takes part
 * @param role that it has in it
 */
public record SessionKey(String transaction, Hash session, String role) {
    /** Written out, as a node compares keys several times for each message: the session first, which differs most. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof SessionKey that
                        && session.equals(that.session)
                        && role.equals(that.role)
                        && transaction.equals(that.transaction));
    }

    @Override
    public int hashCode() {
        return (session.hashCode() * 31 + role.hashCode()) * 31 + transaction.hashCode();
    }

    @Override
    public String toString() {
        return transaction + " " + role + " " + session;
    }
}
