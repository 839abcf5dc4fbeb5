package io.omerta.node.service;

import io.omerta.node.store.JournalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the owner should act on although the node can take part in sessions. */
final class NodeWarnings {
    private static final int NEIGHBOURS_NAMED_MAX = 3;

    private NodeWarnings() {}

    static List<String> of(RunningNode node) {
        List<String> warnings = new ArrayList<>(new NodeRestore(node).warnings());
        warnings.addAll(node.invariants().warnings());
        changedTerms(node)
                .or(() -> V2Warnings.missedSwitch(node))
                .ifPresentOrElse(warnings::add, () -> warnings.addAll(differences(node)));
        if (node.wrongClock().isEmpty() && node.access().out().isEmpty()) { // else it is among the troubles
            node.look(peer -> V2Warnings.offline(peer, node)).ifPresent(warnings::add);
        }
        node.look(peer -> peer.money().map(V2Wallet::of))
                .flatMap(V2Wallet::disputeWarning)
                .ifPresent(warnings::add);
        warnings.addAll(node.access().warnings());
        new NodeRekey(node).warning().ifPresent(warnings::add);
        new NodeMembers(node).warning().ifPresent(warnings::add);
        warnings.addAll(node.nameExchange().warnings());
        node.look(peer -> V2Warnings.missingWitnesses(peer, node)).ifPresent(warnings::add);
        V2Status.of(node).flatMap(V2Status::warning).ifPresent(warnings::add);
        node.look(LedgerCapacity::of).warning().ifPresent(warnings::add);
        warnings.addAll(node.journalCare().warnings());
        node.unconfined().ifPresent(warnings::add);
        warnings.addAll(node.providerWarnings());
        warnings.addAll(node.ledger().warnings(node));
        return warnings;
    }

    private static List<String> differences(RunningNode node) {
        List<String> all = node.neighbourTerms().differences().stream()
                .map(TermsDifference::text)
                .toList();
        return all.size() <= NEIGHBOURS_NAMED_MAX
                ? all
                : List.of(all.get(0), all.size() + " neighbours have other terms; \"omerta node peers\" marks them");
    }

    private static Optional<String> changedTerms(RunningNode node) {
        try {
            return TermsFile.holds(node.folder().terms(), node.peer().terms())
                    ? Optional.empty()
                    : Optional.of("the terms have changed since the node started; restart it to apply them");
        } catch (JournalException e) {
            return Optional.of(
                    node.folder().terms() + " cannot be read; copy it from another member before the next start");
        }
    }
}
