package io.omerta.protocol.peer;

import io.omerta.protocol.chain.Block;
import io.omerta.protocol.chain.Chain;
import io.omerta.protocol.chain.Checkpoint;
import io.omerta.protocol.chain.PeerViews;
import io.omerta.protocol.chain.Sighting;
import io.omerta.protocol.chain.VerifiedSegment;
import io.omerta.protocol.gossip.ConflictProof;
import io.omerta.protocol.gossip.ItemRules;
import io.omerta.protocol.gossip.LockItem;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Follows the chains of others: of neighbours, of those whom a session has shown, and of who may have locked the same funds twice.
 * Messages that name a chain which is not known yet wait for it here.
 */
final class ChainFollowing {
    /** What following needs of the peer that it is part of. */
    interface Surroundings extends ChainExchange.Surroundings {
        long nowMillis();

        void publish(ConflictProof proof);
    }

    /** Suspicions that are looked into at once; the oldest gives way. */
    private static final int SUSPICIONS_MAX = 64;

    /** Two locks that may exceed a balance. */
    record Suspicion(LockItem one, LockItem other) {}

    private final AddressBook addresses;
    private final ItemRules rules;
    private final PeerViews views;
    private final KnownChains chains;
    private final ChainExchange exchange;
    private final HeldMessages held = new HeldMessages();
    private final TreeSet<PeerId> neighbours = new TreeSet<>();
    private final List<Suspicion> suspicions = new ArrayList<>();

    ChainFollowing(
            AddressBook addresses, ItemRules rules, PeerViews views, KnownChains chains, ChainExchange exchange) {
        this.addresses = addresses;
        this.rules = rules;
        this.views = views;
        this.chains = chains;
        this.exchange = exchange;
    }

    TreeSet<PeerId> neighbours() {
        return neighbours;
    }

    /** Fetches what is missing of a neighbour's chain: others may have told of its head, or a page may have been lost. */
    void follow(PeerId neighbour, Surroundings peer) {
        views.view(neighbour)
                .ifPresent(view -> exchange.fetch(
                        neighbour, view.checkpoint().height(), List.of(neighbour), peer.nowMillis(), peer));
    }

    /** Somebody's chain has got to a height. */
    void grown(PeerId owner, long height, Surroundings peer) {
        if (neighbours.contains(owner)) {
            exchange.fetch(owner, height, List.of(owner), peer.nowMillis(), peer);
        } else if (chains.end(owner) != null) {
            // What a session showed of the chain has to lead to the head that everybody is told of.
            exchange.fetch(owner, height, sources(owner), peer.nowMillis(), peer);
        }
    }

    /** Whom to ask for a chain: its owner, and if he says nothing, the neighbours. */
    private List<PeerId> sources(PeerId owner) {
        List<PeerId> sources = new ArrayList<>(List.of(owner));
        neighbours.stream().filter(neighbour -> !neighbour.equals(owner)).forEach(sources::add);
        return sources;
    }

    /** Takes note of a chain that came with a session's message. */
    Sighting observe(VerifiedSegment segment, long nowMillis) {
        if (chains.end(segment.owner()) == null && segment.blocks().get(0).height() == 0) {
            chains.add(segment);
        }
        return views.observe(segment, nowMillis);
    }

    // ---- Messages that wait

    /** Whether all is known that a message of a session names; else it waits until it is, or is refused for want of room. */
    boolean isReady(Input.MessageReceived message, Surroundings peer) {
        List<Checkpoint> named = HeldMessages.chains(message.parcel());
        List<Checkpoint> missing = named.isEmpty()
                ? named
                : named.stream().filter(chain -> !isKnown(chain)).toList();
        if (missing.isEmpty()) {
            return true;
        }
        if (held.add(message, missing, peer.nowMillis())) {
            Optional<PeerId> from = addresses.peer(message.from());
            for (Checkpoint chain : missing) {
                TreeSet<PeerId> others = new TreeSet<>(neighbours);
                List<PeerId> sources = new ArrayList<>(List.of(chain.owner()));
                from.ifPresent(others::add);
                others.remove(chain.owner());
                sources.addAll(others);
                exchange.fetch(chain.owner(), chain.height(), sources, peer.nowMillis(), peer);
            }
        } else {
            peer.refused(PeerRefusal.CHAIN_MISSING, "no room");
        }
        return false;
    }

    /** The messages that wait for nothing any more. */
    List<Input.MessageReceived> released() {
        return held.release(this::isKnown);
    }

    private boolean isKnown(Checkpoint block) {
        Chain chain = chains.end(block.owner());
        return chain != null && chain.contains(block);
    }

    /** Gives up whom and what it has waited for too long. */
    void giveUpTheSilent(Surroundings peer) {
        exchange.passOverTheSilent(peer.nowMillis(), peer);
        for (int dropped = held.dropOld(peer.nowMillis()); dropped > 0; dropped--) {
            peer.refused(PeerRefusal.CHAIN_MISSING, "not in time");
        }
        suspicions.forEach(suspicion -> investigate(suspicion, peer));
    }

    // ---- Suspicions

    Suspicion suspect(LockItem one, LockItem other) {
        if (suspicions.size() == SUSPICIONS_MAX) {
            suspicions.remove(0);
        }
        Suspicion suspicion = new Suspicion(one, other);
        suspicions.add(suspicion);
        return suspicion;
    }

    /** Asks for the chain that tells. */
    void investigate(Suspicion suspicion, Surroundings peer) {
        PeerId consumer = suspicion.one().consumer();
        Chain known = chains.end(consumer);
        exchange.fetch(consumer, known == null ? 0 : known.height() + 1, sources(consumer), peer.nowMillis(), peer);
    }

    /** More of a chain is known: proves suspicions against its owner, or finds that there is nothing in them. */
    void settle(PeerId owner, Surroundings peer) {
        suspicions.removeIf(suspicion -> suspicion.one().consumer().equals(owner) && isSettled(suspicion, peer));
    }

    private boolean isSettled(Suspicion suspicion, Surroundings peer) {
        long one = chains.height(suspicion.one().consumer(), suspicion.one().head());
        long other =
                chains.height(suspicion.other().consumer(), suspicion.other().head());
        Chain chain = chains.chain(suspicion.one().consumer());
        if (one < 0 || other < 0 || one == other || chain == null) {
            return false;
        }
        List<Block> between =
                chain.page(Math.min(one, other) + 1, Math.max(one, other)).blocks();
        rules.doubleLock(suspicion.one(), suspicion.other(), between).ifPresent(peer::publish);
        return true;
    }
}
