package io.omerta.cli.soak;

import io.omerta.node.devnet.Devnet;
import io.omerta.protocol.v3.ledger.Account;
import io.omerta.protocol.v3.ledger.History;
import io.omerta.protocol.wire.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether the nodes of a soak have come to rest: all have one ledger, with every grant, and all of it is firm. */
final class Agreement {
    private record View(Map<PeerId, Account> accounts, List<PeerId> witnesses, boolean isFirm) {
        static View of(History history) {
            return new View(
                    Map.copyOf(history.ledger().accounts()),
                    List.copyOf(history.members().witnesses()),
                    history.firm().hasAccountsOf(history.ledger()));
        }
    }

    private final SoakNodes nodes;

    Agreement(SoakNodes nodes) {
        this.nodes = nodes;
    }

    /** The first thing that is still missing. No node may be away. */
    Optional<String> missing() {
        View steward = view(0);
        if (steward.accounts().size() < nodes.ids().size()
                || steward.accounts().values().stream().anyMatch(each -> each.grantMicros() != nodes.grantMicros())) {
            return Optional.of("not all members have their grants");
        } else if (steward.witnesses().size() < 2) {
            return Optional.of("the steward is the only witness");
        }
        for (int node = 0; node < nodes.ids().size(); node++) {
            View own = view(node);
            if (!own.isFirm()) {
                return Optional.of("not all is firm at " + Devnet.name(node));
            } else if (!own.equals(steward)) {
                return Optional.of("the ledger of " + Devnet.name(node) + " is not the steward's");
            }
        }
        return Optional.empty();
    }

    /** The first node that is no neighbour of some witness yet. */
    Optional<String> missingLink() {
        for (int witness : witnesses()) {
            List<Integer> neighbours = nodes.neighbours(witness);
            for (int node = 0; node < nodes.ids().size(); node++) {
                if (node != witness && !neighbours.contains(node)) {
                    return Optional.of(Devnet.name(node) + " is not connected to the witness " + Devnet.name(witness));
                }
            }
        }
        return Optional.empty();
    }

    /** The steward first. */
    List<Integer> witnesses() {
        return view(0).witnesses().stream().map(nodes.ids()::indexOf).sorted().toList();
    }

    private View view(int node) {
        nodes.requireNoFailure(node);
        return nodes.here(node)
                .orElseThrow()
                .look(peer -> View.of(peer.ledger().node().history()));
    }
}
