package io.omerta.protocol.machine;

import io.omerta.protocol.language.model.MessageModel;
import io.omerta.protocol.wire.PeerId;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes steps of machines: {@code docs/language.md}, section 4, whose numbers the comments give. Whoever takes many keeps
 * one, which then needs no memory of its own. Not for use by several threads.
 */
@SuppressWarnings("NullAway.Init") // a step sets all that it reads
public final class Stepper {
    /** Automatic transitions of one macro-step (4.2). */
    static final int AUTOS_MAX = 64;

    /** Messages that wait (4.6). */
    static final int WAITING_MAX = 256;

    static final int WAITING_OF_SENDER_MAX = 16;
    static final long WAITING_MILLIS_MAX = 10 * 60 * 1000;

    /** The parts of a step that are all or nothing. */
    private enum MacroStep {
        START,
        TRIGGER,
        MESSAGE,
        DEFERRAL,
        TIMER,
        WAITING_MESSAGE
    }

    private final Frame frame;
    private final TakenStep step;

    /** Takes the steps from configurations. */
    private @Nullable RunningMachine spare;

    private RunningMachine running;
    private MachineSpec machine;

    public Stepper(Execution execution) {
        this(execution, null);
    }

    /** @param results of surroundings that hash and verify like all that this stepper is given, or null */
    public Stepper(Execution execution, @Nullable KnownResults results) {
        this.frame = new Frame(execution);
        this.frame.results = results;
        this.step = new TakenStep(frame);
    }

    /** See {@link MachineSpec#step}. The surroundings must not use this stepper. */
    public Outcome step(MachineSpec of, Configuration from, MachineInput input, Surroundings surroundings) {
        if (spare == null) {
            spare = new RunningMachine(of);
        }
        spare.become(of, from);
        return step(spare, input, surroundings).outcome();
    }

    /** The same in place. If the surroundings fail with an exception, the machine stays as it was. */
    public TakenStep step(RunningMachine of, MachineInput input, Surroundings surroundings) {
        running = of;
        machine = of.spec;
        frame.begin(surroundings, of);
        step.begin(of, input);
        try {
            int state = of.state;
            take(input);
            // No message waits for the state in which a machine was at rest.
            if (frame.expired != 0 || (of.state != state && of.waiting.length > 0)) {
                settle(input);
            }
        } catch (RuntimeException failure) {
            step.takeBack();
            throw failure;
        }
        step.end();
        return step;
    }

    /** The input's own macro-step (4.3.1). That of a timer is the first of {@link #settle}. */
    private void take(MachineInput input) {
        if (input instanceof MachineInput.Received received) {
            receive(received);
        } else if (input instanceof MachineInput.Expired timer) {
            expire(timer.timer());
        } else if (input instanceof MachineInput.Triggered trigger) {
            attempt(MacroStep.TRIGGER, trigger);
        } else {
            arm(machine.states[running.state].timers);
            attempt(MacroStep.START, input);
        }
    }

    /** What follows from the input: expired timers and waiting messages (4.3.2). */
    private void settle(MachineInput input) {
        boolean changed = true;
        boolean handled = true;
        while (changed || handled) {
            // Timers that could not fire are tried again only when something is different.
            changed = changed && frame.expired != 0 && attempt(MacroStep.TIMER, input);
            handled = false;
            if (!changed) {
                int place = oldestAwaited();
                if (place >= 0) {
                    handled = true;
                    changed = handleWaiting(place);
                }
            }
        }
    }

