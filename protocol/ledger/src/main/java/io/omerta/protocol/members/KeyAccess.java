package io.omerta.protocol.members;

import io.omerta.protocol.session.NodeIdentity;
import io.omerta.protocol.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides from a node's list and keys who may connect under which key, and who is given the keys. Live nodes and simulated clubs both ask
 * it. Immutable.
 *
 * <p>The present key admits anybody, since it comes with an invite. A former key connects only two listed identities.
 */
public final class KeyAccess {
    private final PeerId self;
    private final Membership list;
    private final List<String> keyIds;
    private final SharedKey own;
    private final String ownId;

    /** By id; {@link #own} and then the newest first. */
    private final Map<String, SharedKey> held = new LinkedHashMap<>();

    /**
     * @param configured the node's key, and then the former one during a change by hand
     * @param received from anywhere; those that the list does not name are ignored
     */
    public KeyAccess(
            NodeIdentity identity, Membership list, List<SharedKey> configured, Collection<SharedKey> received) {
        this.self = identity.peerId();
        this.list = list;
        this.keyIds = list.keyIds();
        Map<String, SharedKey> all = new TreeMap<>();
        Stream.of(configured, received, derived(identity, list))
                .flatMap(Collection::stream)
                .forEach(key -> all.put(key.id(), key));
        List<SharedKey> named = new ArrayList<>(
                keyIds.stream().flatMap(id -> Stream.ofNullable(all.get(id))).toList());
        Collections.reverse(named);
        // A key that the node's statements do not know came with an invite that is newer than they are.
        SharedKey first = configured.getFirst();
        boolean isKnown = named.contains(first)
                || (!named.isEmpty() && list.keys().retired().contains(first.id()));
        this.own = isKnown ? named.getFirst() : first;
        this.ownId = own.id();
        Stream.of(List.of(own), named, configured).flatMap(List::stream).forEach(key -> held.put(key.id(), key));
    }

    /** They match the network's ids only if this node has signed those changes. */
    private static List<SharedKey> derived(NodeIdentity identity, Membership members) {
        MemberList list = members.list();
        Stream<SharedKey> ofList = list == null || !list.stewards().contains(identity.peerId())
                ? Stream.empty()
                : list.history().keyChanges().stream()
                        .map(change -> SharedKey.derive(identity, change.origin(), change.number(), change.content()));
        return Stream.concat(
                        ofList,
                        members.keys().seeds().stream()
                                .map(seed -> SharedKey.derive(identity.signer(), identity.hasher(), seed)))
                .toList();
    }

    public Membership list() {
        return list;
    }

    /** The newest key that the node has. */
    public SharedKey key() {
        return own;
    }

    /** The keys to accept handshakes under, {@link #key} first. */
    public List<SharedKey> usable() {
        return hasChanged() && !list.isListed(self) && !lacksPresentKey() ? List.of(own) : List.copyOf(held.values());
    }

    /** The list's keys that the node has. */
    public List<SharedKey> named() {
        return keyIds.stream().flatMap(id -> Stream.ofNullable(held.get(id))).toList();
    }

    /** Whether the steward has ever changed the key. */
    public boolean hasChanged() {
        return !keyIds.isEmpty() && !keyIds.equals(List.of(ownId));
    }

    /** Whether a later key has replaced this one. After concurrent changes that holds for all, until the steward has made the next. */
    public boolean isRevoked(String keyId) {
        return keyIds.contains(keyId)
                ? !list.keys().isSettled() || !keyIds.getLast().equals(keyId)
                : list.keys().retired().contains(keyId);
    }

    public boolean lacksPresentKey() {
        return isRevoked(ownId);
    }

    /** Whether the node was left out of a key change. It then admits nobody. */
    public boolean isOut() {
        return lacksPresentKey() && !list.isListed(self);
    }

    /** Whether a peer that has proved to hold a key may be a neighbour. Otherwise it gets only the statements of office. */
    public boolean admits(PeerId peer, String keyId) {
        return !hasChanged()
                || (keyId.equals(ownId) && !lacksPresentKey())
                || (list.isListed(peer) && list.isListed(self));
    }

    /** Whether a peer is left out by a key change since an earlier state. Rentals with it are closed before it is disconnected. */
    public boolean cutsOff(PeerId peer, KeyAccess before) {
        return !peer.equals(self) && !before.keyIds.containsAll(keyIds) && !admits(peer, before.ownId);
    }

    /** Whether to ask neighbours for keys. A newcomer needs the former ones to let in members that have been away. */
    public boolean wantsKeys() {
        return list.isListed(self) && !held.keySet().containsAll(keyIds);
    }

    /** The keys that a neighbour may have. */
    public List<SharedKey> keysFor(PeerId peer) {
        return list.isListed(peer) ? named() : List.of();
    }
}
