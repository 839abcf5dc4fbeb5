package io.omerta.node.rent.offer;

import io.omerta.node.identity.ShortPeerId;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whom a provider serves. Peers are given by key or short id; any other entry matches nobody.
 *
 * @param consumers empty for all members
 * @param freeFor who gets free leases
 * @param owner whether the node may use its own VMs
 * @param isAdmitted whether a peer is on the member list, or the network has none
 */
public record Audience(
        Optional<List<String>> consumers, List<String> freeFor, boolean owner, Predicate<PeerId> isAdmitted) {
    public static final Audience ALL = new Audience(Optional.empty(), List.of(), true);

    /** In a network without a member list. */
    public Audience(Optional<List<String>> consumers, List<String> freeFor, boolean owner) {
        this(consumers, freeFor, owner, peer -> true);
    }

    /** Whether the steward has admitted a peer or the owner has named it. Anybody else may only have come by a forwarded invite. */
    public boolean knows(PeerId peer) {
        return isAdmitted.test(peer) || isFreeFor(peer) || lists(consumers.orElse(List.of()), peer);
    }

    public boolean includes(PeerId peer) {
        return consumers.map(listed -> lists(listed, peer)).orElse(true);
    }

    public boolean isFreeFor(PeerId peer) {
        return lists(freeFor, peer);
    }

    private static boolean lists(List<String> entries, PeerId peer) {
        return entries.contains(peer.toHex())
                || entries.contains(ShortPeerId.of(peer).hex());
    }

    /** The entries that are neither a key nor a short id. */
    public List<String> unknownNames() {
        return Stream.concat(consumers.orElse(List.of()).stream(), freeFor.stream())
                .filter(name -> !name.matches("[0-9a-f]{16}|[0-9a-f]{64}"))
                .distinct()
                .toList();
    }
}