    /** Runs a macro-step; a fault undoes it (4.2). Whether it changed the configuration. */
    private boolean attempt(MacroStep macroStep, Object input) {
        int stateBefore = running.state;
        long armedBefore = running.armed;
        long expiredBefore = frame.expired;
        long composedBefore = running.composed;
        Configuration.Waiting[] waitingBefore = running.waiting;
        int assignmentsBefore = frame.assignments();
        Value[] locals = frame.locals;
        int effectsBefore = frame.effectCount();
        Fault fault;
        frame.beginWork();
        try {
            return switch (macroStep) {
                case START -> start();
                case TRIGGER -> trigger((MachineInput.Triggered) input);
                case MESSAGE -> handle((MachineInput.Received) input);
                case DEFERRAL -> await((MachineInput.Received) input);
                case TIMER -> fireTimer();
                case WAITING_MESSAGE -> handle((Configuration.Waiting) input);
            };
        } catch (EvaluationFault evaluation) {
            fault = evaluation.fault();
        } catch (UnanswerableException refusal) {
            fault = new Fault(Fault.Kind.UNANSWERABLE, machine.model().span(), String.valueOf(refusal.getMessage()));
        }
        running.state = stateBefore;
        running.armed = armedBefore;
        frame.expired = expiredBefore;
        running.composed = composedBefore;
        running.waiting = waitingBefore;
        frame.keepAssignments(assignmentsBefore);
        frame.locals = locals;
        frame.keepEffects(effectsBefore);
        frame.mayAppendOrFault = true;
        frame.add(new MachineEffect.Faulted(fault));
        return false;
    }

    private boolean start() {
        compose();
        return chase();
    }

    private void receive(MachineInput.Received received) {
        MessageModel message = received.message();
        int number = machine.messageNumber(message);
        if (number < 0) {
            drop(Drop.NOT_AWAITED, message.name());
            return;
        }
        State.Unmatched unmatched = machine.states[running.state].receptions[number].unmatched();
        if (unmatched == null) {
            attempt(MacroStep.MESSAGE, received);
        } else if (unmatched == State.Unmatched.WAITS) {
            attempt(MacroStep.DEFERRAL, received);
        } else {
            drop(unmatched == State.Unmatched.IGNORED ? Drop.IGNORED : Drop.NOT_AWAITED, message.name());
        }
    }

    private boolean handle(MachineInput.Received received) {
        return handle(received.message(), received.sender(), received.body());
    }

    /** Tries the transitions of the state on a message, collects first (4.5). */
    private boolean handle(MessageModel message, PeerId sender, Struct body) {
        State here = machine.states[running.state];
        State.Reception reception = here.receptions[message.number()];
        for (Transition transition : reception.collects()) {
            Collect collect = transition.collect;
            Drop reason = collect == null ? Drop.NOT_A_MEMBER : collect.gather(frame, sender, body);
            if (reason == null) {
                if (here.onlyCollects || isAnyReached(here)) {
                    chase();
                }
                return true;
            }
            if (reason != Drop.NOT_A_MEMBER) {
                return drop(reason, message.name());
            }
        }
        Choice candidates = reception.candidates();
        if (candidates == null) {
            return drop(Drop.NOT_A_MEMBER, message.name());
        }
        frame.locals[0] = body;
        frame.sender = sender;
        return follow(candidates.take(frame), message.name());
    }

    private boolean isAnyReached(State here) {
        for (Transition auto : here.autos.transitions) {
            if (auto.collect != null && auto.collect.isReached(frame)) {
                return true;
            }
        }
        return false;
    }

    private boolean trigger(MachineInput.Triggered input) {
        Trigger trigger = machine.trigger(input.trigger());
        if (trigger == null || !trigger.accepts(running.state, input.arguments())) {
            return drop(Drop.TRIGGER_REFUSED, input.trigger());
        }
        for (int i = 0; i < input.arguments().size(); i++) {
            frame.locals[i] = input.arguments().get(i);
        }
        return follow(machine.states[running.state].onTrigger[trigger.number()].take(frame), input.trigger());
    }

    private void expire(int timer) {
        if (timer < 0 || timer >= machine.timers.length || (running.armed & 1L << timer) == 0) {
            drop(Drop.TIMER_NOT_ARMED, "timer " + timer);
            return;
        }
        running.armed &= ~(1L << timer);
        frame.expired |= 1L << timer;
    }

    /** Tries the expired timers of the state (4.4). */
    private boolean fireTimer() {
        Transition.Branch branch = machine.states[running.state].timeouts.take(frame);
        return branch != null && fire(branch);
    }

    private boolean fire(Transition.Branch branch) {
        frame.expired &= ~(1L << branch.timer);
        enter(branch);
        chase();
        return true;
    }

    /** Takes a branch and what follows, or drops the input if there is none. */
    private boolean follow(Transition.@Nullable Branch branch, String input) {
        if (branch == null) {
            return drop(Drop.GUARD_FALSE, input);
        }
        enter(branch);
        chase();
        return true;
    }

