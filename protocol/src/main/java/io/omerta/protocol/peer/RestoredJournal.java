package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ChainGap;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.LazyEntries;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.money.Anchors;
import io.omerta.protocol.money.PeerLedger;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.session.SessionsLeftBehind;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The journal of a peer whose disk was put back to an earlier state. */
public final class RestoredJournal {
    private RestoredJournal() {}

    /**
     * The journal with which a copy begins to act.
     *
     * @param journal as it was found
     * @param done in a final state other than {@link ChainRecovery.State#FORKED}
     */
    public static List<byte[]> of(Peer.Setup setup, long nowNanos, List<byte[]> journal, ChainRecovery done) {
        long nowMillis = Math.floorDiv(nowNanos, 1_000_000);
        NodeIdentity self = setup.identity();
        SignedHeader highest = done.highest();
        boolean hasGap = done.state() == ChainRecovery.State.WITH_GAP;
        List<Block> blocks = new ArrayList<>(done.added());
        List<byte[]> notes = new ArrayList<>();
        if (hasGap) {
            Chain chain = Objects.requireNonNull(done.chain());
            ChainGap gap = ChainGap.after(chain, highest == null ? null : highest.checkpoint(self.hasher()));
            blocks.add(chain.append(gap.toBody(), nowMillis, self.signer(), self.hasher())
                    .head());
        }
        if (setup.money().isPresent()) {
            notes.add(PeerJournal.versionEntry());
            long formerMillis =
                    Math.max(nowMillis, highest == null ? 0 : highest.header().timeMillis());
            notes.addAll(Recovery.restoreEntries(nowMillis, formerMillis, hasGap, done.met()));
        }
        notes.addAll(Peer.journalOfSigned(done.statements(), nowMillis));
        return LazyEntries.concat(of(setup, nowNanos, journal, blocks), notes);
    }

    /**
     * The journal with which a copy begins to act under protocol v3, where it asks nobody for its blocks. Its chain goes on at a height
     * that follows from the time, which no earlier life has reached.
     */
    public static List<byte[]> afterGap(Peer.Setup setup, long nowNanos, List<byte[]> journal) {
        long nowMillis = Math.floorDiv(nowNanos, 1_000_000);
        Peer restored = started(setup, nowNanos, journal);
        Chain chain = restored.chain();
        ChainGap gap = new ChainGap(
                Math.max(chain.height(), nowMillis), chain.checkpoint().hash());
        NodeIdentity self = setup.identity();
        Block block = chain.append(gap.toBody(), nowMillis, self.signer(), self.hasher())
                .head();
        return withoutSessions(restored, PeerJournal.split(journal), List.of(block));
    }

    /**
     * A backup's journal in which an inviter is an anchor, as for a newcomer. Balances older than the grace period come only from
     * trusted peers, and those of the backup may be gone.
     */
    public static List<byte[]> trusting(Peer.Setup setup, long nowNanos, List<byte[]> journal, PeerId inviter) {
        Peer restored = started(setup, nowNanos, journal);
        restored.money()
                .filter(money -> !money.belief().isExcluded(inviter)
                        && !inviter.equals(setup.identity().peerId()))
                .ifPresent(money -> money.trust(
                        inviter,
                        Math.max(
                                Anchors.INTRODUCED_MICROS,
                                money.belief().believedMicros(inviter, money.nowSeconds()))));
        return withoutSessions(restored, PeerJournal.split(journal), List.of());
    }

    /**
     * A journal from which a peer with the whole chain is restored, which takes up none of its earlier sessions.
     *
     * @param journal as it was found
     * @param added the blocks that others had, see {@link ChainRecovery#added}
     * @throws IllegalArgumentException if the journal was written by another version of the program
     */
    public static List<byte[]> of(Peer.Setup setup, long nowNanos, List<byte[]> journal, List<Block> added) {
        return withoutSessions(started(setup, nowNanos, journal), PeerJournal.split(journal), added);
    }

    private static Peer started(Peer.Setup setup, long nowNanos, List<byte[]> journal) {
        Peer peer = new Peer(setup, PeerObserver.none());
        peer.on(nowNanos, new Input.Start(journal), new NoEffects());
        return peer;
    }

    private static List<byte[]> withoutSessions(Peer restored, PeerJournal parts, List<Block> added) {
        return new PeerJournal(
                        SessionsLeftBehind.journal(
                                restored.sessionSetup(), parts.sessions(), added, RestoredJournal::claimsIncome),
                        restored.gossip().checkpoint(),
                        SeenHead.withoutTheMiddle(parts.heads()),
                        KeptBeacons.latest(parts.beacons()),
                        restored.money().map(PeerLedger::lazyCheckpoint).orElse(parts.money()),
                        parts.raisedVersions(),
                        parts.members())
                .joined();
    }

    /** A provider must still take its consumer's last receipt. Its ledger keeps it from signing a second closing. */
    private static boolean claimsIncome(SessionKey key) {
        return ShippedTransactions.isClosing(key.transaction()) && key.role().equals("Provider");
    }
}
