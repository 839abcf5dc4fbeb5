package io.omerta.node.admin;

import io.omerta.node.account.V3Clock;
import io.omerta.node.account.V3Restore;
import io.omerta.node.folder.TermsFile;
import io.omerta.node.ledger.LedgerCapacity;
import io.omerta.node.membership.NodeMembers;
import io.omerta.node.membership.NodeRekey;
import io.omerta.node.store.JournalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the owner should act on although the node can take part in sessions. */
final class NodeWarnings {
    private static final int NEIGHBOURS_NAMED_MAX = 3;

    private NodeWarnings() {}

    static List<String> of(AdministeredNode node) {
        List<String> warnings = new ArrayList<>(
                node.baseWatch().map(watch -> List.of(watch.warning())).orElseGet(new V3Restore(node)::warnings));
        warnings.addAll(node.invariants().warnings());
        changedTerms(node).ifPresentOrElse(warnings::add, () -> warnings.addAll(differences(node)));
        warnings.addAll(node.access().warnings());
        new NodeRekey(node).warning().ifPresent(warnings::add);
        new NodeMembers(node).warning().ifPresent(warnings::add);
        warnings.addAll(node.nameExchange().warnings());
        node.look(LedgerCapacity::of).warning().ifPresent(warnings::add);
        warnings.addAll(node.journalCare().warnings());
        node.unconfined().ifPresent(warnings::add);
        warnings.addAll(node.providerWarnings());
        if (node.wrongClock().isEmpty() && node.baseWatch().isEmpty()) { // else it is among the troubles
            V3Clock.doubt(node).ifPresent(warnings::add);
        }
        return warnings;
    }

    private static List<String> differences(AdministeredNode node) {
        List<String> all = node.neighbourTerms().differences();
        return all.size() <= NEIGHBOURS_NAMED_MAX
                ? all
                : List.of(
                        all.get(0),
                        all.size() + " neighbours have other terms, or must upgrade; \"omerta node peers\" marks them");
    }

    private static Optional<String> changedTerms(AdministeredNode node) {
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
