package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.CompositionModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A compiled state: for each input the transitions that leave it. */
final class State {
    /** What becomes of a message for which the state has no transition. */
    enum Unmatched {
        WAITS,
        IGNORED,
        NOT_AWAITED
    }

    /**
     * What a state does with a message.
     *
     * @param candidates its transitions without the collects, null if there are none
     * @param unmatched null if it has a transition or a collect for it
     */
    record Reception(@Nullable Choice candidates, Transition[] collects, @Nullable Unmatched unmatched) {
        private static final Transition[] NONE = {};

        /** Shared, since a state awaits few messages. */
        private static final List<Reception> UNMATCHED = Arrays.stream(Unmatched.values())
                .map(unmatched -> new Reception(null, NONE, unmatched))
                .toList();

        private static Reception of(Transition[] transitions, Transition[] collects, Unmatched otherwise) {
            return transitions.length + collects.length == 0
                    ? UNMATCHED.get(otherwise.ordinal())
                    : new Reception(
                            transitions.length == 0 ? null : Choice.of(transitions),
                            collects.length == 0 ? NONE : collects,
                            null);
        }
    }

    /** A call of another transaction's trigger. */
    record Composition(int number, CompositionModel model, Node[] arguments) {}

    private static final Composition[] NO_COMPOSITIONS = {};

    final StateModel model;
    final Value.EnumMember name;

    /** Automatic transitions and collects, in declared order. */
    final Choice autos;

    /** Whether all of {@link #autos} are collects, so that without a quorum none can be taken. */
    final boolean onlyCollects;

    /** By number of the message. */
    final Reception[] receptions;

    /** By number of the trigger. */
    final Choice[] onTrigger;

    /** In the order in which expired ones are tried: by delay, then as declared. */
    final Choice timeouts;

    /** A bit for each of its timers. */
    final long timers;

    final Composition[] compositions;

    State(
            StateModel model,
            Transition[] autos,
            Transition[][] onMessage,
            Transition[][] collects,
            Transition[][] onTrigger,
            Transition[] timeouts,
            Unmatched[] unmatched,
            Composition[] compositions) {
        this.model = model;
        this.name = new Value.EnumMember(model.name());
        this.autos = Choice.of(autos);
        this.onlyCollects = Arrays.stream(autos).allMatch(auto -> auto.collect != null);
        this.receptions = new Reception[onMessage.length];
        Arrays.setAll(receptions, message -> Reception.of(onMessage[message], collects[message], unmatched[message]));
        this.onTrigger = Arrays.stream(onTrigger).map(Choice::of).toArray(Choice[]::new);
        this.timeouts = Choice.of(timeouts);
        this.timers = Arrays.stream(timeouts)
                .mapToLong(timeout -> 1L << timeout.timer)
                .reduce(0, (a, b) -> a | b);
        this.compositions = compositions.length == 0 ? NO_COMPOSITIONS : compositions;
    }
}
