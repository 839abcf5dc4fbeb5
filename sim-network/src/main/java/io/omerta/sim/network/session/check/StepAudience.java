package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.machine.MachineEffect;
import io.omerta.protocol.machine.MachineInput;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.machine.Step;
import io.omerta.sim.network.session.check.Interest.Occasion;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Who wants to see which steps of one role, as tables of bits: one for each watcher. Most steps are of interest to nobody. */
public final class StepAudience {

    private final StepWatcher[] watchers;
    private final List<Interest> interests;
    private final long always;
    private final long onFirstStep;
    private final long onTrigger;
    private final long onFault;

    /** By state. */
    private final long[] onArrival;

    private final long[] onDeparture;

    /** Places of the variables that anybody looks at, and who does. */
    private final int[] variables;

    private final long bitsOfVariables;
    private final long[] onVariable;

    /**
     * @param watchers at most 64, in the order in which they see a step
     * @param seeAll whether each sees every step, whatever it says of its interest
     */
    public StepAudience(List<? extends StepWatcher> watchers, String transaction, ActorModel role, boolean seeAll) {
        if (watchers.size() > Long.SIZE) {
            throw new IllegalArgumentException("at most 64 can watch steps, not " + watchers.size());
        }
        this.watchers = watchers.toArray(StepWatcher[]::new);
        this.interests = watchers.stream()
                .map(watcher -> seeAll ? Interest.ALL : watcher.interest(transaction, role))
                .toList();
        this.always = on(Occasion.EVERY_STEP);
        this.onFirstStep =
                on(Occasion.FIRST_STEP) | who(interest -> !interest.variables().isEmpty());
        this.onTrigger = on(Occasion.TRIGGER);
        this.onFault = IntStream.range(0, watchers.size())
                .filter(watcher -> watchers.get(watcher)
                        .interest(transaction, role)
                        .occasions()
                        .contains(Occasion.FAULT))
                .mapToLong(watcher -> 1L << watcher)
                .sum();
        this.onArrival = role.states().stream()
                .mapToLong(state -> who(interest -> interest.arrival().test(state)))
                .toArray();
        this.onDeparture = role.states().stream()
                .mapToLong(state -> who(interest -> interest.departure().test(state)))
                .toArray();
        long[] byPlace = role.variables().stream()
                .mapToLong(variable -> who(interest -> interest.variables().contains(variable.name())))
                .toArray();
        this.variables = IntStream.range(0, byPlace.length)
                .filter(place -> byPlace[place] != 0)
                .toArray();
        this.bitsOfVariables = IntStream.of(variables).mapToLong(Step::bitOf).reduce(0, (a, b) -> a | b);
        this.onVariable =
                IntStream.of(variables).mapToLong(place -> byPlace[place]).toArray();
    }

    private long on(Occasion occasion) {
        return who(interest -> interest.occasions().contains(occasion));
    }

    private long who(Predicate<Interest> test) {
        long bits = 0;
        for (int watcher = 0; watcher < interests.size(); watcher++) {
            bits |= test.test(interests.get(watcher)) ? 1L << watcher : 0;
        }
        return bits;
    }

    /**
     * A bit for each watcher that wants to see a step.
     *
     * @param before null if the machine had not begun
     * @param assigned as {@link Step#assigned}, since then
     */
    long of(@Nullable MachineView before, long assigned, Step step) {
        long bits = always | ofChange(before, assigned, step.after());
        if (step.input() instanceof MachineInput.Triggered) {
            bits |= onTrigger;
        }
        return step.mayAppendOrFault() ? bits | ofFault(step) : bits;
    }

    /** A bit for each watcher that wants to see faults, if a step had one. */
    long ofFault(Step step) {
        for (int i = 0; i < step.effectCount(); i++) {
            if (step.effect(i) instanceof MachineEffect.Faulted) {
                return onFault;
            }
        }
        return 0;
    }

    @SuppressWarnings("ReferenceEquality") // what a step leaves alone stays the same object
    private long ofChange(@Nullable MachineView before, long assigned, MachineView after) {
        if (before == null) {
            return onFirstStep | onArrival[after.stateNumber()];
        }
        long bits = 0;
        if (before.stateNumber() != after.stateNumber()) {
            bits = onDeparture[before.stateNumber()] | onArrival[after.stateNumber()];
        }
        if ((assigned & bitsOfVariables) != 0) {
            for (int i = 0; i < variables.length; i++) {
                if (before.variable(variables[i]) != after.variable(variables[i])) {
                    bits |= onVariable[i];
                }
            }
        }
        return bits;
    }

    /** Shows a step to the watchers whose bits are set. */
    void show(long bits, SessionStep step) {
        for (long left = bits; left != 0; left &= left - 1) {
            watchers[Long.numberOfTrailingZeros(left)].stepped(step);
        }
    }
}
