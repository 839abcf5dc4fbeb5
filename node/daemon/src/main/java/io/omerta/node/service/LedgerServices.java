package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Request;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.host.GuardedClock;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.peer.SessionBook;
import io.omerta.node.store.FileJournal;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.peer.Peer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** All that a running node does differently under the ledgers of protocol v2 and v3. */
interface LedgerServices {
    /**
     * What a peer is started with.
     *
     * @param clocks completes when the mesh is open
     * @param begun is called when the peer acts
     * @param refused is told if it must never act
     * @param opened takes what must be closed after the peer
     */
    record Launch(
            LivePeer.Self self,
            LivePeer.Ports ports,
            SessionBook book,
            Beginning beginning,
            GuardedClock clock,
            CompletableFuture<NeighbourClocks> clocks,
            Runnable begun,
            Consumer<NodeRefusedException> refused,
            Consumer<AutoCloseable> opened) {}

    /** The one place that decides which ledger a folder runs. Neither its journal nor its store is open yet. */
    static LedgerServices of(RunningNode.Start start) throws IOException {
        V2Switch.finish(start, step -> {});
        return start.folder().networkTerms().v3() == null ? new V2Services(start) : new V3Services(start);
    }

    /** The configuration with this ledger's defaults. */
    NodeConfig withDefaults(NodeConfig config);

    /**
     * Opens what the ledger keeps besides the journal, before anything reads that.
     *
     * @param opened takes what must be closed after the peer
     */
    default void open(FileJournal journal, LivePeer.Self self, Consumer<AutoCloseable> opened) throws IOException {}

    LivePeer start(Launch launch) throws IOException;

    /** Whether the peer must ask its neighbours what it has signed, after a start or an absence, before it signs more. */
    boolean asksFirst();

    /** Whether the ledger goes on when the clock is set back. Otherwise the node waits for the latest time that it has written. */
    boolean bearsEarlierTime();

    /** Gives the peer its first commands, before it has a link. */
    void prepare(RunningNode node);

    /** @param opened takes the background work, which ends before the peer */
    void serve(RunningNode node, UdpMesh mesh, Consumer<AutoCloseable> opened) throws IOException;

    /** Whether a compaction may replace the journal's ledger entries by a checkpoint. Asked between two inputs. */
    boolean mayCheckpoint(RunningNode node, Peer peer);

    /** Called between two inputs. */
    default void dropCaches() {}

    Admissions admissions(RunningNode node);

    /** Answers one of the {@link io.omerta.node.api.LedgerRequests}. */
    JsonNode answer(RunningNode node, Request request);

    /** Adds fields to the answer of {@code status}. */
    void describe(RunningNode node, ObjectNode status);

    /** For {@code status}. */
    List<String> warnings(RunningNode node);
}
