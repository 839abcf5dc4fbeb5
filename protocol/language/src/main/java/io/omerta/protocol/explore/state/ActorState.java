package io.omerta.protocol.explore.state;

import io.omerta.protocol.explore.setup.Member;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.machine.Configuration;
import io.omerta.protocol.machine.Instance;
import org.jspecify.annotations.Nullable;

/**
 * A member at one moment. There is one object for equal states, which remembers what each input leads to: most steps of an
 * exploration have been taken before, while others did something else.
 */
public final class ActorState {
    public final int number;
    public final Member member;
    public final Configuration configuration;

    /** Of the member. */
    public final int place;

    /** Timers that run, a bit for each. */
    final long armed;

    /** Whether a timer has run out and waits for its guard: it may fire after any input. */
    public final boolean hasExpiredTimer;

    /** Place of its state among the actor's. */
    public final int state;

    /** Bits of the messages that wait for a later state, by {@link Letter#kind}. */
    public final long waiting;

    /** Bits of the messages that can still matter to it, as far as that is known. */
    public final long awaited;

    /** As properties see it. */
    public final Instance instance;

    /** Random draws so far. */
    public final int drawn;

    /** A time at which the member can be like this: the clock when it first was. */
    final long seenMillis;

    /** By kind and number of the input. */
    final ReactionTable reactions = new ReactionTable();

    /** Whether any of them depends on the clock. */
    boolean readsClock;

    /** Whether it may rest as it is, because nothing has happened to it. */
    boolean isBeginning;

    /** What becomes of it if it is left alone; null before anybody has looked. */
    TimeoutLiveness.@Nullable Rest rest;

    /** Whether what must hold of a member by itself has been found to hold; of a liar nothing must. */
    public boolean sound;

    /** Number of what invariants of several members see; 0 before anybody has looked. */
    public int visible;

    ActorState(
            int number,
            Member member,
            Configuration configuration,
            int drawn,
            long seenMillis,
            long waiting,
            @Nullable ActorGraph graph) {
        this.number = number;
        this.member = member;
        this.place = member.place();
        this.armed = configuration.armedTimers();
        this.hasExpiredTimer = configuration.expiredTimers() != 0;
        this.sound = member.byzantine();
        this.configuration = configuration;
        this.state = configuration.stateNumber();
        this.waiting = waiting;
        this.awaited = graph == null ? 0 : graph.awaited(state);
        this.instance = new Instance(member.peer(), configuration);
        this.drawn = drawn;
        this.seenMillis = seenMillis;
    }

    public StateModel state() {
        return configuration.state();
    }

    public boolean hasArmedTimer() {
        return armed != 0;
    }

    /** Whether no transition leaves its state. */
    boolean isAtEnd() {
        return configuration.actor().transitions().stream().noneMatch(transition -> transition.from() == state);
    }
}
