package io.omerta.sim.agents.node;

import io.omerta.sim.agents.decision.LegalAction.Parameter;
import io.omerta.sim.network.session.owner.OwnedLedger;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An action whose arguments follow from the declaration of an owner's order or an attacker's move. It is offered whatever office the node
 * holds, and only if {@code may.actions} names it.
 */
sealed interface DeclaredAction permits OrderAction, MoveAction {
    List<DeclaredAction> ALL = Stream.<DeclaredAction>concat(Stream.of(OrderAction.values()), MoveAction.all())
            .toList();

    String word();

    String description();

    List<Parameter> parameters(Vocabulary names);

    /** Whether a node whose agent may take it is faulty from the start. */
    boolean cheats();

    /** What it commits of the node's money. */
    long micros(Given given);

    /**
     * @param signed is told the name of an entry, once the node has signed it
     * @throws IllegalArgumentException with the reason, if an argument names nothing
     */
    void carryOut(Given given, Vocabulary names, OwnedLedger ledger, Consumer<String> signed);

    /** Null for an action of another kind. */
    static @Nullable DeclaredAction of(String word) {
        return ALL.stream()
                .filter(action -> action.word().equals(word))
                .findFirst()
                .orElse(null);
    }
}
