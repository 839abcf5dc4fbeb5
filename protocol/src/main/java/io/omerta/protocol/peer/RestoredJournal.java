package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.money.node.MoneyNode;
import io.omerta.protocol.session.SessionsLeftBehind;
import java.util.List;

/** The journal of a peer whose disk was put back to an earlier state, once it has got back its chain. */
public final class RestoredJournal {
    private RestoredJournal() {}

    /**
     * A journal from which a peer with the whole chain is restored, which takes up none of its earlier sessions.
     *
     * @param journal as it was found
     * @param added the blocks that others had, see {@link ChainRecovery#added}
     * @throws IllegalArgumentException if the journal was written by another version of the program
     */
    public static List<byte[]> of(Peer.Setup setup, long nowNanos, List<byte[]> journal, List<Block> added) {
        PeerJournal parts = PeerJournal.split(journal);
        Peer restored = new Peer(setup, PeerObserver.none());
        restored.on(nowNanos, new Input.Start(journal), new NoEffects());
        return new PeerJournal(
                        SessionsLeftBehind.journal(restored.sessionSetup(), parts.sessions(), added),
                        restored.gossip().checkpoint(),
                        SeenHead.withoutTheMiddle(parts.heads()),
                        KeptBeacons.latest(parts.beacons()),
                        restored.money().map(MoneyNode::lazyCheckpoint).orElse(parts.money()),
                        parts.versions())
                .joined();
    }
}
