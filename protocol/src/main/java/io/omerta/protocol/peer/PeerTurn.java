package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.ForkEvidence;
import io.omerta.protocol.chain.Parsed;
import io.omerta.protocol.chain.PeerHead;
import io.omerta.protocol.chain.Sighting;
import io.omerta.protocol.chain.SignedHeader;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.GossipEffects;
import io.omerta.protocol.gossip.GossipInput;
import io.omerta.protocol.gossip.GossipItem;
import io.omerta.protocol.gossip.GossipRefusal;
import io.omerta.protocol.gossip.ItemType;
import io.omerta.protocol.gossip.LockItem;
import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Parcel;
import io.omerta.protocol.session.SessionCommand;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayDeque;
import java.util.OptionalInt;
import java.util.Set;

/** One input of a peer while it is taken. What the parts ask for meanwhile waits until the one that asks is done. */
final class PeerTurn implements GossipEffects, ChainFollowing.Surroundings {
    private static final long NANOS_PER_MILLI = 1_000_000;

    final long nowNanos;
    private final PeerParts peer;
    private final Effects host;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);

    private boolean hasRunSessions;

    PeerTurn(PeerParts peer, long nowNanos, Effects host) {
        this.peer = peer;
        this.nowNanos = nowNanos;
        this.host = host;
    }

    void settle() {
        if (!hasRunSessions && waiting.isEmpty()) {
            return;
        }
        while (!waiting.isEmpty() || peer.results.hasFound() || !peer.unpublishedProofs.isEmpty()) {
            peer.results.takeFound().forEach(item -> publish(item));
            peer.unpublishedProofs.forEach(this::publish);
            peer.unpublishedProofs.clear();
            for (Runnable next = waiting.poll(); next != null; next = waiting.poll()) {
                next.run();
            }
        }
    }

    void command(SessionCommand command) {
        peer.sessions.on(nowNanos, command.toInput(), ofSessions());
    }

    Set<Hash> rememberedSessions() {
        return peer.sessions.rememberedSessions();
    }

    Effects ofSessions() {
        if (!hasRunSessions) {
            hasRunSessions = true;
            peer.versions.forEach(version -> version.beforeSessions(this));
        }
        return new SessionEffects(host);
    }

    /** Most inputs reach no session, and so cannot extend the chain or produce a result. */
    boolean hasRunSessions() {
        return hasRunSessions;
    }

    @Override
    public long nowMillis() {
        return Math.floorDiv(nowNanos, NANOS_PER_MILLI);
    }

    void startTimer(long timer, long delayMillis) {
        host.startTimer(timer, delayMillis * NANOS_PER_MILLI);
    }

    void cancelTimer(long timer) {
        host.cancelTimer(timer);
    }

    void append(PeerJournal.Part part, byte[] entry) {
        host.append(part.entry(new Parcel.Bytes(entry)));
    }

    boolean keepsEntries() {
        return host.keepsEntries();
    }

    @Override
    public void send(PeerId to, Frame.Kind kind, byte[] payload) {
        send(to, kind, new Parcel.Bytes(payload));
    }

    void send(PeerId to, Frame.Kind kind, Parcel payload) {
        OptionalInt address = peer.setup.addresses().address(to);
        if (address.isPresent()) {
            host.send(address.getAsInt(), kind.frame(payload));
        }
    }

    void sendFrame(PeerId to, byte[] frame) {
        peer.setup.addresses().address(to).ifPresent(address -> host.send(address, frame));
    }

    @Override
    public void send(PeerId to, byte[] payload) {
        send(to, Frame.Kind.GOSSIP, payload);
    }

    @Override
    public void append(byte[] entry) {
        append(PeerJournal.Part.GOSSIP, entry);
    }

    @Override
    public void accepted(GossipItem item) {
        waiting.add(() -> learn(item));
    }

    @Override
    public void suspected(LockItem one, LockItem other) {
        ChainFollowing.Suspicion suspicion = peer.following.suspect(one, other);
        waiting.add(() -> peer.following.investigate(suspicion, this));
        extended(one.consumer(), nowMillis());
    }

    @Override
    public void expired(GossipItem item) {}

    @Override
    public void refused(PeerId from, GossipRefusal reason) {
        peer.observer.refused(from, reason);
    }

    @Override
    public boolean allowsGaps() {
        return Recovery.allowsGap(peer.setup, nowMillis());
    }

    @Override
    public Chain ownChain() {
        return peer.sessions.chain();
    }

    @Override
    public void extended(PeerId owner, long nowMillis) {
        Chain chain = peer.chains.end(owner);
        if (chain != null) {
            peer.versions.forEach(version -> version.onChain(chain));
        }
        waiting.add(
                () -> peer.following.released().forEach(message -> peer.sessions.on(nowNanos, message, ofSessions())));
        waiting.add(() -> peer.following.settle(owner, this));
    }

    @Override
    public void forked(ForkEvidence evidence) {
        waiting.add(() -> publish(new ConflictProof.Fork(evidence)));
    }

    @Override
    public void publish(ConflictProof proof) {
        publish(proof.toItem());
    }

    @Override
    public void refused(PeerRefusal reason, String detail) {
        peer.observer.refused(reason, detail);
    }

    // ---- What comes by gossip, and by sessions

    private void publish(GossipItem item) {
        if (!peer.gossip.knows(item) && peer.rules.isTrue(item)) {
            peer.gossip.on(nowMillis(), new GossipInput.Publish(item), this);
        }
    }

    private void learn(GossipItem item) {
        peer.results.learn(item);
        peer.versions.forEach(version -> version.onGossip(item));
        peer.observer.learnt(item);
        if (item.type() == ItemType.PEER_HEAD) {
            if (SignedHeader.CODEC.parse(item.content().toByteArray()) instanceof Parsed.Read<SignedHeader> read) {
                meet(read.record());
            }
        } else if (item.type() == ItemType.CONFLICT_PROOF
                && ConflictProof.CODEC.parse(item.content().toByteArray()) instanceof Parsed.Read<ConflictProof> read) {
            peer.observer.proved(read.record());
            // Protocol v2 orders payments by locks, so a fork costs no money. A second node shows by its heads and
            // locks.
            if (peer.gossip.isAccused(peer.setup.identity().peerId()) && !allowsGaps()) {
                peer.observer.refused(PeerRefusal.ANOTHER_SELF, "two histories");
            }
        }
    }

    private void meet(SignedHeader head) {
        PeerId owner = head.header().owner();
        long nowMillis = nowMillis();
        if (owner.equals(peer.setup.identity().peerId())) {
            peer.recovery.meetOwn(head, this);
            return;
        }
        if (peer.views.observe(head, nowMillis) instanceof Sighting.Forked forked) {
            forked(forked.evidence());
        }
        PeerHead seen = new PeerHead(head.checkpoint(peer.setup.identity().hasher()), nowMillis);
        PeerHead recorded = peer.sessions.recordedHead(owner).orElse(null);
        if (PeerHead.isDue(recorded, seen.head(), nowMillis, peer.setup.limits().headMillis())
                && peer.heads.take(nowMillis)) {
            append(PeerJournal.Part.HEADS, SeenHead.CODEC.encode(new SeenHead(nowMillis, head)));
            command(new SessionCommand.Record(seen.toBody()));
        }
        peer.following.grown(owner, head.header().height(), this);
    }
}
