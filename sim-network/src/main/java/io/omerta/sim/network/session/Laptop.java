package io.omerta.sim.network.session;

import io.omerta.protocol.host.Effects;
import io.omerta.protocol.host.Input;
import io.omerta.protocol.host.Machine;
import io.omerta.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A peer on a computer whose lid is closed for a part of each day. Its memory is kept, its timers and its owner wait, and what
 * is sent to it meanwhile is lost.
 */
final class Laptop implements Machine {
    private static final long LID_TIMER = Long.MIN_VALUE;
    private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Machine peer;
    private final long awakeNanos;
    private final Consumer<Boolean> lid;

    /** From its start until the lid is next opened, or closed. */
    private final long firstNanos;

    private final boolean beginsAwake;
    private final List<Input> waiting = new ArrayList<>();
    private boolean isAwake;

    /**
     * @param stream draws the hour at which its day begins
     * @param startNanos virtual time at which it starts, or starts again
     * @param lid is told whether it is open, whenever that changes
     */
    Laptop(Machine peer, int awakeHours, RandomStream stream, long startNanos, Consumer<Boolean> lid) {
        this.lid = lid;
        this.peer = peer;
        this.awakeNanos = TimeUnit.HOURS.toNanos(awakeHours);
        long intoTheDay = ((long) (stream.nextDouble() * DAY_NANOS) + startNanos) % DAY_NANOS;
        this.beginsAwake = intoTheDay < awakeNanos;
        this.firstNanos = (beginsAwake ? awakeNanos : DAY_NANOS) - intoTheDay;
        this.isAwake = true;
    }

    @Override
    public void on(long nowNanos, Input input, Effects effects) {
        if (input instanceof Input.TimerFired fired && fired.timer() == LID_TIMER) {
            turn(nowNanos, effects);
        } else if (isAwake) {
            peer.on(nowNanos, input, effects);
            if (input instanceof Input.Start) {
                isAwake = beginsAwake;
                lid.accept(isAwake);
                effects.startTimer(LID_TIMER, firstNanos);
            }
        } else if (!(input instanceof Input.MessageReceived)) {
            waiting.add(input);
        }
    }

    private void turn(long nowNanos, Effects effects) {
        isAwake = !isAwake;
        lid.accept(isAwake);
        effects.startTimer(LID_TIMER, isAwake ? awakeNanos : DAY_NANOS - awakeNanos);
        if (isAwake) {
            List<Input> missed = List.copyOf(waiting);
            waiting.clear();
            missed.forEach(input -> peer.on(nowNanos, input, effects));
        }
    }
}
