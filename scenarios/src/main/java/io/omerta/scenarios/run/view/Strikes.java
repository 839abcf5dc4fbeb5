package io.omerta.scenarios.run.view;

import io.omerta.sim.kernel.EventKernel;
import io.omerta.sim.kernel.VirtualTime;
import io.omerta.sim.network.Network;
import io.omerta.sim.network.NodeObserver;
import io.omerta.sim.network.fault.ChosenFault;
import io.omerta.sim.network.fault.Triggers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells which message or step each chosen fault has struck. */
final class Strikes implements Triggers.Observer {
    /** Names a message. Equal ones that one step has sent to one node are alike. */
    record Sending(int from, int to, String kind, long sentNanos) {
        static Sending of(NodeObserver.Message message) {
            return new Sending(message.from(), message.to(), message.kind(), message.sentNanos());
        }
    }

    /**
     * @param message null if a step was struck
     * @param delayNanos of the message or its copy
     */
    record Strike(long nanos, ChosenFault fault, @Nullable Sending message, long delayNanos) {
        /** What was done to the message. */
        String effect() {
            if (fault instanceof ChosenFault.DelayMessage) {
                return "delayed by " + span(delayNanos);
            }
            return fault instanceof ChosenFault.DuplicateMessage
                    ? "repeated after " + span(delayNanos)
                    : "dropped by a fault";
        }
    }

    private final EventKernel kernel;
    private final Consumer<Strike> listener;
    private @Nullable Sending arrived;
    private long arrivedEvent = -1;

    Strikes(Network network, Consumer<Strike> listener) {
        this.kernel = network.kernel();
        this.listener = listener;
    }

    /** A length of time to three digits. */
    static String span(long nanos) {
        return VirtualTime.format(
                BigDecimal.valueOf(nanos).round(new MathContext(3)).longValue());
    }

    @Override
    public void onArrival(int from, int to, String type, long sentNanos) {
        arrived = new Sending(from, to, type, sentNanos);
        arrivedEvent = kernel.executed();
    }

    @Override
    public void onStrike(int number, ChosenFault fault, long delayNanos) {
        listener.accept(
                new Strike(kernel.now(), fault, fault instanceof ChosenFault.CrashAfter ? null : arrived, delayNanos));
    }

    /** The message that reaches its receiver in the present event, if one does. */
    @Nullable
    Sending arriving() {
        return arrivedEvent == kernel.executed() ? arrived : null;
    }
}
