package io.omerta.sim.network.session.check;

import io.omerta.protocol.explore.setup.PropertyScope;
import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.PropertySpec;
import io.omerta.protocol.wire.Value;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What invariants look at in the machines of one role: a step that changes none of it leaves them as true as they were. */
final class Sight {
    private final ActorModel actor;
    private final PropertyScope.Reads reads;
    final int[] variables;

    /** By state: whether it is told from the others. */
    private final boolean[] isTold;

    private Sight(ActorModel actor, PropertyScope.Reads reads) {
        this.actor = actor;
        this.reads = reads;
        this.isTold = new boolean[actor.states().size()];
        for (int state = 0; state < isTold.length; state++) {
            isTold[state] = reads.tells(actor.states().get(state).name());
        }
        this.variables = IntStream.range(0, actor.variables().size())
                .filter(variable ->
                        reads.isOfEverything() || reads.fields().contains(ActorModel.FIRST_VARIABLE + variable))
                .toArray();
    }

    /** For each role, in declared order. */
    static List<Sight> of(List<PropertySpec> invariants, List<ActorModel> actors) {
        PropertyScope scope = new PropertyScope(actors);
        invariants.forEach(invariant -> scope.add(invariant.model().condition()));
        return actors.stream()
                .map(actor -> new Sight(actor, scope.of(actor.name())))
                .toList();
    }

    /** At least the steps that touch it. */
    Interest interest() {
        if (reads.isOfEverything()) {
            return Interest.ALL;
        }
        Predicate<StateModel> told = state -> reads.tells(state.name());
        return Interest.arrivals(told)
                .andLeaving(told)
                .andSetting(IntStream.of(variables)
                        .mapToObj(place -> actor.variables().get(place).name())
                        .toList())
                .andOn(Interest.Occasion.FIRST_STEP);
    }

    boolean isTouchedBy(SessionStep step) {
        MachineView before = step.before();
        MachineView after = step.machine();
        if (before == null || reads.isOfEverything()) {
            return true;
        }
        for (int variable : variables) {
            if (!Value.areEqual(before.variable(variable), after.variable(variable))) {
                return true;
            }
        }
        return step.isArrival() && (isTold[before.stateNumber()] || isTold[after.stateNumber()]);
    }
}
