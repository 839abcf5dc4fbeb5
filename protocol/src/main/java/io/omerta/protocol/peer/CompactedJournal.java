package io.omerta.protocol.peer;

import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.session.JournalCompaction;
import java.util.List;

/** A journal from which the same peer is restored, without the inputs of sessions that have ended and the items that are gone. */
final class CompactedJournal {
    private CompactedJournal() {}

    static List<byte[]> of(Peer.Setup setup, long nowNanos, List<byte[]> journal) {
        PeerJournal parts = PeerJournal.split(journal);
        Peer restored = new Peer(setup, PeerObserver.none());
        restored.on(nowNanos, new Input.Start(journal), new NoEffects());
        return new PeerJournal(
                        JournalCompaction.compacted(restored.sessionSetup(), parts.sessions()),
                        restored.gossip().checkpoint(),
                        SeenHead.withoutTheMiddle(parts.heads()),
                        KeptBeacons.latest(parts.beacons()),
                        restored.money().map(PeerLedger::lazyCheckpoint).orElse(parts.money()),
                        parts.raisedVersions(),
                        parts.members())
                .joined();
    }
}
