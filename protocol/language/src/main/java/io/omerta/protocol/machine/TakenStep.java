package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.wire.Value;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** The last step of a stepper: its effects, and what the machine was before. Used again for the next. */
@SuppressWarnings("NullAway.Init") // a step sets all that is read
public final class TakenStep implements Step {
    private final Frame frame;
    private final Before before = new Before();
    private final List<MachineEffect> effects = new Effects();
    private RunningMachine machine;
    private MachineInput input;
    private @Nullable Outcome outcome;

    private int state;
    private long armed;
    private long expired;
    private long composed;
    private Configuration.Waiting[] waiting;

    TakenStep(Frame frame) {
        this.frame = frame;
    }

    void begin(RunningMachine of, MachineInput given) {
        machine = of;
        input = given;
        outcome = null;
        state = of.state;
        armed = of.armed;
        expired = of.expired;
        composed = of.composed;
        waiting = of.waiting;
    }

    /** Gives the machine what the frame holds of it. */
    @SuppressWarnings("ReferenceEquality") // a step replaces what it changes
    void end() {
        RunningMachine of = machine;
        boolean hasAssigned = frame.assignments() > 0;
        of.expired = frame.expired;
        if (hasAssigned && of.sharesStore) {
            of.store = frame.values;
            of.sharesStore = false;
        }
        if (of.state != state) {
            of.stateModel = of.spec.states[of.state].model;
        }
        if (hasAssigned
                || of.state != state
                || of.armed != armed
                || of.expired != expired
                || of.composed != composed
                || of.waiting != waiting) {
            of.hasChanged();
        }
    }

    /** Makes the machine what it was before. The step is then not to be looked at. */
    public void takeBack() {
        machine.become(machine.spec, before.configuration());
    }

    @Override
    public MachineInput input() {
        return input;
    }

    @Override
    public MachineView before() {
        return before;
    }

    @Override
    public RunningMachine after() {
        return machine;
    }

    @Override
    public List<MachineEffect> effects() {
        return effects;
    }

    @Override
    public int effectCount() {
        return frame.effectCount();
    }

    @Override
    public MachineEffect effect(int place) {
        return frame.effect(Objects.checkIndex(place, effectCount()));
    }

    @Override
    public boolean mayAppendOrFault() {
        return frame.mayAppendOrFault;
    }

    @Override
    public long assigned() {
        return frame.assigned;
    }

    @Override
    public Outcome outcome() {
        if (outcome == null) {
            outcome = new Outcome(machine.configuration(), frame.effects());
        }
        return outcome;
    }

    private final class Before implements MachineView {
        @Override
        public ActorModel actor() {
            return machine.actor();
        }

        @Override
        public StateModel state() {
            return actor().states().get(state);
        }

        @Override
        public int stateNumber() {
            return state;
        }

        @Override
        public Value variable(int slot) {
            return frame.atFirst(slot);
        }

        @Override
        public Configuration configuration() {
            Value[] store = new Value[machine.store.length];
            Arrays.setAll(store, this::variable);
            return new Configuration(actor(), state, store, armed, expired, composed, waiting, null);
        }
    }

    private final class Effects extends AbstractList<MachineEffect> implements RandomAccess {
        @Override
        public MachineEffect get(int place) {
            return effect(place);
        }

        @Override
        public int size() {
            return frame.effectCount();
        }
    }
}