    /** Takes automatic transitions until the machine is at rest (4.2). Whether it took one. */
    private boolean chase() {
        for (int taken = 0; ; taken++) {
            Choice autos = machine.states[running.state].autos;
            Transition.Branch branch = taken < AUTOS_MAX ? autos.take(frame) : autos.choose(frame);
            if (branch == null) {
                return taken > 0;
            }
            if (taken == AUTOS_MAX) {
                throw new EvaluationFault(
                        Fault.Kind.TOO_MANY_TRANSITIONS,
                        branch.moved.transition().span(),
                        "more than " + AUTOS_MAX + " automatic transitions follow each other");
            }
            enter(branch);
        }
    }

    /** Enters the target of a branch whose actions have run; effects in the order of 4.8. */
    private void enter(Transition.Branch branch) {

        if (branch.to != running.state) {
            for (long left = running.armed; left != 0; left &= left - 1) {
                frame.add(machine.timers[Long.numberOfTrailingZeros(left)].cancel());
            }
            running.armed = 0;
            frame.expired = 0;
            running.state = branch.to;
            arm(machine.states[running.state].timers);
            compose();
        } else if (branch.timer != Transition.NO_TIMER) {
            arm(1L << branch.timer);
        }
    }

    private void arm(long timers) {
        for (long left = timers; left != 0; left &= left - 1) {
            frame.add(machine.timers[Long.numberOfTrailingZeros(left)].arm(frame.surroundings));
        }
        running.armed |= timers;
    }

    /** Calls the compositions of the state entered that have not been called in this session. */
    private void compose() {
        for (State.Composition composition : machine.states[running.state].compositions) {
            if ((running.composed & 1L << composition.number()) == 0) {
                running.composed |= 1L << composition.number();
                frame.add(new MachineEffect.Compose(composition.model(), arguments(composition)));
            }
        }
    }

    private List<Value> arguments(State.Composition composition) {
        Value[] arguments = new Value[composition.arguments().length];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = composition.arguments()[i].present(frame);
        }
        return List.of(arguments);
    }

    /** Keeps a message for a later state (4.6). */
    private boolean await(MachineInput.Received received) {
        int ofSender = 0;
        for (Configuration.Waiting other : running.waiting) {
            if (other.sender().equals(received.sender())) {
                ofSender++;
            }
        }
        if (running.waiting.length == WAITING_MAX || ofSender == WAITING_OF_SENDER_MAX) {
            return drop(Drop.TOO_MANY_DEFERRED, received.message().name());
        }
        running.waiting = Arrays.copyOf(running.waiting, running.waiting.length + 1);
        running.waiting[running.waiting.length - 1] =
                new Configuration.Waiting(received.sender(), received.message(), received.body(), frame.nowMillis());
        frame.add(new MachineEffect.Deferred(received.message()));
        return true;
    }

    /** Place of the oldest waiting message for which the state has a transition or collect, or -1. */
    private int oldestAwaited() {
        State here = machine.states[running.state];
        for (int i = 0; i < running.waiting.length; i++) {
            if (here.receptions[running.waiting[i].message().number()].unmatched() == null) {
                return i;
            }
        }
        return -1;
    }

    /** Takes a message out of the queue and handles it. Whether that changed anything else. */
    private boolean handleWaiting(int place) {
        Configuration.Waiting message = running.waiting[place];
        Configuration.Waiting[] rest = running.waiting.length == 1
                ? machine.initial().waiting
                : new Configuration.Waiting[running.waiting.length - 1];
        System.arraycopy(running.waiting, 0, rest, 0, place);
        System.arraycopy(running.waiting, place + 1, rest, place, rest.length - place);
        running.waiting = rest;
        return attempt(MacroStep.WAITING_MESSAGE, message);
    }

    private boolean handle(Configuration.Waiting message) {
        return frame.nowMillis() - message.sinceMillis() > WAITING_MILLIS_MAX
                ? drop(Drop.DEFERRED_TOO_LONG, message.message().name())
                : handle(message.message(), message.sender(), message.body());
    }

    /** Reports that an input came to nothing; false, as nothing changed. */
    private boolean drop(Drop reason, String what) {
        frame.add(new MachineEffect.Dropped(reason, what));
        return false;
    }
}
