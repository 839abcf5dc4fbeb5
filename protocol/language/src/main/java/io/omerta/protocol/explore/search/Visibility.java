package io.omerta.protocol.explore.search;

import io.omerta.protocol.explore.setup.PropertyScope;
import io.omerta.protocol.explore.state.ActorState;
import io.omerta.protocol.explore.state.Reaction;
import io.omerta.protocol.explore.state.VisitedStates;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.PropertySpec;
import io.omerta.protocol.machine.TransactionSpec;
import io.omerta.protocol.wire.Fingerprint;
import io.omerta.protocol.wire.StructuralHash;
import io.omerta.protocol.wire.Text;

/**
 * What of a member is visible to invariants that speak of several members at once. Of invariants that speak of each member
 * by itself nothing need be visible: no order of what different members do changes the states that each goes through.
 */
public final class Visibility {
    private final PropertyScope scope;
    private final VisitedStates views = new VisitedStates();
    private final StructuralHash hash = new StructuralHash();

    /** @param ticks whether deadlines pass, after which eventualities are invariants */
    public Visibility(TransactionSpec transaction, boolean ticks) {
        this.scope = new PropertyScope(transaction.model().actors());
        for (PropertySpec property : transaction.properties()) {
            if ((ticks || property.model().deadline() == null)
                    && PropertyScope.subject(property.model().condition()) == null) {
                scope.add(property.model().condition());
            }
        }
    }

    /** Equal for states of a member that no invariant of several members tells apart. */
    int of(ActorState actor) {
        if (actor.visible == 0) {
            Fingerprint view = actor.member.byzantine() ? new Fingerprint(0, 0) : see(actor);
            actor.visible = 1 + views.add(view.high(), view.low());
        }
        return actor.visible;
    }

    boolean isVisible(Reaction reaction) {
        return of(reaction.before()) != of(reaction.next());
    }

    private Fingerprint see(ActorState actor) {
        PropertyScope.Reads reads = scope.of(actor.member.role());
        if (reads.isOfEverything()) {
            return actor.configuration.fingerprint();
        }
        hash.clear();
        if (reads.tells(actor.state().name())) {
            hash.add(new Text(actor.state().name()));
        }
        for (int field : reads.fields()) {
            int slot = field - ActorModel.FIRST_VARIABLE;
            if (slot >= 0 && slot < actor.configuration.actor().variables().size()) {
                hash.add(actor.configuration.variable(slot));
            }
        }
        return new Fingerprint(hash.high(), hash.low());
    }
}
