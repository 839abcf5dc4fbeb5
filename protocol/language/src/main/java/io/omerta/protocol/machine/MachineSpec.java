package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.language.model.RecordModel;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** The compiled machine of one role: immutable, shared by all its instances. */
@API(status = API.Status.STABLE)
public final class MachineSpec {
    private final ActorModel model;
    private final RecordModel view;
    private final Trigger[] triggers;
    private final MessageModel[] messages;

    private final Configuration initial;

    final State[] states;
    final Timer[] timers;

    /** Locals that the largest of its transitions needs. */
    final int locals;

    MachineSpec(
            ActorModel model,
            State[] states,
            int initialState,
            Timer[] timers,
            List<Trigger> triggers,
            List<MessageModel> messages,
            int locals) {
        this.model = model;
        this.view = model.view();
        this.states = states;
        this.timers = timers;
        this.triggers = triggers.toArray(Trigger[]::new);
        this.locals = locals;
        this.messages = messages.toArray(MessageModel[]::new);

        Value[] store = new Value[model.variables().size()];
        Arrays.fill(store, Value.Absent.INSTANCE);
        this.initial = new Configuration(model, initialState, store, 0, 0, 0, new Configuration.Waiting[0], null);
    }

    public ActorModel model() {
        return model;
    }

    /** The configuration before the first input, which is {@link MachineInput.Start}. */
    public Configuration initial() {
        return initial;
    }

    /** Whether its initial state has neither a timeout nor a transition that it might take by itself. */
    public boolean restsAtFirst() {
        State first = states[initial.state];
        return first.timers == 0 && first.autos.transitions.length == 0;
    }

    /**
     * Takes one input. A pure function of its arguments and of what the surroundings answer; faults, refused inputs and
     * unanswered questions are effects, never exceptions.
     *
     * @param configuration of this machine
     * @param input a received message must be one of this specification's models, and its body of the message's type, as
     *     admission ensures; a message of another model is dropped
     */
    public Outcome step(Configuration configuration, MachineInput input, Surroundings surroundings) {
        return new Stepper(Execution.ADAPTIVE).step(this, configuration, input, surroundings);
    }

    /**
     * How long a timer runs; the shortest delay of a randomised one.
     *
     * @throws IndexOutOfBoundsException if the actor has no such timer
     */
    public long timerMillis(int timer) {
        return timers[timer].delayMillis();
    }

    /** The longest delay of a timer: more than {@link #timerMillis} if it is randomised. */
    public long longestTimerMillis(int timer) {
        return timers[timer].longestMillis();
    }

    /** Whether any timeout has a range of delays. */
    public boolean hasRandomisedTimeout() {
        return Arrays.stream(timers).anyMatch(timer -> timer.longestMillis() > timer.delayMillis());
    }

    /**
     * What properties see of an instance, see {@link ActorModel#view()}.
     *
     * @param at what a view that is too large for a value is a fault of
     */
    Struct view(PeerId peer, MachineView machine, boolean up, int @Nullable [] visible, Node at) {
        int variables = initial.store.length;
        Value[] fields = new Value[view.fields().size()];
        fields[fields.length - 1] = TruthNode.boxed(up); // overwritten below if the view has no such field
        fields[0] = states[machine.stateNumber()].name;
        fields[1] = peer;
        System.arraycopy(initial.store, 0, fields, ActorModel.FIRST_VARIABLE, variables);
        for (int i = 0; i < (visible == null ? variables : visible.length); i++) {
            int slot = visible == null ? i : visible[i];
            fields[ActorModel.FIRST_VARIABLE + slot] = machine.variable(slot);
        }
        return CompositeNode.struct(at, view.shape(), fields);
    }

    /** Place of a message among those of the transaction, or -1 if it is not one of these very models. */
    @SuppressWarnings("ReferenceEquality")
    public int messageNumber(MessageModel message) {
        int number = message.number();
        return number < messages.length && messages[number] == message ? number : -1;
    }

    @Nullable
    Trigger trigger(String name) {
        for (Trigger trigger : triggers) {
            if (trigger.model().name().equals(name)) {
                return trigger;
            }
        }
        return null;
    }
}
