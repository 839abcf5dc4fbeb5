package io.omerta.protocol.v3.node;

import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.ledger.Rule;
import io.omerta.protocol.v3.store.Codec;
import io.omerta.protocol.v3.store.Store;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a restored node waits for. It acts in no office until one peer has sent all that it has, or it would act in each old term that it
 * replays. A sole witness could undo a firm payment all alone, so it decides nothing until every listed member has done so,
 * and at least one. That does not hold in a term that it has signed since.
 */
final class Restore {
    private static final long AWAITED = Long.MAX_VALUE;
    private static final long HEARD = 0;
    private static final String ALONE = "knows_nobody";
    private static final String NOT_ALONE = "has_heard";
    private static final String MEMBER_HEARD = "has_heard_member";
    private static final String NEW_TERM = "has_signed ";

    private final PeerId self;
    private final History history;

    /** Listed members without a row are awaited too. */
    private final Map<PeerId, Long> peers;

    private final Map<String, Boolean> flags;

    Restore(PeerId self, Store store, History history) {
        this.self = self;
        this.history = history;
        this.peers = store.summary("restore.unheard", Codec.PEER, Codec.LONG);
        this.flags = store.summary("restore.flags", Codec.TEXT, Codec.FLAG);
    }

    void begin() {
        end();
        flags.put(ALONE, true);
    }

    void end() {
        if (!peers.isEmpty() || !flags.isEmpty()) {
            peers.clear();
            flags.clear();
        }
    }

    boolean isOn() {
        return (!peers.isEmpty() || !flags.isEmpty()) && history.terms().has(Rule.RESTORED_STEWARD_WAITS);
    }

    /** Whether the node has only its backup to go by. */
    boolean isAlone() {
        return isOn() && !flags.containsKey(NOT_ALONE);
    }

    /** Whether the node may not testify, seal or sign off. */
    boolean waits() {
        return isAlone() || (isOn() && mayHaveDecidedAlone());
    }

    /** The members that a sole witness waits for. */
    List<PeerId> unheard() {
        return isOn() && mayHaveDecidedAlone() ? awaited() : List.of();
    }

    /** Whether a quorum can have testified for something that the node has forgotten, since none of that quorum has answered. */
    boolean mayLackDecisions() {
        List<PeerId> witnesses = history.members().witnesses();
        long unheard = witnesses.stream()
                .filter(witness -> witness.equals(self) || peers.getOrDefault(witness, AWAITED) == AWAITED)
                .count();
        return waits()
                || (isOn() && witnesses.size() > 1 && unheard >= history.terms().quorum(witnesses.size()));
    }

    private boolean mayHaveDecidedAlone() {
        return history.members().witnesses().equals(List.of(self))
                && !flags.containsKey(
                        NEW_TERM + history.offices().present().id().toHex());
    }

    /** The node has signed a term that cannot have existed before the restore, so it has forgotten nothing of that one. */
    void signedNew(Hash term) {
        flags.put(NEW_TERM + term.toHex(), true);
    }

    private List<PeerId> awaited() {
        return Stream.concat(history.roll().listed().stream(), peers.keySet().stream())
                .filter(peer -> !peer.equals(self) && peers.getOrDefault(peer, AWAITED) == AWAITED)
                .distinct()
                .toList();
    }

    /** A peer has sent all that it has. Every node goes on counting, since a later peer may show that it is the sole witness. */
    void answered(PeerId peer) {
        if (!isOn()) {
            return;
        }
        flags.remove(ALONE);
        flags.put(NOT_ALONE, true);
        if (awaited().contains(peer)) {
            peers.put(peer, HEARD);
            flags.put(MEMBER_HEARD, true);
        }
        if (flags.containsKey(MEMBER_HEARD) && awaited().isEmpty()) {
            end();
        }
    }

    /** The node is about to admit or remove a member, which changes nothing in the wait: a removed one may have passed a firm payment on. */
    void keep(PeerId member) {
        if (isOn()) {
            peers.putIfAbsent(member, history.roll().isListed(member) ? AWAITED : HEARD);
        }
    }
}
