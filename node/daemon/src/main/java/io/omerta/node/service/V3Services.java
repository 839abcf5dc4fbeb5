package io.omerta.node.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.node.api.Request;
import io.omerta.node.config.ConfigKey;
import io.omerta.node.config.NodeConfig;
import io.omerta.node.peer.LiveLedger;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.store.FileJournal;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.peer.v3.V3Observer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a node on the ledger of protocol v3. It acts at once, also after a restore, since a fork convicts nobody. */
final class V3Services implements LedgerServices {
    private static final Duration POLL = Duration.ofSeconds(3);

    /** How long a VM runs before it is asked to make room for a member that waits. */
    private static final long TURN_MILLIS = Duration.ofMinutes(10).toMillis();

    private final RunningNode.Start start;
    private final V3Folder folder;
    private volatile @Nullable LiveLedger ledger;
    private volatile Optional<V3Migration> migration = Optional.empty();

    V3Services(RunningNode.Start start) {
        this.start = start;
        this.folder = new V3Folder(start);
    }

    V3Folder folder() {
        return folder;
    }

    /** Empty in a network that was created with protocol v3. */
    Optional<V3Migration> migration() {
        return migration;
    }

    LiveLedger ledger() {
        return Objects.requireNonNull(ledger);
    }

    @Override
    public NodeConfig withDefaults(NodeConfig config) {
        return config.withDefault(ConfigKey.MACHINES_TURNS, TURN_MILLIS)
                .withDefault(ConfigKey.MACHINES_OWNER_FIRST, true);
    }

    @Override
    public void open(FileJournal journal, LivePeer.Self self, Consumer<AutoCloseable> opened) throws IOException {
        folder.open(journal, self, opened);
    }

    @Override
    public LivePeer start(Launch launch) throws IOException {
        if (launch.ports().recorder() != null) {
            RecordedLedger.keep(start.folder().recording(), folder.store());
        }
        LivePeer peer = LivePeer.start(launch.self(), folder.ports(launch), launch.book());
        ledger = new LiveLedger(peer);
        launch.opened().accept(guardWhenConfirmed(launch.clocks()));
        launch.begun().run();
        return peer;
    }

    /** Until the neighbours agree with the computer's clock, the node follows each correction of it. */
    private static Recurring guardWhenConfirmed(CompletableFuture<NeighbourClocks> clocks) {
        return Recurring.until(
                "clock",
                Duration.ofSeconds(1),
                () -> clocks.isDone() && clocks.join().confirm());
    }

    @Override
    public boolean asksFirst() {
        return false;
    }

    @Override
    public boolean bearsEarlierTime() {
        return true;
    }

    @Override
    public void prepare(RunningNode node) {
        new NodeMembers(node).follow();
        new V3Admissions(node).found();
        migration = Optional.ofNullable(node.peer().terms().base()).map(base -> new V3Migration(node, base));
        migration.ifPresent(V3Migration::publish);
    }

    @Override
    public void serve(RunningNode node, UdpMesh mesh, Consumer<AutoCloseable> opened) {
        node.metrics().register(new V3Metrics(node));
        opened.accept(node.invariants().watch(node.peer(), LedgerWatch.PERIOD));
        ledger().listen(new LimitLog(node.names(), start.log()));
        ledger().listen(new V3Observer() {
            @Override
            public void listIgnored(String why) {
                start.log().warn(why);
            }
        });
        migration.ifPresent(moved -> opened.accept(moved.serve(mesh)));
        opened.accept(new Recurring("terms", Duration.ofSeconds(1), POLL, () -> node.neighbourTerms()
                .poll(false)));
    }

    /** The journal has only sessions and the member list. */
    @Override
    public boolean mayCheckpoint(RunningNode node, Peer peer) {
        return false;
    }

    @Override
    public void dropCaches() {
        folder.store().dropCache();
    }

    @Override
    public Admissions admissions(RunningNode node) {
        return new V3Admissions(node);
    }

    @Override
    public JsonNode answer(RunningNode node, Request request) {
        return V3Commands.answer(node, request);
    }

    @Override
    public void describe(RunningNode node, ObjectNode status) {
        new V3Status(node).describe(status);
    }

    @Override
    public List<String> warnings(RunningNode node) {
        return node.wrongClock().isPresent()
                ? List.of()
                : V3Clock.doubt(node).stream().toList();
    }
}
