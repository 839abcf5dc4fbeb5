package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.exchange.Archive;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Members;
import io.omerta.protocol.v3.statement.LedgerList;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.function.Predicate;

/**
 * The newest member list. It says at once who is listed, since a node fetches what the list names from listed neighbours. It reaches
 * the ledger only when the node holds all that it names.
 */
final class NewestList {
    private LedgerList list;
    private Predicate<PeerId> listed = peer -> false;
    private boolean isPending;
    private long numberInForce;

    NewestList(Members inForce) {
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

    boolean isListed(PeerId peer) {
        return listed.test(peer);
    }

    void set(LedgerList newest, Predicate<PeerId> isListed) {
        list = newest;
        listed = isListed;
        isPending = true;
    }

    /** Makes the history follow this list if it may. Returns whether that has changed anything. */
    boolean handTo(History history, Archive archive) {
        if (!isPending || !list.names().stream().allMatch(archive::holds)) {
            return false;
        }
        isPending = false;
        numberInForce = list.number();
        if (list.members().equals(history.members())) {
            return false;
        }
        history.follow(list.members());
        return true;
    }
}
