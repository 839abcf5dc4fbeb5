package io.omerta.protocol.machine;

import io.omerta.protocol.language.source.Span;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the evaluation of one step reads and writes. One object with the store, which nearly every expression reads. */
final class Frame extends Store {
    /** Units of work that one macro-step may take. */
    static final int WORK_MAX = 1_000_000;

    private static final Value.Timestamp EPOCH = new Value.Timestamp(0);
    private static final MachineEffect[] NO_EFFECTS = {};

    final Execution execution;

    Surroundings surroundings;

    /** Null if every call is computed. */
    @Nullable
    KnownResults results;

    /** Instances by place of the actor, in properties; else empty. */
    private List<Value> instances;

    Value[] locals;

    final VoteCount votes = new VoteCount();

    @Nullable
    PeerId sender;

    /** A bit for each timer that has run out and not fired. */
    long expired;

    boolean mayAppendOrFault;

    private MachineEffect[] effects = NO_EFFECTS;
    private int effectCount;
    private int work;
    private long nowMillis = -1;
    private Value.Timestamp lastTime = EPOCH;

    /** For the steps of machines, each of which {@link #begin(Surroundings, RunningMachine) begins}. */
    @SuppressWarnings("NullAway.Init")
    Frame(Execution execution) {
        super(new Value[0]);
        this.execution = execution;
        this.locals = values;
        this.instances = List.of();
    }

    Frame(Surroundings surroundings, Value[] store, Value[] locals, List<Value> instances) {
        this(Execution.INTERPRETED, surroundings, store, locals, instances);
    }

    Frame(Execution execution, Surroundings surroundings, Value[] store, Value[] locals, List<Value> instances) {
        super(store);
        this.execution = execution;
        this.surroundings = surroundings;
        this.locals = locals;
        this.instances = instances;
    }

    /** Another step begins. */
    void begin(Surroundings around, RunningMachine machine) {
        surroundings = around;
        begin(machine.store, machine.sharesStore);
        expired = machine.expired;
        sender = null;
        nowMillis = -1;
        effectCount = 0;
        mayAppendOrFault = false;
        if (locals.length < machine.spec.locals) {
            locals = new Value[machine.spec.locals];
        }
    }

    /** The evaluation of another property begins. */
    void begin(List<Value> byActor, int localsNeeded) {
        instances = byActor;
        beginWork();
        if (locals.length < localsNeeded) {
            locals = new Value[localsNeeded];
        }
    }

    void add(MachineEffect effect) {
        if (effectCount == effects.length) {
            effects = Arrays.copyOf(effects, Math.max(8, 2 * effectCount));
        }
        effects[effectCount++] = effect;
    }

    MachineEffect effect(int place) {
        return effects[place];
    }

    int effectCount() {
        return effectCount;
    }

    /** Forgets all effects but the first so many. */
    void keepEffects(int count) {
        effectCount = count;
    }

    /** Unmodifiable. */
    List<MachineEffect> effects() {
        return switch (effectCount) {
            case 0 -> List.of();
            case 1 -> List.of(effects[0]);
            case 2 -> List.of(effects[0], effects[1]);
            default -> new Outcome.Effects(Arrays.copyOf(effects, effectCount));
        };
    }

    boolean hasExpired(int timer) {
        return (expired & 1L << timer) != 0;
    }

    Value instances(int actor) {
        return instances.get(actor);
    }

    long nowMillis() {
        if (nowMillis < 0) {
            nowMillis = surroundings.nowMillis();
        }
        return nowMillis;
    }

    /** A time as a value; the same object as the last if it is equal. */
    Value time(long millis) {
        if (lastTime.millis() != millis) {
            lastTime = new Value.Timestamp(millis);
        }
        return lastTime;
    }

    /** A macro-step begins: its work is counted from 0. */
    void beginWork() {
        work = 0;
    }

    int workDone() {
        return work;
    }

    /** Counts work that was done earlier, unless it is too much; whether it did. */
    boolean hasWorked(int units) {
        boolean fits = units <= WORK_MAX - work;
        work += fits ? units : 0;
        return fits;
    }

    /** Counts one unit of work. */
    void work(Span span) {
        if (++work > WORK_MAX) {
            throw tooMuchWork(span);
        }
    }

    private static EvaluationFault tooMuchWork(Span span) {
        return new EvaluationFault(
                Fault.Kind.TOO_MUCH_WORK, span, "the step takes more than " + WORK_MAX + " units of work");
    }
}
