package io.omerta.node.peer;

import io.omerta.node.host.HostClock;
import io.omerta.node.host.HostListener;
import io.omerta.node.host.LiveHost;
import io.omerta.node.link.Link;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.InMemoryJournal;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.HostLimits;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.peer.ChainRecovery;
import io.omerta.protocol.peer.PeerCommand;
import io.omerta.protocol.peer.Recall;
import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Asks the neighbours of a peer that acts whether they know blocks or locks of it that it does not have. For use by several threads. */
final class Inquiry implements AutoCloseable {
    enum Finding {
        /** They know nothing else. */
        WHOLE,
        /** Another node has signed under this identity. */
        OVERTAKEN,
        /** It has to be asked again. */
        NONE
    }

    private static final int NEIGHBOURS_MAX = 1 << 12;
    private static final int INPUTS_MAX = 4_096;
    private static final long INPUT_BYTES_MAX = 8 << 20;

    private final CompletableFuture<Finding> finding = new CompletableFuture<>();
    private final Function<List<byte[]>, CompletableFuture<Boolean>> areOfAnother;
    private final PeerNumbers numbers;
    private final ChainRecovery recollection;
    private final LiveHost host;
    private volatile boolean isAnswered;

    /**
     * @param areOfAnother tells whether one of the statements that neighbours hold was signed by another node of this identity
     * @param failed is told of a fault of the program
     */
    Inquiry(
            NodeIdentity identity,
            Chain chain,
            long formerMillis,
            Function<List<byte[]>, CompletableFuture<Boolean>> areOfAnother,
            ChainRecovery.Patience patience,
            HostClock clock,
            Link link,
            HostListener failed) {
        this.areOfAnother = areOfAnother;
        this.numbers = new PeerNumbers(identity.peerId(), NEIGHBOURS_MAX);
        this.recollection = new ChainRecovery(new ChainRecovery.Setup(
                identity,
                chain,
                false,
                numbers,
                asker -> new Recall.Answer(null, List.of()),
                patience,
                false,
                formerMillis,
                statement -> false));
        this.host = LiveHost.start(
                new LiveHost.Setup(
                        "inquiry",
                        PeerNumbers.SELF,
                        HostLimits.DEFAULT,
                        INPUTS_MAX,
                        INPUT_BYTES_MAX,
                        clock.steady(),
                        new InMemoryJournal(),
                        new LinkCarrier(numbers, () -> link, frame -> {}),
                        failed),
                this::take);
    }

    private void take(long nowNanos, Input input, Effects effects) {
        if (recollection.state().isFinal()) {
            return;
        }
        recollection.on(nowNanos, input, effects);
        if (recollection.isCopy() || recollection.contradiction() != null) {
            finding.complete(Finding.OVERTAKEN);
        } else if (recollection.state().isFinal()) {
            conclude();
        }
    }

    private void conclude() {
        if (!isAnswered) { // as by neighbours that are connected with another node of this identity
            giveUp();
            return;
        }
        // A lock gets about at once, its block some seconds later.
        var unused = areOfAnother
                .apply(recollection.statements())
                .thenApply(isSo -> isSo ? Finding.OVERTAKEN : Finding.WHOLE)
                .exceptionally(busy -> Finding.NONE)
                .thenAccept(finding::complete);
    }

    /** Takes what {@link Recall#tellsOf} this peer. */
    void receive(PeerId from, byte[] answer) {
        isAnswered = true;
        host.receive(numbers.number(from), answer);
    }

    /** Takes word of a neighbour that has come or gone. */
    void tell(PeerCommand change) {
        Input.Command input = change.toInput();
        host.command(input.name(), input.argument());
    }

    /** What the neighbours have said so far is out of date. */
    void giveUp() {
        finding.complete(Finding.NONE);
    }

    CompletableFuture<Finding> finding() {
        return finding;
    }

    @Override
    public void close() {
        host.halt();
    }
}
