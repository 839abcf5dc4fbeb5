package io.omerta.node.peer;

import io.omerta.node.database.JointJournal;
import io.omerta.node.host.Carrier;
import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.host.LiveHost;
import io.omerta.node.recording.RecordedPorts;
import io.omerta.node.recording.Recorder;
import io.omerta.node.store.ScratchFiles;
import io.omerta.protocol.chain.InMemoryJournal;
import io.omerta.protocol.chain.Journal;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Machine;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.Recall;
import io.omerta.protocol.peer.ReplayedPeer;
import io.omerta.protocol.peer.RestoredJournal;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Builds the listening and the acting {@link Life} of a peer from its journal. {@link LivePeer} switches between them. */
final class Lives {
    /** Messages that may wait, of so many bytes together. */
    private static final int INPUTS_MAX = 4_096;

    private static final long INPUT_BYTES_MAX = 32 << 20;

    private final LivePeer.Self self;
    private final LivePeer.Ports ports;
    private final SessionBook book;
    private final PeerNumbers numbers;
    private final Carrier carrier;

    Lives(LivePeer.Self self, LivePeer.Ports ports, SessionBook book, PeerNumbers numbers, Carrier carrier) {
        this.self = self;
        this.ports = ports;
        this.book = book;
        this.numbers = numbers;
        this.carrier = carrier;
    }

    /** Whether the listening peer's ledger can go on. A recording is replayed from the journal alone, so it has to begin that way. */
    boolean handsOver(ChainRecovery recollection, ReplayedPeer replayed) {
        return !recollection.isCopy()
                && ports.recorder() == null
                && replayed.canHandOverAt(ports.clock().wallNanos());
    }

    /** Acts with the ledger of the listening peer, which nobody may read any more. */
    Life takingOver(ChainRecovery recollection, ReplayedPeer replayed, ScratchFiles files) {
        append(replayed.unwritten());
        record(recollection);
        return acting(setup -> replayed.successor(setup, book), files);
    }

    Life actingAfter(ChainRecovery recollection) {
        record(recollection);
        return acting();
    }

    private void record(ChainRecovery recollection) {
        if (recollection.isCopy()) {
            try (ScratchFiles files = new ScratchFiles()) {
                List<byte[]> journal = ports.journal().readAll();
                ports.journal()
                        .replace(RestoredJournal.of(
                                unrecorded(files), ports.clock().wallNanos(), journal, recollection));
            }
        } else {
            append(Peer.journalOfSigned(recollection.statements(), nowMillis()));
        }
    }

    Life acting() {
        return acting(setup -> new Peer(setup, book), new ScratchFiles());
    }

    private Life acting(Function<Peer.Setup, Peer> create, ScratchFiles files) {
        if (self.terms().metered() != null && self.terms().v3() == null) {
            append(Peer.journalOfMoney(ports.journal().readAll(), self.believedMicros(), nowMillis()));
        }
        Recorder recorder = ports.recorder();
        RecordedPorts recorded = recorder == null ? RecordedPorts.unrecorded() : recorder.ports();
        Peer peer = create.apply(
                self.using(files).setup(recorded, numbers, ports.compute(), ports.store(), book.ofLedger()));
        Machine machine = recorder == null ? peer : recorder.recorded(peer, peer::fingerprint);
        if (ports.journal() instanceof JointJournal joint) {
            machine = joint.committing(machine);
        }
        return new Life(peer, host(ports.clock(), ports.journal(), ports.listener(), machine), null, files);
    }

    /** @param concluded is called on a thread of its own when the neighbours have answered */
    Life listening(LivePeer.Caution caution, BiConsumer<ChainRecovery, ReplayedPeer> concluded) {
        ScratchFiles files = new ScratchFiles();
        ReplayedPeer replayed = new ReplayedPeer(
                unrecorded(files),
                book.ofMoney(),
                ports.clock().wallNanos(),
                ports.journal().readAll());
        Peer past = replayed.peer();
        ChainRecovery recollection = new ChainRecovery(
                ChainRecovery.Setup.of(
                        unrecorded(files),
                        past,
                        nowMillis(),
                        caution.isCopy(),
                        asker -> {
                            synchronized (past) {
                                return Recall.of(past, asker);
                            }
                        },
                        caution.patience()),
                caution.isClockConfirmed());
        HostListener listener = new HostListener() {
            @Override
            public void emitted(String event, byte[] detail) {
                Thread next = new Thread(() -> concluded.accept(recollection, replayed), "peer begins");
                next.setDaemon(true);
                next.start();
            }

            @Override
            public void failed(Throwable cause) {
                ports.listener().failed(cause);
            }
        };
        // It only measures how long it waits, and the clock may be set meanwhile.
        return new Life(
                past, host(ports.clock().steady(), new InMemoryJournal(), listener, recollection), recollection, files);
    }

    private Peer.Setup unrecorded(ScratchFiles files) {
        return self.using(files).setup(RecordedPorts.unrecorded(), numbers, NoMachines.INSTANCE);
    }

    private LiveHost host(HostClock clock, Journal journal, HostListener listener, Machine machine) {
        return LiveHost.start(
                new LiveHost.Setup(
                        "peer " + self.identity().peerId().toHex().substring(0, 8),
                        PeerNumbers.SELF,
                        HostLimits.DEFAULT,
                        INPUTS_MAX,
                        INPUT_BYTES_MAX,
                        clock,
                        journal,
                        carrier,
                        listener),
                machine);
    }

    /** Brings entries to the disk before the peer takes its journal. */
    private void append(List<byte[]> entries) {
        if (!entries.isEmpty()) {
            entries.forEach(ports.journal()::append);
            ports.journal().sync();
        }
    }

    long nowMillis() {
        return Math.floorDiv(ports.clock().wallNanos(), 1_000_000);
    }
}
