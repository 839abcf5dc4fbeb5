package io.omerta.node.service;

import io.omerta.node.file.FileTrouble;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.node.supply.ChainPages;
import io.omerta.node.supply.ReserveWatch;
import io.omerta.node.supply.Steward;
import io.omerta.node.supply.SupplyAudit;
import io.omerta.node.udp.UdpMesh;
import io.omerta.protocol.wire.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The node's background work for its network's money: it compares terms with neighbours, pays portions, audits reserves and answers audits. */
final class Community implements Steward.Members, ReserveWatch.Holders, AutoCloseable {
    private final UdpMesh mesh;
    private final EventLog log;
    private final NeighbourTerms terms;
    private final ChainPages pages;
    private final Steward steward;
    private final Recurring steps;
    private volatile boolean closed;
    private final ReserveWatch reserves;
    private final Recurring audits;
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();

    /** A node drops a request for a page while another of the same auditor waits. So the owner's audit and the node's own take turns. */
    private final Map<PeerId, Lock> asking = new ConcurrentHashMap<>();

    private interface Step {
        void run() throws IOException;
    }

    Community(LivePeer peer, UdpMesh mesh, NeighbourTerms terms, NodeFolder folder, EventLog log) throws IOException {
        this.mesh = mesh;
        this.log = log;
        this.terms = terms;
        this.reserves = new ReserveWatch(peer, this, folder.root().resolve("audits"));
        this.steward = new Steward(peer, this, reserves, folder.supply());
        this.pages = new ChainPages(peer);
        mesh.onRequest(ChainPages.TOPIC, pages);

        this.steps = new Recurring(
                "supply",
                Duration.ofSeconds(1),
                Steward.PERIOD,
                () -> attempt("check terms and portions", () -> {
                    terms.poll(steward.hasReserve());
                    steward.step();
                }));
        this.audits = new Recurring(
                "audit", Duration.ofSeconds(2), Steward.PERIOD, () -> attempt("audit the reserve", reserves::step));
    }

    /** An exception would end the schedule, and portions would stop unnoticed. */
    private void attempt(String what, Step step) {
        try {
            step.run();
            lastFailures.remove(what);
        } catch (IOException | RuntimeException e) {
            String failure = e instanceof IOException io ? FileTrouble.describe(io) : String.valueOf(e.getMessage());
            if (!closed && !failure.equals(lastFailures.put(what, failure))) {
                log.warn("cannot " + what + " now; trying again", "why", failure);
            }
        }
    }

    Steward steward() {
        return steward;
    }

    ReserveWatch reserves() {
        return reserves;
    }

    @Override
    public boolean isConnected(PeerId member) {
        return terms.hasAnswered(member);
    }

    @Override
    public SupplyAudit.Pages chainOf(PeerId member) {
        SupplyAudit.Pages theirs = ChainPages.of(mesh, member);
        Lock turn = asking.computeIfAbsent(member, any -> new ReentrantLock(true));
        return height -> {
            turn.lock();
            try {
                return theirs.from(height);
            } finally {
                turn.unlock();
            }
        };
    }

    @Override
    public boolean canBePaid(PeerId member) {
        return terms.hasAnswered(member) && terms.conflict(member).isEmpty();
    }

    @Override
    public boolean isSteward(PeerId member) {
        return terms.isSteward(member);
    }

    @Override
    public void call(PeerId member) {
        Company.call(mesh, member);
    }

    @Override
    public void close() {
        closed = true;
        steps.close();
        audits.close();
        pages.close();
    }
}
