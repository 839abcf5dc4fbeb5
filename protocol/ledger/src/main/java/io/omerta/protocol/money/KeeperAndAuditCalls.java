package io.omerta.protocol.money;

import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.ValueList;
import java.util.List;
import java.util.Optional;

/** The further natives of a ledger whose claims have a deadline and whose forks convict: those of transactions 02 and 04 in version 2. */
public interface KeeperAndAuditCalls extends SessionCalls {
    /** {@code keep_claim} */
    boolean keepClaim(Struct provenClaim);

    /** {@code show_claim} */
    boolean showClaim(Hash lock);

    /** {@code newest_claim} */
    Optional<Struct> newestClaim(Hash lock);

    /** {@code receipt_keepers} */
    List<PeerId> keepers(PeerId consumer);

    /** {@code held_locks} */
    List<Struct> heldLocks(PeerId account, long most);

    /** {@code held_closings} */
    List<Struct> heldClosings(PeerId account, long most);

    /** {@code held_totals} */
    List<Struct> heldTotals(PeerId account, long most);

    /** {@code hear_held} */
    boolean hearHeld(ValueList locks, ValueList closings, ValueList totals);

    /** {@code contradictions} */
    List<Struct> contradictions(PeerId account);
}
