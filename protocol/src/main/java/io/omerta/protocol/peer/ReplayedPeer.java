package io.omerta.protocol.peer;

import io.omerta.protocol.host.ForwardedEffects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.NoEffects;
import io.omerta.protocol.money.MoneyObserver;
import io.omerta.protocol.money.PeerLedger;
import java.util.ArrayList;
import java.util.List;

/**
 * A peer that has replayed its journal and does not act. A node answers questions from it while a {@link ChainRecovery} runs, and then
 * hands its ledger to the acting peer, which saves a second replay.
 */
public final class ReplayedPeer {
    /** @param entries how many of the journal's ledger entries it has replayed or written; 0 if it has not started */
    record Handover(PeerLedger ledger, int entries) {}

    private final Peer peer;
    private final long startedNanos;
    private final int replayedEntries;
    private final List<byte[]> unwritten = new ArrayList<>();

    /** @param observer stays with the ledger */
    public ReplayedPeer(Peer.Setup setup, MoneyObserver observer, long nowNanos, List<byte[]> journal) {
        Handover empty = setup.money()
                .map(money -> new Handover(money.open(setup.identity(), observer), 0))
                .orElse(null);
        this.peer = new Peer(setup, PeerObserver.none(), empty);
        this.startedNanos = nowNanos;
        this.replayedEntries =
                empty == null ? 0 : JournalThinning.ledgerOf(journal).size();
        peer.on(nowNanos, new Input.Start(journal), new ForwardedEffects(new NoEffects()) {
            @Override
            public void append(byte[] entry) {
                if (PeerJournal.Part.MONEY.wrote(entry)) {
                    unwritten.add(entry);
                }
            }
        });
    }

    /** To be read only, and only until {@link #successor} is called. */
    public Peer peer() {
        return peer;
    }

    /** False without a ledger, or if the clock was set back since the replay: a ledger's time never goes back. */
    public boolean canHandOverAt(long nowNanos) {
        return replayedEntries > 0 && nowNanos >= startedNanos;
    }

    /** What the ledger wrote when it started, such as the end of its last online interval. */
    public List<byte[]> unwritten() {
        return List.copyOf(unwritten);
    }

    /** A peer with this one's ledger. It must start from the same journal, followed by {@link #unwritten} and then by any new entries. */
    public Peer successor(Peer.Setup setup, PeerObserver observer) {
        return new Peer(setup, observer, new Handover(peer.money().orElseThrow(), replayedEntries + unwritten.size()));
    }
}
