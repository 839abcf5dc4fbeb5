package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The newest member list. It says at once who is listed, since a node fetches what the list names from listed neighbours. It reaches
 * the ledger only when the node holds all that it names.
 */
final class NewestList {
    private final PeerId self;
    private LedgerList list;
    private Predicate<PeerId> listed = peer -> false;
    private boolean isPending;
    private long numberInForce;

    NewestList(PeerId self, Members inForce) {
        this.self = self;
        this.list = new LedgerList(inForce, List.of());
    }

    LedgerList list() {
        return list;
    }

    PeerId steward() {
        return list.members().steward();
    }

    long numberInForce() {
        return numberInForce;
    }

    /** Whether the list has not reached the ledger. */
    boolean isPending() {
        return isPending;
    }

    boolean isListed(PeerId peer) {
        return listed.test(peer);
    }

    void set(LedgerList newest, Predicate<PeerId> isListed) {
        list = newest;
        listed = isListed;
        isPending = true;
    }

    List<Hash> missingHeads(Archive archive) {
        return list.names().stream().filter(head -> !archive.holds(head)).toList();
    }

    /** The steward and witnesses in force, with this list's number and grant, and as many of its pinned heads as the node holds. */
    LedgerList withoutMissingHeads(Members inForce, Archive archive) {
        List<Hash> pinned = Stream.concat(inForce.pinned().stream(), list.members().pinned().stream())
                .filter(archive::holds)
                .distinct()
                .toList();
        long grantMicros = Math.max(inForce.grantMicros(), list.members().grantMicros());
        return new LedgerList(
                new Members(inForce.steward(), inForce.witnesses(), grantMicros, pinned), List.of(), list.number());
    }

    /** Makes the history follow this list if it may. Returns whether that has changed anything. */
    boolean handTo(History history, Archive archive) {
        if (!isPending) {
            return false;
        }
        if (!list.names().stream().allMatch(archive::holds)) {
            return handStewardTo(history, archive);
        }
        isPending = false;
        numberInForce = list.number();
        if (list.members().equals(history.members())) {
            return false;
        }
        history.follow(list.members());
        return true;
    }

    /**
     * A newcomer gets each steward's heads at the end of its term. Unless that steward's seals count before, all that they seal stays in
     * its heap. So a ledger that has no grant yet follows one steward after the other ahead of the list, which gives it no money and
     * this node no office.
     */
    private boolean handStewardTo(History history, Archive archive) {
        Members inForce = history.members();
        if (inForce.grantMicros() > 0) {
            return false;
        }
        List<Hash> held =
                list.members().pinned().stream().takeWhile(archive::holds).toList();
        PeerId next =
                held.size() < list.pinnedSigners().size() ? list.pinnedSigners().get(held.size()) : steward();
        if (next.equals(inForce.steward()) || next.equals(self)) {
            return false;
        }
        history.follow(new Members(next, List.of(next), 0, held));
        return true;
    }
}
