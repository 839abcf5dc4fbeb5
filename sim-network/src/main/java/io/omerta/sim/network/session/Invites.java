package io.omerta.sim.network.session;

import static java.util.Objects.requireNonNull;

import io.omerta.protocol.members.Choice;
import io.omerta.protocol.members.MemberCommand;
import io.omerta.protocol.members.Membership;
import io.omerta.protocol.peer.Peer;
import io.omerta.protocol.v3.ledger.Fact.Term;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.v3.node.LedgerNode;
import io.omerta.protocol.wire.PeerId;
import io.omerta.sim.network.world.FullNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The invites of members that have asked to be appointed steward. They travel outside the network, and each owner decides on them. */
final class Invites {
    private record Invite(int inviter, Choice choice, Term term) {}

    private final Supplier<FullNodes> host;
    /** The latest of each inviter. */
    private final Map<PeerId, Invite> sent = new LinkedHashMap<>();

    private int keys;

    /** @param host is there when the run begins */
    Invites(Supplier<FullNodes> host) {
        this.host = host;
    }

    void askForAppointment(int node, boolean isForced) {
        FullNodes nodes = host.get();
        String keyId = "key " + ++keys;
        nodes.order(node, new MemberCommand.Appoint(keyId, isForced));
        nodes.at(node, inputs -> {
            Choice choice = nodes.peer(node).orElseThrow().members().choice();
            if (choice != null
                    && choice.term() != null
                    && nodes.ledger(node).history().fact(choice.term()) instanceof Term term
                    && term.key() != null
                    && term.key().id().equals(keyId)) {
                sent.put(term.steward(), new Invite(node, choice, term));
            }
        });
    }

    /** Those whose invite a running node has, and would take without force. */
    List<PeerId> inviters(int node, PeerId peer) {
        LedgerNode own = host.get().ledger(node);
        return sent.values().stream()
                .filter(invite -> isFor(peer, invite)
                        && !own.office().goesBack(invite.choice())
                        && own.history().follows().own().stream()
                                .noneMatch(follow ->
                                        follow.term().equals(invite.term().id())))
                .map(invite -> invite.term().steward())
                .toList();
    }

    /** The steward that it replaces gets none until it is admitted again. */
    private boolean isFor(PeerId peer, Invite invite) {
        History history = host.get().ledger(invite.inviter()).history();
        return history.roll().isListed(peer)
                && (history.offices().hasBegun(invite.term().id())
                        || !invite.term().expelled().contains(peer));
    }

    /** What any member's invite says now, as a node would take it. Only a peer that the member lists gets one. */
    Optional<Choice> present(int inviter, int node, PeerId peer) {
        return host.get()
                .peerOnPresentDisk(inviter)
                .map(Peer::members)
                .filter(list -> list.isListed(peer))
                .map(Membership::choice)
                .map(choice -> choice.at(host.get().nextChoiceMillis(node)));
    }

    void take(int node, PeerId inviter) {
        Choice choice = requireNonNull(sent.get(inviter)).choice();
        host.get().order(node, new MemberCommand.Follow(choice.at(host.get().nextChoiceMillis(node))));
    }
}
