package io.omerta.sim.economics.nodes;

import io.omerta.protocol.money.MoneyLock;
import io.omerta.protocol.money.PolicyNote;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.statement.Network;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.study.ReplicationFindings.Check;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the statements of an economy's members and of its steward into the history that they share. */
interface Books {
    /** Opens the next account. */
    PeerId open(int number);

    PeerId steward();

    Network network();

    History history();

    // ---- The steward and the witnesses

    /** Adds to a member's grants. */
    void grant(Holder member, long micros, @Nullable PolicyNote note);

    /** A member has come onto the member list, or has left it. */
    default void listChanged(Holder member) {}

    /** Signs the grants and listings that it has put off. */
    default void signAdmissions() {}

    /** The steward's owner wants these witnesses. */
    void appoint(List<PeerId> witnesses);

    /** Called daily, when it is known who is online and who signs. */
    default void beginOffice() {}

    /** A provider is at its limit, and the witnesses that are awake are a quorum. */
    default void hurry() {}

    /** Called before the next day changes anything, and at the end of the run. */
    void endDay();

    // ---- Members

    long spendableMicros(Holder payer);

    void pay(Holder payer, Holder payee, long micros);

    /** The id of a lock that is not signed yet. */
    Hash draftId();

    /** Returns the lock as it counts. */
    MoneyLock lock(Holder payer, MoneyLock draft);

    void close(Holder payer, Holder payee, MoneyLock lock, long micros);

    /** Of the payments, locks and closings so far. */
    long candidates();

    /** Compares all accounts; nothing can be paid afterwards. */
    Check audit(long createdMicros);
}
