package io.omerta.sim.agents.node;

import io.omerta.protocol.peer.v3.PeerLedger;
import io.omerta.sim.agents.decision.LegalAction;
import io.omerta.sim.agents.llm.PeerText;
import io.omerta.sim.network.session.owner.OwnedLedger;
import io.omerta.sim.network.session.owner.OwnedNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** The {@link DeclaredAction}s of one agent. */
final class DeclaredActions {
    private static final int SIGNED_REMEMBERED = 64;
    private static final int REFUSAL_MAX = 300;

    private final OwnedNode node;
    private final LedgerKnowledge knowledge;
    private final Authority authority;
    private final List<DeclaredAction> offered;
    private final Deque<String> signed = new ArrayDeque<>(0);

    /**
     * @param authority what nothing keeps the agent from
     * @param granted the actions that the scenario names
     */
    DeclaredActions(OwnedNode node, LedgerKnowledge knowledge, Authority authority, List<String> granted) {
        this.node = node;
        this.knowledge = knowledge;
        this.authority = authority;
        this.offered = DeclaredAction.ALL.stream()
                .filter(action -> granted.contains(action.word()))
                .toList();
    }

    boolean isEmpty() {
        return offered.isEmpty();
    }

    boolean cheat() {
        return offered.stream().anyMatch(DeclaredAction::cheats);
    }

    List<LegalAction> legal(PeerLedger ledger, long spentMicros) {
        if (isEmpty()) {
            return List.of();
        }
        Vocabulary names = vocabulary(ledger, spentMicros);
        return offered.stream()
                .map(action -> new LegalAction(action.word(), action.description(), action.parameters(names)))
                .filter(action -> action.parameters().stream()
                        .noneMatch(one -> one.domain().isEmpty()))
                .toList();
    }

    /** A decision, which must be one of {@link #legal} now, as an order that can be given later. */
    Consumer<OwnedLedger> order(DeclaredAction action, Given given, PeerLedger now, Consumer<String> refused) {
        Vocabulary names = vocabulary(now, 0);
        return ledger -> {
            try {
                action.carryOut(given, names, ledger, this::remember);
            } catch (IllegalArgumentException unknown) {
                refused.accept(PeerText.plain(String.valueOf(unknown.getMessage()), REFUSAL_MAX));
            }
        };
    }

    private void remember(String name) {
        signed.remove(name);
        if (signed.size() == SIGNED_REMEMBERED) {
            signed.remove();
        }
        signed.add(name);
    }

    private Vocabulary vocabulary(PeerLedger ledger, long spentMicros) {
        return new Vocabulary(
                node.nameOf(node.peer()),
                node.ledger().peers().stream().map(node::nameOf).toList(),
                knowledge.entries(ledger.node().history()),
                List.copyOf(signed),
                authority.leftMicros(spentMicros));
    }
}
