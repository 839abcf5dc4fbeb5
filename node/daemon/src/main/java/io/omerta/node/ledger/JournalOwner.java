package io.omerta.node.ledger;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.node.ops.NodeRefusedException;
import io.omerta.protocol.session.JournalRecipient;
import io.omerta.protocol.wire.PeerId;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Keeps a node from taking another's journal, of any release, for its own past. One without messages cannot be told apart. */
public final class JournalOwner {
    private JournalOwner() {}

    /** @throws NodeRefusedException if the entries have messages, and none is for this node */
    public static void require(PeerId self, Path file, List<byte[]> entries) {
        Optional<PeerId> other = Optional.empty();
        for (byte[] entry : entries) {
            // The first byte names the part of the peer that wrote it.
            Optional<PeerId> recipient = entry.length == 0
                    ? Optional.empty()
                    : JournalRecipient.of(Arrays.copyOfRange(entry, 1, entry.length));
            if (recipient.equals(Optional.of(self))) {
                return;
            }
            other = other.isPresent() ? other : recipient;
        }
        if (other.isPresent()) {
            throw new NodeRefusedException(file + ": this is the journal of the node "
                    + ShortPeerId.of(other.get()).hex() + ", but the folder's identity is "
                    + ShortPeerId.of(self).hex()
                    + ". Put the folder's own journal or identity back, or restore a backup into a new folder");
        }
    }
}
