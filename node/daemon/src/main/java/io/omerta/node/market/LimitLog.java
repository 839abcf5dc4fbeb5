package io.omerta.node.market;

import io.omerta.node.folder.PeerNames;
import io.omerta.node.ops.EventLog;
import io.omerta.protocol.peer.v3.V3Observer;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells a provider's owner once for each lock that its VM waits at a trust limit. */
public final class LimitLog implements V3Observer {
    private static final int LOCKS_MAX = 1_024;

    private final PeerNames names;
    private final EventLog log;
    private final Set<Hash> told = new HashSet<>();

    public LimitLog(PeerNames names, EventLog log) {
        this.names = names;
        this.log = log;
    }

    @Override
    public void limitReached(Hash lock, List<PeerId> missingWitnesses) {
        if (told.size() >= LOCKS_MAX) {
            told.clear();
        }
        if (told.add(lock)) {
            log.warn(
                    "a VM waits until its lock is firm, since its consumer's trust limit is used up; \"omerta node trust\" raises it",
                    "missing witnesses",
                    missingWitnesses.isEmpty()
                            ? "none"
                            : missingWitnesses.stream().map(names::text).collect(Collectors.joining(", ")));
        }
    }
}
