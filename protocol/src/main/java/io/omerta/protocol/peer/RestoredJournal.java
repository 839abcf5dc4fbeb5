package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionsLeftBehind;
import io.omerta.protocol.transaction.ShippedTransactions;
import java.util.List;

/** The journal of a peer whose disk was put back to an earlier state. It takes up none of its sessions. */
public final class RestoredJournal {
    private RestoredJournal() {}

    /**
     * The journal with which a copy begins to act. Its chain goes on at a height that follows from the time, which no earlier life has
     * reached.
     *
     * @throws IllegalArgumentException if the journal was written by a later version of the program
     */
    public static List<byte[]> afterGap(Peer.Setup setup, long nowNanos, List<byte[]> journal) {
        long nowMillis = Math.floorDiv(nowNanos, 1_000_000);
        Peer restored = new Peer(setup, PeerObserver.none());
        restored.on(nowNanos, new Input.Start(journal), new NoEffects());
        Chain chain = restored.chain();
        ChainGap gap = new ChainGap(
                Math.max(chain.height(), nowMillis), chain.checkpoint().hash());
        NodeIdentity self = setup.identity();
        Block block = chain.append(gap.toBody(), nowMillis, self.signer(), self.hasher())
                .head();
        return withoutSessions(setup, journal, List.of(block));
    }

    /**
     * A journal that leads to the same chain, and to no session.
     *
     * @throws IllegalArgumentException if the journal was written by a later version of the program
     */
    public static List<byte[]> of(Peer.Setup setup, List<byte[]> journal) {
        return withoutSessions(setup, journal, List.of());
    }

    private static List<byte[]> withoutSessions(Peer.Setup setup, List<byte[]> journal, List<Block> added) {
        PeerJournal parts = PeerJournal.split(journal);
        List<byte[]> sessions = SessionsLeftBehind.journal(
                Peer.replaying(setup, setup.transactions()),
                EarlierSessions.of(setup, parts).beforeThoseOf(parts),
                added,
                RestoredJournal::claimsIncome);
        return new PeerJournal(List.of(), sessions, parts.members()).joined();
    }

    /** A provider must still take its consumer's last receipt. */
    static boolean claimsIncome(SessionKey key) {
        return key.transaction().equals(ShippedTransactions.CLOSING_V3.id())
                && key.role().equals("Provider");
    }
}
