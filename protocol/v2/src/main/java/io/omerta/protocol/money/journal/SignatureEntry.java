package io.omerta.protocol.money.journal;

import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What this node has signed and must never contradict, and the claims that it keeps. */
public sealed interface SignatureEntry extends JournalEntry {
    /** The node signed a lock of its own, which still needs its witnesses. */
    record Begun(long seconds, ByteString lock) implements SignatureEntry {}

    /** As a witness, the node signed this successor of a lock. */
    record Witnessed(long seconds, Hash previous, Hash lock) implements SignatureEntry {}

    /** The node keeps a receipt that is not gossiped yet. */
    record Kept(long seconds, ByteString claim, long totalMicros) implements SignatureEntry {}

    /** The node signed a closing. */
    record Closed(long seconds, ByteString closing) implements SignatureEntry {}

    /** A lock belongs to a session. */
    record Bound(long seconds, Hash lock, Hash session) implements SignatureEntry {}

    /** A peer says that this node signed a statement. Written while the node is stopped, and verified only on replay. */
    record Recalled(long seconds, ByteString statement) implements SignatureEntry {}

    /** The progress of a restore from a backup or from keys. */
    sealed interface Restore extends SignatureEntry {}

    /** The node was restored; its earlier blocks are no later than {@code formerMillis}. */
    record Restored(long seconds, long formerMillis) implements Restore {}

    /** The restore of that time lacks signatures: the closing of one lock or, if that is null, any. */
    record Gap(long seconds, @Nullable Hash closedLock) implements Restore {}

    /** These peers must name the node's last lock, or have done so. */
    record Asked(long seconds, List<PeerId> peers, boolean haveAnswered) implements Restore {}

    /** The node waits for no more answers. */
    record Released(long seconds, boolean isByOwner) implements Restore {}

    /** Others hold a lock of this node that its ledger lacks. */
    record Missing(long seconds, ByteString lock) implements Restore {}
}
