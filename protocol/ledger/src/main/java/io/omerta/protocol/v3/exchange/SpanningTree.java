package io.omerta.protocol.v3.exchange;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.wire.PeerId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in choosing the links along which statements are pushed.
 *
 * <p>Plumtree cuts a link when it brings a duplicate, which tears the tree apart when several witnesses speak at once. Here each node
 * chooses a parent instead. It joins the highest tree that a neighbour is in. If it loses its parent it takes another neighbour above
 * itself, which cannot close a cycle; if it has none, it begins the next generation. Only listed neighbours can be parents, so free
 * identities can neither draw the pushes to themselves nor keep the tree changing.
 */
final class SpanningTree {
    private record Neighbour(Place place, boolean isChild) {}

    private final PeerId self;
    private final Predicate<PeerId> isListed;
    private final Map<PeerId, Neighbour> neighbours = new LinkedHashMap<>();
    private Place place;
    private @Nullable PeerId parent;

    SpanningTree(PeerId self, Predicate<PeerId> isListed) {
        this.self = self;
        this.isListed = isListed;
        this.place = new Place(0, self, 0);
    }

    Place place() {
        return place;
    }

    boolean isParent(PeerId peer) {
        return Objects.equals(peer, parent);
    }

    boolean isRoot() {
        return parent == null;
    }

    boolean isChild(PeerId peer) {
        Neighbour neighbour = neighbours.get(peer);
        return neighbour != null && neighbour.isChild() && !isParent(peer);
    }

    /** Whether statements are pushed to a neighbour. One in another tree may have no other way to get them. */
    boolean includes(PeerId peer) {
        Neighbour neighbour = neighbours.get(peer);
        return neighbour == null
                || neighbour.isChild()
                || isParent(peer)
                || !neighbour.place().isInTreeOf(place);
    }

    /**
     * Returns whether this is news. A generation above the clock's milliseconds is false, and its sender is taken to have no place.
     * Otherwise one member could name the last generation, and no later tree could replace that one when its root is gone.
     */
    boolean hear(PeerId peer, Place itsPlace, boolean isChild, long nowMillis) {
        if (itsPlace.generation() > nowMillis) {
            return neighbours.remove(peer) != null;
        }
        Neighbour known = neighbours.get(peer);
        Neighbour heard = new Neighbour(itsPlace, isChild);
        if (heard.equals(known) || (known != null && isOvertaken(peer, itsPlace, known.place()))) {
            return false;
        }
        neighbours.put(peer, heard);
        return true;
    }

    /**
     * Between two listed nodes, trees only rise while the link is up, so a lower one comes from a message that was overtaken. A child
     * that believed it would begin the next generation, and in a large network every generation has such a message.
     */
    private boolean isOvertaken(PeerId peer, Place heard, Place known) {
        return Place.BY_TREE.compare(heard, known) < 0 && isListed.test(peer) && isListed.test(self);
    }

    void forget(PeerId peer) {
        neighbours.remove(peer);
    }

    /** Chooses the parent again, after a change of the neighbours or the member list. */
    void review() {
        List<PeerId> candidates = neighbours.keySet().stream()
                .filter(isListed)
                .sorted(Comparator.comparing(
                        this::placeOf, Place.BY_TREE.reversed().thenComparingLong(Place::depth)))
                .toList();
        if (candidates.isEmpty()) {
            // A node that comes back must not make everybody join its tree.
            move(null, new Place(0, self, 0));
            return;
        }
        PeerId best = candidates.get(0);
        // Nobody hangs below an unlisted node, so it may follow any parent.
        if (Place.BY_TREE.compare(placeOf(best), place) > 0 || (!isListed.test(self) && !hasParentAmong(candidates))) {
            move(best, placeOf(best).below());
        } else if (parent != null && !hasParentAmong(candidates)) {
            Optional<PeerId> other = candidates.stream().filter(this::isAbove).findFirst();
            move(other.orElse(null), other.isPresent() ? place : place.nextTree(self));
        }
    }

    private boolean hasParentAmong(List<PeerId> candidates) {
        return parent != null && candidates.contains(parent) && isAbove(parent);
    }

    private boolean isAbove(PeerId peer) {
        Place other = placeOf(peer);
        return other.isInTreeOf(place)
                && (other.depth() == place.depth() ? peer.compareTo(self) < 0 : other.depth() < place.depth());
    }

    private Place placeOf(PeerId peer) {
        return requireNonNull(neighbours.get(peer)).place();
    }

    private void move(@Nullable PeerId newParent, Place newPlace) {
        parent = newParent;
        place = newPlace;
    }
}
